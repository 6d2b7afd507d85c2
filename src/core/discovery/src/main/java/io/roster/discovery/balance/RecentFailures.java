package io.roster.discovery.balance;

/**
 * Compares the failures of one instance with those of the other instances in the same
 * time. A fixed limit, such as five failures in a row, would eject healthy instances when
 * a database of all of them fails. A comparison once in ten seconds, as in Envoy and gRPC
 * (A50), needs a hundred requests for each instance.
 */
final class RecentFailures {

	/** Below this evidence, chance explains the failures. */
	private static final double DOUBT = 4;

	/** Chance reaches this evidence after about one of ten million failures. */
	private static final double PROOF = 18;

	/**
	 * Less is enough while the others fail nothing, because chance has few tries then.
	 */
	private static final double PROOF_WHEN_QUIET = 11;

	/** For so many requests after a failure of another instance, it is not quiet. */
	private static final int QUIET_AFTER = 500;

	/** Less is enough against an instance that has just come back. */
	private static final double PROOF_OF_RELAPSE = 8;

	/** If so many probes in a row prove nothing, the other instances are no better. */
	private static final int MOST_PROBES = 8;

	/** For so many requests after its ejection, an instance has just come back. */
	private static final int PROBATION = 16;

	/** An instance that fails this part of its requests more than the others may stay. */
	private static final double TOLERATED = 0.05;

	/** So many failures are worth a request to another instance, for comparison. */
	private static final int A_FEW = 3;

	private final Totals service;

	/** Finds an instance that suddenly fails many requests. */
	private final Window sudden = new Window(8);

	/** Finds an instance that steadily fails some requests. */
	private final Window steady = new Window(1_000);

	private long seenRequests;

	private long seenFailures;

	/** The number of the service's request from which on it is quiet. */
	private long quietFrom;

	private int successesInARow;

	private int probation;

	private boolean doubted;

	RecentFailures(Totals service) {
		this.service = service;
	}

	/** Counts a request of this instance. */
	void add(boolean failed) {
		long otherRequests = this.service.requests - this.seenRequests;
		long otherFailures = this.service.failures - this.seenFailures;
		this.service.requests++;
		this.service.failures += failed ? 1 : 0;
		this.service.failuresInARow = failed ? this.service.failuresInARow + 1 : 0;
		this.seenRequests = this.service.requests;
		this.seenFailures = this.service.failures;
		this.quietFrom = (otherFailures > 0) ? this.seenRequests + QUIET_AFTER : this.quietFrom;
		this.sudden.add(failed, otherRequests, otherFailures);
		this.steady.add(failed, otherRequests, otherFailures);
		this.successesInARow = failed ? 0 : Math.min(this.successesInARow + 1, this.steady.patience);
		this.probation = Math.max(this.probation - 1, 0);
		if (this.probation == 0) {
			this.sudden.closeIfExplained(this.successesInARow);
			this.steady.closeIfExplained(this.successesInARow);
		}
		this.doubted = failed || evidence() >= DOUBT || this.steady.failsAlone();
	}

	/** Whether the instance may fail more than the others. */
	boolean isDoubted() {
		return this.doubted;
	}

	/** Whether the instance fails clearly more than the others. */
	boolean isOutlier() {
		double needed = (this.seenRequests >= this.quietFrom) ? PROOF_WHEN_QUIET : PROOF;
		return this.sudden.proves((this.probation > 0) ? PROOF_OF_RELAPSE : needed) || this.steady.proves(PROOF);
	}

	/**
	 * The same after a failed probe. If the others fail some requests, a single failure
	 * may be chance.
	 */
	boolean isStillOutlier() {
		return this.sudden.otherFailures < 1 || isOutlier();
	}

	boolean hasHadAllProbes() {
		return this.sudden.requests >= MOST_PROBES;
	}

	/**
	 * For how many of its turns the others should get the requests after a failure. Their
	 * answers decide the comparison, at no cost if this instance is the sick one.
	 * @param alone whether the others get no requests otherwise, as with a sticky session
	 */
	double turnsToRest(boolean alone) {
		double evidence = this.sudden.evidence();
		// Among many requests, chance that has made some evidence takes long to undo it.
		if (evidence >= ((alone || this.sudden.requests <= PROBATION) ? DOUBT : PROOF / 2)) {
			return Math.min(evidence, PROOF);
		}
		return (alone && this.sudden.failures >= this.sudden.otherRequests + A_FEW) ? 1 : 0;
	}

