package io.roster.locks;

/**
 * An event that a replica sends to the watchers of one queue or of all queues. Every
 * event carries the {@linkplain LockView#revision() revision} of the resulting state of
 * all locks.
 */
public sealed interface QueueEvent {

	/**
	 * Returns the revision that identifies the state of all locks after this event.
	 * @return the revision, which must only be compared for equality
	 */
	String revision();

	/**
	 * A snapshot of a whole queue. Sent as the first event, and again whenever changes
	 * may have been missed: after a connection loss, or when there were more changes than
	 * could be delivered.
	 *
	 * @param view the queue
	 */
	record Snapshot(LockView view) implements QueueEvent {

		@Override
		public String revision() {
			return this.view.revision();
		}

	}

	/**
	 * A snapshot of all locks, which the watchers of all queues receive instead of a
	 * {@link Snapshot}.
	 *
	 * @param locks all locks
	 */
	record AllLocks(LockList locks) implements QueueEvent {

		@Override
		public String revision() {
			return this.locks.revision();
		}

	}

	/**
	 * A place was added to a queue.
	 *
	 * @param revision the revision after the change
	 * @param place the new place
	 */
	record Added(String revision, Place place) implements QueueEvent {
	}

	/**
	 * A waiting place was granted its lock, or the owner, TTL or revocation of a place
	 * has changed. A plain renewal causes no event.
	 *
	 * @param revision the revision after the change
	 * @param place the updated place
	 */
	record Updated(String revision, Place place) implements QueueEvent {
	}

	/**
	 * A place was removed from a queue.
	 *
	 * @param revision the revision after the change
	 * @param place the last known state of the place
	 */
	record Removed(String revision, Place place) implements QueueEvent {
	}

}
