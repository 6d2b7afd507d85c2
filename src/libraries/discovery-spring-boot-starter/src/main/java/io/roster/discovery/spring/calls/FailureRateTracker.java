package io.roster.discovery.spring.calls;

import io.roster.discovery.spring.calls.RecentResults.Sum;

/**
 * Tracks the failure rate that is reported for one service. Each change of the reported
 * rate costs a write, so isolated events and random variation are ignored. Thread-safe.
 * All times are in nanoseconds.
 * <p>
 * With two requests a second, {@code roster status} shows a clear failure or a recovery
 * within about 15 s. Fewer requests, or a rate near the threshold of the alert, take
 * longer.
 */
final class FailureRateTracker {

	private static final int MIN_FAILURES = 5;

	/**
	 * The fraction of all failures above which a burst counts as an isolated event.
	 */
	private static final double MAX_BURST_FRACTION = 0.75;

	private static final double MIN_CHANGE = 0.02;

	private static final int STANDARD_ERRORS = 3;

	private final RecentResults results = new RecentResults();

	private String lastReason = "";

	private ReportedRate reported = ReportedRate.NONE;

	synchronized void recordSuccess(long now) {
		this.results.add(false, now);
	}

	synchronized void recordFailure(String reason, long now) {
		this.results.add(true, now);
		this.lastReason = reason;
	}

	/**
	 * Updates and returns the reported rate. The rate is reset when there are no recent
	 * failures. Otherwise, it changes only if the measured rate differs significantly,
	 * and rises only if there are at least {@link #MIN_FAILURES} failures that are not
	 * mostly a single burst. Its start time is reset if it more than doubles.
	 */
	synchronized ReportedRate current(long now) {
		Sum sum = this.results.current(now);
		if (sum.failures() == 0) {
			this.reported = ReportedRate.NONE;
			return this.reported;
		}
		double share = (double) sum.failures() / sum.requests();
		int percent = (int) Math.round(100 * share);
		boolean isLasting = sum.failures() >= MIN_FAILURES && sum.largestBurst() <= MAX_BURST_FRACTION * sum.failures();
		if (differsSignificantly(share, sum.requests()) && (isLasting || percent < this.reported.percent())) {
			// If the rate more than doubles, restart the clock, so that an outage is not
			// dated back to the background errors that preceded it.
			long since = (percent > 2 * this.reported.percent()) ? now : this.reported.since();
			this.reported = new ReportedRate(percent, this.lastReason, since);
		}
		return this.reported;
	}

	private boolean differsSignificantly(double share, long requests) {
		double before = this.reported.percent() / 100.0;
		double mean = (share + before) / 2;
		double standardError = Math.sqrt(mean * (1 - mean) / requests);
		return Math.abs(share - before) >= Math.max(MIN_CHANGE, STANDARD_ERRORS * standardError);
	}

	/**
	 * A reported failure rate.
	 *
	 * @param percent the percentage of failed requests
	 * @param reason the reason for the latest failure at the time the rate changed
	 * @param since the time at which the failures were first reported
	 */
	record ReportedRate(int percent, String reason, long since) {

		static final ReportedRate NONE = new ReportedRate(0, "", 0);

	}

}
