package io.roster.discovery.registration;

import java.util.Objects;

import io.roster.coordination.Node;
import io.roster.discovery.InstanceData;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The last known state of a znode that this process has created.
 *
 * @param path the path of the znode
 * @param czxid the id of the transaction that created the znode, which distinguishes it
 * from a later znode at the same path
 * @param session the session that owns the znode
 * @param version the last known data version
 * @param data the data of that version, or {@code null} if it is unknown or another
 * client has written invalid data
 */
record OwnNode(String path, long czxid, long session, int version, @Nullable InstanceData data) {

	/**
	 * Returns the state of a znode at the time of its creation, with version 0. The node
	 * must have a stat.
	 */
	static OwnNode created(Node node, @Nullable InstanceData data) {
		return new OwnNode(node.path(), node.czxid(), Objects.requireNonNull(node.stat()).getEphemeralOwner(), 0, data);
	}

	/**
	 * Returns a copy with the given version and data.
	 */
	OwnNode withVersion(int version, @Nullable InstanceData data) {
		return new OwnNode(this.path, this.czxid, this.session, version, data);
	}

	/**
	 * Returns the name of the znode, which is the id of the instance.
	 */
	String id() {
		return this.path.substring(this.path.lastIndexOf('/') + 1);
	}

	/**
	 * Returns whether the given node has the same czxid and, if its stat is available,
	 * the same owning session.
	 */
	boolean isSameZnode(Node node) {
		Stat stat = node.stat();
		return this.czxid == node.czxid() && (stat == null || stat.getEphemeralOwner() == this.session);
	}

	/**
	 * Returns whether the given node is this znode and has at least the given data
	 * version. Returns {@code false} if the node has no stat.
	 */
	boolean hasReachedVersion(Node node, int version) {
		return isSameZnode(node) && node.stat() != null && node.stat().getVersion() >= version;
	}

}
