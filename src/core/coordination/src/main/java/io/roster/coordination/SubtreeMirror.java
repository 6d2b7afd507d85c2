package io.roster.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import io.roster.coordination.connection.Elections;
import io.roster.coordination.handle.ClientJars;
import io.roster.coordination.path.Paths;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Mirror} implementation. Holds the snapshot, the listeners, and the
 * {@link SubtreeWatch} for the current connection. An event passes from the
 * {@link SubtreeWatch} through its {@link ChangeQueue} to {@link #publish}, which
 * notifies the listeners: the {@code Directory} for discovery, and the {@code LockStore}
 * for locks.
 * <p>
 * All changes are made under one lock, for which the handle's event thread waits. So by
 * the time the event thread processes a response, the mirror and its listeners have seen
 * all earlier events. Other threads hold the lock only briefly.
 */
final class SubtreeMirror implements Mirror {

	private static final Logger logger = LoggerFactory.getLogger(SubtreeMirror.class);

	/**
	 * The number of heartbeats without a response after which a mirror is stale.
	 */
	private static final int SILENT_HEARTBEATS = 3;

	private final Owner owner;

	final ClientConnection connection;

	final Elections elections;

	final AtomicLong announcements;

	private final ZnodeAccess access;

	private final String root;

	private final MirrorOptions options;

	private final LongSupplier ticker;

	private final long heartbeatNanos;

	private final ReentrantLock lock = new ReentrantLock();

	private final MirrorListeners mirrorListeners = new MirrorListeners();

	private final PublicationDelays publicationDelays;

	private final ReadBatches batches = new ReadBatches();

	private final LongLists longLists;

	private final ReadRetry retry;

	private final CompletableFuture<Snapshot> firstSnapshot = new CompletableFuture<>();

	private volatile TreeSnapshot snapshot;

	private volatile @Nullable SubtreeWatch watch;

	private volatile long lastContactNanos;

	private volatile boolean closed;

	private volatile boolean getsAnnouncements;

	/**
	 * The parts that have been requested through {@link #read}. A part is a named group
	 * of the root's children with their subtrees, such as the znodes of one service.
	 */
	private final Set<String> parts = ConcurrentHashMap.newKeySet();

	private final Set<String> partsRead = new HashSet<>();

	private long newestZxid;

	/**
	 * The next placeholder revision. Negative, so that it never equals a zxid.
	 */
	private long placeholderRevision = ThreadLocalRandom.current().nextLong(Long.MIN_VALUE / 2, Node.UNKNOWN);

	/**
	 * Creates a mirror with an empty, unread snapshot. Nothing is watched or read until
	 * {@link #attach} is called.
	 */
	SubtreeMirror(String root, MirrorOptions options, CoordinationOptions coordinationOptions,
			ClientConnection connection, Elections elections, AtomicLong announcements, Owner owner) {
		ClientJars.requireUsable();
		this.owner = owner;
		this.connection = connection;
		this.elections = elections;
		this.announcements = announcements;
		this.access = coordinationOptions.access();
		this.root = root;
		this.options = options;
		this.ticker = coordinationOptions.ticker();
		this.heartbeatNanos = coordinationOptions.heartbeat().toNanos();
		this.publicationDelays = new PublicationDelays(this.ticker);
		this.longLists = new LongLists(this.ticker);
		this.retry = new ReadRetry(root, this.access, this.ticker);
		this.snapshot = TreeSnapshot.unread(root);
		this.lastContactNanos = this.ticker.getAsLong();
	}

	@Override
	public String root() {
		return this.root;
	}

	@Override
	public MirrorOptions options() {
		return this.options;
	}

	@Override
	public void read(String part) {
		if (this.options.partOf() == null) {
			return;
		}
		if (this.options.watchesParts() && !Paths.isValidName(part)) {
			return;
		}
		if (this.parts.add(part)) {
			this.owner.scheduleAttach(this);
		}
	}

	/**
	 * Announces that this session may have created ephemeral nodes by incrementing the
	 * connection's announcement counter, so that mirrors of the session's own nodes list
	 * them again. From then on, this mirror may skip that listing in heartbeats without a
	 * new announcement.
	 */
	@Override
	public void announceOwnNodes() {
		this.getsAnnouncements = true;
		this.announcements.incrementAndGet();
	}

	/**
	 * Returns whether this mirror may have a watch whose path is exactly the given path.
	 */
	boolean mayWatch(String path) {
		boolean watchesBelowRoot = this.options.watchesParts() || this.options.ownSessionOnly();
		return path.equals(root()) || (watchesBelowRoot && Paths.isBelow(root(), path));
	}

	/**
	 * Returns whether {@link #announceOwnNodes()} has ever been called on this mirror.
	 */
	boolean getsAnnouncements() {
		return this.getsAnnouncements;
	}

	/**
	 * Returns a copy of the set of requested parts.
	 */
	Set<String> parts() {
		return Set.copyOf(this.parts);
	}

	@Override
	public ZnodeAccess access() {
		return this.access;
	}

	@Override
	public TreeSnapshot snapshot() {
		return this.snapshot;
	}

	/**
	 * Returns a copy of the future for the first snapshot, so that a caller cannot
	 * complete or cancel the original.
	 */
	@Override
	public CompletableFuture<Snapshot> firstSnapshot() {
		return this.firstSnapshot.copy();
	}

	@Override
	public Duration age() {
		return Duration.ofNanos(Math.max(0, this.ticker.getAsLong() - this.lastContactNanos));
	}

	@Override
	public boolean stale() {
		return handle() == null
				|| this.ticker.getAsLong() - this.lastContactNanos > SILENT_HEARTBEATS * this.heartbeatNanos;
	}

	@Override
	public boolean connected() {
		return this.connection.isConnected();
	}

	@Override
	public @Nullable String refusal() {
		String refusal = this.retry.refusal();
		return (refusal != null) ? refusal : this.connection.problem();
	}

	@Override
	public @Nullable ZooKeeper handle() {
		SubtreeWatch current = this.watch;
		return (current != null && current.inSync()) ? current.handle() : null;
	}

	/**
	 * Returns a future that completes once the events received so far have been
	 * published, or the watch has ended. The future is already complete if there is no
	 * watch.
	 */
	@Override
	public CompletableFuture<Void> caughtUp() {
		SubtreeWatch current = this.watch;
		if (current == null) {
			return CompletableFuture.completedFuture(null);
		}
		CompletableFuture<Void> caughtUp = new CompletableFuture<>();
		// Complete the future outside the lock, so that its callbacks do not hold it.
		Runnable completeFuture = () -> current.runUnlockedAfterEvents(() -> caughtUp.complete(null));
		current.runUnlockedAfterEvents(() -> {
			runIfCurrent(current, () -> current.runAfterQueuedChanges(completeFuture));
			if (this.watch != current) {
				completeFuture.run();
			}
		});
		return caughtUp;
	}

	/**
	 * Adds the listener and delivers its initial events, if any. If another thread holds
	 * the lock, that thread delivers them instead.
	 */
	@Override
	public Subscription subscribe(MirrorListener listener) {
		Subscription subscription = this.mirrorListeners.add(listener);
		notifyNewSubscribers();
		return subscription;
	}

	@Override
	public Subscription observePublications(LongConsumer observer) {
		return this.publicationDelays.add(observer);
	}

	@Override
	public void close() {
		if (this.closed) {
			return;
		}
		this.closed = true;
		SubtreeWatch last = this.watch;
		this.watch = null;
		this.mirrorListeners.clear();
		this.owner.onClosed(this);
		if (last != null) {
			last.remove();
		}
		this.firstSnapshot
			.completeExceptionally(new IllegalStateException("The mirror of " + this.root + " is closed"));
	}

	/**
	 * Starts watching on the given handle, provided that it is connected, the mirror is
	 * open and no retry delay is pending. In any case, first ends a watch on a previous
	 * handle with {@link #restart}. If the mirror already watches on this handle, only
	 * reads newly requested parts. Finally, delivers any pending initial events.
	 * <p>
	 * Called after connecting, after each {@link #read}, and periodically in case an
	 * attempt has failed.
	 * @param handle the client's current handle
	 */
	void attach(ZooKeeper handle) {
		this.lock.lock();
		try {
			SubtreeWatch current = this.watch;
			if (current != null && current.handle() != handle) {
				restart(current, "the handle was replaced");
				current = null;
			}
			if (current != null) {
				current.readParts();
			}
			else if (!this.closed && handle.getState().isConnected() && this.retry.mayTryAgain()) {
				SubtreeWatch next = createWatch(handle);
				this.watch = next;
				next.start();
				if (this.closed) {
					// A concurrent close() may have found no watch to remove.
					this.watch = null;
					next.remove();
				}
			}
		}
		finally {
			this.lock.unlock();
		}
		notifyNewSubscribers();
	}

	private SubtreeWatch createWatch(ZooKeeper handle) {
		if (this.options.ownSessionOnly()) {
			return new OwnNodesWatch(this, handle);
		}
		return new SubtreeWatch(this, handle);
	}

	/**
	 * Returns whether no response or event has arrived for a heartbeat interval.
	 */
	boolean isHeartbeatDue() {
		return this.ticker.getAsLong() - this.lastContactNanos >= this.heartbeatNanos;
	}

	/**
	 * Runs a step under the lock, unless the given watch is no longer the current one. If
	 * the step throws an exception, logs it and detaches the watch so that the subtree is
	 * read again. Finally, delivers any pending initial events.
	 */
	void runIfCurrent(SubtreeWatch source, Runnable step) {
		this.lock.lock();
		try {
			if (this.watch == source) {
				step.run();
			}
		}
		catch (RuntimeException | Error ex) {
			logger.error("The mirror of {} could not apply a change, and reads everything again", this.root, ex);
			detach(source, Code.RUNTIMEINCONSISTENCY);
		}
		finally {
			this.lock.unlock();
		}
		notifyNewSubscribers();
	}

	Owner owner() {
		return this.owner;
	}

	@Nullable SubtreeWatch watch() {
		return this.watch;
	}

	ReadBatches batches() {
		return this.batches;
	}

	LongLists longLists() {
		return this.longLists;
	}

	ReadRetry retry() {
		return this.retry;
	}

	/**
	 * Records that a response or event has just arrived, which resets the {@link #age()}.
	 */
	void recordContact() {
		this.lastContactNanos = this.ticker.getAsLong();
	}

	/**
	 * Advances the newest known zxid if the given one is higher. In either case, passes
	 * the given zxid on for the detection of elections.
	 */
	void recordZxid(long zxid) {
		this.newestZxid = Math.max(this.newestZxid, zxid);
		this.elections.recordZxid(zxid);
	}

	PublicationDelays publicationDelays() {
		return this.publicationDelays;
	}

	long newestZxid() {
		return this.newestZxid;
	}

	/**
	 * Returns a new, unique negative revision for a snapshot whose zxid is not known yet.
	 */
	long nextPlaceholderRevision() {
		return this.placeholderRevision--;
	}

	/**
	 * Replaces the snapshot after a full read, resets the retry backoff, marks the watch
	 * as in sync, notifies the listeners of the sync and of any new parts, and completes
	 * {@link #firstSnapshot()}. The given zxid replaces the newest known one and is
	 * passed on for the detection of elections. If it is lower than the newest one seen
	 * before, the ensemble is reported as rebuilt.
	 */
	void publishSynced(SubtreeWatch source, Collection<Node> nodes, long newest, Set<String> loadedParts) {
		TreeSnapshot before = this.snapshot;
		boolean rebuilt = newest < this.newestZxid;
		Elections elections = this.elections;
		if (rebuilt) {
			elections.recordRebuild(source.handle(), newest, this.newestZxid);
		}
		this.newestZxid = newest;
		elections.recordZxid(newest);
		elections.recordLastResponse(source.handle());
		this.retry.recordSuccess();
		this.connection.recordSupportedServer();
		TreeSnapshot after = TreeSnapshot.of(this.root, newest, nodes);
		this.snapshot = after;
		source.enterSync();
		this.mirrorListeners.notifyListeners(new MirrorEvent.Synced(after, after.changesSince(before), rebuilt));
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
			if (isPartOf(path, loadedParts)) {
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
	void publishNames(SubtreeWatch source, Collection<String> names) {
		TreeSnapshot after = this.snapshot;
		List<NodeChange> changes = new ArrayList<>();
		for (Node node : after.children(this.root)) {
			if (!names.contains(node.name()) && source.keepsOnlyName(node.path())) {
				changes.add(new NodeChange.Deleted(node));
				after = after.without(node.path());
			}
		}
		for (String name : names) {
			Node node = new Node(Paths.child(this.root, name), Node.UNKNOWN, null, null);
			if (after.find(node.path()) == null && source.keepsOnlyName(node.path())) {
				changes.add(new NodeChange.Created(node));
				after = after.with(node);
			}
		}
		publish(after.withRevision(this.newestZxid), changes);
	}

	/**
	 * Returns whether the path belongs to one of the given parts, as determined by its
	 * first segment below the root. Always {@code false} for the root itself, and if this
	 * is not an on-demand mirror.
	 */
	boolean isPartOf(String path, Set<String> partNames) {
		UnaryOperator<String> partOf = this.options.partOf();
		return partOf != null && Paths.isBelow(this.root, path)
				&& partNames.contains(partOf.apply(Paths.firstSegmentBelow(this.root, path)));
	}

	private void notifyPartsRead(Set<String> loadedParts) {
		Set<String> newParts = new HashSet<>(loadedParts);
		newParts.removeAll(this.partsRead);
		if (this.partsRead.addAll(newParts)) {
			this.mirrorListeners.notifyListeners(new MirrorEvent.PartsRead(this.snapshot, Set.copyOf(newParts)));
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
		changes.forEach((change) -> this.mirrorListeners.notifyListeners(new MirrorEvent.Changed(after, change)));
	}

	/**
	 * Ends the given watch after a lost connection or a failed read, if it is still
	 * current, and notifies the listeners if the mirror was in sync. The failure counts
	 * towards the retry backoff, except for a connection that was lost while in sync. A
	 * later tick attaches the mirror again.
	 */
	void detach(SubtreeWatch ended, Code code) {
		if (this.watch != ended) {
			return;
		}
		boolean wasInSync = dropWatch(ended);
		boolean connectionLost = code == Code.CONNECTIONLOSS || code == Code.SESSIONEXPIRED;
		if (code == Code.UNIMPLEMENTED) {
			this.connection.recordOldServer();
		}
		if (!connectionLost) {
			this.retry.recordFailure(code);
		}
		else if (!wasInSync) {
			this.retry.recordConnectionLoss();
		}
		notifyDisconnected(wasInSync);
	}

	/**
	 * Ends the given watch and schedules an immediate full read, because events may have
	 * been missed. Logs the reason, and sends a {@link MirrorEvent.Disconnected} if the
	 * mirror was in sync.
	 */
	void restart(SubtreeWatch ended, String reason) {
		logger.info("{} is read again: {}", this.root, reason);
		notifyDisconnected(dropWatch(ended));
		this.owner.scheduleAttach(this);
	}

	/**
	 * Neither removes the watch from the server nor notifies the listeners. Called before
	 * a refusal is recorded, so that a thread that sees the refusal also sees a stale
	 * mirror.
	 */
	private boolean dropWatch(SubtreeWatch ended) {
		boolean wasInSync = ended.inSync();
		ended.onConnectionLost();
		this.watch = null;
		return wasInSync;
	}

	private void notifyDisconnected(boolean wasInSync) {
		if (wasInSync) {
			this.mirrorListeners.notifyListeners(new MirrorEvent.Disconnected(this.snapshot));
		}
	}

	private void notifyNewSubscribers() {
		// If another thread holds the lock, it notifies new subscribers after unlocking.
		// This way, subscribe() never waits for a listener.
		while (this.mirrorListeners.hasNewSubscribers() && this.lock.tryLock()) {
			try {
				this.mirrorListeners.notifyNewSubscribers(initialEvents());
			}
			finally {
				this.lock.unlock();
			}
		}
	}

	private List<MirrorEvent> initialEvents() {
		TreeSnapshot current = this.snapshot;
		List<MirrorEvent> events = new ArrayList<>();
		if (current.loaded()) {
			events.add(new MirrorEvent.Synced(current, current.changesSince(TreeSnapshot.unread(this.root)), false));
			if (!this.partsRead.isEmpty()) {
				events.add(new MirrorEvent.PartsRead(current, Set.copyOf(this.partsRead)));
			}
			if (handle() == null) {
				events.add(new MirrorEvent.Disconnected(current));
			}
		}
		return events;
	}

	/**
	 * What a mirror needs from the object that holds all mirrors of a connection.
	 */
	interface Owner {

		/**
		 * Has {@link SubtreeMirror#attach} called soon, on another thread.
		 */
		void scheduleAttach(SubtreeMirror mirror);

		void onClosed(SubtreeMirror mirror);

		/**
		 * Returns whether the program or an open mirror may be watching the path.
		 */
		boolean mayWatch(String path);

	}

}
