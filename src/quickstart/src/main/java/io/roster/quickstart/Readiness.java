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
	 * @param timeout the timeout, measured from the creation of this object
	 * @throws DemoException if a check fails and a process has exited or the timeout has
	 * elapsed; the message describes what is missing
	 */
	void await(List<Check> checks, List<DemoProcess> processes, Duration timeout) throws InterruptedException {
		for (Check check : checks) {
			while (!check.condition().isMet()) {
				processes.forEach(Readiness::requireAlive);
				if (elapsed().compareTo(timeout) > 0) {
					throw new DemoException(
							"Not ready after " + timeout.toSeconds() + " s; missing: " + describeFailingChecks(checks));
				}
				TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
			}
			this.console.printEvent(check.description());
		}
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
