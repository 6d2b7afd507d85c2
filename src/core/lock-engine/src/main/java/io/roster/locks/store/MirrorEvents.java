package io.roster.locks.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Snapshot;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Translates the events of a mirror into those of its locks.
 *
 * @param mirror the mirror
 */
record MirrorEvents(Mirror mirror) {

	StoreEvent translate(MirrorEvent event) {
		Snapshot snapshot = event.snapshot();
		if (event instanceof MirrorEvent.Changed changed) {
			return translate(snapshot.revision(), changed.change());
		}
		return (event instanceof MirrorEvent.Synced synced)
				? new StoreEvent.Resynced(snapshot.revision(), znodes(snapshot), synced.rebuilt(), isUnused(snapshot))
				: new StoreEvent.Disconnected(snapshot.revision(), this.mirror.age());
	}

	private StoreEvent translate(long revision, NodeChange change) {
		StoreEvent.Znode znode = znode(change.node());
		if (znode == null) {
			return new StoreEvent.Other(revision);
		}
		if (change instanceof NodeChange.Updated) {
			Stat stat = change.node().stat();
			return new StoreEvent.Written(revision, znode, (stat != null) ? stat.getVersion() : null);
		}
		return (change instanceof NodeChange.Created) ? new StoreEvent.Created(revision, znode)
				: new StoreEvent.Deleted(revision, znode);
	}

	private List<StoreEvent.Znode> znodes(Snapshot snapshot) {
		List<StoreEvent.Znode> znodes = new ArrayList<>();
		for (Node lock : snapshot.children(this.mirror.root())) {
			znodes.add(new StoreEvent.Znode(lock.name(), null, lock.czxid(), created(lock.stat()),
					changedAt(lock.stat(), snapshot.children(lock.path()))));
		}
		for (Node lock : snapshot.children(this.mirror.root())) {
			snapshot.children(lock.path()).forEach((node) -> znodes.add(Objects.requireNonNull(znode(node))));
		}
		return znodes;
	}

	private boolean isUnused(Snapshot snapshot) {
		Node root = snapshot.node(this.mirror.root()).orElse(null);
		if (root == null) {
			return true;
		}
		Stat stat = root.stat();
		return stat != null && stat.getCversion() == 0 && snapshot.children(root.path()).isEmpty();
	}

	/**
	 * Returns the last change of a lock, if its stat is current. The stat was read before
	 * the nodes, so a node may have been created or deleted since.
	 */
	private static @Nullable Long changedAt(@Nullable Stat stat, Collection<Node> nodes) {
		if (stat == null || stat.getNumChildren() != nodes.size()) {
			return null;
		}
		boolean isCurrent = nodes.stream()
			.allMatch((node) -> node.czxid() != Node.UNKNOWN && node.czxid() <= stat.getPzxid());
		return isCurrent ? Math.max(stat.getPzxid(), stat.getMzxid()) : null;
	}

	/**
	 * The server shows changes of the children, which are creates and deletes. If
	 * somebody has written to the lock, that may have been while the queues were read.
	 * Then the lock was read again after the names of its nodes, and a hidden node may
	 * have come between.
	 */
	private static @Nullable Long created(@Nullable Stat stat) {
		return (stat != null && stat.getMzxid() == stat.getCzxid())
				? (stat.getCversion() + (long) stat.getNumChildren()) / 2 : null;
	}

	/** A lock, or a node directly below one. */
	private StoreEvent.@Nullable Znode znode(Node node) {
		String path = node.path();
		String root = this.mirror.root();
		if (!path.startsWith(root + "/")) {
			return null;
		}
		String below = path.substring(root.length() + 1);
		int slash = below.indexOf('/');
		if (slash < 0) {
			return new StoreEvent.Znode(below, null, node.czxid(), created(node.stat()), null);
		}
		String name = below.substring(slash + 1);
		return (name.indexOf('/') < 0) ? new StoreEvent.Znode(below.substring(0, slash), name, node.czxid()) : null;
	}

}
