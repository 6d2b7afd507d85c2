package io.roster.benchmark;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.LiveHeap;
import io.roster.acceptance.RunningApplication;
import io.roster.coordination.Coordination;
import io.roster.discovery.ReportNode;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The members and registry-server with 10,000 and with 100,000 instances of 2,000
 * services, in the layout by service. Each instance has its znode and both reports. One
 * session holds an instance of each service, so the connections and watches of
 * applications are not measured.
 */
final class ScaleBenchmark {

	private static final int SERVICES = 2_000;

	private static final int FAST_CHANGES = 200;

	private static final int WARM_UP_CHANGES = 1_000;

	private static final int TURN_SECONDS = 3;

	private static final Duration BOUND = Duration.ofMinutes(5);

	private final List<Coordination> sessions = new ArrayList<>();

	private final Map<String, String> figures = new LinkedHashMap<>();

	private final ZooKeeperMembers members;

	private int instances;

	private int next;

	private ScaleBenchmark(ZooKeeperMembers members, int instances) {
		this.members = members;
		this.instances = instances;
	}

	static void run(int members, Path folder, Report report) throws Exception {
		Map<String, String> small = measure(members, folder.resolve("small"), 10_000);
		Map<String, String> large = measure(members, folder.resolve("large"), 100_000);
		report(members, small, large, report);
	}

	/**
	 * Measures one change a second, in a registry that grows from one size to the other.
	 */
	static void runChanges(int size, Path folder, Report report) throws Exception {
		try (ZooKeeperMembers members = new ZooKeeperMembers(size, Files.createDirectories(folder), "1g")) {
			members.awaitReady();
			ScaleBenchmark benchmark = new ScaleBenchmark(members, 0);
			try (Coordination own = benchmark.connect()) {
				createParents(own);
				try (RunningApplication server = benchmark.launch(folder)) {
					Map<String, String> small = benchmark.changeEachSecond(10_000, server, own);
					Map<String, String> large = benchmark.changeEachSecond(100_000, server, own);
					report(size, small, large, report);
				}
			}
			finally {
				benchmark.closeSessions();
			}
		}
	}

	private static void report(int members, Map<String, String> small, Map<String, String> large, Report report) {
		report.table(List.of("2,000 services, " + members + " members", "10,000 instances", "100,000 instances"),
				small.keySet().stream().map((what) -> List.of(what, small.get(what), large.get(what))).toList(),
				List.of());
	}

	private static Map<String, String> measure(int size, Path folder, int instances) throws Exception {
		try (ZooKeeperMembers members = new ZooKeeperMembers(size, Files.createDirectories(folder), "1g")) {
			members.awaitReady();
			ScaleBenchmark benchmark = new ScaleBenchmark(members, instances);
			benchmark.measure(folder);
			return benchmark.figures;
		}
	}

	private void measure(Path folder) throws Exception {
		try (Coordination own = connect()) {
			createParents(own);
			registerAll(100);
			note("heap of a member", "%d MB", LiveHeap.bytes(this.members.pid(0)) >> 20);
			long begin = System.nanoTime();
			try (RunningApplication server = launch(folder)) {
				server.awaitReady();
				awaitCurrent(server, own);
				note("registry-server starts, until it has read everything", "%.0f s", secondsSince(begin));
				note("heap of registry-server", "%d MB", LiveHeap.bytes(server.pid()) >> 20);
				registerAnew(server, own);
				changes(server, own);
				int leader = this.members.leader();
				begin = System.nanoTime();
				this.members.kill(leader);
				own.client().setData().forPath("/services", new byte[0]);
				note("the leader is killed, until the next write", "%.1f s", secondsSince(begin));
				awaitCurrent(server, own);
				note("the same, until registry-server has read everything", "%.1f s", secondsSince(begin));
			}
		}
		finally {
			closeSessions();
		}
	}

	private static void createParents(Coordination own) {
		Stream<String> services = IntStream.range(0, SERVICES).mapToObj((each) -> "/services/" + service(each));
		Stream.concat(ReportNode.BUCKETS.stream(), services)
			.map(own::ensurePath)
			.toList()
			.forEach(CompletableFuture::join);
	}

