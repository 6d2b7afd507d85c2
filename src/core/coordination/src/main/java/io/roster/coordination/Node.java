package io.roster.coordination;

import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * One znode as a {@link Mirror} knows it. A node's identity is its {@code czxid}, not its
 * path: a node that was deleted and created again under the same path is another node.
 *
 * @param path the absolute path
 * @param czxid the transaction that created the node, or {@link #UNKNOWN} for the moment
 * between the event of a server older than 3.9 (whose events carry no zxid) and the read
 * that follows it
 * @param stat the node's stat when it was read last, {@code null} where the mirror has
 * not read it
 * @param data the node's data when it was read last, {@code null} where the mirror does
 * not read data, or where the answer would be larger than the client's
 * {@code jute.maxbuffer}, or the data larger than {@link MirrorOptions#maxDataBytes()};
 * never modify the array
 */
@SuppressWarnings("ArrayRecordComponent") // shared by all snapshots and readers
public record Node(String path, long czxid, @Nullable Stat stat, byte @Nullable [] data) {

	/** A czxid that is not known yet. */
	public static final long UNKNOWN = -1;

	/**
	 * The last part of the path.
	 * @return the name below the parent
	 */
	public String name() {
		return Paths.name(this.path);
	}

	/** Returns this node, without its data if the data is larger than the limit. */
	Node limitedTo(int maxDataBytes) {
		boolean isTooLarge = this.data != null && this.data.length > maxDataBytes;
		return isTooLarge ? new Node(this.path, this.czxid, this.stat, null) : this;
	}

	/** The stat of a node that may be absent. */
	static @Nullable Stat statOf(@Nullable Node node) {
		return (node != null) ? node.stat : null;
	}

	/** Whether both have the same czxid, as far as it is known. */
	boolean isSameAs(Node other) {
		return this.czxid == other.czxid || this.czxid == UNKNOWN || other.czxid == UNKNOWN;
	}

	/** Whether the data of this node has been written since. */
	boolean isChangedSince(Node before) {
		Stat old = before.stat;
		if (old == null || this.stat == null) {
			return (old == null) != (this.stat == null) || before.czxid != this.czxid;
		}
		return old.getMzxid() != this.stat.getMzxid() || old.getVersion() != this.stat.getVersion();
	}

}
