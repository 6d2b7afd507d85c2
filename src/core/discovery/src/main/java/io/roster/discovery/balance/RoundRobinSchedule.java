package io.roster.discovery.balance;

import java.util.function.LongUnaryOperator;

/**
 * The weighted round-robin schedule of one service, based on a virtual clock that only
 * advances with requests.
 * <p>
 * An instance with weight {@code w} has {@code w} turns per round, each at a random
 * position within its slice of the round. As a result, a periodic request pattern cannot
 * keep hitting the same instance, and callers that start together do not all begin with
 * the same instance.
 */
final class RoundRobinSchedule {

	private static final int POSITIONS = 1 << 20;

	/**
	 * The number of requests that earn one skipped turn. Each skipped turn raises the
	 * share of the other instances, and this limits the rise to a third.
	 */
	private static final int REQUESTS_PER_SKIP = 3;

	private static final int MAX_SAVED_SKIPS = 10;

	private final LongUnaryOperator random;

	private double round;

	private int skipBudget;

	RoundRobinSchedule(LongUnaryOperator random) {
		this.random = random;
	}

	/** The next turn of one instance. */
	final class Turn {

		private int weight = 1;

		/** The number of the turn, counted from the first round. */
		private long number;

		private double due;

		/**
		 * Sets the weight, and schedules the turn in the first slice of the round that
		 * has not started yet.
		 */
		void reschedule(int newWeight) {
			this.weight = newWeight;
			schedule((long) Math.ceil(RoundRobinSchedule.this.round * newWeight));
		}

		/**
		 * Reschedules the turn at the current virtual time if it is overdue by more than
		 * one slice, so that an instance is not flooded when it returns.
		 */
		void dropMissedTurns() {
			if (this.due < RoundRobinSchedule.this.round - 1.0 / this.weight) {
				reschedule(this.weight);
			}
		}

		/**
		 * Uses this turn for a request: advances the virtual clock to the turn unless it
		 * is already past it, adds to the skip budget up to its limit, and schedules the
		 * next turn.
		 */
		void take() {
			RoundRobinSchedule.this.round = Math.max(RoundRobinSchedule.this.round, this.due);
			RoundRobinSchedule.this.skipBudget = Math.min(RoundRobinSchedule.this.skipBudget + 1,
					MAX_SAVED_SKIPS * REQUESTS_PER_SKIP);
			scheduleNext();
		}

		/**
		 * Skips this turn if the skip budget allows it, charging the budget and
		 * scheduling the next turn.
		 * @return whether the turn was skipped
		 */
		boolean trySkip() {
			if (RoundRobinSchedule.this.skipBudget < REQUESTS_PER_SKIP) {
				return false;
			}
			RoundRobinSchedule.this.skipBudget -= REQUESTS_PER_SKIP;
			scheduleNext();
			return true;
		}

		/**
		 * Schedules the next turn, without affecting the virtual clock or the skip
		 * budget.
		 */
		void scheduleNext() {
			schedule(this.number + 1);
		}

		/** Returns the time of the turn, in rounds. */
		double due() {
			return this.due;
		}

		private void schedule(long next) {
			double position = (double) RoundRobinSchedule.this.random.applyAsLong(POSITIONS) / POSITIONS;
			this.number = next;
			this.due = (next + position) / this.weight;
		}

	}

}
