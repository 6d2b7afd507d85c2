package io.roster.coordination;

import io.roster.coordination.path.Paths;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A znode as last seen by a {@link Mirror}. A node is identified by its {@code czxid}
 * rather than its path: deleting and recreating a path yields a different node.
 *
 * @param path the absolute path
 * @param czxid the transaction that created the node, or {@link #UNKNOWN}, for example
 * between an event from a server older than 3.9 (which carries no zxid) and the
 * subsequent read
 * @param stat the stat from the last read, or {@code null} if the mirror has not read the
 * node
 * @param data the data from the last read, which must not be modified. It is {@code null}
 * if the mirror does not read data, if the response would exceed the client's
 * {@code jute.maxbuffer}, or if the {@link MirrorOptions} exclude the data
 */
@SuppressWarnings("ArrayRecordComponent") // shared by all snapshots and readers
public record Node(String path, long czxid, @Nullable Stat stat, byte @Nullable [] data) {

	/** A czxid that is not known yet. */
	public static final long UNKNOWN = -1;

	/**
	 * Returns the last segment of the path.
	 * @return the name of the node within its parent
	 */
	public String name() {
		return Paths.name(this.path);
	}

	/** Returns this node, without its data if the data is larger than the limit. */
	Node limitedTo(int maxDataBytes) {
		boolean isTooLarge = this.data != null && this.data.length > maxDataBytes;
		return isTooLarge ? withoutData() : this;
	}

	Node withoutData() {
		return new Node(this.path, this.czxid, this.stat, null);
	}

	/**
	 * Returns the stat of the given node, or {@code null} if there is no node or no stat.
	 */
	static @Nullable Stat statOf(@Nullable Node node) {
		return (node != null) ? node.stat : null;
	}

	/**
	 * Returns whether both nodes have the same czxid. An unknown czxid matches any czxid.
	 */
	boolean isSameAs(Node other) {
		return this.czxid == other.czxid || this.czxid == UNKNOWN || other.czxid == UNKNOWN;
	}

	/**
	 * Returns whether this node's data has been written since the given earlier state, as
	 * shown by a different mzxid or version. If only one state has a stat, the node
	 * counts as changed. If neither has a stat, the czxids are compared exactly, so
	 * {@link #UNKNOWN} differs from any known czxid.
	 */
	boolean isChangedSince(Node before) {
		Stat old = before.stat;
		if (old == null && this.stat == null) {
			return before.czxid != this.czxid;
		}
		if (old == null || this.stat == null) {
			return true;
		}
		return old.getMzxid() != this.stat.getMzxid() || old.getVersion() != this.stat.getVersion();
	}

}
