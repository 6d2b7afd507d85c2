package io.roster.locks.client;

/**
 * Thrown if waiting for the lock would close a cycle of owners who wait for each other.
 * Only with the option {@link io.roster.locks.OnDeadlock#REFUSE}. The message names the
 * owners and the locks.
 * <p>
 * The request has no place in the queue any more. To let the other owners continue,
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
