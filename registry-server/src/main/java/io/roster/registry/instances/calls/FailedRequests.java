package io.roster.registry.instances.calls;

import java.time.Instant;

/**
 * The share of failed requests that some instances report for one service. Each instance
 * has the same weight, because a rate of requests would cost a write at each change of
 * load.
 *
 * @param instances the number of reporting instances
 * @param sumOfPercents the sum of their shares
 * @param worst the report with the highest share
 */
record FailedRequests(int instances, int sumOfPercents, Figure worst) {

	/** The value for a caller that cannot judge the service. */
	static final FailedRequests UNKNOWN = new FailedRequests(0, 0, new Figure(0, "", Instant.EPOCH));

	private static final FailedRequests NONE = new FailedRequests(1, 0, UNKNOWN.worst);

	static FailedRequests of(int percent, String reason, Instant since) {
		int bounded = Math.min(percent, 100);
		return (bounded > 0) ? new FailedRequests(1, bounded, new Figure(bounded, reason, since)) : NONE;
	}

	FailedRequests plus(FailedRequests other) {
		return new FailedRequests(this.instances + other.instances, this.sumOfPercents + other.sumOfPercents,
				(this.worst.percent() >= other.worst.percent()) ? this.worst : other.worst);
	}

	int percent() {
		return (this.instances > 0) ? this.sumOfPercents / this.instances : 0;
	}

	record Figure(int percent, String reason, Instant since) {
	}

}
