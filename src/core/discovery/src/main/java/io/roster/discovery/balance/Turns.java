package io.roster.discovery.balance;

import java.util.function.LongUnaryOperator;

/**
 * The weighted round robin of one service, on a clock that only requests move. An
 * instance of the weight w has w turns in each round. Each turn lies at a random place in
 * its part of the round. So a pattern in the requests cannot hit one instance again and
 * again, and callers that start together do not begin with the same instance.
 */
final class Turns {

	/** A skipped instance makes up for so many turns at most, so it is not flooded. */
	private static final int MADE_UP = 3;

	private static final int PLACES = 1 << 20;

	private final LongUnaryOperator random;

	private double round;

	private long requests;

	Turns(LongUnaryOperator random) {
		this.random = random;
	}

	/** Faster than {@link Math#max}, which looks for NaN and -0. */
	private static double later(double one, double other) {
		return (one > other) ? one : other;
	}

	/** The turns of one instance. */
	final class Turn {

		/** Where its part of the round begins. */
		private double start;

		private double due;

		/** The length of its part of the round. */
		private double step;

		/** The number of the service's request from which on it is within its share. */
		private double withinShareFrom;

		/** The number of the service's requests in which its share is one request. */
		private double gap = 1;

		private double restsUntil;

		/** Takes part from its next turn on, with none to make up for. */
		void join(double weight) {
			place(Math.ceil(Turns.this.round * weight) / weight, 1 / weight);
		}

		/**
		 * Counts a request.
		 * @param allWeights those of all instances that competed for it
		 */
		void take(double weight, double allWeights) {
			double step = 1 / weight;
			Turns.this.round = later(Turns.this.round, this.due);
			place(later(this.start, Turns.this.round - MADE_UP * step) + step, step);
			double number = (double) Turns.this.requests++;
			this.gap = allWeights / weight;
			this.withinShareFrom = (this.withinShareFrom > number) ? number + this.gap
					: later(this.withinShareFrom + this.gap, number);
		}

		/** Brings the next turn nearer, by as much as the weight has grown. */
		void grow(double weight) {
			double shorter = 1 / weight;
			if (shorter < this.step) {
				double now = Turns.this.round;
				this.start = now + (this.start - now) * shorter / this.step;
				this.due = now + (this.due - now) * shorter / this.step;
				this.step = shorter;
			}
		}

		private void place(double from, double step) {
			this.start = from;
			this.step = step;
			this.due = from + step * ((double) Turns.this.random.applyAsLong(PLACES) / PLACES);
		}

		boolean isBefore(Turn other) {
			return this.due < other.due;
		}

		boolean hasHadItsShare() {
			return Turns.this.requests < this.withinShareFrom;
		}

		/** Whether no other instance competed for its last request. */
		boolean wasAlone() {
			return this.gap <= 1;
		}

		void rest(double turns) {
			this.restsUntil = Turns.this.requests + turns * this.gap;
		}

		boolean rests() {
			return Turns.this.requests < this.restsUntil;
		}

	}

}
