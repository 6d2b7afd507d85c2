package io.roster.locks.spring;

import java.util.Set;

/**
 * Event published when the application's own ZooKeeper connection is suspended, or its
 * session is lost, while the {@code LockRegistry} holds locks through that connection.
 * <p>
 * Roster publishes one event when the connection is suspended and another when the
 * session is lost. No event is published if no lock is held. Listeners run on one thread
 * of the registry, so a listener that blocks delays the next event.
 *
 * @param state whether the locks may still be held
 * @param locks the names of the locks that were held
 */
public record HeldLocksInDoubt(State state, Set<String> locks) {

	/**
	 * Creates an event with a copy of the given lock names.
	 * @param state whether the locks may still be held
	 * @param locks the names of the locks that were held
	 */
	public HeldLocksInDoubt {
		locks = Set.copyOf(locks);
	}

	/**
	 * The state of the connection, which determines whether the locks may still be held.
	 */
	public enum State {

		/**
		 * The connection is suspended. The locks remain held until the session expires,
		 * but the application cannot detect when that happens.
		 */
		SUSPENDED,

		/**
		 * The session has expired. Other processes may now hold the locks.
		 */
		LOST

	}

}
