package io.roster.locks.store;

import java.util.List;

import io.roster.coordination.Node;
import io.roster.coordination.znode.RequestOutcome;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The ensemble's reply to a {@link StoreRequest}.
 *
 * @param outcome the outcome of the request
 * @param znodes the znodes that were created, written, read or listed, in request order.
 * A read reports nonexistent znodes as {@link StoredZnode#isMissing() missing}
 * @param locks the lock znodes that were created for a {@link StoreRequest.Create}
 * @param failure the exception to report to the caller if the request was rejected
 */
public record StoreReply(RequestOutcome outcome, List<StoredZnode> znodes, List<StoredZnode> locks,
		@Nullable RuntimeException failure) {

	/**
	 * Creates a reply without znodes.
	 */
	public StoreReply(RequestOutcome outcome, @Nullable RuntimeException failure) {
		this(outcome, List.of(), List.of(), failure);
	}

	/**
	 * Creates a successful reply with the znodes that the request read, wrote or created.
	 */
	public static StoreReply done(List<StoredZnode> znodes) {
		return new StoreReply(RequestOutcome.DONE, znodes, List.of(), null);
	}

	/**
	 * Returns whether the request succeeded.
	 */
	public boolean isDone() {
		return this.outcome == RequestOutcome.DONE;
	}

	/**
	 * Returns whether the connection was lost, so that it is unknown whether the request
	 * took effect.
	 */
	public boolean isLost() {
		return this.outcome == RequestOutcome.LOST;
	}

	/**
	 * The state of a znode as a request read or wrote it.
	 *
	 * @param path the absolute path
	 * @param czxid the transaction that created the znode
	 * @param version the data version, or {@link #MISSING} if the znode does not exist
	 * @param isEphemeral whether a session owns the znode
	 * @param data the data, or {@code null} if it was not read
	 */
	@SuppressWarnings("ArrayRecordComponent") // read once
	public record StoredZnode(String path, long czxid, int version, boolean isEphemeral, byte @Nullable [] data) {

		private static final int MISSING = -2;

		/**
		 * Converts a {@link Node}. A node without a stat is treated as persistent, with
		 * version 0.
		 */
		static StoredZnode of(Node node) {
			Stat stat = node.stat();
			int version = (stat != null) ? stat.getVersion() : 0;
			boolean isEphemeral = stat != null && stat.getEphemeralOwner() != 0;
			return new StoredZnode(node.path(), node.czxid(), version, isEphemeral, node.data());
		}

		/**
		 * Creates a placeholder for a znode that does not exist.
		 */
		public static StoredZnode missing(String path) {
			return new StoredZnode(path, MISSING, MISSING, false, null);
		}

		/**
		 * Returns the last segment of the path.
		 */
		public String name() {
			return this.path.substring(this.path.lastIndexOf('/') + 1);
		}

		/**
		 * Returns whether the ensemble reported that the znode does not exist.
		 */
		public boolean isMissing() {
			return this.version == MISSING;
		}

	}

}
