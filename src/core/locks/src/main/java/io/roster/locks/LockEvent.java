package io.roster.locks;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * An event that describes an action of a replica on a lease. Each event is published only
 * by the replica that performed the action.
 * <p>
 * Expirations and operator actions are published before the next grant by the same
 * replica. A release may be published after that grant, because the lock is handed over
 * immediately.
 * <p>
 * Adding, reading and ending the {@linkplain ClaimedTask claims of a scheduled task}
 * causes no events, unless a call fails or an operator ends the claim.
 */
public sealed interface LockEvent {

	/**
	 * A lease was granted one of its locks. Published once per grant.
	 *
	 * @param lease the lease, including its fencing token
	 * @param principal the principal that the lease belongs to, if any
	 * @param queued whether the lease had to wait behind another place
	 * @param waited the total wait across all calls of the lease. For a
	 * {@linkplain AcquireRequest#STANDBY standby}, only the last call counts
	 * @param revision the ZooKeeper transaction id (zxid) at the time of the event
	 */
	record Granted(Lease lease, @Nullable String principal, boolean queued, Duration waited,
			long revision) implements LockEvent {
	}

	/**
	 * This replica removed a place from a queue.
	 *
	 * @param lock the name of the lock
	 * @param node the name of the place's znode
	 * @param lease the id of the lease; absent if the place was not a lease
	 * @param owner the owner, if known
	 * @param principal the principal that the lease belonged to, if any
	 * @param cause the cause of the removal
	 * @param held how long the place held the lock, as observed by this replica; absent
	 * if the place did not hold the lock or the duration is unknown
	 * @param reason the reason given by the operator; absent for other causes
	 * @param by the principal of the operator, if known
	 * @param revision the ZooKeeper transaction id (zxid) at the time of the event
	 * @param interruptedRun the run of a task whose lease has expired or was removed by
	 * force; otherwise absent
	 */
	record Ended(String lock, String node, @Nullable String lease, @Nullable String owner, @Nullable String principal,
			Cause cause, @Nullable Duration held, @Nullable String reason, @Nullable String by, long revision,
			@Nullable RunLease interruptedRun) implements LockEvent {
	}

	/**
	 * A lease was revoked, so its renewals are refused from now on.
	 *
	 * @param lock the name of the lock
	 * @param node the name of the place's znode
	 * @param lease the id of the lease
	 * @param owner the owner, if any
	 * @param principal the principal that the lease belongs to, if any
	 * @param reason the reason given by the operator
	 * @param by the principal of the operator, if known
	 */
	record Revoked(String lock, String node, String lease, @Nullable String owner, @Nullable String principal,
			String reason, @Nullable String by) implements LockEvent {
	}

	/**
	 * An acquire call has completed.
	 *
	 * @param lock the name of the lock
	 * @param outcome the outcome of the call
	 * @param waited the duration of the call
	 */
	record Answered(String lock, Outcome outcome, Duration waited) implements LockEvent {
	}

	/**
	 * A renewal was refused because the lease no longer exists, was revoked or belongs to
	 * another principal.
	 *
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 */
	record RenewalRefused(String lock, String lease) implements LockEvent {
	}

	/**
	 * The reason why a place was removed.
	 */
	enum Cause {

		/**
		 * The client released the lock or stopped waiting.
		 */
		RELEASED,

		/**
		 * The lease was not written to within its TTL.
		 */
		EXPIRED,

		/**
		 * An operator removed the place.
		 */
		FORCED

	}

	/**
	 * The outcome of an acquire call.
	 */
	enum Outcome {

		/**
		 * The lock was granted.
		 */
		HELD,

		/**
		 * The maximum wait has elapsed, and the lease keeps its place.
		 */
		WAITING,

		/** The lock was not free and the call did not wait. */
		REFUSED,

		/**
		 * The requested mode does not match the kind of the lock or the mode of the
		 * existing lease.
		 */
		WRONG_MODE,

		/**
		 * A limit was reached.
		 */
		LIMITED,

		/**
		 * Waiting would have caused a deadlock.
		 */
		DEADLOCK,

		/** The lease belongs to another principal. */
		NOT_YOURS,

		/**
		 * The lease was released, removed or revoked while the call was waiting.
		 */
		GONE,

		/**
		 * The client disconnected or stopped waiting.
		 */
		ABANDONED,

		/**
		 * ZooKeeper did not respond.
		 */
		UNAVAILABLE

	}

}
