package io.roster.locks;

import java.util.List;

/**
 * How an acquire ended.
 */
public sealed interface AcquireResult {

	/**
	 * The same in a word, for those who count.
	 * @return the outcome
	 */
	LockEvent.Outcome outcome();

	/**
	 * How a request ended that was a renewal, because it named the holder's token.
	 * @param result how the renewal ended
	 * @param asked how the request wanted its locks
	 * @return the outcome of the request
	 */
	static AcquireResult of(RenewResult result, Mode asked) {
		if (result instanceof RenewResult.Renewed renewed) {
			Lease lease = renewed.lease();
			return (lease.mode() == asked) ? new Held(lease) : new OtherMode(lease.mode());
		}
		if (result instanceof RenewResult.Revoked revoked) {
			return new Revoked(revoked.reason());
		}
		return (result instanceof RenewResult.NotYours) ? new NotYours() : new Gone();
	}

	/**
	 * The lease holds the lock. A write that was made for this call has committed before.
	 *
	 * @param lease the lease, with its fencing token
	 */
	record Held(Lease lease) implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.HELD;
		}
	}

	/**
	 * The time to wait has passed. The lease keeps its place for the TTL. Repeat the
	 * request to wait on.
	 *
	 * @param lease the lease, without a token
	 */
	record Waiting(Lease lease) implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.WAITING;
		}
	}

	/**
	 * The lock is not free and the request did not want to wait. Nothing is left behind.
	 *
	 * @param holders who held the lock, or was about to, the first
	 * {@value #MOST_HOLDERS}; may be empty when they have left since
	 * @param holderCount how many these were
	 */
	record Refused(List<Place> holders, int holderCount) implements AcquireResult {

		/** A semaphore may have thousands, and each costs a read. */
		public static final int MOST_HOLDERS = 100;

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.REFUSED;
		}

		public Refused {
			holders = List.copyOf(holders);
		}

	}

	/**
	 * The request would complete a deadlock, and asked to be refused in that case. It
	 * leaves no place in the queue. But if an earlier call of the same lease made a
	 * place, the lease keeps it. Release the lease then, or it blocks the queue for its
	 * TTL.
	 *
	 * @param cycle who waits for whom, from this owner on
	 */
	record Deadlocked(Deadlock cycle) implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.DEADLOCK;
		}
	}

	/**
	 * The queue is of a kind that does not have this mode. Nothing is left behind.
	 *
	 * @param kind what the lock is
	 */
	record WrongKind(LockKind kind) implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.WRONG_MODE;
		}
	}

	/**
	 * The lease stands in the queue with another mode than the one asked for. It stays
	 * what it is.
	 *
	 * @param mode how it was asked for first
	 */
	record OtherMode(Mode mode) implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.WRONG_MODE;
		}
	}

	/**
	 * The queue of the lock is full. Nothing was changed.
	 *
	 * @param limit how many may wait
	 */
	record QueueFull(int limit) implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.LIMITED;
		}
	}

	/**
	 * There are as many locks as are allowed, and this one would be new. Nothing was
	 * changed.
	 *
	 * @param limit how many there may be; fewer if they have long names
	 */
	record TooManyLocks(int limit) implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.LIMITED;
		}
	}

	/**
	 * The principal uses as many locks as one principal may, and this one would be new.
	 * Nothing was changed.
	 *
	 * @param limit how many it may use; fewer if they have long names
	 */
	record TooManyOwnLocks(int limit) implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.LIMITED;
		}
	}

	/**
	 * An operator has revoked the lease: its place goes when its TTL has passed. Its id
	 * may not be used again.
	 *
	 * @param reason what the operator said
	 */
	record Revoked(String reason) implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.GONE;
		}
	}

	/**
	 * The lease belongs to another principal. Nothing was changed.
	 */
	record NotYours() implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.NOT_YOURS;
		}
	}

	/**
	 * The lease was released, or its place removed by somebody, while the call waited.
	 * Its id may not be used again.
	 */
	record Gone() implements AcquireResult {

		@Override
		public LockEvent.Outcome outcome() {
			return LockEvent.Outcome.GONE;
		}
	}

}
