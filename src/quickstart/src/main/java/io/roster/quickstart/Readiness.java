package io.roster.quickstart;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Waits until the demo's processes are ready.
 */
final class Readiness {

	private static final long PAUSE_MS = 200;

	/** The longest wait in which no check passes and no process writes to its log. */
	private static final Duration MAX_SILENCE = Duration.ofMinutes(3);

	/** A process that retries forever also writes to its log. */
	private static final Duration MAX_WAIT = Duration.ofMinutes(20);

	private static final Duration REMINDER_INTERVAL = Duration.ofMinutes(1);

	private final LongSupplier ticker;

	private final Console console;

	private final long startedAt;

	Readiness(LongSupplier ticker, Console console) {
		this.ticker = ticker;
		this.console = console;
		this.startedAt = ticker.getAsLong();
	}

	/**
	 * Polls each check until it passes, and then prints its description. The checks are
	 * polled one at a time, because polling takes CPU time away from the starting
	 * processes.
	 * @param processes the processes that must stay alive during the wait
	 * @throws DemoException if a check fails and a process has exited, the processes make
	 * no progress, or the longest wait has elapsed; the message describes what is missing
	 */
	void await(List<Check> checks, List<DemoProcess> processes) throws InterruptedException {
		for (Check check : checks) {
			await(check, checks, processes);
			this.console.printEvent(check.description());
		}
	}

	private void await(Check check, List<Check> checks, List<DemoProcess> processes) throws InterruptedException {
		long logged = sizeOfLogs(processes);
		Duration progressAt = elapsed();
		Duration remindedAt = progressAt;
		while (!check.condition().isMet()) {
			processes.forEach(Readiness::requireAlive);
			Duration now = elapsed();
			long loggedNow = sizeOfLogs(processes);
			if (loggedNow != logged) {
				logged = loggedNow;
				progressAt = now;
			}
			boolean isSilent = now.minus(progressAt).compareTo(MAX_SILENCE) > 0;
			if (isSilent || now.compareTo(MAX_WAIT) > 0) {
				String silence = isSilent ? ", and no progress for " + MAX_SILENCE.toSeconds() + " s" : "";
				throw new DemoException("Not ready after " + now.toSeconds() + " s" + silence + "; missing: "
						+ describeFailingChecks(checks));
			}
			if (now.minus(remindedAt).compareTo(REMINDER_INTERVAL) >= 0) {
				remindedAt = now;
				this.console.printEvent("still starting after " + now.toSeconds() + " s");
			}
			TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
		}
	}

	private static long sizeOfLogs(List<DemoProcess> processes) {
		return processes.stream().mapToLong((process) -> process.log().toFile().length()).sum();
	}

	private static String describeFailingChecks(List<Check> checks) throws InterruptedException {
		List<String> missing = new ArrayList<>();
		for (Check check : checks) {
			if (!check.condition().isMet()) {
				missing.add(check.description());
			}
		}
		return String.join("; ", missing);
	}

	/**
	 * Returns the time since this object was created.
	 */
	Duration elapsed() {
		return Duration.ofNanos(this.ticker.getAsLong() - this.startedAt);
	}

	private static void requireAlive(DemoProcess process) {
		if (!process.isAlive()) {
			throw new DemoException(
					process.name() + " " + process.describeExit() + " before it was ready. The end of its log, "
							+ process.log() + ":" + System.lineSeparator() + process.readLogTail());
		}
	}

	/**
	 * A readiness check.
	 *
	 * @param description the text that is printed when the check passes
	 * @param condition the condition to wait for
	 */
	record Check(String description, Condition condition) {
	}

	/**
	 * A condition that is polled until it is met.
	 */
	@FunctionalInterface
	interface Condition {

		boolean isMet() throws InterruptedException;

	}

}
