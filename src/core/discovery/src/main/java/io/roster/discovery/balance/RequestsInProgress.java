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

	private int all;

	private int ofThisPeriod;

	private int ofLastPeriod;

	RequestsInProgress(long now) {
		this.periodBegunAt = now;
	}

	void begun(long now) {
		advance(now);
		this.all++;
		this.ofThisPeriod++;
	}

	void ended(long begunAt) {
		this.all--;
		if (begunAt - this.periodBegunAt >= 0) {
			this.ofThisPeriod--;
		}
		else if (begunAt - this.periodBegunAt >= -PERIOD) {
			this.ofLastPeriod--;
		}
	}

	/**
	 * Returns the number of requests in progress, regardless of their age.
	 */
	int all() {
		return this.all;
	}

	/**
	 * Returns the number of requests in progress that began in the current or the
	 * previous period.
	 */
	int recent(long now) {
		advance(now);
		return this.ofThisPeriod + this.ofLastPeriod;
	}

	/**
	 * Moves on to the period that contains the given time, and shifts the per-period
	 * counts accordingly.
	 */
	private void advance(long now) {
		if (now - this.periodBegunAt >= PERIOD) {
			long periods = (now - this.periodBegunAt) / PERIOD;
			this.ofLastPeriod = (periods == 1) ? this.ofThisPeriod : 0;
			this.ofThisPeriod = 0;
			this.periodBegunAt += periods * PERIOD;
		}
	}

}
