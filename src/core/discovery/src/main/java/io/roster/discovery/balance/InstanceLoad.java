package io.roster.discovery.balance;

import java.time.Duration;

import io.roster.discovery.balance.Ejection.Cause;

/**
 * The load balancing state that a caller keeps for one instance: requests in flight,
 * failures, ejection and warm-up. Guarded by the lock of the owning
 * {@link LeastRequests}. All times are in nanoseconds.
 */
final class InstanceLoad {

	/**
	 * The fraction of its turns that an instance takes at the start of its warm-up, as in
	 * Envoy.
	 */
	private static final double MIN_WARM_UP_FRACTION = 0.1;

	private static final Duration MAX_WARM_UP = Duration.ofDays(1);

	private static final long STALLED_AFTER = Duration.ofSeconds(3).toNanos();

	private final RoundRobinSchedule.Turn turn;

	private final RecentFailures failures;

	private final EjectionState ejectionState;

	private final FailureStreak streak = new FailureStreak();

	private final RequestsInProgress requests;

	private final long registeredAt;

	private int weight = -1;

	private long warmUp;

	/** The fractions of turns that the instance has collected during its warm-up. */
	private double warmUpCredit;

	private long chosenAt;

	/**
	 * The start time of the latest attempt that received a response, with any status.
	 */
	private long reachedAt;

	private boolean awaitsAnswer;

	/**
	 * The start time of the first attempt since the last response.
	 */
	private long awaitsAnswerSince;

	private int dropsInARow;

	private AttemptOutcome lastOutcome = AttemptOutcome.ANSWERED;

	/**
	 * Creates the state of an idle instance that is not ejected, and counts as last
	 * chosen and reached now. Derives its registration time from the given age, which is
	 * limited to one day.
	 */
	InstanceLoad(Duration age, RoundRobinSchedule.Turn turn, RecentFailures failures, long now) {
		this.turn = turn;
		this.failures = failures;
		this.ejectionState = new EjectionState(now);
		this.requests = new RequestsInProgress(now);
		this.registeredAt = now - boundedNanos(age);
		this.chosenAt = now;
		this.reachedAt = now;
	}

	private static long boundedNanos(Duration time) {
		if (time.isNegative()) {
			return 0;
		}
		if (time.compareTo(MAX_WARM_UP) >= 0) {
			return MAX_WARM_UP.toNanos();
		}
		return time.toNanos();
	}

	/**
	 * Updates the warm-up period from the candidate, limited to one day, and sets the
	 * given weight. Reschedules the next turn if the weight has changed.
	 */
	void updateSettings(Candidate candidate, int listedWeight) {
		this.warmUp = boundedNanos(candidate.warmUp());
		if (listedWeight != this.weight) {
			this.weight = listedWeight;
			this.turn.reschedule(turnsPerRound());
		}
	}

	/**
	 * Returns whether the instance may take its current turn, which it always may after
	 * the warm-up. During the warm-up, each call earns a fraction of a turn that grows
	 * with the age of the instance and is at least a tenth. Once a whole turn has been
	 * earned, the call spends it and returns {@code true}.
	 */
	boolean advanceWarmUp(long now) {
		long age = now - this.registeredAt;
		if (age >= this.warmUp) {
			return true;
		}
		this.warmUpCredit += Math.max(MIN_WARM_UP_FRACTION, age / (double) this.warmUp);
		if (this.warmUpCredit < 1) {
			return false;
		}
		this.warmUpCredit--;
		return true;
	}

	/**
	 * Records that the instance was chosen for a request, which briefly delays further
	 * probes. A probe is a single request that tests whether an ejected instance has
	 * recovered.
	 */
	void recordChoice(long now) {
		this.chosenAt = now;
		this.ejectionState.onInstanceChosen(now);
	}

	/**
	 * Counts a request as in flight, and starts the stall timer unless a response is
	 * already awaited. Also delays further probes and postpones the expiry of an active
	 * failure streak.
	 */
	void recordRequestStart(long now) {
		if (!this.awaitsAnswer) {
			this.awaitsAnswer = true;
			this.awaitsAnswerSince = now;
		}
		this.requests.recordStart(now);
		this.ejectionState.onRequestStart(now);
		this.streak.onRequestStart(now);
	}

	/**
	 * Stops counting the request with the given start time as in flight, and remembers
	 * its outcome unless the outcome is unknown. Does not affect the stall timer or the
	 * ejection state.
	 */
	void recordRequestEnd(long begunAt, AttemptOutcome outcome) {
		this.requests.recordEnd(begunAt);
		if (outcome != AttemptOutcome.UNKNOWN) {
			this.lastOutcome = outcome;
		}
	}

	/**
	 * Returns whether the load of this instance is a valid baseline for others: the
	 * instance is neither ejected nor stalled, and its last known outcome, if any, was
	 * {@link AttemptOutcome#ANSWERED}. Fast errors would make an instance look idle.
	 */
	boolean hasComparableLoad(long now) {
		return !isEjected() && this.lastOutcome == AttemptOutcome.ANSWERED && !isStalled(now);
	}

	/**
	 * Records that the attempt with the given start time received a response, with any
	 * status. Resets the stall detection and the count of dropped connections.
	 */
	void recordResponse(long begunAt) {
		this.awaitsAnswer = false;
		this.dropsInARow = 0;
		if (begunAt - this.reachedAt > 0) {
			this.reachedAt = begunAt;
		}
	}

	/**
	 * Returns whether the instance has responded to an attempt that began after the given
	 * time. The creation of this state counts as such an attempt.
	 */
	boolean wasReachedAfter(long time) {
		return this.reachedAt - time > 0;
	}

	/**
	 * Returns whether the instance has not responded to any request for
	 * {@link #STALLED_AFTER} since a request was sent.
	 */
	boolean isStalled(long now) {
		return this.awaitsAnswer && now - this.awaitsAnswerSince >= STALLED_AFTER;
	}

	/**
	 * Counts a dropped connection, and returns the number of drops since the last
	 * response.
	 */
	int countDrop() {
		return ++this.dropsInARow;
	}

	boolean isEjected() {
		return this.ejectionState.cause() != null;
	}

	boolean isEjectedFor(Cause cause) {
		return this.ejectionState.cause() == cause;
	}

	/**
	 * Returns whether the instance has no requests in flight and was last chosen before
	 * the given time.
	 */
	boolean isIdleSince(long time) {
		return this.requests.total() == 0 && this.chosenAt - time < 0;
	}

	/**
	 * Returns the listed weight, or -1 before the first call of {@link #updateSettings}.
	 */
	int weight() {
		return this.weight;
	}

	/**
	 * Returns the weight, but at least 1.
	 */
	int turnsPerRound() {
		return Math.max(this.weight, 1);
	}

	RoundRobinSchedule.Turn turn() {
		return this.turn;
	}

	RequestsInProgress requests() {
		return this.requests;
	}

	RecentFailures failures() {
		return this.failures;
	}

	FailureStreak streak() {
		return this.streak;
	}

	EjectionState ejectionState() {
		return this.ejectionState;
	}

}
