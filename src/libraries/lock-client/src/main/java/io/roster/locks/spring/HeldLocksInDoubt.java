package io.roster.locks.spring;

import java.util.Set;

/**
 * An application event: the application's own ZooKeeper connection is suspended, or its
 * session is lost, while the {@code LockRegistry} holds locks by this connection.
 * <p>
 * Roster publishes one event when the connection is suspended, and one when the session
 * is lost. It publishes none if no lock is held. The listeners run on Curator's thread
 * for the state of the connection, so they must not block.
 *
 * @param state whether the locks may still be held
 * @param locks the names of the locks that were held
 */
public record HeldLocksInDoubt(State state, Set<String> locks) {

	/**
	 * Creates an event with a copy of the names.
	 */
	public HeldLocksInDoubt {
		locks = Set.copyOf(locks);
	}

	/**
	 * Whether the locks may still be held.
	 */
	public enum State {

		/**
		 * The connection is suspended. The locks are held until the session expires. The
		 * application cannot see when that happens.
		 */
		SUSPENDED,

		/** The session has expired. Other processes can hold the locks now. */
		LOST

	}

}
