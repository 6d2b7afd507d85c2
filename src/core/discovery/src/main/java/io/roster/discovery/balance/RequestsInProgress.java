package io.roster.discovery.balance;

import java.time.Duration;

/**
 * Counts the requests in progress to one instance. A request only counts as load for 15
 * to 30 seconds. Otherwise, a single request that hangs forever would divert all other
 * requests from an instance that has long since recovered. All times are in nanoseconds.
 */
final class RequestsInProgress {

	private static final long PERIOD = Duration.ofSeconds(15).toNanos();

	private long periodBegunAt;

	private int total;

	private int startedInCurrentPeriod;

	private int startedInPreviousPeriod;

	RequestsInProgress(long now) {
		this.periodBegunAt = now;
	}

	/**
	 * Advances to the current period, and adds a request to that period's count and to
	 * the total.
	 */
	void recordStart(long now) {
		advancePeriod(now);
		this.total++;
		this.startedInCurrentPeriod++;
	}

	/**
	 * Removes a request from the total, and from the count of the period in which it
	 * began if that is the current or the previous one.
	 */
	void recordEnd(long begunAt) {
		this.total--;
		if (begunAt - this.periodBegunAt >= 0) {
			this.startedInCurrentPeriod--;
		}
		else if (begunAt - this.periodBegunAt >= -PERIOD) {
			this.startedInPreviousPeriod--;
		}
	}

	/**
	 * Returns the number of requests in progress, regardless of their age.
	 */
	int total() {
		return this.total;
	}

	/**
	 * Advances to the current period, and returns the number of requests in progress that
	 * began in that period or the previous one.
	 */
	int countRecent(long now) {
		advancePeriod(now);
		return this.startedInCurrentPeriod + this.startedInPreviousPeriod;
	}

	private void advancePeriod(long now) {
		if (now - this.periodBegunAt >= PERIOD) {
			long periods = (now - this.periodBegunAt) / PERIOD;
			this.startedInPreviousPeriod = (periods == 1) ? this.startedInCurrentPeriod : 0;
			this.startedInCurrentPeriod = 0;
			this.periodBegunAt += periods * PERIOD;
		}
	}

}
