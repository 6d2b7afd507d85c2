package io.roster.locks;

/**
 * What the lock service does if a request would close a deadlock: a cycle of owners who
 * wait for each other.
 */
public enum OnDeadlock {

	/**
	 * The request waits. The lock service reports the deadlock within a second, and does
	 * not end it.
	 */
	WAIT,

	/**
	 * The lock service rejects the request, and the request takes no place in the queue.
	 * Each thread that takes locks needs an owner of its own.
	 */
	REFUSE

}
