package io.roster.coordination;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.coordination.SubtreeReader.Scope;
import io.roster.coordination.connection.Elections;
import io.roster.coordination.path.Paths;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooKeeper;

/**
 * Watches the {@linkplain MirrorOptions#ownNodes() ephemeral nodes of this session} for
 * the duration of one connection. Guarded by the mirror's lock.
 * <p>
 * This watch uses no {@link ChangeQueue}. When a node changes, it lists the session's
 * nodes and reads those that are new or changed. The listing also reveals changes that
 * produce no event: a new node, and the deletion of an unreadable node.
 */
final class OwnNodesWatch extends SubtreeWatch {

	/**
	 * The paths with a watch. {@link #remove()} reads them without the lock.
	 */
	private final Set<String> watched = ConcurrentHashMap.newKeySet();

	/**
	 * The paths that have had an event since the last read began.
	 */
	private final Set<String> changed = new HashSet<>();

	private final List<Node> unchanged = new ArrayList<>();

	private boolean checking = true;

	private volatile List<String> paths = List.of();

	/**
	 * The value of the announcement counter when the last listing was requested. An
	 * {@linkplain Mirror#announceOwnNodes() announcement} signals that this session may
	 * have created ephemeral nodes.
	 */
	private volatile long announcements;

	OwnNodesWatch(SubtreeMirror mirror, ZooKeeper handle) {
		super(mirror, handle);
	}

	@Override
	void start() {
		handle().exists(root(), false,
				(rc, path, context, stat) -> handleResponse(rc, this::watchConnection, Code.NONODE), null);
	}

	/** The watch only serves to receive connection events. */
	private void watchConnection() {
		handle().exists(connectionPath(), watcher(),
				(rc, path, context, stat) -> handleResponse(rc, this::sync, Code.NONODE), null);
	}

	/**
	 * Returns the path of the root's child {@code .connection}, which is never created
	 * and only serves to register the watcher. The root cannot be used: servers older
	 * than 3.9 keep one kind of watch per path and session, so a second watch on the root
	 * would replace the watch of another mirror.
	 */
	private String connectionPath() {
		return Paths.child(root(), ".connection");
	}

	/**
	 * Asynchronously lists the session's ephemeral nodes below the root, and reads those
	 * that are new or changed unless the snapshot is up to date. Marks all announcements
	 * so far as handled, and records the response's zxid, whose epoch may reveal an
	 * election.
	 * <p>
	 * Unlike other requests, {@code getEphemerals} ignores the chroot, so this method
	 * adds the chroot to the request and strips it from the results.
	 */
	@Override
	void readAll() {
		this.announcements = this.mirror.announcements.get();
		String chroot = this.mirror.connection.chroot();
		handle().getEphemerals(Paths.prependChroot(chroot, root()), (rc, context, paths) -> handleResponse(rc, () -> {
			List<String> pathsBelowRoot = paths.stream()
				.map((path) -> stripChroot(chroot, path))
				.filter((path) -> Paths.isBelow(root(), path))
				.toList();
			this.mirror.elections.recordLastResponse(handle());
			this.paths = pathsBelowRoot;
			TreeSnapshot known = this.mirror.snapshot();
			boolean upToDate = inSync() && this.changed.isEmpty() && containsExactly(known, pathsBelowRoot);
			if (upToDate) {
				this.checking = false;
				return;
			}
			readChanged(pathsBelowRoot, known);
		}), null);
	}

	private static String stripChroot(String chroot, String path) {
		if (Paths.isBelow(chroot, path)) {
			return path.substring(chroot.length());
		}
		return path;
	}

	private static boolean containsExactly(TreeSnapshot snapshot, List<String> paths) {
		return paths.size() == snapshot.size() && paths.stream().allMatch((path) -> snapshot.find(path) != null);
	}

	private void readChanged(List<String> ownPaths, TreeSnapshot known) {
		List<String> outdated = new ArrayList<>();
		for (String path : ownPaths) {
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

	/**
	 * Ends the read and publishes its nodes together with the unchanged nodes: as a full
	 * sync the first time, and as differences afterwards. The revision is the last zxid
	 * that the handle has seen; a full sync uses {@code newestZxid} if that is higher.
	 * Lists the nodes again if events arrived during the read.
	 */
	@Override
	void finishReading(Collection<Node> read, long newestZxid) {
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
			// The zxids of this session's nodes do not reflect changes to other nodes.
			this.mirror.publishSynced(this, nodes, Math.max(newestZxid, lastZxid), Set.of());
		}
		if (!this.changed.isEmpty()) {
			checkServer();
		}
	}

	@Override
	void onNodeEvent(WatchedEvent event) {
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
	 * Returns one read per known node, because the deletion of an unreadable node
	 * produces no event. Each read lists the node's children, which yields the smallest
	 * response. Without known nodes, reads {@link #connectionPath}.
	 * @param maxBytes ignored, because the responses are small
	 * @return an empty list if the session's nodes must be listed instead: the mirror
	 * does not use announcements, has more than {@link ReadBatches#MAX_BATCH_SIZE} nodes,
	 * or has a new announcement
	 */
	@Override
	List<Op> probe(int maxBytes) {
		List<String> known = this.paths;
		if (!this.mirror.getsAnnouncements() || known.size() > ReadBatches.MAX_BATCH_SIZE || hasNewAnnouncement()) {
			return List.of();
		}
		if (known.isEmpty()) {
			return List.of(Op.getChildren(connectionPath()));
		}
		return known.stream().map(Op::getChildren).toList();
	}

	private boolean hasNewAnnouncement() {
		return this.announcements != this.mirror.announcements.get();
	}

	/**
	 * Handles the result of one probe read, and records the response's zxid, whose epoch
	 * may reveal an election. Lists the session's nodes again if a known node is missing.
	 * Denied access is tolerated, and any other error ends this watch.
	 */
	@Override
	void onProbeResult(OpResult result) {
		handleResponse(codeOf(result), () -> {
			this.mirror.elections.recordLastResponse(handle());
			if (codeOf(result) == Code.NONODE.intValue() && !this.paths.isEmpty()) {
				checkServer();
			}
		}, Code.NONODE, Code.NOAUTH);
	}

	@Override
	void remove() {
		if (handle().getState().isConnected()) {
			remove(connectionPath());
			this.watched.forEach(this::remove);
		}
	}

}
