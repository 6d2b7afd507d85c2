package io.roster.locks.store;

import java.util.List;
import java.util.stream.Stream;

import org.apache.zookeeper.Op;

/**
 * A request that the {@link LockStore} sends to the ensemble. All paths are absolute.
 */
@SuppressWarnings("ArrayRecordComponent") // written once
public sealed interface StoreRequest {

	/**
	 * The expected version that matches any data version.
	 */
	int ANY_VERSION = -1;

	/**
	 * The data version of a znode that has not been modified since its creation.
	 */
	int NEVER_WRITTEN = 0;

	/**
	 * Appends a node to one or more queues, in one transaction. Missing lock znodes are
	 * created first.
	 *
	 * @param nodes the nodes to create, each for a different lock
	 * @param data the data of each node
	 * @param lockData the data for any lock znode that has to be created
	 */
	record Create(List<NewNode> nodes, byte[] data, byte[] lockData) implements StoreRequest {
	}

	/**
	 * A queue node to create.
	 *
	 * @param lock the path of the lock
	 * @param prefix the name of the node, without the sequence number that ZooKeeper
	 * appends
	 */
	record NewNode(String lock, String prefix) {
	}

	/**
	 * Reads znodes.
	 *
	 * @param paths the znodes
	 */
	record Read(List<String> paths) implements StoreRequest {
	}

	/**
	 * Waits until the connected ensemble member has caught up. When the reply arrives,
	 * events have been delivered for all changes that preceded the request.
	 */
	record Sync() implements StoreRequest {
	}

	/**
	 * Lists the children of a znode.
	 *
	 * @param path the path of the parent
	 */
	record ListChildren(String path) implements StoreRequest {
	}

	/**
	 * Applies changes atomically. Missing ancestors of new znodes are created first.
	 *
	 * @param changes the changes
	 * @param isRaced whether other replicas make the same changes concurrently, so that
	 * the request often fails
	 */
	record Commit(List<Change> changes, boolean isRaced) implements StoreRequest {

		/**
		 * Returns a copy with the given change appended to the transaction.
		 */
		public Commit with(Change change) {
			return new Commit(Stream.concat(this.changes.stream(), Stream.of(change)).toList(), this.isRaced);
		}

	}

	/**
	 * One of the changes of a transaction.
	 */
	sealed interface Change {

		/**
		 * Checks that a znode exists with the expected version.
		 *
		 * @param path the path of the znode
		 * @param version the expected data version, or {@link StoreRequest#ANY_VERSION}
		 */
		record Check(String path, int version) implements Change {
		}

		/**
		 * Creates the znode of a lock.
		 *
		 * @param path the path of the znode
		 * @param data the data to store
		 */
		record CreateLock(String path, byte[] data) implements Change {
		}

		/**
		 * Creates the audit record for the other changes of the transaction.
		 *
		 * @param op the operation that appends the record to the journal
		 */
		record CreateRecord(Op op) implements Change {
		}

		/**
		 * Replaces the data of a znode.
		 *
		 * @param path the path of the znode
		 * @param data the data to store
		 * @param version the expected data version, or {@link StoreRequest#ANY_VERSION}
		 */
		record Update(String path, byte[] data, int version) implements Change {
		}

		/**
		 * Deletes a znode.
		 *
		 * @param path the path of the znode
		 * @param version the expected data version, or {@link StoreRequest#ANY_VERSION}
		 */
		record Remove(String path, int version) implements Change {
		}

	}

}
