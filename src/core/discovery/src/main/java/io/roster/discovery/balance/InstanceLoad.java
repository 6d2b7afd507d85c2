package io.roster.discovery.balance;

import java.time.Duration;

import io.roster.discovery.balance.Ejection.Cause;

/**
 * What one caller knows of one instance: its requests in progress, its recent failures,
 * its weight and its age. Guarded by the lock of the {@link LeastRequests} that it
 * belongs to. All times are nanoseconds.
 */
final class InstanceLoad {

	/** The part of its weight with which an instance begins its warm-up, as in Envoy. */
	private static final double COLDEST = 0.1;

	private static final Duration LONGEST_WARM_UP = Duration.ofDays(1);

	/** After so many in a row, the instance gets no more than its share. */
	private static final int MANY_REJECTIONS = 3;

	/** For so many answers after it has shed load, the same holds. */
	private static final int AFTER_OVERLOAD = 200;

	private final Turns.Turn turn;

	private final RecentFailures failures;

	private final Pause pause;

	private final FailureStreak streak = new FailureStreak();

	private final RequestsInProgress requests;

	private final long registeredAt;

	private int weight = -1;

	private long warmUp;

	private boolean suspect;

	private int rejectionsInARow;

	private int overloadedFor;

	private long chosenAt;

	private long restEndsAt;

	/** Whether it answered until its last refusal. */
	private boolean refusedOnce;

	InstanceLoad(Duration age, Turns.Turn turn, RecentFailures failures, long now) {
		this.turn = turn;
		this.failures = failures;
		this.pause = new Pause(now);
		this.requests = new RequestsInProgress(now);
		this.registeredAt = now - nanos(age);
		this.chosenAt = now;
	}

	private static long nanos(Duration time) {
		return time.isNegative() ? 0 : ((time.compareTo(LONGEST_WARM_UP) < 0) ? time : LONGEST_WARM_UP).toNanos();
	}

	void listed(Candidate candidate, int listedWeight, long now) {
		this.suspect = candidate.suspect();
		this.warmUp = nanos(candidate.warmUp());
		if (listedWeight != this.weight) {
			this.weight = listedWeight;
			this.turn.join(weightAt(now));
		}
	}

	/** The weight that counts now. It grows evenly during the warm-up. */
	private double weightAt(long now) {
		long age = now - this.registeredAt;
		return (age >= this.warmUp) ? divisor() : divisor() * Math.max(COLDEST, age / (double) this.warmUp);
	}

	/** Among many instances, a cold instance's turn would come long after its warm-up. */
	void followWarmUp(long now) {
		if (this.warmUp > 0) {
			this.turn.grow(weightAt(now));
		}
	}

	void chosen(double allWeights, long now) {
		this.turn.take(weightAt(now), allWeights);
		this.chosenAt = now;
		this.pause.requestChosen(now);
	}

	void begun(long now) {
		this.requests.begun(now);
		this.pause.requestBegun(now);
		this.streak.requestBegun(now);
	}

	/**
	 * Ends a request.
	 * @return whether its outcome says something new about the instance
	 */
	boolean ended(long begunAt, long now) {
		this.requests.ended(begunAt);
		if (this.pause.beganAfter(begunAt)) {
			return false;
		}
		this.pause.requestEnded(now);
		return true;
	}

	void answered(Outcome outcome) {
		this.streak.answered();
		this.overloadedFor = (outcome == Outcome.OVERLOADED) ? AFTER_OVERLOAD : Math.max(this.overloadedFor - 1, 0);
		this.rejectionsInARow = (outcome == Outcome.REJECTED) ? Math.min(this.rejectionsInARow + 1, MANY_REJECTIONS)
				: 0;
	}

	/**
	 * Counts a refused connection. A burst of requests that are refused together counts
	 * once.
	 * @return whether a pause begins
	 */
	boolean refused(Outcome outcome, long begunAt, long now) {
		this.refusedOnce = !refuses();
		if (refuses() && isPaused(now)) {
			return false;
		}
		// A probe that can fail its request comes no sooner than with round robin.
		this.turn.rest((outcome.repeat == Outcome.Repeat.ALWAYS) ? 0 : 1);
		this.pause.begin(Cause.CONNECTION, "it refused a connection, or dropped it without an answer",
				(now - begunAt >= Pause.AFTER_REFUSAL) ? Pause.AFTER_HARM : Pause.AFTER_REFUSAL, now);
		return true;
	}

	void ejectForFailures(long now) {
		this.pause.begin(Cause.FAILURES, this.failures.describe(), Pause.AFTER_HARM, now);
		this.failures.restart();
	}

