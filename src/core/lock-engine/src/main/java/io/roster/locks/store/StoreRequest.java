package io.roster.locks.store;

import java.util.List;
import java.util.stream.Stream;

import org.apache.zookeeper.Op;

/**
 * What is asked of the ensemble. Paths are absolute.
 */
@SuppressWarnings("ArrayRecordComponent") // written once
public sealed interface StoreRequest {

	/** Any version of the data. */
	int ANY = -1;

	/** The version of data that nobody has written to since the znode was created. */
	int NEVER_WRITTEN = 0;

	/**
	 * Puts a node at the end of each of some queues, in one transaction. Where a lock has
	 * no znode yet, that is made first.
	 *
	 * @param nodes the nodes, each of another lock
	 * @param data what is to stand in each of them
	 * @param lockData what is to stand in the znode of a lock that is made
	 */
	record Create(List<NewNode> nodes, byte[] data, byte[] lockData) implements StoreRequest {
	}

	/**
	 * A node that is to be made.
	 *
	 * @param lock the path of the lock
	 * @param prefix the name of the node, up to the number that the ensemble adds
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
	 * Waits until this member of the ensemble has caught up: after the reply the events
	 * have told all that was there when the request was sent.
	 */
	record Sync() implements StoreRequest {
	}

	/**
	 * Lists the names below a path.
	 *
	 * @param path the path
	 */
	record Names(String path) implements StoreRequest {
	}

	/**
	 * Makes changes, all or none. What is missing above a znode that they create is made
	 * first.
	 *
	 * @param changes the changes
	 * @param isRaced whether other replicas make the same changes at the same time, so
	 * that this often fails
	 */
	record Commit(List<Change> changes, boolean isRaced) implements StoreRequest {

		/**
		 * The same with one more change.
		 * @param change the change
		 * @return both, all or none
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
		 * A znode must be there.
		 *
		 * @param path its path
		 * @param version the version of its data, or {@link StoreRequest#ANY}
		 */
		record Check(String path, int version) implements Change {
		}

		/**
		 * Creates the znode of a lock.
		 *
		 * @param path its path
		 * @param data what is to stand in it
		 */
		record CreateLock(String path, byte[] data) implements Change {
		}

		/**
		 * Creates a record of the other changes.
		 *
		 * @param op what a journal gives for it
		 */
		record CreateRecord(Op op) implements Change {
		}

		/**
		 * Writes to a znode.
		 *
		 * @param path its path
		 * @param data what is to stand in it
		 * @param version the version that must stand in it, or {@link StoreRequest#ANY}
		 */
		record Update(String path, byte[] data, int version) implements Change {
		}

		/**
		 * Deletes a znode.
		 *
		 * @param path its path
		 * @param version the version that must stand in it, or {@link StoreRequest#ANY}
		 */
		record Remove(String path, int version) implements Change {
		}

	}

}
