package io.roster.discovery.balance;

import java.time.Duration;

/**
 * The requests in progress at one instance. A request counts as load for 15 to 30
 * seconds. Otherwise one request that hangs for ever would keep all others from an
 * instance that has long recovered. All times are nanoseconds.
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

	int all() {
		return this.all;
	}

	int recent(long now) {
		advance(now);
		return this.ofThisPeriod + this.ofLastPeriod;
	}

	private void advance(long now) {
		if (now - this.periodBegunAt >= PERIOD) {
			long periods = (now - this.periodBegunAt) / PERIOD;
			this.ofLastPeriod = (periods == 1) ? this.ofThisPeriod : 0;
			this.ofThisPeriod = 0;
			this.periodBegunAt += periods * PERIOD;
		}
	}

}
