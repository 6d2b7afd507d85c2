package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.roster.acceptance.Java;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The command {@code roster} of a build.
 *
 * @param build whose command runs
 * @param server the only server that the command calls
 * @param folder the working directory
 */
record RosterCommand(Build build, URI server, Path folder) {

	/** Runs a command that must succeed, and returns its standard output. */
	String output(String... arguments) throws IOException, InterruptedException {
		Run run = start(arguments);
		assertThat(run.exitCode()).as("roster %s: %s", String.join(" ", arguments), Files.readString(run.err()))
			.isZero();
		return run.output();
	}

	Run start(String... arguments) throws IOException {
		List<String> command = new ArrayList<>(List.of(Java.executable(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
				"-jar", this.build.root().resolve("src/command/target/roster-command.jar").toString()));
		command.addAll(List.of(arguments));
		Path out = Files.createTempFile(this.folder, "roster", ".out");
		Path err = Files.createTempFile(this.folder, "roster", ".err");
		ProcessBuilder builder = new ProcessBuilder(command).directory(this.folder.toFile())
			.redirectOutput(out.toFile())
			.redirectError(err.toFile());
		builder.environment().keySet().removeIf((name) -> name.startsWith("ROSTER_"));
		builder.environment().put("ROSTER_URL", this.server.toString());
		builder.environment().put("ROSTER_LOCKS_URL", this.server.toString());
		Process process = builder.start();
		process.getOutputStream().close();
		return new Run(process, out, err);
	}

	/**
	 * A command that was started.
	 *
	 * @param process its process
	 * @param out the file with its standard output
	 * @param err the file with its errors
	 */
	record Run(Process process, Path out, Path err) {

		/** Waits for the end. */
		int exitCode() throws InterruptedException {
			try {
				assertThat(this.process.waitFor(2, TimeUnit.MINUTES)).as("the end of %s", this.process.info()).isTrue();
				return this.process.exitValue();
			}
			finally {
				this.process.destroyForcibly();
			}
		}

		String output() throws IOException {
			return Files.readString(this.out);
		}

	}

}
