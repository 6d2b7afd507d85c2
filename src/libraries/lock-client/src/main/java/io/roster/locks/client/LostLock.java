package io.roster.locks.client;

import java.util.UUID;

/**
 * A lock that this process does not hold any more, although its holder did not close it.
 * Another process may already hold the lock.
 *
 * @param lock the name of the lock
 * @param lease the id of the lease that has ended
 * @param fencingToken the fencing token of the lost lock. A resource that checks tokens
 * rejects it after the next holder has written
 * @param reason why the lock was lost
 * @param detail an explanation for people; from the lock service, if it gave one
 */
public record LostLock(String lock, UUID lease, long fencingToken, Reason reason, String detail) {

	/**
	 * The reason why a lock was lost.
	 */
	public enum Reason {

		/**
		 * The deadline passed, because no renewal was answered, or because nobody renewed
		 * the lock. No other process held the lock before the deadline.
		 */
		EXPIRED,

		/**
		 * The lock service reports that the lease does not exist any more. An operator
		 * has removed the lease, or it expired while this process was paused.
		 */
		GONE,

		/**
		 * An operator has revoked the lease. The detail is the reason that the operator
		 * gave.
		 */
		REVOKED,

		/**
		 * The client was closed while the lock was held. This releases the lock, unless
		 * it is a lock {@linkplain AcquireOptions#withoutRenewal() without renewal}.
		 */
		CLIENT_CLOSED,

		/**
		 * The {@linkplain AcquireOptions#maxHold() longest hold} has passed. The client
		 * releases the lock.
		 */
		HELD_TOO_LONG

	}

}
