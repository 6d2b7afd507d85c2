package io.roster.locks.spring;

import io.roster.locks.client.HeldLock;
import io.roster.locks.spring.withlock.LockedCall;

/**
 * The lock of the {@link WithLock} method that runs on this thread. Operators of a
 * publisher and coroutines find it in Reactor's context, by the key
 * {@code HeldLock.class}.
 */
public final class CurrentLock {

	private CurrentLock() {
	}

	/**
	 * Returns the lock of the innermost method; of several locks, the first. Do not close
	 * it.
	 * @return the lock, with its fencing token
	 * @throws IllegalStateException if no such method runs on this thread
	 */
	public static HeldLock get() {
		return LockedCall.current().firstLock();
	}

}
