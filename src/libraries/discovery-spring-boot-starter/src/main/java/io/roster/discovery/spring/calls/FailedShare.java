package io.roster.discovery.spring.calls;

import io.roster.discovery.spring.calls.RecentResults.Sum;

/**
 * The share of failed requests that is reported for one service. Each change costs a
 * write, so the figure ignores single events and random variation. Thread-safe. All times
 * are nanoseconds.
 */
final class FailedShare {

	private static final int LEAST_FAILURES = 5;

	/** A burst with a larger part of all failures counts as one event. */
	private static final double LARGEST_BURST = 0.75;

	private static final double LEAST_CHANGE = 0.02;

	private static final int STANDARD_ERRORS = 3;

	private final RecentResults results = new RecentResults();

	private String lastReason = "";

	private Figure reported = Figure.NONE;

	synchronized void succeeded(long now) {
		this.results.add(false, now);
	}

	synchronized void failed(String reason, long now) {
		this.results.add(true, now);
		this.lastReason = reason;
	}

	/** Updates the figure, and returns it. */
	synchronized Figure current(long now) {
		Sum sum = this.results.current(now);
		if (sum.failures() == 0) {
			this.reported = Figure.NONE;
			return this.reported;
		}
		double share = (double) sum.failures() / sum.requests();
		int percent = (int) Math.round(100 * share);
		boolean isLasting = sum.failures() >= LEAST_FAILURES && sum.largestBurst() <= LARGEST_BURST * sum.failures();
		if (differsClearly(share, sum.requests()) && (isLasting || percent < this.reported.percent())) {
			// An outage does not date from the start of the background errors before it.
			long since = (percent > 2 * this.reported.percent()) ? now : this.reported.since();
			this.reported = new Figure(percent, this.lastReason, since);
		}
		return this.reported;
	}

	private boolean differsClearly(double share, long requests) {
		double before = this.reported.percent() / 100.0;
		double mean = (share + before) / 2;
		double standardError = Math.sqrt(mean * (1 - mean) / requests);
		return Math.abs(share - before) >= Math.max(LEAST_CHANGE, STANDARD_ERRORS * standardError);
	}

	/**
	 * The reported failures.
	 *
	 * @param percent the share of failed requests
	 * @param reason how the last request had failed when the share changed
	 * @param since when the failures were first reported
	 */
	record Figure(int percent, String reason, long since) {

		static final Figure NONE = new Figure(0, "", 0);

	}

}
