package io.roster.locks.client;

/**
 * Thrown if waiting for the lock would create a cycle of owners that wait for each other,
 * and the options specify {@link io.roster.locks.OnDeadlock#REFUSE}. The message names
 * the owners and the locks.
 * <p>
 * The request no longer has a place in the queue. To let the other owners continue,
 * release the locks that you hold, and try again later.
 *
 * @see AcquireOptions#withOnDeadlock(io.roster.locks.OnDeadlock)
 */
public final class DeadlockException extends LockException {

	private static final long serialVersionUID = 1L;

	DeadlockException(String message) {
		super(message, null);
	}

}
