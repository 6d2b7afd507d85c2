package io.roster.coordination;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.roster.coordination.SubtreeReader.Scope;
import io.roster.coordination.connection.Elections;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;

/**
 * Follows the {@linkplain MirrorOptions#ownNodes() nodes of the own session} over one
 * connection. It has no {@link ChangeQueue}: when a node has changed, it asks for the
 * names of the session's nodes, and reads the nodes that are new or changed. The names
 * also reveal what has no event: a new node, and the deletion of an unreadable node.
 * Guarded by the mirror's lock.
 */
final class OwnNodesWatch extends SubtreeWatch {

	/** The nodes whose changes this connection reports. */
	private final Set<String> watched = new HashSet<>();

	/** The nodes that had an event since the last reading began. */
	private final Set<String> changed = new HashSet<>();

	/** The nodes that the current reading takes from the last snapshot. */
	private final List<Node> unchanged = new ArrayList<>();

	/** Whether the names are being asked for, or the nodes are being read. */
	private boolean checking = true;

	/** The nodes that the session had at the last answer. */
	private volatile List<String> paths = List.of();

	/** How many announcements there were when the names were last asked for. */
	private volatile long announcements;

	OwnNodesWatch(SubtreeMirror mirror, ZooKeeper handle) {
		super(mirror, handle);
	}

	@Override
	void start() {
		handle().exists(root(), false, (rc, path, context, stat) -> takeAnswer(rc, this::watchConnection, Code.NONODE),
				null);
	}

	/** So that the watcher is told of the connection. */
	private void watchConnection() {
		handle().exists(connectionPath(), watcher(),
				(rc, path, context, stat) -> takeAnswer(rc, this::sync, Code.NONODE), null);
	}

	/**
	 * A znode that nobody creates. Servers older than 3.9 keep one kind of watch for each
	 * path and session: a second watch of the root would end that of another mirror.
	 */
	private String connectionPath() {
		return Paths.child(root(), ".connection");
	}

	/**
	 * Looks which nodes the session has, and reads them if that is necessary. This call
	 * alone knows no chroot, neither in its path nor in those of its answer.
	 */
	@Override
	void readAll() {
		this.announcements = this.mirror.coordination().announcements().get();
		String chroot = this.mirror.coordination().chroot();
		handle().getEphemerals(Paths.under(chroot, root()), (rc, context, paths) -> takeAnswer(rc, () -> {
			List<String> below = paths.stream()
				.map((path) -> Paths.isBelow(chroot, path) ? path.substring(chroot.length()) : path)
				.filter((path) -> Paths.isBelow(root(), path))
				.toList();
			this.mirror.coordination().elections().answered(handle());
			this.paths = below;
			TreeSnapshot known = this.mirror.snapshot();
			if (inSync() && this.changed.isEmpty() && below.size() == known.size()
					&& below.stream().allMatch((path) -> known.find(path) != null)) {
				this.checking = false;
				return;
			}
			readChanged(below, known);
		}), null);
	}

	/** Reads the nodes that the snapshot may not have in their current state. */
	private void readChanged(List<String> own, TreeSnapshot known) {
		List<String> outdated = new ArrayList<>();
		for (String path : own) {
			Node node = known.find(path);
			if (this.watched.add(path)) {
				watchNode(path);
				outdated.add(path);
			}
			else if (node == null || node.stat() == null || this.changed.contains(path)) {
				outdated.add(path);
			}
			else {
				this.unchanged.add(node);
			}
		}
		this.changed.clear();
		startReading(Scope.NODES, outdated);
	}

	private void watchNode(String path) {
		handle().addWatch(path, watcher(), AddWatchMode.PERSISTENT, (rc, at, context) -> {
		}, null);
	}

	@Override
	void finishReading(Collection<Node> read, long newest) {
		List<Node> nodes = new ArrayList<>(read);
		nodes.addAll(this.unchanged);
		this.unchanged.clear();
		endReading();
		this.checking = false;
		long lastZxid = Elections.lastZxid(handle());
		if (inSync()) {
			this.mirror.publishDifferences(nodes, lastZxid);
		}
		else {
			// the newest of the own nodes says nothing of the others
			this.mirror.publishSynced(this, nodes, Math.max(newest, lastZxid), Set.of());
		}
		if (!this.changed.isEmpty()) {
			checkServer();
		}
	}

	@Override
	void nodeEvent(WatchedEvent event) {
		this.changed.add(event.getPath());
		checkServer();
	}

	@Override
	void checkServer() {
		if (!this.checking) {
			this.checking = true;
			readAll();
		}
	}

	/**
	 * A node that this process may not read goes without an event. Its list of children
	 * is the smallest read.
	 */
	@Override
	List<Op> probe(int room) {
		List<String> known = this.paths;
		if (!this.mirror.getsAnnouncements() || known.size() > ReadBatches.MOST
				|| this.announcements != this.mirror.coordination().announcements().get()) {
			return List.of();
		}
		return (known.isEmpty() ? List.of(connectionPath()) : known).stream().map(Op::getChildren).toList();
	}

	@Override
	void probed(OpResult result) {
		takeAnswer(codeOf(result), () -> {
			this.mirror.coordination().elections().answered(handle());
			if (codeOf(result) == Code.NONODE.intValue() && !this.paths.isEmpty()) {
				checkServer();
			}
		}, Code.NONODE, Code.NOAUTH);
	}

	@Override
	void remove() {
		if (handle().getState().isConnected()) {
			remove(connectionPath(), WatcherType.Data);
		}
	}

}