	private RunningApplication launch(Path folder) {
		return RunningApplication.launchWithHeap("registry-server", "2g", folder,
				"spring.cloud.zookeeper.connect-string=" + this.members.connectString());
	}

	private void registerAnew(RunningApplication server, Coordination own) throws Exception {
		long leader = this.members.pid(this.members.leader());
		long ofLeader = cpuMillis(leader);
		long ofServer = cpuMillis(server.pid());
		long begin = System.nanoTime();
		closeSessions();
		registerAll(1);
		awaitCurrent(server, own);
		note("all sessions end, and all instances register anew", "%.0f s", secondsSince(begin));
		note("the same: CPU time of the leader", "%.0f s", (cpuMillis(leader) - ofLeader) / 1e3);
		note("the same: CPU time of registry-server", "%.0f s", (cpuMillis(server.pid()) - ofServer) / 1e3);
	}

	private void changes(RunningApplication server, Coordination own) throws Exception {
		Samples times = new Samples();
		for (int change = 0; change < FAST_CHANGES; change++) {
			times.add(joinAndLeave(server, own));
		}
		note("an instance joins, until registry-server lists it: median, p99", "%s", times);
	}

	/**
	 * Measures the threads of registry-server with one change a second, between two idle
	 * turns. No request reaches the server meanwhile.
	 */
	private Map<String, String> changeEachSecond(int instances, RunningApplication server, Coordination own)
			throws Exception {
		this.instances = instances;
		registerAll(100);
		server.awaitReady();
		change(own, WARM_UP_CHANGES, Duration.ZERO);
		awaitCurrent(server, own);
		awaitHistory(own);
		// The garbage of the registrations must not be collected during a turn.
		note("heap of registry-server", "%d MB", LiveHeap.bytes(server.pid()) >> 20);
		Map<String, Double> idle = idleTurn(server);
		ThreadTimes before = new ThreadTimes(server.pid());
		change(own, 2 * TURN_SECONDS, Duration.ofSeconds(1));
		Map<String, Double> changing = new ThreadTimes(server.pid()).millisSince(before);
		idleTurn(server).forEach((thread, millis) -> idle.merge(thread, millis, Double::sum));
		noteThreads("idle", idle);
		noteThreads("one change a second", changing);
		return new LinkedHashMap<>(this.figures);
	}

	/** Waits until the history has stored and trimmed the events of the registrations. */
	static void awaitHistory(Coordination own) {
		AtomicLong lastWrite = new AtomicLong();
		await().atMost(BOUND).during(Duration.ofSeconds(3)).ignoreExceptions().until(() -> {
			long write = own.client().checkExists().forPath("/roster/events").getPzxid();
			return lastWrite.getAndSet(write) == write;
		});
	}

	private static Map<String, Double> idleTurn(RunningApplication server) throws InterruptedException {
		ThreadTimes before = new ThreadTimes(server.pid());
		Thread.sleep(TURN_SECONDS * 1_000L);
		return new ThreadTimes(server.pid()).millisSince(before);
	}

	/** In turns, an instance joins with both reports, and leaves with them. */
	private void change(Coordination own, int changes, Duration pause) throws Exception {
		for (int done = 0; done < changes; done += 2) {
			List<Op> znodes = znodes(this.instances + this.next++);
			handle(own).multi(znodes);
			Thread.sleep(pause.toMillis());
			handle(own).multi(znodes.stream().map((each) -> Op.delete(each.getPath(), -1)).toList());
			Thread.sleep(pause.toMillis());
		}
	}

