package io.roster.locks.store;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A change of the znodes below the lock root, or of the connection to the ensemble.
 */
public sealed interface StoreEvent {

	/**
	 * Returns the zxid of the latest transaction as of this event. With servers older
	 * than 3.9, the value may briefly be a placeholder.
	 */
	long revision();

	/**
	 * A znode was created.
	 *
	 * @param revision the newest transaction
	 * @param znode the znode
	 */
	record Created(long revision, Znode znode) implements StoreEvent {
	}

	/**
	 * The data of a znode was written.
	 *
	 * @param revision the newest transaction
	 * @param znode the znode
	 * @param version the data version, or {@code null} if the event has none. The version
	 * is present only with servers older than 3.9, for which one write is reported twice
	 */
	record Written(long revision, Znode znode, @Nullable Integer version) implements StoreEvent {
	}

	/**
	 * A znode was deleted.
	 *
	 * @param revision the newest transaction
	 * @param znode the znode
	 */
	record Deleted(long revision, Znode znode) implements StoreEvent {
	}

	/**
	 * All znodes were loaded, at startup or after a connection loss.
	 *
	 * @param revision the newest transaction
	 * @param znodes all lock znodes, followed by all queue nodes
	 * @param isRebuilt whether the ensemble has lost its data, or was restored
	 */
	record Resynced(long revision, List<Znode> znodes, boolean isRebuilt) implements StoreEvent {
	}

	/**
	 * The connection was lost.
	 *
	 * @param revision the newest transaction
	 * @param age the time since the last contact with the ensemble. The loss of a silent
	 * connection is detected only after a delay
	 */
	record Disconnected(long revision, Duration age) implements StoreEvent {
	}

	/**
	 * A znode changed that is neither a lock nor a queue node.
	 *
	 * @param revision the newest transaction
	 */
	record Other(long revision) implements StoreEvent {
	}

	/**
	 * The znode of a lock or of a queue node.
	 *
	 * @param lock the name of the lock, directly below the root
	 * @param node the name of the queue node, or {@code null} for the lock's znode
	 * @param czxid the transaction that created the znode, or -1 if it is not known yet
	 * @param createdChildren the number of children ever created below a lock's znode, or
	 * {@code null} if unknown
	 * @param isComplete whether the event that reports a lock's znode has all nodes that
	 * {@code createdChildren} counts and that still exist, and no others
	 * @param changedAt the last transaction that changed a lock's znode or its queue, or
	 * {@code null} if unknown
	 */
	record Znode(String lock, @Nullable String node, long czxid, @Nullable Long createdChildren, boolean isComplete,
			@Nullable Long changedAt) {

		/**
		 * Creates a znode with only the information in a watch event, so that the number
		 * of created children and the last change are unknown.
		 */
		public Znode(String lock, @Nullable String node, long czxid) {
			this(lock, node, czxid, null, false, null);
		}

	}

}
