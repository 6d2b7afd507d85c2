package io.roster.benchmark;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.coordination.Coordination;
import io.roster.discovery.ReportNode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * What a server holds for the part "operations". At the size 1, each shape has 1,500
 * instances with their {@link InstanceZnodes}, 9,000 values, 1,000 held leases, and 100
 * scheduled tasks with 20 runs each. The size multiplies the numbers of services, locks
 * and tasks. Each service is also an application.
 */
record Installation(int services, int instancesEach, int valuesEach, int locks, int holdersEach, int tasks) {

	private static final Map<String, Installation> SHAPES = Map.of("usual",
			new Installation(150, 10, 60, 1_000, 1, 100), "huge", new Installation(3, 500, 3_000, 2, 500, 100), "tiny",
			new Installation(1_500, 1, 6, 1_000, 1, 100));

	/** A step must fit into one transaction. */
	private static final int VALUES_OF_A_STEP = 500;

	/** Each of these releases changes another third of the values. */
	private static final int RELEASES = 3;

	/** The number of runs that the server keeps of a task. */
	private static final int RUNS_OF_A_TASK = 20;

	/** Leaves room below the highest {@code roster.locks.max-tasks}. */
	private static final int MAX_TASKS = 3_900;

	static Installation of(String shape, double size) {
		Installation one = SHAPES.get(shape);
		if (one == null || size <= 0) {
			throw new IllegalArgumentException(
					"The shape must be one of " + SHAPES.keySet() + ", and the size above 0: " + shape + ", " + size);
		}
		return new Installation((int) Math.ceil(one.services * size), one.instancesEach, one.valuesEach,
				(int) Math.ceil(one.locks * size), one.holdersEach,
				(int) Math.min(MAX_TASKS, Math.ceil(one.tasks * size)));
	}

	String service(int number) {
		return "service" + number % this.services;
	}

	static String key(int number) {
		return "shop.group" + number / 10 + ".setting" + number;
	}

	/** Returns the value that a property has after the last release. */
	static String value(int number) {
		return "value-" + number + "-" + (number % RELEASES + 1);
	}

	String properties() {
		return IntStream.range(0, this.valuesEach)
			.mapToObj((number) -> key(number) + "=" + value(number) + "\n")
			.collect(Collectors.joining());
	}

	/** Writes a file with the stored values for each application. */
	void writeFiles(Path folder) throws IOException {
		for (int number = 0; number < this.services; number++) {
			Files.writeString(folder.resolve(service(number) + ".properties"), properties());
		}
	}

	void fill(RunningApplication server, Coordination own) {
		ReportNode.BUCKETS.forEach((bucket) -> own.ensurePath(bucket).join());
		Parallel.forEach(IntStream.range(0, this.services), (n) -> own.ensurePath("/services/" + service(n)).join());
		int instances = this.services * this.instancesEach;
		Parallel.forEach(IntStream.range(0, instances), (n) -> commit(own, instance(n)));
		await().atMost(Duration.ofMinutes(5))
			.untilAsserted(() -> assertThat(Http.get(server.uri("/api/v1/services"))
				.json()
				.path("services")
				.valueStream()
				.mapToInt((service) -> service.path("instances").asInt())
				.sum()).isEqualTo(instances));
		Parallel.forEach(IntStream.range(0, this.locks * this.holdersEach), (n) -> acquire(server, n));
		Parallel.forEach(IntStream.range(0, this.services), (n) -> configure(server, service(n)));
		Parallel.forEach(IntStream.range(0, this.tasks), (n) -> reportRuns(server, n));
		write(server, "application", List.of(0), 0);
	}

	/** The server would correct any other ACL. */
	private List<Op> instance(int number) {
		return InstanceZnodes.create(number, this::service, Ids.CREATOR_ALL_ACL);
	}

	private void acquire(RunningApplication server, int holder) {
		URI lease = server.uri("/api/v1/locks/lock" + holder % this.locks + "/leases/" + UUID.randomUUID());
		String body = "{\"owner\":\"holder" + holder + "\",\"mode\":\"SHARED\",\"ttl\":\"2h\",\"wait\":\"30s\"}";
		repeatAfter503(() -> Http.put(lease, body));
	}

	private void reportRuns(RunningApplication server, int task) {
		String run = """
				{"task":"job%1$d","name":"Jobs.job%1$d","application":"%2$s","owner":"%2$s@host:1",\
				"id":"%3$s","result":"SUCCEEDED","start":"%4$s","durationMs":5}""";
		Instant now = Instant.now();
		String body = IntStream.rangeClosed(1, RUNS_OF_A_TASK)
			.mapToObj((age) -> run.formatted(task, service(task), UUID.randomUUID(), now.minus(Duration.ofHours(age))))
			.collect(Collectors.joining(",", "{\"runs\":[", "]}"));
		repeatAfter503(() -> Http.post(server.uri("/api/v1/task-runs"), body));
	}

	private void configure(RunningApplication server, String application) {
		for (int release = 0; release <= RELEASES; release++) {
			int current = release;
			List<Integer> changed = IntStream.range(0, this.valuesEach)
				.filter((number) -> current == 0 || number % RELEASES + 1 == current)
				.boxed()
				.toList();
			for (int from = 0; from < changed.size(); from += VALUES_OF_A_STEP) {
				int to = Math.min(changed.size(), from + VALUES_OF_A_STEP);
				write(server, application, changed.subList(from, to), release);
			}
		}
	}

	/**
	 * Lets an instance with its reports come and go, and changes a value, so that the
	 * server cannot repeat an earlier answer.
	 */
	void change(RunningApplication server, Coordination own, int round) {
		List<Op> znodes = instance(this.services * this.instancesEach);
		commit(own, znodes);
		commit(own, znodes.stream().map((znode) -> Op.delete(znode.getPath(), -1)).toList());
		write(server, service(0), List.of(1), RELEASES + round);
	}

	private static void write(RunningApplication server, String application, List<Integer> numbers, int release) {
		String step = numbers.stream()
			.map((number) -> "{\"key\":\"" + key(number) + "\",\"value\":\"value-" + number + "-" + release + "\"}")
			.collect(Collectors.joining(",", "{\"changes\":[", "]}"));
		repeatAfter503(() -> Http.post(server.uri("/api/v1/config/" + application), step));
	}

	private static void commit(Coordination own, List<Op> operations) {
		ZooKeeper handle = Objects.requireNonNull(own.currentHandle());
		try {
			handle.multi(operations);
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** A server that is behind with ZooKeeper's events refuses writes for a while. */
	private static void repeatAfter503(Supplier<Http.Answer> call) {
		check(await().pollInSameThread()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofSeconds(1))
			.atMost(Duration.ofMinutes(5))
			.until(call::get, (answer) -> !answer.is(503)));
	}

	static void check(Http.Answer answer) {
		assertThat(answer.status()).as(answer.body()).isBetween(200, 204);
	}

}
