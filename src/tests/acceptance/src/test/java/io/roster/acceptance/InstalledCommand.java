package io.roster.acceptance;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The command {@code roster} on the machine of an operator.
 */
public final class InstalledCommand {

	private static final Duration BOUND = Duration.ofMinutes(5);

	private final Path program;

	private final Map<String, String> environment;

	private final String input;

	/**
	 * Installs the command.
	 * @param folder where it gets a folder of its own
	 * @param server what it calls
	 * @throws IOException if the command has not been built
	 */
	public InstalledCommand(Path folder, URI server) throws IOException {
		this(installIn(Files.createTempDirectory(folder, "command")), Map.of("ROSTER_URL", server.toString()), "");
	}

	private InstalledCommand(Path program, Map<String, String> environment, String input) {
		this.program = program;
		this.environment = environment;
		this.input = input;
	}

	/** Copies the start script and the jar into a folder, and returns the script. */
	public static Path installIn(Path folder) throws IOException {
		Path command = Repository.root().resolve("src/command");
		Path program = Files.copy(command.resolve("src/main/scripts/roster"), folder.resolve("roster"));
		assertThat(program.toFile().setExecutable(true)).isTrue();
		Files.copy(command.resolve("target/roster-command.jar"), folder.resolve("roster-command.jar"));
		return program;
	}

	/** Returns the folder to put on the {@code PATH} of a script. */
	public Path folder() {
		return Objects.requireNonNull(this.program.getParent());
	}

	/** The same command with further environment variables. */
	public InstalledCommand with(Map<String, String> variables) {
		Map<String, String> all = new HashMap<>(this.environment);
		all.putAll(variables);
		return new InstalledCommand(this.program, all, this.input);
	}

	/** The same command with a text on its standard input. */
	public InstalledCommand answering(String text) {
		return new InstalledCommand(this.program, this.environment, text);
	}

	/** Runs the command, which must succeed, and returns its output. */
	public String output(String... arguments) throws IOException, InterruptedException {
		Answer answer = run(arguments);
		assertThat(answer.code()).as(answer.output()).isZero();
		return answer.output();
	}

	/** Runs the command, and waits for its end. */
	public Answer run(String... arguments) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of(this.program.toString()));
		command.addAll(List.of(arguments));
		return run(new ProcessBuilder(command));
	}

	/** Runs a shell script that calls the command, and waits for its end. */
	Answer runScript(Path directory, String script) throws IOException, InterruptedException {
		ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).directory(directory.toFile());
		builder.environment().put("PATH", folder() + ":" + System.getenv("PATH"));
		return run(builder);
	}

	private Answer run(ProcessBuilder builder) throws IOException, InterruptedException {
		Path output = Files.createTempFile(this.program.getParent(), "output", null);
		builder.redirectErrorStream(true).redirectOutput(output.toFile());
		builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
		builder.environment().putAll(this.environment);
		Process process = builder.start();
		try {
			process.getOutputStream().write(this.input.getBytes(StandardCharsets.UTF_8));
			process.getOutputStream().close();
			assertThat(process.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)).as("the end of %s", builder.command())
				.isTrue();
			return new Answer(process.exitValue(), Files.readString(output));
		}
		finally {
			process.destroyForcibly();
		}
	}

	/**
	 * How a run has ended.
	 *
	 * @param code the exit code
	 * @param output the standard output and the errors
	 */
	public record Answer(int code, String output) {
	}

}
