package io.roster.locks.store;

import java.util.List;

import io.roster.coordination.Node;
import io.roster.coordination.znode.Outcome;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * What came back from the ensemble.
 *
 * @param outcome how the request ended
 * @param znodes what was created, written, read or listed, in the order of the request;
 * the znodes that were read and are not there are {@link StoredZnode#isMissing() missing}
 * @param locks the znodes of locks that were made for a {@link StoreRequest.Create}
 * @param failure what to answer a caller whose request was not done
 */
public record StoreReply(Outcome outcome, List<StoredZnode> znodes, List<StoredZnode> locks,
		@Nullable RuntimeException failure) {

	/**
	 * A request that was done, or not, and has nothing else to say.
	 * @param outcome how it ended
	 * @param failure what to answer a caller
	 */
	public StoreReply(Outcome outcome, @Nullable RuntimeException failure) {
		this(outcome, List.of(), List.of(), failure);
	}

	/**
	 * A request that was done.
	 * @param znodes what it has found, written or created
	 * @return the reply
	 */
	public static StoreReply done(List<StoredZnode> znodes) {
		return new StoreReply(Outcome.DONE, znodes, List.of(), null);
	}

	/**
	 * Whether the request was done.
	 * @return whether it was
	 */
	public boolean isDone() {
		return this.outcome == Outcome.DONE;
	}

	/**
	 * Whether nobody knows if the request was done.
	 * @return whether the connection was lost
	 */
	public boolean isLost() {
		return this.outcome == Outcome.LOST;
	}

	/**
	 * A znode as a request has found or left it.
	 *
	 * @param path its path
	 * @param czxid the transaction that created it
	 * @param version the version of its data; {@link #MISSING} where it is not there
	 * @param isEphemeral whether a session owns it
	 * @param data its data, where it was read
	 */
	@SuppressWarnings("ArrayRecordComponent") // read once
	public record StoredZnode(String path, long czxid, int version, boolean isEphemeral, byte @Nullable [] data) {

		private static final int MISSING = -2;

		static StoredZnode of(Node node) {
			Stat stat = node.stat();
			return new StoredZnode(node.path(), node.czxid(), (stat != null) ? stat.getVersion() : 0,
					stat != null && stat.getEphemeralOwner() != 0, node.data());
		}

		/**
		 * A znode that is not there.
		 * @param path its path
		 * @return the znode
		 */
		public static StoredZnode missing(String path) {
			return new StoredZnode(path, MISSING, MISSING, false, null);
		}

		/**
		 * The last part of the path.
		 * @return the name below the parent
		 */
		public String name() {
			return this.path.substring(this.path.lastIndexOf('/') + 1);
		}

		/**
		 * Whether it is not there.
		 * @return whether the ensemble says so
		 */
		public boolean isMissing() {
			return this.version == MISSING;
		}

	}

}
