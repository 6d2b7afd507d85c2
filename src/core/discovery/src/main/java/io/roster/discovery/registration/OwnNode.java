package io.roster.discovery.registration;

import java.util.Objects;

import io.roster.coordination.Node;
import io.roster.discovery.InstanceData;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A node that this process has created.
 *
 * @param path its path
 * @param czxid the transaction that created it: under the same path there may be somebody
 * else's node by now
 * @param session the session that it lives by
 * @param version the version of its data as last known
 * @param data the data of that version, {@code null} if somebody else has written what
 * cannot be understood
 */
record OwnNode(String path, long czxid, long session, int version, @Nullable InstanceData data) {

	/** A node as it was created. */
	static OwnNode created(Node node, @Nullable InstanceData data) {
		return new OwnNode(node.path(), node.czxid(), Objects.requireNonNull(node.stat()).getEphemeralOwner(), 0, data);
	}

	OwnNode at(int version, @Nullable InstanceData data) {
		return new OwnNode(this.path, this.czxid, this.session, version, data);
	}

	String id() {
		return this.path.substring(this.path.lastIndexOf('/') + 1);
	}

	boolean isSameZnode(Node node) {
		Stat stat = node.stat();
		return this.czxid == node.czxid() && (stat == null || stat.getEphemeralOwner() == this.session);
	}

	boolean isShown(Node node, int version) {
		return isSameZnode(node) && node.stat() != null && node.stat().getVersion() >= version;
	}

}
