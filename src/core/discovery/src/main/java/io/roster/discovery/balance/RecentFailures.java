package io.roster.discovery.balance;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Compares the failure rate of one instance with that of the other instances over the
 * same period. A fixed threshold alone, such as five consecutive failures, would eject
 * healthy instances when their shared database fails. A comparison at fixed intervals, as
 * in Envoy, needs many requests per instance.
 * <p>
 * A comparison begins with a failure. It ends when the instance is no worse than the
 * others, or has had a long run of successes.
 */
final class RecentFailures {

	/**
	 * The log-likelihood ratio at which an instance is an outlier. About one in 100,000
	 * failures reaches this value by chance.
	 */
	private static final double EVIDENCE_THRESHOLD = 12;

	private static final int MIN_FAILURES = 3;

	/**
	 * The amount by which the failure rate of an instance may exceed that of the other
	 * instances.
	 */
	private static final double TOLERATED_EXCESS_RATE = 0.05;

	/**
	 * The number of requests above which all counts are halved, so that older requests
	 * weigh less.
	 */
	private static final int MAX_REQUESTS = 512;

	private static final int LAST_REQUESTS = 20;

	private static final int MANY_FAILURES = 12;

	private static final long CLEAN_AFTER = Duration.ofMinutes(1).toNanos();

	private final Totals serviceTotals;

	/** The service's totals at the last request of this instance. */
	private long seenRequests;

	private long seenFailures;

	private double requests;

	private double failures;

	private double otherRequests;

	private double otherFailures;

	/**
	 * One bit for each of the last 64 requests, set for a failure. The lowest is the
	 * newest.
	 */
	private long history;

	/** The times of the last twelve failures, the oldest first. */
	private final Deque<Long> failureTimes = new ArrayDeque<>();

	RecentFailures(Totals serviceTotals) {
		this.serviceTotals = serviceTotals;
	}

	/**
	 * Records the result of a request to this instance, and adds it to the totals of the
	 * service. During a comparison, also counts the other instances' results since the
	 * last call. Ends the comparison and clears its counts if the instance is no worse
	 * than the others, or has had 64 consecutive successes. Otherwise halves the counts
	 * above {@link #MAX_REQUESTS} requests.
	 */
	void recordResult(boolean failed, long now) {
		if (this.failures > 0) {
			this.otherRequests += this.serviceTotals.requests - this.seenRequests;
			this.otherFailures += this.serviceTotals.failures - this.seenFailures;
		}
		this.serviceTotals.requests++;
		this.requests++;
		this.history <<= 1;
		if (failed) {
			this.serviceTotals.failures++;
			this.failures++;
			this.history |= 1;
			this.failureTimes.addLast(now);
			if (this.failureTimes.size() > MANY_FAILURES) {
				this.failureTimes.removeFirst();
			}
		}
		this.seenRequests = this.serviceTotals.requests;
		this.seenFailures = this.serviceTotals.failures;
		boolean isNoWorse = this.failures == 0 || (this.otherRequests > 0 && excessFailureRate() <= 0);
		if (isNoWorse || this.history == 0) {
			scaleCounts(0);
		}
		else if (this.requests > MAX_REQUESTS) {
			scaleCounts(0.5);
		}
	}

	/**
	 * Clears the counts and the request history of this instance. The failure times are
	 * retained.
	 */
	void reset() {
		scaleCounts(0);
		this.history = 0;
	}

	/**
	 * Returns whether the failure rate of the instance exceeds that of the others by more
	 * than the tolerated amount, with statistical significance. Requires at least three
	 * failures, and some requests to other instances.
	 * @param onProbation whether the instance was recently readmitted, which halves the
	 * required evidence
	 */
	boolean isOutlier(boolean onProbation) {
		double requiredEvidence = onProbation ? EVIDENCE_THRESHOLD / 2 : EVIDENCE_THRESHOLD;
		boolean hasEnoughSamples = this.failures >= MIN_FAILURES && this.otherRequests > 0;
		return hasEnoughSamples && excessFailureRate() > TOLERATED_EXCESS_RATE
				&& logLikelihoodRatio() >= requiredEvidence;
	}

	/** Returns whether the instance has failed at least 12 of its last 20 requests. */
	boolean failsMostRequests() {
		return countLastFailures() >= MANY_FAILURES;
	}

	/**
	 * Returns whether the instance has failed each of its last 12 requests. An instance
	 * that fails 30% of its requests does so once in two million. At many requests a
	 * second, an instance that fails over half of them soon does so.
	 */
	boolean failsNearlyAllRequests() {
		return Long.numberOfTrailingZeros(~this.history) >= MANY_FAILURES;
	}

	/**
	 * Returns whether the instance has failed at least 3 of its last 20 requests, the
	 * latest of them within a minute.
	 */
	boolean failsRepeatedly(long now) {
		return countLastFailures() >= MIN_FAILURES && now - this.failureTimes.getLast() < CLEAN_AFTER;
	}

	/**
	 * Returns the time of the oldest of the last twelve failures. At least one failure
	 * must have been recorded.
	 */
	long failingSince() {
		return this.failureTimes.getFirst();
	}

	/**
	 * Returns whether the instance has failed neither since the given time nor within the
	 * last minute.
	 */
	boolean isCleanSince(long time, long now) {
		Long last = this.failureTimes.peekLast();
		return last == null || (now - last >= CLEAN_AFTER && last - time < 0);
	}

	/**
	 * Returns the ejection reason for {@link #isOutlier}, which states the failure and
	 * request counts of this instance and of the others.
	 */
	String describeComparison() {
		return "it failed " + Math.round(this.failures) + " of " + Math.round(this.requests)
				+ " requests with 5xx or without an answer, and the other instances " + Math.round(this.otherFailures)
				+ " of " + Math.round(this.otherRequests);
	}

	/**
	 * Returns the ejection reason for {@link #failsMostRequests}, which states how many
	 * of the last requests have failed, and that another instance has failed none.
	 */
	String describeLastRequests() {
		return "it failed " + countLastFailures()
				+ " of its last requests with 5xx or without an answer, and another instance none";
	}

	private int countLastFailures() {
		return Long.bitCount(this.history & ((1L << LAST_REQUESTS) - 1));
	}

	private void scaleCounts(double factor) {
		this.requests *= factor;
		this.failures *= factor;
		this.otherRequests *= factor;
		this.otherFailures *= factor;
	}

	private double excessFailureRate() {
		return this.failures / this.requests - this.otherFailures / this.otherRequests;
	}

	/**
	 * Returns the log-likelihood ratio for different failure rates, as in the G-test. If
	 * all instances fail at the same rate, the probability of reaching a value {@code x}
	 * by chance is about {@code exp(-x)}.
	 */
	private double logLikelihoodRatio() {
		return logLikelihood(this.failures, this.requests) + logLikelihood(this.otherFailures, this.otherRequests)
				- logLikelihood(this.failures + this.otherFailures, this.requests + this.otherRequests);
	}

	private static double logLikelihood(double failed, double all) {
		if (failed <= 0 || failed >= all) {
			return 0;
		}
		return failed * Math.log(failed / all) + (all - failed) * Math.log(1 - failed / all);
	}

	/**
	 * The request and failure counts across all instances of a service.
	 */
	static final class Totals {

		private long requests;

		private long failures;

	}

}
