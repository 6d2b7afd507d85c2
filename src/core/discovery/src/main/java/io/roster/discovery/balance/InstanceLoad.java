package io.roster.discovery.balance;

import java.time.Duration;

import io.roster.discovery.balance.Ejection.Cause;

/**
 * The state of one instance in one caller. Guarded by the lock of its
 * {@link LeastRequests}. All times are nanoseconds.
 */
final class InstanceLoad {

	/** The part of its turns with which an instance begins its warm-up, as in Envoy. */
	private static final double COLDEST = 0.1;

	private static final Duration LONGEST_WARM_UP = Duration.ofDays(1);

	private static final long STALLED_AFTER = Duration.ofSeconds(3).toNanos();

	private final Turns.Turn turn;

	private final RecentFailures failures;

	private final Pause pause;

	private final FailureStreak streak = new FailureStreak();

	private final RequestsInProgress requests;

	private final long registeredAt;

	private int weight = -1;

	private long warmUp;

	/** The fractions of turns that the instance has collected during its warm-up. */
	private double warmUpCredit;

	private long chosenAt;

	/**
	 * The start of the newest attempt that the instance has answered, with any status.
	 */
	private long reachedAt;

	private boolean awaitsAnswer;

	/** The start of the first attempt since the last answer. */
	private long awaitsAnswerSince;

	private int dropsInARow;

	private Outcome lastOutcome = Outcome.ANSWERED;

	InstanceLoad(Duration age, Turns.Turn turn, RecentFailures failures, long now) {
		this.turn = turn;
		this.failures = failures;
		this.pause = new Pause(now);
		this.requests = new RequestsInProgress(now);
		this.registeredAt = now - boundedNanos(age);
		this.chosenAt = now;
		this.reachedAt = now;
	}

	private static long boundedNanos(Duration time) {
		if (time.isNegative()) {
			return 0;
		}
		return (time.compareTo(LONGEST_WARM_UP) < 0) ? time.toNanos() : LONGEST_WARM_UP.toNanos();
	}

	void listed(Candidate candidate, int listedWeight) {
		this.warmUp = boundedNanos(candidate.warmUp());
		if (listedWeight != this.weight) {
			this.weight = listedWeight;
			this.turn.join(turnsPerRound());
		}
	}

	/** Counts a turn, and returns whether the instance is warm enough to take it. */
	boolean advanceWarmUp(long now) {
		long age = now - this.registeredAt;
		if (age >= this.warmUp) {
			return true;
		}
		this.warmUpCredit += Math.max(COLDEST, age / (double) this.warmUp);
		if (this.warmUpCredit < 1) {
			return false;
		}
		this.warmUpCredit--;
		return true;
	}

	void chosen(long now) {
		this.chosenAt = now;
		this.pause.requestChosen(now);
	}

	void begun(long now) {
		if (!this.awaitsAnswer) {
			this.awaitsAnswer = true;
			this.awaitsAnswerSince = now;
		}
		this.requests.begun(now);
		this.pause.requestBegun(now);
		this.streak.requestBegun(now);
	}

	void ended(long begunAt, Outcome outcome) {
		this.requests.ended(begunAt);
		if (outcome != Outcome.UNKNOWN) {
			this.lastOutcome = outcome;
		}
	}

	/**
	 * Returns whether the instance answers well. Quick errors make an instance look idle.
	 */
	boolean hasComparableLoad(long now) {
		return !isEjected() && this.lastOutcome == Outcome.ANSWERED && !isStalled(now);
	}

	/** Records that an attempt got an answer, with any status. */
	void reached(long begunAt) {
		this.awaitsAnswer = false;
		this.dropsInARow = 0;
		if (begunAt - this.reachedAt > 0) {
			this.reachedAt = begunAt;
		}
	}

	/** Returns whether the instance has answered an attempt that began after the time. */
	boolean wasReachedAfter(long time) {
		return this.reachedAt - time > 0;
	}

	/**
	 * Returns whether the instance has got requests for some seconds, and answered none.
	 */
	boolean isStalled(long now) {
		return this.awaitsAnswer && now - this.awaitsAnswerSince >= STALLED_AFTER;
	}

	/** Counts a dropped connection, and returns their number since the last answer. */
	int countDrop() {
		return ++this.dropsInARow;
	}

	boolean isEjected() {
		return this.pause.cause() != null;
	}

	boolean isEjectedFor(Cause cause) {
		return this.pause.cause() == cause;
	}

	boolean isIdleSince(long time) {
		return this.requests.all() == 0 && this.chosenAt - time < 0;
	}

	int weight() {
		return this.weight;
	}

	/** Returns the weight, or 1 if the weight is 0. */
	int turnsPerRound() {
		return Math.max(this.weight, 1);
	}

	Turns.Turn turn() {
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

	Pause pause() {
		return this.pause;
	}

}