	private void noteThreads(String load, Map<String, Double> millis) {
		int seconds = 2 * TURN_SECONDS;
		Map<Boolean, Double> sums = millis.entrySet()
			.stream()
			.collect(Collectors.partitioningBy((each) -> each.getKey().contains("Compiler"),
					Collectors.summingDouble((each) -> each.getValue() / seconds)));
		note(load + ": CPU time in a second, without the compilers", "%.1f ms", sums.getOrDefault(false, 0.0));
		note(load + ": the compilers", "%.1f ms", sums.getOrDefault(true, 0.0));
		note(load + ": the busiest threads, in ms", "%s",
				millis.entrySet()
					.stream()
					.sorted(Map.Entry.<String, Double>comparingByValue().reversed())
					.limit(6)
					.map((each) -> String.format(Locale.ROOT, "%s %.1f", each.getKey(), each.getValue() / seconds))
					.collect(Collectors.joining(", ")));
	}

	/** Returns the nanoseconds until the instance is listed. Its reports stay. */
	private long joinAndLeave(RunningApplication server, Coordination own) throws Exception {
		int number = this.instances + this.next++;
		List<Op> znodes = znodes(number);
		String path = znodes.get(0).getPath();
		long begin = System.nanoTime();
		handle(own).multi(znodes);
		try (HttpConnection http = new HttpConnection(server.uri("/"))) {
			while (!http.send("GET", "/api/v1/services/" + service(number), "")
				.body()
				.contains(ZKPaths.getNodeFromPath(path))) {
				if (secondsSince(begin) > BOUND.toSeconds()) {
					throw new IllegalStateException(path + " is not listed");
				}
				LockSupport.parkNanos((System.nanoTime() - begin) / 20);
			}
		}
		long time = System.nanoTime() - begin;
		handle(own).delete(path, -1);
		return time;
	}

	private void awaitCurrent(RunningApplication server, Coordination own) throws Exception {
		joinAndLeave(server, own);
		await().atMost(BOUND).pollInterval(Duration.ofMillis(250)).ignoreExceptions().until(() -> {
			JsonNode calls = Http.get(server.uri("/api/v1/calls?service=" + service(0))).json();
			return !calls.path("stale").asBoolean(true) && Http.get(server.uri("/api/v1/services"))
				.json()
				.path("services")
				.valueStream()
				.filter((service) -> service.path("name").asString().endsWith("-api"))
				.mapToInt((service) -> service.path("instances").asInt())
				.sum() == this.instances;
		});
	}

	private void registerAll(int inOneTransaction) throws Exception {
		for (int first = this.sessions.size() * SERVICES; first < this.instances; first += SERVICES) {
			Coordination session = connect();
			this.sessions.add(session);
			List<CompletableFuture<Integer>> codes = new ArrayList<>();
			for (int from = first; from < first + SERVICES; from += inOneTransaction) {
				CompletableFuture<Integer> code = new CompletableFuture<>();
				codes.add(code);
				handle(session).multi(IntStream.range(from, from + inOneTransaction)
					.boxed()
					.flatMap((number) -> znodes(number).stream())
					.toList(), (rc, path, context, results) -> code.complete(rc), null);
			}
			assertThat(codes.stream().map(CompletableFuture::join).distinct()).containsExactly(0);
		}
	}

	private void closeSessions() {
		this.sessions.parallelStream().forEach(Coordination::close);
		this.sessions.clear();
	}

	private Coordination connect() throws InterruptedException {
		Coordination session = Coordination.connect(this.members.connectString(), Duration.ofSeconds(40));
		assertThat(session.awaitConnected(BOUND)).isTrue();
		return session;
	}

	private static ZooKeeper handle(Coordination session) {
		return Objects.requireNonNull(session.currentHandle());
	}

	private static List<Op> znodes(int number) {
		return InstanceZnodes.create(number, ScaleBenchmark::service);
	}

	private static String service(int number) {
		return "s" + number % SERVICES + "-api";
	}

	private void note(String what, String format, Object value) {
		this.figures.put(what, String.format(Locale.ROOT, format, value));
		System.out.println(this.instances + " instances, " + what + ": " + this.figures.get(what));
	}

	private static double secondsSince(long nanos) {
		return (System.nanoTime() - nanos) / 1e9;
	}

	private static long cpuMillis(long pid) {
		return ProcessHandle.of(pid).orElseThrow().info().totalCpuDuration().orElseThrow().toMillis();
	}

}