	/**
	 * Whether the last failure was the one with which the instance begins to look sick.
	 */
	boolean hasJustBegunToFail() {
		return this.sudden.failures == A_FEW;
	}

	private double evidence() {
		return Math.max(this.sudden.evidence(), this.steady.evidence());
	}

	/** The instance is ejected. Only what it does from now on counts. */
	void restart() {
		this.sudden.restart();
		this.steady.close();
		this.probation = PROBATION;
	}

	String describe() {
		Window window = (this.sudden.evidence() >= this.steady.evidence()) ? this.sudden : this.steady;
		return "it failed " + Math.round(window.failures) + " of " + Math.round(window.requests)
				+ " requests with 5xx or a timeout, and the other instances " + Math.round(window.otherFailures)
				+ " of " + Math.round(window.otherRequests);
	}

	/** The requests of all instances of a service. */
	static final class Totals {

		private long requests;

		private long failures;

		private long failuresInARow;

		/**
		 * Whether the next request should ignore its zone. If all instances of a zone are
		 * sick, only a request to another zone can show it.
		 */
		boolean takeTrial() {
			boolean due = this.failuresInARow >= A_FEW;
			this.failuresInARow = due ? 0 : this.failuresInARow;
			return due;
		}

	}

	/** The requests since a failure of this instance. */
	private static final class Window {

		/** Older requests count less and less. */
		private static final int MOST_REQUESTS = 2_000;

		private static final int KEPT_OF_OTHERS = 64;

		/** So many successes in a row close the window. */
		private final int patience;

		private boolean open;

		private double requests;

		private double failures;

		private double otherRequests;

		private double otherFailures;

		Window(int patience) {
			this.patience = patience;
		}

		void add(boolean failed, long newOtherRequests, long newOtherFailures) {
			if (this.open) {
				this.otherRequests += newOtherRequests;
				this.otherFailures += newOtherFailures;
			}
			this.open |= failed;
			if (this.open) {
				this.requests++;
				this.failures += failed ? 1 : 0;
			}
			if (this.requests > MOST_REQUESTS) {
				scale(0.5, 0.5);
			}
		}

		void closeIfExplained(int successesInARow) {
			if (this.open && (successesInARow >= this.patience || (this.otherRequests > 0 && excess() <= 0))) {
				close();
			}
		}

		void close() {
			scale(0, 0);
			this.open = false;
		}

		void restart() {
			scale(0, KEPT_OF_OTHERS / Math.max(this.otherRequests, KEPT_OF_OTHERS));
			this.open = true;
		}

		private void scale(double own, double others) {
			this.requests *= own;
			this.failures *= own;
			this.otherRequests *= others;
			this.otherFailures *= others;
		}

		boolean proves(double needed) {
			return evidence() >= needed && excess() > TOLERATED;
		}

		/** A fast instance has most requests, so evidence against it grows slowly. */
		boolean failsAlone() {
			return this.failures >= A_FEW && this.otherFailures == 0 && this.otherRequests > this.failures;
		}

		private double excess() {
			return this.failures / this.requests - this.otherFailures / this.otherRequests;
		}

		/**
		 * The logarithm of the likelihood ratio, as in the G-test. If all instances fail
		 * alike, chance reaches the evidence x about once in e to the power of x.
		 */
		double evidence() {
			if (this.failures == 0 || this.otherRequests == 0 || excess() <= 0) {
				return 0;
			}
			return likelihood(this.failures, this.requests) + likelihood(this.otherFailures, this.otherRequests)
					- likelihood(this.failures + this.otherFailures, this.requests + this.otherRequests);
		}

		private static double likelihood(double failed, double all) {
			return (failed <= 0 || failed >= all) ? 0
					: failed * Math.log(failed / all) + (all - failed) * Math.log(1 - failed / all);
		}

	}

}
