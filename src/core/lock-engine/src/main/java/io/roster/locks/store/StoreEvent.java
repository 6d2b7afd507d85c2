package io.roster.locks.store;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What happens below the root of the locks.
 */
public sealed interface StoreEvent {

	/**
	 * The newest transaction that the event leads to.
	 * @return a zxid; only for a moment, with servers older than 3.9, a number in its
	 * place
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
	 * @param version the version of the data, where the event says it: servers older than
	 * 3.9 tell of one write twice, and only then with the version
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
	 * Everything was read again, at the start or after a loss of the connection.
	 *
	 * @param revision the newest transaction
	 * @param znodes all znodes, those of the locks before those of their nodes
	 * @param isRebuilt whether the ensemble has lost its data, or was restored
	 * @param isUnused whether no znode was ever created below the root
	 */
	record Resynced(long revision, List<Znode> znodes, boolean isRebuilt, boolean isUnused) implements StoreEvent {
	}

	/**
	 * The connection is lost.
	 *
	 * @param revision the newest transaction
	 * @param age how long ago the ensemble was last heard of: a silent connection is
	 * given up late
	 */
	record Disconnected(long revision, Duration age) implements StoreEvent {
	}

	/**
	 * Something happened that is neither a lock nor a node of one.
	 *
	 * @param revision the newest transaction
	 */
	record Other(long revision) implements StoreEvent {
	}

	/**
	 * A znode below the root.
	 *
	 * @param lock the name directly below the root
	 * @param node the name below that, or {@code null} for the lock's own znode
	 * @param czxid the transaction that created it, or -1 where that is not known yet
	 * @param created how many znodes were ever created below a lock's own znode,
	 * {@code null} where that is not known
	 * @param changedAt the last transaction that changed a lock's own znode or its queue,
	 * {@code null} where that is not known
	 */
	record Znode(String lock, @Nullable String node, long czxid, @Nullable Long created, @Nullable Long changedAt) {

		/**
		 * A znode of which an event tells.
		 * @param lock the name directly below the root
		 * @param node the name below that, or {@code null} for the lock's own znode
		 * @param czxid the transaction that created it
		 */
		public Znode(String lock, @Nullable String node, long czxid) {
			this(lock, node, czxid, null, null);
		}

	}

}
