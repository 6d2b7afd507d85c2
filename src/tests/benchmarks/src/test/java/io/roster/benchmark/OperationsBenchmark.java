package io.roster.benchmark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

import io.roster.acceptance.RunningApplication;
import io.roster.coordination.Coordination;
import io.roster.ensemble.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The {@link Cost} of every route and every command of one {@code roster.jar}, for each
 * size of an {@link Installation}, the worst first. Fails after its report if an
 * operation has failed, or if {@code operations.txt} lacks a route or a command.
 */
final class OperationsBenchmark {

	private static final int ROUNDS = 5;

	/** A paragraph gets no further round after this time. */
	private static final Duration ENOUGH = Duration.ofMillis(400);

	private static final String PEER = "consul snapshot save";

	/** The time of a requested run is the wait for an instance's next poll. */
	private static final List<String> NOT_TIMED = List.of("POST /api/v1/tasks/{id}/runs",
			"POST /api/v1/task-requests/{run}/acceptance", "roster tasks run");

	private final String shape = System.getProperty("benchmark.operations.shape", "usual");

	private final List<String> sizes = List.of(System.getProperty("benchmark.operations.sizes", "1,10").split(",", -1));

	private final Pattern rows = Pattern.compile(System.getProperty("benchmark.operations.rows", ""));

	/** By the name of the operation, and then by the size. */
	private final Map<String, Map<String, Cost>> costs = new HashMap<>();

	private final Set<String> failures = new LinkedHashSet<>();

	private final List<String> notes = new ArrayList<>();

	private int round;

	void run(Path folder, Report report) throws Exception {
		List<List<Operation>> paragraphs = Operation.readAll();
		try {
			for (String size : this.sizes) {
				measure(size, paragraphs, Files.createDirectory(folder.resolve("size-" + size)));
			}
		}
		finally {
			print(report);
		}
		assertThat(this.failures).as("operations that have failed, or have no call").isEmpty();
	}

	private void measure(String size, List<List<Operation>> paragraphs, Path folder) throws Exception {
		double factor = Double.parseDouble(size);
		Installation installation = Installation.of(this.shape, factor);
		String heap = (int) (256 * Math.max(1, factor)) + "m";
		this.notes.add("Size " + size + ": " + installation + ", -Xmx" + heap);
		int port = FreePorts.next();
		// Teams need a ZooKeeper user.
		String password = UUID.randomUUID().toString();
		try (RunningApplication server = RunningApplication.launchWithHeap("src/server", heap, folder,
				"roster.embedded.client-port=" + port, "roster.embedded.data-dir=" + folder.resolve("data"),
				"roster.zookeeper.username=roster", "roster.zookeeper.password=" + password,
				"spring.cloud.zookeeper.session-timeout=40s", "roster.locks.max-tasks=4000")) {
			server.awaitReady();
			try (Coordination own = Coordination.connect("127.0.0.1:" + port, Duration.ofSeconds(40))) {
				assertThat(own.awaitConnected(Duration.ofMinutes(1))).isTrue();
				Objects.requireNonNull(own.currentHandle())
					.addAuthInfo("digest", ("roster:" + password).getBytes(StandardCharsets.UTF_8));
				Operations operations = new Operations(server, installation, folder);
				noteMissing(operations.listAll(), paragraphs);
				installation.fill(server, own);
				Cost.awaitQuiet(server.pid(), 1_000);
				for (List<Operation> paragraph : paragraphs) {
					if (paragraph.stream().anyMatch((operation) -> this.rows.matcher(operation.name()).find())) {
						repeat(paragraph, size, operations, server.pid(),
								() -> installation.change(server, own, this.round));
					}
				}
			}
		}
		if (this.costs.containsKey("roster backup {file}")) {
			measurePeer(size, installation, folder);
		}
	}

	private void noteMissing(List<String> all, List<List<Operation>> paragraphs) {
		all.stream()
			.filter((wanted) -> !NOT_TIMED.contains(wanted))
			.filter((wanted) -> paragraphs.stream().flatMap(List::stream).noneMatch((line) -> line.covers(wanted)))
			.forEach((missing) -> this.failures.add("operations.txt has no call for " + missing));
	}

	private void repeat(List<Operation> paragraph, String size, Operations operations, long pid, Runnable change)
			throws Exception {
		long end = System.nanoTime() + ENOUGH.toNanos();
		// The first call of a route also loads classes. Commands use routes that have
		// run.
		int atLeast = paragraph.stream().anyMatch(OperationsBenchmark::isLong) ? 1 : 2;
		for (int done = 0; done < atLeast || (done < ROUNDS && System.nanoTime() < end); done++) {
			operations.begin(++this.round);
			change.run();
			Cost.awaitQuiet(pid);
			for (Operation operation : paragraph) {
				try {
					Cost cost = Cost.of(pid, () -> operations.perform(operation));
					if (operation.timed()) {
						add(operation.name(), size, cost);
					}
				}
				catch (IOException ex) {
					this.failures.add(operation.name() + " at size " + size + ": " + ex.getMessage());
					return;
				}
			}
		}
	}

	private static boolean isLong(Operation operation) {
		return operation.isCommand() || operation.name().endsWith("/backup");
	}

	private void measurePeer(String size, Installation installation, Path folder) throws Exception {
		try {
			String program = System.getProperty("benchmark.consul", "consul");
			add(PEER, size, ConsulSnapshot.measure(program, installation, folder));
		}
		catch (IOException ex) {
			this.notes.add(PEER + " was not measured: " + ex.getMessage());
		}
	}

	private void add(String name, String size, Cost cost) {
		System.out.println("size " + size + ", " + name + ": " + format(cost.cpuMillis(), "ms"));
		this.costs.computeIfAbsent(name, (key) -> new HashMap<>()).merge(size, cost, Cost::cheaper);
	}

	private void print(Report report) {
		List<String> heading = new ArrayList<>(List.of("shape " + this.shape));
		this.sizes.forEach((size) -> heading.addAll(List.of("size " + size + ": server's CPU", "clock", "answer")));
		Comparator<Map<String, Cost>> worstFirst = Comparator
			.comparingDouble((bySize) -> -bySize.values().stream().mapToDouble(Cost::cpuMillis).max().orElse(0));
		List<List<String>> table = this.costs.entrySet()
			.stream()
			.sorted(Map.Entry.comparingByValue(worstFirst))
			.map((entry) -> row(entry.getKey(), entry.getValue()))
			.toList();
		this.notes.addAll(this.failures);
		report.table(heading, table, this.notes);
	}

	private List<String> row(String name, Map<String, Cost> bySize) {
		List<String> cells = new ArrayList<>(List.of("`" + name + "`"));
		for (String size : this.sizes) {
			Cost cost = bySize.get(size);
			cells.addAll((cost == null) ? List.of("", "", "") : List.of(format(cost.cpuMillis(), "ms"),
					format(cost.millis(), "ms"), format(cost.bytes() / 1024.0, "KB")));
		}
		return cells;
	}

	private static String format(double value, String unit) {
		return String.format(Locale.ROOT, (value < 10) ? "%.1f %s" : "%,.0f %s", value, unit);
	}

}
