package io.roster.locks.watch;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

import io.roster.locks.QueueEvent;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.QueueNode;
import org.jspecify.annotations.Nullable;

/**
 * A subscription to the queue events of one lock or of all locks.
 */
public final class Watcher {

	/**
	 * The name of the lock, or an empty string for all locks. No lock has an empty name.
	 */
	final String lock;

	final Consumer<QueueEvent> listener;

	/**
	 * The node states in this watcher's snapshot that had not yet been reported to other
	 * watchers.
	 */
	final Map<NodeKey, @Nullable ReportedState> initialStates = new HashMap<>();

	/**
	 * Whether the watcher has its initial state and receives change events.
	 */
	boolean isActive;

	volatile boolean isClosed;

	/**
	 * Creates a watcher.
	 * @param lock the name of the lock, or {@code null} for all locks
	 * @param listener the listener that receives the events
	 */
	public Watcher(@Nullable String lock, Consumer<QueueEvent> listener) {
		this.lock = (lock != null) ? lock : "";
		this.listener = listener;
	}

	/**
	 * Returns whether this watcher covers the lock with the given name.
	 */
	boolean watches(String lockName) {
		return this.lock.isEmpty() || this.lock.equals(lockName);
	}

	/**
	 * The state of a node as it is reported to watchers.
	 *
	 * @param node the node
	 * @param isHolding whether the node holds its lock
	 */
	record ReportedState(QueueNode node, boolean isHolding) {

		/**
		 * Returns whether an update must be reported, because the node has gained or lost
		 * the lock, or its lease data has changed. A plain renewal and the first read of
		 * the data do not count.
		 */
		boolean differsFrom(ReportedState before) {
			boolean gainedLock = this.isHolding && !before.isHolding;
			boolean lostLock = !this.isHolding && before.isHolding;
			if (gainedLock || lostLock) {
				return true;
			}
			LeaseData previousData = before.node.data();
			return previousData != null && !previousData.equals(this.node.data());
		}

	}

}
