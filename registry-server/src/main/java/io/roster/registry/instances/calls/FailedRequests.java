package io.roster.registry.instances.calls;

import java.time.Instant;

/**
 * The share of failed requests that a group of instances reports for one service. All
 * instances have the same weight, because reporting request rates would require a write
 * whenever the load changes.
 *
 * @param instances the number of reporting instances
 * @param sumOfPercents the sum of the reported percentages
 * @param worst the report with the highest percentage
 */
record FailedRequests(int instances, int sumOfPercents, ReportedFailure worst) {

	/**
	 * The value for a caller that cannot assess the service. Does not affect the average.
	 */
	static final FailedRequests UNKNOWN = new FailedRequests(0, 0, new ReportedFailure(0, "", Instant.EPOCH));

	private static final FailedRequests NONE = new FailedRequests(1, 0, UNKNOWN.worst);

	/**
	 * Creates the value for one instance, limiting the percentage to 100. A percentage of
	 * 0 or less yields {@link #NONE}, without the reason and the time.
	 */
	static FailedRequests of(int percent, String reason, Instant since) {
		int bounded = Math.min(percent, 100);
		if (bounded <= 0) {
			return NONE;
		}
		return new FailedRequests(1, bounded, new ReportedFailure(bounded, reason, since));
	}

	/**
	 * Combines two groups of instances, keeping the report with the higher percentage.
	 */
	FailedRequests plus(FailedRequests other) {
		ReportedFailure worse = (this.worst.percent() >= other.worst.percent()) ? this.worst : other.worst;
		return new FailedRequests(this.instances + other.instances, this.sumOfPercents + other.sumOfPercents, worse);
	}

	/**
	 * Returns the average percentage of failed requests, rounded down, or 0 if no
	 * instance reports.
	 */
	int percent() {
		return (this.instances > 0) ? this.sumOfPercents / this.instances : 0;
	}

	/**
	 * The failures that a single instance reports.
	 */
	record ReportedFailure(int percent, String reason, Instant since) {
	}

}
