package io.roster.locks;

/**
 * The policy for a request that would cause a deadlock, that is, a cycle of owners that
 * wait for each other.
 */
public enum OnDeadlock {

	/**
	 * The request waits. The lock service reports the deadlock within a second but does
	 * not resolve it.
	 */
	WAIT,

	/**
	 * The lock service rejects the request, and the request takes no place in the queue.
	 * Each thread that takes locks needs an owner of its own.
	 */
	REFUSE

}
