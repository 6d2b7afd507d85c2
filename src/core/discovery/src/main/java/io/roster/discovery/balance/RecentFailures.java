package io.roster.discovery.balance;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Compares the failures of one instance with those of the other instances in the same
 * time. A fixed limit alone, such as five failures in a row, would eject healthy
 * instances when a database of all of them fails. A comparison at fixed intervals, as in
 * Envoy, needs many requests for each instance.
 * <p>
 * A comparison begins with a failure. It ends when the instance is no worse than the
 * others, or has had a long run of successes.
 */
final class RecentFailures {

	/** The evidence that chance reaches after about one of 100,000 failures. */
	private static final double PROOF = 12;

	private static final int LEAST_FAILURES = 3;

	/** The part of its requests that an instance may fail beyond the others' part. */
	private static final double TOLERATED = 0.05;

	/** The number of requests after which the older ones count half. */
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

	/** Counts a request of this instance. */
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

	/** Forgets the requests so far. */
	void reset() {
		scale(0);
		this.history = 0;
	}

	/**
	 * Returns whether the instance fails more than the others, beyond chance.
	 * @param onProbation whether half of the evidence is enough
	 */
	boolean isOutlier(boolean onProbation) {
		double needed = onProbation ? PROOF / 2 : PROOF;
		return this.failures >= LEAST_FAILURES && this.otherRequests > 0 && excess() > TOLERATED
				&& evidence() >= needed;
	}

	/** Returns whether the instance has failed at least 12 of its last 20 requests. */
	boolean failsMost() {
		return lastFailures() >= MANY_FAILURES;
	}

	/** Returns the time of the oldest of the last twelve failures. There must be one. */
	long failingSince() {
		return this.failureTimes.getFirst();
	}

	/** Returns whether the instance has had no failure since a time, and for a minute. */
	boolean isCleanSince(long time, long now) {
		Long last = this.failureTimes.peekLast();
		return last == null || (now - last >= CLEAN_AFTER && last - time < 0);
	}

	String describeComparison() {
		return "it failed " + Math.round(this.failures) + " of " + Math.round(this.requests)
				+ " requests with 5xx or without an answer, and the other instances " + Math.round(this.otherFailures)
				+ " of " + Math.round(this.otherRequests);
	}

	String describeLastRequests() {
		return "it failed " + lastFailures()
				+ " of its last requests with 5xx or without an answer, and another instance none";
	}

	private int lastFailures() {
		return Long.bitCount(this.history & ((1L << LAST_REQUESTS) - 1));
	}

	private void scale(double factor) {
		this.requests *= factor;
		this.failures *= factor;
		this.otherRequests *= factor;
		this.otherFailures *= factor;
	}

	private double excess() {
		return this.failures / this.requests - this.otherFailures / this.otherRequests;
	}

	/**
	 * Returns the logarithm of the likelihood ratio, as in the G-test. If all instances
	 * fail alike, chance reaches the evidence x about once in e to the power of x.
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

	/** The counted requests of all instances of a service. */
	static final class Totals {

		private long requests;

		private long failures;

	}

}
