package io.roster.locks.spring;

import io.roster.locks.client.HeldLock;
import io.roster.locks.spring.withlock.LockedCall;

/**
 * Provides access to the lock of the {@link WithLock} method that is running on the
 * current thread. Other threads do not inherit the lock, so pass the {@link HeldLock} to
 * them. Reactive operators and coroutines find the lock in Reactor's context instead,
 * under the key {@code HeldLock.class}.
 */
public final class CurrentLock {

	private CurrentLock() {
	}

	/**
	 * Returns the lock of the innermost {@link WithLock} method, or its first lock if the
	 * method declares several. Do not close the returned lock. In a scheduled method,
	 * {@link HeldLock#keepAtLeast} replaces {@link WithLock#keepAtLeast()} for this run.
	 * @return the lock, which provides the fencing token
	 * @throws IllegalStateException if no such method is running on the current thread
	 */
	public static HeldLock get() {
		return LockedCall.current().firstLock();
	}

}
