package io.roster.registry.compat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Programs of Eureka and Consul that are not in Java, as they are. Node.js finds its
 * packages in one of its global folders, or in those of {@code NODE_PATH}.
 */
public final class Programs {

	private Programs() {
	}

	/**
	 * Finds a program. Without it, the test is skipped.
	 * @param name the name of the program
	 * @param check arguments with which it succeeds if it has all that the test needs
	 * @return its path
	 */
	public static String find(String name, String... check) {
		Optional<String> found = search(name, check);
		String wanted = name + " " + String.join(" ", check);
		assumeThat(found).as(wanted).isPresent();
		return found.orElseThrow();
	}

	/**
	 * Finds the Consul server. Without it, the test is skipped.
	 * @return what {@code -Dconsul.program} says, or its path
	 */
	public static String findConsul() {
		String named = System.getProperty("consul.program", "");
		Optional<String> found = named.isEmpty() ? search("consul", "version") : Optional.of(named);
		assumeThat(found).as("consul").isPresent();
		return found.orElseThrow();
	}

	private static Optional<String> search(String name, String... check) {
		return Stream.of(String.valueOf(System.getenv("PATH")).split(File.pathSeparator))
			.map((folder) -> new File(folder, name))
			.filter(File::canExecute)
			.map(File::toString)
			.filter((program) -> succeeds(program, check))
			.findFirst();
	}

	private static boolean succeeds(String program, String... arguments) {
		try {
			return end(run(program, arguments).redirectOutput(Redirect.DISCARD)
				.redirectError(Redirect.DISCARD)
				.start()) == 0;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Prepares a process. */
	public static ProcessBuilder run(String program, String... arguments) {
		ProcessBuilder builder = new ProcessBuilder(
				Stream.concat(Stream.of(program), Arrays.stream(arguments)).toList());
		builder.environment()
			.merge("NODE_PATH", "/usr/share/nodejs:/usr/lib/node_modules:/usr/local/lib/node_modules",
					(own, global) -> own + ":" + global);
		return builder;
	}

	/** Waits for the end of a process, and returns its exit code. */
	public static int end(Process process) {
		try {
			if (process.waitFor(60, TimeUnit.SECONDS)) {
				return process.exitValue();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		process.destroyForcibly();
		throw new AssertionError(process.info() + " has not ended");
	}

}
