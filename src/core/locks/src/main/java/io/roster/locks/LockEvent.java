package io.roster.locks;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * What a replica did for a lease. Each event is told by one replica, the one that did it.
 * An expiry, and what an operator does, is told before the next grant that this replica
 * makes. A release may be told after it, because the lock is handed over at once.
 * <p>
 * Adding, reading and ending the {@linkplain ClaimedTask claims of a scheduled task}
 * causes no events, unless a call fails or an operator ends the claim.
 */
public sealed interface LockEvent {

	/**
	 * A lease holds one of its locks, told once.
	 *
	 * @param lease the lease, with its token
	 * @param principal to whom the lease belongs; absent where it is anyone's
	 * @param queued whether it stood behind somebody before
	 * @param waited how long the lease waited, over all its calls. For a
	 * {@linkplain AcquireRequest#STANDBY standby}, only the last call counts
	 * @param revision where the ensemble stood then
	 */
	record Granted(Lease lease, @Nullable String principal, boolean queued, Duration waited,
			long revision) implements LockEvent {
	}

	/**
	 * A place is gone, by this replica's doing.
	 *
	 * @param lock the name of the lock
	 * @param node the name of the place's znode
	 * @param lease the lease; absent where the place was none
	 * @param owner the owner, if it is known
	 * @param principal to whom the lease belonged; absent where it was anyone's
	 * @param cause why
	 * @param held how long it held the lock, as far as this replica has seen it; absent
	 * where it did not, or that is not known
	 * @param reason what the operator said; absent for other causes
	 * @param by the principal of the operator; absent if it is not known
	 * @param revision where the ensemble stood then
	 */
	record Ended(String lock, String node, @Nullable String lease, @Nullable String owner, @Nullable String principal,
			Cause cause, @Nullable Duration held, @Nullable String reason, @Nullable String by,
			long revision) implements LockEvent {
	}

	/**
	 * A lease was revoked: its renewals are refused from now on.
	 *
	 * @param lock the name of the lock
	 * @param node the name of the place's znode
	 * @param lease the lease
	 * @param owner the owner, if there is one
	 * @param principal to whom the lease belongs; absent where it is anyone's
	 * @param reason what the operator said
	 * @param by the principal of the operator; absent if it is not known
	 */
	record Revoked(String lock, String node, String lease, @Nullable String owner, @Nullable String principal,
			String reason, @Nullable String by) implements LockEvent {
	}

	/**
	 * An acquire was answered.
	 *
	 * @param lock the name of the lock
	 * @param outcome how
	 * @param waited how long it took
	 */
	record Answered(String lock, Outcome outcome, Duration waited) implements LockEvent {
	}

	/**
	 * A renewal was refused, because its lease is gone, revoked or another principal's.
	 *
	 * @param lock the name of the lock
	 * @param lease the lease
	 */
	record RenewalRefused(String lock, String lease) implements LockEvent {
	}

	/** Why a place is gone. */
	enum Cause {

		/** Its client gave it back or up. */
		RELEASED,

		/** Nobody wrote to it for its TTL. */
		EXPIRED,

		/** An operator removed it. */
		FORCED

	}

	/** How an acquire ended. */
	enum Outcome {

		/** It holds. */
		HELD,

		/** The wait has passed; the place is kept. */
		WAITING,

		/** The lock was not free and the call did not wait. */
		REFUSED,

		/** The lock or the lease does not have the mode. */
		WRONG_MODE,

		/** A limit is reached. */
		LIMITED,

		/** It would have waited for itself over others. */
		DEADLOCK,

		/** The lease belongs to another principal. */
		NOT_YOURS,

		/** Released, removed or revoked while it waited. */
		GONE,

		/** The client has gone, or stopped waiting. */
		ABANDONED,

		/** The ensemble did not answer. */
		UNAVAILABLE

	}

}
