package io.roster.shapes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

import org.springframework.web.client.RestClientException;

import static org.assertj.core.api.Assertions.assertThat;

/** A Java process, whose output is in {@code target/NAME.log}. */
final class Program implements AutoCloseable {

	private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

	static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("shapes.timeout", 240));

	private final Path log;

	private final Process process;

	Program(String name, Path folder, List<String> arguments) throws IOException {
		List<String> command = new ArrayList<>(
				List.of(JAVA.toString(), "-Xmx256m", "-Duser.home=" + folder, "-Djava.io.tmpdir=" + folder));
		// The options of the tests' own JVM shorten the start.
		for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
			if (option.startsWith("-XX:")) {
				command.add(option);
			}
		}
		command.addAll(arguments);
		this.log = Path.of("target", name + ".log").toAbsolutePath();
		this.process = new ProcessBuilder(command).directory(folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.log.toFile())
			.start();
	}

	/** Repeats an assertion until it holds, and fails at once if the process ends. */
	void await(ThrowingRunnable assertion) {
		Awaitility.await(this.log.toString())
			.atMost(TIMEOUT)
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(250))
			.failFast("The process has ended: " + this.log, () -> !this.process.isAlive())
			.ignoreExceptionsInstanceOf(RestClientException.class)
			.untilAsserted(assertion);
	}

	/** Waits for the end of the process, and returns its exit code. */
	int awaitEnd() throws InterruptedException {
		assertThat(this.process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as("The process ends: %s", this.log)
			.isTrue();
		return this.process.exitValue();
	}

	void stop() throws InterruptedException {
		this.process.destroy();
		awaitEnd();
	}

	String output() {
		try {
			return new String(Files.readAllBytes(this.log), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		this.process.destroyForcibly().onExit().join();
	}

}
