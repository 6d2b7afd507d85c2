package io.roster.coordination;

import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.roster.coordination.SubtreeReader.Scope;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Follows the subtree over one connection: sets the watch, lets a {@link SubtreeReader}
 * read everything, and from then on hands each event to a {@link ChangeQueue}. A mirror
 * of the own session's nodes has an {@link OwnNodesWatch} instead.
 * <p>
 * An event of ZooKeeper comes to the {@link HandleWatcher}. From there it goes by
 * {@link #nodeEvent} and {@link #change} to the {@link ChangeQueue}, which reads the
 * znode.
 * <p>
 * A handle is ZooKeeper's client object. It connects again after a lost connection, as
 * long as its session lives. A {@code SubtreeWatch} ends with the connection, and the
 * next connection gets a new one. Answers and events that come after its end are dropped
 * by {@link SubtreeMirror#runIfCurrent}. Guarded by the mirror's lock.
 */
class SubtreeWatch {

	/** A larger root is not worth reading in each heartbeat. */
	private static final int MOST_PROBED_BYTES = 4096;

	private static final Set<KeeperState> CONNECTION_LOST = EnumSet.of(KeeperState.Disconnected, KeeperState.Expired,
			KeeperState.Closed, KeeperState.AuthFailed);

	final SubtreeMirror mirror;

	private final ZooKeeper handle;

	private final int maxAnswerBytes;

	private @Nullable SubtreeReader reader;

	private @Nullable ChangeQueue queue;

	/**
	 * The parts that this connection keeps, of a mirror on demand. In discovery, a part
	 * is a service. Below {@code /servers}, a part is all znodes with the same service
	 * name before the number. In Curator's layout each service has a znode directly below
	 * the root, and each part has a watch of its own:
	 * {@link MirrorOptions#watchesParts()}.
	 */
	private Set<String> parts = Set.of();

	/** Those of them that are being read. */
	private Set<String> partsInReading = Set.of();

	/** Whether the names below the root are being listed once more. */
	private boolean listing;

	/** Whether they have changed since. */
	private boolean namesChanged;

	private boolean checking;

	/** As of the last check. Before it, and after a write, the root may have any size. */
	private volatile int rootBytes = Integer.MAX_VALUE;

	private volatile boolean inSync;

	SubtreeWatch(SubtreeMirror mirror, ZooKeeper handle) {
		this.mirror = mirror;
		this.handle = handle;
		this.maxAnswerBytes = handle.getClientConfig()
			.getInt(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);
	}

	ZooKeeper handle() {
		return this.handle;
	}

	String root() {
		return this.mirror.root();
	}

	boolean keepsData() {
		return this.mirror.options().data();
	}

	/** Whether no more than the name of a node is kept: nobody asked for its part. */
	boolean keepsOnlyName(String path) {
		return this.mirror.options().partOf() != null && Paths.isBelow(root(), path)
				&& !this.mirror.isPartOf(path, this.parts);
	}

	/** Whether the data of a node is read. */
	boolean reads(String path) {
		return keepsData() && !keepsOnlyName(path);
	}

	/** The most bytes that an answer may have. */
	int maxAnswerBytes() {
		return this.maxAnswerBytes;
	}

	boolean inSync() {
		return this.inSync;
	}

	/** Starts. The watch is set for each connection, see {@link HandleWatcher}. */
	void start() {
		this.parts = this.mirror.parts();
		this.partsInReading = this.parts;
		boolean parts = this.mirror.options().watchesParts();
		this.handle.addWatch(root(), watcher(), parts ? AddWatchMode.PERSISTENT : AddWatchMode.PERSISTENT_RECURSIVE,
				(rc, path, context) -> takeAnswer(rc, this::sync), null);
		watchParts(this.parts);
	}

	/**
	 * The server sets the watches before it answers any read that is sent later. A part
	 * that is refused does no harm to the others.
	 */
	private void watchParts(Set<String> asked) {
		if (this.mirror.options().watchesParts()) {
			asked.forEach((part) -> this.handle.addWatch(Paths.child(root(), part), watcher(),
					AddWatchMode.PERSISTENT_RECURSIVE, (rc, path, context) -> takeAnswer(rc, () -> {
					}, Code.NOAUTH), null));
		}
	}

	/** Without it a follower that lags would show an older state, or an empty one. */
	void sync() {
		this.handle.sync(root(), (rc, path, context) -> takeAnswer(rc, this::readAll), null);
	}

	/** Reads all that the mirror keeps. */
	void readAll() {
		startReading(Scope.ALL, List.of(root()));
	}

	void startReading(Scope scope, Collection<String> paths) {
		this.reader = new SubtreeReader(this.mirror, this, scope, paths);
		this.reader.proceed();
	}

	/** Reads the parts that were asked for since the last reading. */
	void readParts() {
		ChangeQueue current = this.queue;
		Set<String> wanted = this.mirror.parts();
		if (current == null || !this.partsInReading.isEmpty() || wanted.equals(this.parts)) {
			return;
		}
		Set<String> asked = new HashSet<>(wanted);
		asked.removeAll(this.parts);
		this.parts = wanted;
		this.partsInReading = asked;
		watchParts(asked);
		Stream<String> known = Stream.concat(this.mirror.snapshot().children(root()).stream().map(Node::path),
				current.paths());
		Stream<String> paths = this.mirror.options().watchesParts()
				? asked.stream().map((part) -> Paths.child(root(), part))
				: known.filter((path) -> this.mirror.isPartOf(path, asked));
		SubtreeReader started = new SubtreeReader(this.mirror, this, Scope.PARTS, paths.toList());
		this.reader = started;
		// The listeners are told on the event thread, also if there is nothing to read.
		afterReceived(started::proceed);
	}

	/** The reader has read all that it was to read. */
	void finishReading(Collection<Node> nodes, long newest) {
		Set<String> read = this.partsInReading;
		this.partsInReading = Set.of();
		endReading();
		if (this.queue == null) {
			this.queue = new ChangeQueue(this, this.mirror);
			this.mirror.publishSynced(this, nodes, newest, read);
		}
		else {
			this.mirror.publishParts(nodes, read);
		}
		readParts();
		listNames();
	}

	void endReading() {
		this.reader = null;
		this.mirror.batches().succeeded();
	}

	/** The mirror has the snapshot: from now on the handle may be used. */
	void enterSync() {
		this.inSync = true;
	}

	private void event(WatchedEvent event) {
		if (event.getType() != EventType.None) {
			this.mirror.heard();
			nodeEvent(event);
		}
		else if (CONNECTION_LOST.contains(event.getState())) {
			this.mirror.detach(this, Code.CONNECTIONLOSS);
		}
	}

	/** Takes the event of a znode. */
	void nodeEvent(WatchedEvent event) {
		switch (event.getType()) {
			case NodeCreated, NodeDataChanged, NodeDeleted -> change(event.getType(), event.getPath(), event.getZxid());
			case NodeChildrenChanged -> {
				if (this.mirror.options().watchesParts() && event.getPath().equals(root())) {
					// The list tells the zxid. A reading that goes on may end before it.
					this.namesChanged = true;
					listNames();
				}
			}
			case PersistentWatchRemoved -> this.mirror.restart(this, "somebody removed the watch");
			default -> {
			}
		}
	}

	private void change(EventType type, String path, long zxid) {
		if (path.equals(root())) {
			this.rootBytes = Integer.MAX_VALUE;
		}
		boolean aboutName = type != EventType.NodeDataChanged && Paths.parent(path).equals(root());
		if (!aboutName && keepsOnlyName(path)) {
			return;
		}
		if (this.queue != null) {
			this.queue.event(type, path, zxid);
		}
		if (this.reader != null && (this.queue == null || this.mirror.isPartOf(path, this.partsInReading))) {
			this.reader.event(type, path, zxid);
		}
	}

	private void listNames() {
		if (this.queue == null || this.listing || !this.namesChanged) {
			return;
		}
		this.listing = true;
		this.namesChanged = false;
		this.handle.getChildren(root(), false, (rc, path, context, names, stat) -> takeAnswer(rc, () -> {
			this.listing = false;
			if (stat != null) {
				this.mirror.saw(stat.getPzxid());
			}
			this.mirror.publishNames(this, (names != null) ? new HashSet<>(names) : Set.of());
			listNames();
		}, Code.NONODE), null);
	}

	/**
	 * Checks that the server answers, and that no event of the root is missing: a server
	 * that refuses the root sends none. Only the zxids of the root itself are compared,
	 * and not those of the znodes below it.
	 */
	void checkServer() {
		if (this.checking) {
			return;
		}
		this.checking = true;
		this.handle.exists(root(), false, (rc, path, context, stat) -> takeAnswer(rc, () -> {
			this.checking = false;
			checked(stat);
		}, Code.NONODE), null);
	}

	/**
	 * The reads that do the work of {@link #checkServer} in the request of the
	 * {@link Heartbeat}. Such a request gets no stat without the data. Needs no lock.
	 * @param room the most bytes of their answers
	 * @return none if this watch must ask by itself
	 */
	List<Op> probe(int room) {
		return (this.rootBytes <= Math.min(room, MOST_PROBED_BYTES)) ? List.of(Op.getData(root())) : List.of();
	}

	/** Takes the answer to one read of the {@link #probe}. */
	void probed(OpResult result) {
		Stat stat = (result instanceof OpResult.GetDataResult read) ? read.getStat() : null;
		takeAnswer(codeOf(result), () -> checked(stat), Code.NONODE);
	}

	static int codeOf(OpResult result) {
		return (result instanceof OpResult.ErrorResult error) ? error.getErr() : Code.OK.intValue();
	}

	private void checked(@Nullable Stat stat) {
		this.rootBytes = (stat != null) ? ReadBatches.sizeOfNode(stat) : 0;
		this.mirror.coordination().elections().answered(this.handle);
		if (missed(stat)) {
			this.mirror.restart(this, "an event did not come");
		}
	}

	/** The event of what an answer shows has come before the answer. */
	private boolean missed(@Nullable Stat stat) {
		if (this.queue == null || !this.queue.idle() || this.listing) {
			return false;
		}
		return (stat != null) ? Math.max(stat.getPzxid(), stat.getMzxid()) > this.mirror.newestZxid()
				: this.mirror.snapshot().find(root()) != null;
	}

	/**
	 * Takes an answer on the event thread: drops it if this watch has ended, and ends the
	 * watch if the answer is a failure.
	 */
	void takeAnswer(int rc, Runnable step, Code... accepted) {
		this.mirror.runIfCurrent(this, () -> {
			Code code = Code.get(rc);
			if (code == Code.OK || List.of(accepted).contains(code)) {
				this.mirror.heard();
				step.run();
			}
			else {
				this.mirror.detach(this, code);
			}
		});
	}

	/**
	 * Runs a step after all events that the client has received so far, unless this watch
	 * has ended.
	 */
	void afterReceived(Runnable step) {
		afterAll(() -> this.mirror.runIfCurrent(this, step));
	}

	/**
	 * Runs a step after all events that the client has received so far, without the
	 * mirror's lock. The client answers an empty transaction by itself, after everything
	 * that is queued.
	 */
	void afterAll(Runnable step) {
		this.handle.multi(List.of(), (rc, path, context, results) -> step.run(), null);
	}

	/**
	 * Runs a step when the changes that wait for a read are published, or the connection
	 * is lost.
	 */
	void afterWaiting(Runnable step) {
		if (this.queue != null) {
			this.queue.afterWaiting(step);
		}
		else {
			step.run();
		}
	}

	/** Reads in one request. The error of one operation is no failure. */
	void multi(List<Op> operations, Consumer<List<OpResult>> step) {
		this.handle.multi(operations, (rc, path, context, results) -> {
			boolean answered = results != null && results.size() == operations.size();
			takeAnswer(answered ? Code.OK.intValue() : rc, () -> step.accept(results));
		}, null);
	}

	/** The connection is lost. */
	void lost() {
		this.inSync = false;
		if (this.reader != null) {
			this.reader.lost();
		}
		if (this.queue != null) {
			this.queue.lost();
		}
	}

	/**
	 * Removes the watches as far as that harms nobody. The client can only tell the
	 * server to forget the watch of all its watchers of a path; what is left on the
	 * server goes with the session, and its events are dropped by the client.
	 */
	void remove() {
		if (!this.handle.getState().isConnected()) {
			return;
		}
		if (this.mirror.options().watchesParts()) {
			remove(root(), WatcherType.Persistent);
			this.parts.forEach((part) -> remove(Paths.child(root(), part), WatcherType.PersistentRecursive));
		}
		else {
			remove(root(), WatcherType.PersistentRecursive);
		}
	}

	void remove(String watched, WatcherType type) {
		if (this.mirror.coordination().hasNoOtherWatchOf(root())) {
			this.handle.removeAllWatches(watched, type, true, (rc, path, context) -> {
			}, null);
		}
		else {
			this.handle.removeWatches(watched, watcher(), type, true, (rc, path, context) -> {
			}, null);
		}
	}

	Watcher watcher() {
		return new HandleWatcher(this.mirror, this.handle);
	}

	/**
	 * Takes all events of one handle, on its event thread. The watchers of one mirror on
	 * one handle are equal, so neither the client nor the server keeps a second one when
	 * the handle has a new connection.
	 */
	private record HandleWatcher(SubtreeMirror mirror, ZooKeeper handle) implements Watcher {

		@Override
		public void process(WatchedEvent event) {
			SubtreeWatch current = this.mirror.watch();
			if (event.getType() == EventType.None && event.getState() == KeeperState.SyncConnected) {
				this.mirror.coordination().attachSoon(this.mirror);
			}
			else if (current != null && current.handle == this.handle) {
				this.mirror.runIfCurrent(current, () -> current.event(event));
			}
		}

	}

}
