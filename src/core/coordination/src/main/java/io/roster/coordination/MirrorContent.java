package io.roster.coordination;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

import io.roster.coordination.connection.Elections;
import io.roster.coordination.path.Paths;
import org.apache.zookeeper.ZooKeeper;

/**
 * The snapshot of a mirror and its newest zxid. Each {@code publish} method replaces the
 * snapshot, and notifies the listeners. Guarded by the mirror's lock, except for
 * {@link #snapshot()}.
 */
final class MirrorContent {

	private final String root;

	private final NodeSelection selection;

	private final MirrorListeners listeners;

	private final Elections elections;

	private final CompletableFuture<Snapshot> firstSnapshot;

	private final Set<String> partsRead = new HashSet<>();

	private volatile TreeSnapshot snapshot;

	private long newestZxid;

	/**
	 * The next placeholder revision. Negative, so that it never equals a zxid.
	 */
	private long placeholderRevision = ThreadLocalRandom.current().nextLong(Long.MIN_VALUE / 2, Node.UNKNOWN);

	MirrorContent(NodeSelection selection, MirrorListeners listeners, Elections elections,
			CompletableFuture<Snapshot> firstSnapshot) {
		this.root = selection.root();
		this.selection = selection;
		this.listeners = listeners;
		this.elections = elections;
		this.firstSnapshot = firstSnapshot;
		this.snapshot = TreeSnapshot.unread(this.root);
	}

	TreeSnapshot snapshot() {
		return this.snapshot;
	}

	long newestZxid() {
		return this.newestZxid;
	}

	/**
	 * Advances the newest known zxid if the given one is higher. In either case, passes
	 * the given zxid on for the detection of elections.
	 */
	void recordZxid(long zxid) {
		this.newestZxid = Math.max(this.newestZxid, zxid);
		this.elections.recordZxid(zxid);
	}

	/**
	 * Returns a new, unique negative revision for a snapshot whose zxid is not known yet.
	 */
	long nextPlaceholderRevision() {
		return this.placeholderRevision--;
	}

	/**
	 * Replaces the snapshot after a full read, notifies the listeners of the sync and of
	 * any new parts, and completes the future of the first snapshot.
	 * @param handle the handle on which the nodes were read
	 * @param zxid the new newest zxid. If it is lower than the last one, the ensemble is
	 * reported as rebuilt
	 * @param beforeListeners runs when the snapshot has been replaced
	 */
	void publishSynced(ZooKeeper handle, Collection<Node> nodes, long zxid, Set<String> loadedParts,
			Runnable beforeListeners) {
		TreeSnapshot before = this.snapshot;
		boolean rebuilt = zxid < this.newestZxid;
		if (rebuilt) {
			this.elections.recordRebuild(handle, zxid, this.newestZxid);
		}
		this.newestZxid = zxid;
		this.elections.recordZxid(zxid);
		this.elections.recordLastResponse(handle);
		TreeSnapshot after = TreeSnapshot.of(this.root, zxid, nodes);
		this.snapshot = after;
		beforeListeners.run();
		this.listeners.notifyListeners(new MirrorEvent.Synced(after, after.changesSince(before), rebuilt));
		notifyPartsRead(loadedParts);
		this.firstSnapshot.complete(after);
	}

	/**
	 * Updates the snapshot with the nodes of newly read parts. Children of the root that
	 * belong to these parts but are not among the given nodes are removed. Listeners
	 * receive only a {@link MirrorEvent.PartsRead}, and only for parts that have not been
	 * reported before.
	 */
	void publishParts(Collection<Node> nodes, Set<String> loadedParts) {
		TreeSnapshot after = this.snapshot;
		for (String path : after.children(this.root).stream().map(Node::path).toList()) {
			if (this.selection.isPartOf(path, loadedParts)) {
				after = after.without(path);
			}
		}
		for (Node node : nodes) {
			after = after.with(node);
		}
		this.snapshot = after;
		notifyPartsRead(loadedParts);
	}

	/**
	 * Publishes the creations and deletions revealed by a new listing of the root's
	 * children. Skips the children in watched parts, because they have their own events.
	 */
	void publishNames(Collection<String> names) {
		TreeSnapshot after = this.snapshot;
		List<NodeChange> changes = new ArrayList<>();
		for (Node node : after.children(this.root)) {
			if (!names.contains(node.name()) && this.selection.keepsOnlyName(node.path())) {
				changes.add(new NodeChange.Deleted(node));
				after = after.without(node.path());
			}
		}
		for (String name : names) {
			Node node = new Node(Paths.child(this.root, name), Node.UNKNOWN, null, null);
			if (after.find(node.path()) == null && this.selection.keepsOnlyName(node.path())) {
				changes.add(new NodeChange.Created(node));
				after = after.with(node);
			}
		}
		publish(after.withRevision(this.newestZxid), changes);
	}

	private void notifyPartsRead(Set<String> loadedParts) {
		Set<String> newParts = new HashSet<>(loadedParts);
		newParts.removeAll(this.partsRead);
		if (this.partsRead.addAll(newParts)) {
			this.listeners.notifyListeners(new MirrorEvent.PartsRead(this.snapshot, Set.copyOf(newParts)));
		}
	}

	/**
	 * Replaces the snapshot with the given nodes, using the zxid as its revision, and
	 * notifies the listeners of the differences. Does nothing if there are none. Called
	 * when the session's own nodes have been read again on the same connection.
	 */
	void publishDifferences(Collection<Node> nodes, long zxid) {
		TreeSnapshot after = TreeSnapshot.of(this.root, zxid, nodes);
		List<NodeChange> changes = after.changesSince(this.snapshot);
		if (!changes.isEmpty()) {
			publish(after, changes);
		}
	}

	/**
	 * Replaces the snapshot and notifies the listeners of each change. Every event
	 * carries the snapshot that includes all of the changes.
	 */
	void publish(TreeSnapshot after, List<NodeChange> changes) {
		this.snapshot = after;
		changes.forEach((change) -> this.listeners.notifyListeners(new MirrorEvent.Changed(after, change)));
	}

	/**
	 * Returns the events that bring a new listener up to date.
	 */
	List<MirrorEvent> initialEvents(boolean inSync) {
		TreeSnapshot current = this.snapshot;
		List<MirrorEvent> events = new ArrayList<>();
		if (current.loaded()) {
			events.add(new MirrorEvent.Synced(current, current.changesSince(TreeSnapshot.unread(this.root)), false));
			if (!this.partsRead.isEmpty()) {
				events.add(new MirrorEvent.PartsRead(current, Set.copyOf(this.partsRead)));
			}
			if (!inSync) {
				events.add(new MirrorEvent.Disconnected(current));
			}
		}
		return events;
	}

}
