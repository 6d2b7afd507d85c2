package io.roster.acceptance;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * A command of the machine.
 */
public final class Command {

	private static final int BOUND_SECONDS = 120;

	private Command() {
	}

	/**
	 * Suspends a process, which does not notice.
	 * @param pid the number of the process
	 * @param meanwhile what is done until it goes on
	 * @throws IOException if there is no such process
	 */
	public static void suspend(long pid, Runnable meanwhile) throws IOException {
		run("kill -STOP " + pid);
		try {
			meanwhile.run();
		}
		finally {
			run("kill -CONT " + pid);
		}
	}

	/**
	 * Runs a command by the shell, and waits for its end.
	 * @param command the command
	 * @throws IOException if it cannot be run, or fails
	 */
	public static void run(String command) throws IOException {
		Process process = new ProcessBuilder("/bin/sh", "-c", command).inheritIO().start();
		try {
			if (!process.waitFor(BOUND_SECONDS, TimeUnit.SECONDS)) {
				process.destroyForcibly();
				throw new IOException("has not ended within " + BOUND_SECONDS + " s: " + command);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException("interrupted: " + command, ex);
		}
		if (process.exitValue() != 0) {
			throw new IOException("ended with " + process.exitValue() + ": " + command);
		}
	}

}
