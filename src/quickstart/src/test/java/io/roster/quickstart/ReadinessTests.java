package io.roster.quickstart;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

import io.roster.quickstart.Readiness.Check;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag("slow")
class ReadinessTests {

	private static DemoProcess process;

	private final ByteArrayOutputStream output = new ByteArrayOutputStream();

	private Duration now = Duration.ZERO;

	private final Readiness readiness = new Readiness(() -> this.now.toNanos(),
			new Console(new PrintStream(this.output, true, StandardCharsets.UTF_8), Clock.systemUTC()));

	@BeforeAll
	static void start(@TempDir Path root) throws IOException {
		Path program = Files.writeString(root.resolve("Idle.java"),
				"class Idle { public static void main(String[] a) throws Exception { Thread.currentThread().join(); } }");
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		DemoFolder folder = DemoFolder.open(root);
		Process idle = new ProcessBuilder(java, program.toString()).start();
		process = new DemoProcess("idle", idle, Files.createFile(root.resolve("idle.log")), folder.pidFile("idle"));
	}

	@AfterAll
	static void stop() throws InterruptedException {
		process.process().destroyForcibly().waitFor();
	}

	@Test
	void processesThatWriteToTheirLogsAreWaitedFor() throws InterruptedException {
		await(upAfter(10, true));
		assertThat(this.output.toString(StandardCharsets.UTF_8)).contains("still starting after 240 s", "idle is up");
	}

	@Test
	void aCheckThatPassesIsProgress() throws InterruptedException {
		await(upAfter(4, false), upAfter(8, false));
		assertThat(this.readiness.elapsed()).hasMinutes(8);
	}

	@Test
	void silentProcessesAreGivenUp() {
		assertThatExceptionOfType(DemoException.class).isThrownBy(() -> await(upAfter(10, false)))
			.withMessage("Not ready after 240 s, and no progress for 180 s; missing: idle is up");
	}

	@Test
	void aProcessThatLogsForeverIsGivenUp() {
		assertThatExceptionOfType(DemoException.class).isThrownBy(() -> await(upAfter(60, true)))
			.withMessage("Not ready after 1320 s; missing: idle is up");
	}

	private void await(Check... checks) throws InterruptedException {
		this.readiness.await(List.of(checks), List.of(process));
	}

	/** Returns a check in which two minutes pass with each poll. */
	private Check upAfter(int minutes, boolean logs) {
		return new Check("idle is up", () -> {
			this.now = this.now.plusMinutes(2);
			if (logs) {
				writeToLog();
			}
			return this.now.toMinutes() >= minutes;
		});
	}

	private static void writeToLog() {
		try {
			Files.writeString(process.log(), "starting\n", StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
