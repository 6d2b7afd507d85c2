package io.roster.acceptance.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** A running program, whose output goes to a file. */
final class Program implements AutoCloseable {

	private final Process process;

	private final Path log;

	private Program(Process process, Path log) {
		this.process = process;
		this.log = log;
	}

	/** Starts a program in a folder, and returns at once. */
	static Program start(Path folder, String... command) throws IOException {
		Path log = Files.createTempFile(folder, "program", ".log");
		Process process = new ProcessBuilder(command).directory(folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		return new Program(process, log);
	}

	/** Runs a program that must succeed, and returns its output. */
	static String run(Path folder, String... command) throws IOException, InterruptedException {
		try (Program program = start(folder, command)) {
			assertThat(program.process.waitFor(2, TimeUnit.MINUTES)).as("%s has ended", command[0]).isTrue();
			assertThat(program.process.exitValue()).as("%s", program.output()).isZero();
			return program.output();
		}
	}

	String output() throws IOException {
		return Files.readString(this.log);
	}

	@Override
	public void close() {
		this.process.descendants().forEach(ProcessHandle::destroyForcibly);
		this.process.destroyForcibly().onExit().join();
	}

}
