package io.roster.discovery.balance;

import java.util.function.LongUnaryOperator;

/**
 * The weighted round robin of one service, on a clock that only requests advance. An
 * instance of the weight w has w turns in each round. Each turn is at a random position
 * in its part of the round. So a pattern in the requests cannot hit one instance again
 * and again, and callers that start together do not begin with the same instance.
 */
final class Turns {

	private static final int POSITIONS = 1 << 20;

	/**
	 * The number of requests that earn one skipped turn. Each skipped turn raises the
	 * share of the other instances, and this limits the rise to a third.
	 */
	private static final int REQUESTS_PER_SKIP = 3;

	private static final int MOST_SAVED_SKIPS = 10;

	private final LongUnaryOperator random;

	private double round;

	private int skipBudget;

	Turns(LongUnaryOperator random) {
		this.random = random;
	}

	/** The next turn of one instance. */
	final class Turn {

		private int weight = 1;

		/** The number of the turn, counted from the first round. */
		private long number;

		private double due;

		/** Sets the weight, and schedules the first turn whose time has not begun. */
		void join(int newWeight) {
			this.weight = newWeight;
			schedule((long) Math.ceil(Turns.this.round * newWeight));
		}

		/** Drops the missed turns, so that an instance is not flooded when it returns. */
		void catchUp() {
			if (this.due < Turns.this.round - 1.0 / this.weight) {
				join(this.weight);
			}
		}

		/** Uses the turn for a request. */
		void take() {
			Turns.this.round = Math.max(Turns.this.round, this.due);
			Turns.this.skipBudget = Math.min(Turns.this.skipBudget + 1, MOST_SAVED_SKIPS * REQUESTS_PER_SKIP);
			pass();
		}

		/** Gives the turn up, unless too many turns have been skipped. */
		boolean trySkip() {
			if (Turns.this.skipBudget < REQUESTS_PER_SKIP) {
				return false;
			}
			Turns.this.skipBudget -= REQUESTS_PER_SKIP;
			pass();
			return true;
		}

		void pass() {
			schedule(this.number + 1);
		}

		/** Returns the time of the turn, in rounds. */
		double due() {
			return this.due;
		}

		private void schedule(long next) {
			double position = (double) Turns.this.random.applyAsLong(POSITIONS) / POSITIONS;
			this.number = next;
			this.due = (next + position) / this.weight;
		}

	}

}
