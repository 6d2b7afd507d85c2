package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.awaitility.Awaitility;

/**
 * A process that acquires and releases locks with the lock client of a build.
 */
final class LockUser implements AutoCloseable {

	private static final Duration BOUND = Duration.ofMinutes(3);

	private final Path output;

	private final Process process;

	private LockUser(Path output, Process process) {
		this.output = output;
		this.process = process;
	}

	static LockUser start(Build build, Path folder, Duration pause, List<URI> lockService) throws IOException {
		List<String> arguments = new ArrayList<>(List.of(build.name(), folder.toString(), pause.toString()));
		lockService.forEach((url) -> arguments.add(url.toString()));
		Path output = folder.resolve("lock-user-" + build.name() + ".log");
		Process process = new ProcessBuilder(build.java(LockProgram.class, arguments)).redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		return new LockUser(output, process);
	}

	/** Waits until the process has released so many more locks. */
	void awaitTurns(int more) throws IOException {
		long goal = turns() + more;
		Awaitility.await(more + " more locks: " + this.output).atMost(BOUND).until(() -> turns() >= goal);
	}

	long turns() throws IOException {
		return count(LockProgram.TURN::equals);
	}

	private long count(Predicate<String> wanted) throws IOException {
		try (Stream<String> lines = Files.lines(this.output)) {
			return lines.filter(wanted).count();
		}
	}

	/** Stops the process, and returns its failures. */
	List<String> failures() throws IOException, InterruptedException {
		this.process.getOutputStream().close();
		boolean ended = this.process.waitFor(BOUND.toMillis(), TimeUnit.MILLISECONDS);
		try (Stream<String> lines = Files.lines(this.output)) {
			List<String> failures = new ArrayList<>(
					lines.filter((line) -> line.startsWith(LockProgram.FAILURE)).toList());
			if (!ended || this.process.exitValue() != 0) {
				failures.add("the process failed or did not end: " + this.output);
			}
			return failures;
		}
	}

	@Override
	public void close() {
		this.process.destroyForcibly();
	}

}
