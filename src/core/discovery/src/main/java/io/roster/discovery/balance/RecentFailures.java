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
	private static final double PROOF = 12;

	private static final int LEAST_FAILURES = 3;

	/**
	 * The amount by which the failure rate of an instance may exceed that of the other
	 * instances.
	 */
	private static final double TOLERATED = 0.05;

	/**
	 * The number of requests above which all counts are halved, so that older requests
	 * weigh less.
	 */
	private static final int MOST_REQUESTS = 512;

	private static final int LAST_REQUESTS = 20;

	private static final int MANY_FAILURES = 12;

	private static final long CLEAN_AFTER = Duration.ofMinutes(1).toNanos();

	private final Totals service;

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

	RecentFailures(Totals service) {
		this.service = service;
	}

	/**
	 * Records the result of a request to this instance, and adds it to the totals of the
	 * service. Restarts the comparison if the instance is no worse than the others, or
	 * has had 64 consecutive successes.
	 */
	void add(boolean failed, long now) {
		if (this.failures > 0) {
			this.otherRequests += this.service.requests - this.seenRequests;
			this.otherFailures += this.service.failures - this.seenFailures;
		}
		this.service.requests++;
		this.requests++;
		this.history <<= 1;
		if (failed) {
			this.service.failures++;
			this.failures++;
			this.history |= 1;
			this.failureTimes.addLast(now);
			if (this.failureTimes.size() > MANY_FAILURES) {
				this.failureTimes.removeFirst();
			}
		}
		this.seenRequests = this.service.requests;
		this.seenFailures = this.service.failures;
		boolean isNoWorse = this.failures == 0 || (this.otherRequests > 0 && excess() <= 0);
		if (isNoWorse || this.history == 0) {
			scale(0);
		}
		else if (this.requests > MOST_REQUESTS) {
			scale(0.5);
		}
	}

	/**
	 * Clears the counts and the request history of this instance. The failure times are
	 * retained.
	 */
	void reset() {
		scale(0);
		this.history = 0;
	}

	/**
	 * Returns whether the instance fails more often than the others, with statistical
	 * significance.
	 * @param onProbation whether the instance was recently readmitted, which halves the
	 * required evidence
	 */
	boolean isOutlier(boolean onProbation) {
		double needed = onProbation ? PROOF / 2 : PROOF;
		boolean hasEnoughSamples = this.failures >= LEAST_FAILURES && this.otherRequests > 0;
		return hasEnoughSamples && excess() > TOLERATED && evidence() >= needed;
	}

	/** Returns whether the instance has failed at least 12 of its last 20 requests. */
	boolean failsMost() {
		return lastFailures() >= MANY_FAILURES;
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
	 * Returns the human-readable ejection reason for {@link #isOutlier}.
	 */
	String describeComparison() {
		return "it failed " + Math.round(this.failures) + " of " + Math.round(this.requests)
				+ " requests with 5xx or without an answer, and the other instances " + Math.round(this.otherFailures)
				+ " of " + Math.round(this.otherRequests);
	}

	/**
	 * Returns the human-readable ejection reason for {@link #failsMost}.
	 */
	String describeLastRequests() {
		return "it failed " + lastFailures()
				+ " of its last requests with 5xx or without an answer, and another instance none";
	}

	/**
	 * Returns the number of failures among the last {@link #LAST_REQUESTS} requests.
	 */
	private int lastFailures() {
		return Long.bitCount(this.history & ((1L << LAST_REQUESTS) - 1));
	}

	private void scale(double factor) {
		this.requests *= factor;
		this.failures *= factor;
		this.otherRequests *= factor;
		this.otherFailures *= factor;
	}

	/**
	 * Returns the failure rate of this instance minus that of the other instances.
	 */
	private double excess() {
		return this.failures / this.requests - this.otherFailures / this.otherRequests;
	}

	/**
	 * Returns the log-likelihood ratio for different failure rates, as in the G-test. If
	 * all instances fail at the same rate, the probability of reaching a value {@code x}
	 * by chance is about {@code exp(-x)}.
	 */
	private double evidence() {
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