	/** Leaves the next requests to the others, for some seconds at most. */
	void rest(long now) {
		this.turn.rest(this.failures.turnsToRest(this.turn.wasAlone()));
		this.restEndsAt = now + Pause.AFTER_HARM;
	}

	void readmit(long now) {
		this.pause.end(now);
		this.turn.rest(0);
		this.turn.join(weightAt(now));
	}

	/** Another instance has come back. So may this one have, even if it is a suspect. */
	void probeAtOnce(long now) {
		this.suspect = false;
		this.pause.limit(Cause.CONNECTION, now);
	}

	private boolean isPaused(long now) {
		return this.pause.lasts(now) || (this.suspect && refuses());
	}

	/**
	 * Whether the instance should get the next request. An instance that fails at once
	 * has the fewest requests in progress. So a doubted one gets no more than its share.
	 * @param probes whether an ejected instance may get a probe now
	 * @param leaves whether the request would otherwise leave for another place
	 */
	Standing standing(long now, boolean probes, boolean leaves) {
		if (isEjected() && (!probes || isPaused(now) || (refuses() && this.turn.rests()))) {
			return (leaves && !isPaused(now)) ? Standing.DUE : Standing.PAUSED;
		}
		if (!(this.failures.isDoubted() || this.rejectionsInARow == MANY_REJECTIONS || this.overloadedFor > 0)
				|| refuses()) {
			return Standing.READY;
		}
		if (this.turn.rests() && this.restEndsAt - now > 0) {
			return Standing.RESTING;
		}
		return this.turn.hasHadItsShare() ? Standing.SERVED : Standing.READY;
	}

	/**
	 * Whether a request goes to this instance rather than to another one of the same
	 * standing.
	 */
	boolean isPreferredTo(InstanceLoad other, Standing standing, long now) {
		if (standing == Standing.PAUSED || (refuses() && other.refuses())) {
			return isLikelierAliveThan(other);
		}
		if ((this.weight == 0) != (other.weight == 0)) {
			return this.weight != 0;
		}
		int busier = (standing == Standing.READY) ? compareRequests(other, now) : 0;
		if (busier != 0) {
			return busier < 0;
		}
		return (refuses() != other.refuses()) ? refuses() : this.turn.isBefore(other.turn);
	}

	/**
	 * Compares the requests in progress, in whole requests of the lighter instance. With
	 * fractions, an idle light instance would always win, and get far more than its
	 * share.
	 */
	private int compareRequests(InstanceLoad other, long now) {
		int own = this.requests.recent(now);
		int others = other.requests.recent(now);
		if (this.weight == other.weight && (this.warmUp | other.warmUp) == 0) {
			return Integer.compare(own, others);
		}
		double ratio = weightAt(now) / other.weightAt(now);
		return (ratio >= 1) ? Integer.compare((int) (own / ratio), others)
				: Integer.compare(own, (int) (others * ratio));
	}

	/**
	 * One that has refused only once may have dropped no more than this one connection.
	 * Then comes the one that was tried the longest ago, so that a request which tries
	 * them all does not try one twice.
	 */
	private boolean isLikelierAliveThan(InstanceLoad other) {
		if (refuses() != other.refuses()) {
			return !refuses();
		}
		return (refuses() && this.refusedOnce != other.refusedOnce) ? this.refusedOnce
				: this.chosenAt - other.chosenAt < 0;
	}

	boolean isEjected() {
		return this.pause.cause() != null;
	}

	boolean refuses() {
		return this.pause.cause() == Cause.CONNECTION;
	}

	boolean isIdleSince(long time) {
		return inFlight() == 0 && this.chosenAt - time < 0;
	}

	int weight() {
		return this.weight;
	}

	/** The weight among instances that all have the weight 0, too. */
	int divisor() {
		return Math.max(this.weight, 1);
	}

	int inFlight() {
		return this.requests.all();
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

	/** An instance gets a request only if none of an earlier standing is there. */
	enum Standing {

		/** It competes for the request. */
		READY,

		/** It is doubted, and has had its share. */
		SERVED,

		/** It has just failed, and the others get some requests for comparison. */
		RESTING,

		/** Its pause is over, but its probe waits while another instance is usable. */
		DUE,

		/** It is ejected, and no probe is due. */
		PAUSED;

		/** Whether another zone, or an instance of the weight 0, is asked first. */
		boolean isLastResort() {
			return compareTo(RESTING) >= 0;
		}

	}

}
