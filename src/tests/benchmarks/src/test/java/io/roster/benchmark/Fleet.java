package io.roster.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Many applications in a few processes.
 */
final class Fleet implements AutoCloseable {

	private static final int PROCESSES = 4;

	private static final String HEAP = "512m";

	private static final Duration START = Duration.ofMinutes(3);

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final List<Part> parts = new ArrayList<>();

	/**
	 * Returns when all applications have read what they follow.
	 * @param simulated how many {@link SimulatedCallers} there are besides. They know the
	 * mode {@link FleetMode#BY_SERVICE} alone
	 */
	Fleet(String connectString, FleetMode mode, int applications, int simulated) throws Exception {
		try {
			launch(FleetApplications.class, 0, applications, FleetApplications::called, connectString, mode.name());
			if (simulated > 0) {
				launch(SimulatedCallers.class, applications, applications + simulated, SimulatedCallers::called,
						connectString);
			}
		}
		catch (Exception ex) {
			close();
			throw ex;
		}
	}

	private void launch(Class<?> program, int first, int end, IntFunction<List<String>> called, String... arguments)
			throws Exception {
		List<Part> launched = new ArrayList<>();
		for (int i = 0; i < PROCESSES; i++) {
			int from = first + (end - first) * i / PROCESSES;
			int to = first + (end - first) * (i + 1) / PROCESSES;
			List<String> all = new ArrayList<>(List.of(arguments));
			all.addAll(List.of(Integer.toString(from), Integer.toString(to)));
			launched.add(new Part(ChildProcess.launchWithHeap(HEAP, program, all.toArray(String[]::new)),
					new Callers(from, to, called)));
			this.parts.add(launched.get(i));
		}
		for (Part part : launched) {
			part.process().awaitReady(START);
		}
	}

	/** How many callers a service has. */
	int callers(String service) {
		return this.parts.stream().mapToInt((part) -> part.callers().of(service)).sum();
	}

	/**
	 * Waits until all callers of a service know a change.
	 * @return when the last one knew it
	 */
	long awaitChanged(String service) throws InterruptedException {
		return await(Callers.CHANGED, this.parts.stream().filter((part) -> part.callers().of(service) > 0).toList());
	}

	/**
	 * Waits until all applications, which lose ZooKeeper, are up to date again.
	 * @return when the last one was
	 */
	long awaitBack() throws InterruptedException {
		return await(FleetApplications.BACK, this.parts);
	}

	private static long await(String text, List<Part> parts) throws InterruptedException {
		long last = Long.MIN_VALUE;
		for (Part part : parts) {
			ChildProcess.Line line = part.process().next(BOUND);
			if (line == null || !line.text().equals(text)) {
				throw new IllegalStateException("expected '" + text + "' in " + BOUND + ", and got " + line);
			}
			last = Math.max(last, line.nanos());
		}
		return last;
	}

	/**
	 * Lets time pass, in which nothing changes for the callers, and no process loses
	 * ZooKeeper.
	 */
	void stayQuiet(Duration time) throws InterruptedException {
		for (Part part : this.parts) {
			ChildProcess.Line line = part.process().next(time.dividedBy(this.parts.size()));
			if (line != null) {
				throw new IllegalStateException("expected no change, and got " + line);
			}
		}
	}

	/** What this process, with the ensemble, and the applications have used so far. */
	Usage usage() throws IOException {
		Duration applications = Duration.ZERO;
		long bytes = 0;
		for (Part part : this.parts) {
			applications = applications.plus(EurekaSide.processorTime(part.process().pid()));
			bytes += received(part.process().pid());
		}
		return new Usage(System.nanoTime(), EurekaSide.processorTime(ProcessHandle.current().pid()).toNanos(),
				applications.toNanos(), bytes);
	}

	/** What a process has read, almost all of it from its connections. */
	private static long received(long pid) throws IOException {
		Path file = Path.of("/proc", Long.toString(pid), "io");
		if (!Files.isReadable(file)) {
			// only Linux counts it
			return 0;
		}
		return Files.readAllLines(file)
			.stream()
			.filter((line) -> line.startsWith("rchar: "))
			.mapToLong((line) -> Long.parseLong(line.substring("rchar: ".length())))
			.sum();
	}

	@Override
	public void close() {
		this.parts.forEach((part) -> part.process().close());
	}

	/** One process of the fleet. */
	private record Part(ChildProcess process, Callers callers) {
	}

	/**
	 * Processor time in nanoseconds, and what the applications have received.
	 *
	 * @param at the time, on the clock of {@link System#nanoTime()}
	 */
	record Usage(long at, double members, double applications, double bytes) {

		Usage since(Usage before) {
			return new Usage(this.at - before.at, this.members - before.members,
					this.applications - before.applications, this.bytes - before.bytes);
		}

		/** Without what an idle fleet uses in the same time. */
		Usage without(Usage idle) {
			double times = (double) this.at / idle.at;
			return new Usage(this.at, this.members - times * idle.members,
					this.applications - times * idle.applications, this.bytes - times * idle.bytes);
		}

	}

}
