package io.roster.quickstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A file that stores the id and the start time of a process. The start time prevents
 * confusion with a later process that has been given the same id.
 */
record PidFile(Path file) {

	void write(ProcessHandle process) throws IOException {
		Files.writeString(this.file, process.pid() + " " + formatStartTime(process) + System.lineSeparator());
	}

	/**
	 * Returns the recorded process if it is still running. Returns empty if the file is
	 * missing, malformed or stale.
	 */
	Optional<ProcessHandle> findRunningProcess() throws IOException {
		if (!Files.exists(this.file)) {
			return Optional.empty();
		}
		String[] fields = Files.readString(this.file).strip().split(" ", -1);
		if (fields.length != 2 || !fields[0].matches("[0-9]{1,10}")) {
			return Optional.empty();
		}
		return ProcessHandle.of(Long.parseLong(fields[0]))
			.filter(ProcessHandle::isAlive)
			.filter((process) -> formatStartTime(process).equals(fields[1]));
	}

	/**
	 * Stops the recorded process, which need not be a child of this process, and deletes
	 * the file. Kills the process if it does not exit within the timeout. If the process
	 * is not running, the file is left as it is.
	 * @return whether the process was running
	 */
	boolean stop(Duration timeout) throws IOException {
		ProcessHandle process = findRunningProcess().orElse(null);
		if (process == null) {
			return false;
		}
		process.destroy();
		if (!awaitExit(process, timeout)) {
			process.destroyForcibly();
			awaitExit(process, timeout);
		}
		delete();
		return true;
	}

	private static boolean awaitExit(ProcessHandle process, Duration timeout) {
		ProcessHandle awaited = process.onExit()
			.completeOnTimeout(process, timeout.toMillis(), TimeUnit.MILLISECONDS)
			.join();
		return !awaited.isAlive();
	}

	/**
	 * Deletes the file if it exists.
	 */
	void delete() throws IOException {
		Files.deleteIfExists(this.file);
	}

	private static String formatStartTime(ProcessHandle process) {
		return process.info().startInstant().map(Instant::toString).orElse("-");
	}

}
