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
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import io.roster.coordination.connection.Elections;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mirror: its snapshot, its listeners, and the {@link SubtreeWatch} that follows the
 * subtree over the current connection. An event goes from the {@link SubtreeWatch} to its
 * {@link ChangeQueue}, and from there to {@link #publish}, which tells the listeners: for
 * discovery the {@code Directory}, for the locks the {@code LockStore}.
 * <p>
 * All changes happen under one lock, and the handle's event thread waits for it: so when
 * the event thread goes on to the next answer, the mirror and its listeners have seen
 * every event before it. Other threads hold the lock for moments only.
 */
final class SubtreeMirror implements Mirror {

	private static final Logger logger = LoggerFactory.getLogger(SubtreeMirror.class);

	/** A mirror that got no answer for so many heartbeats is stale. */
	private static final int SILENT_HEARTBEATS = 3;

	private final Coordination coordination;

	private final String root;

	private final MirrorOptions options;

	private final LongSupplier ticker;

	private final long heartbeatNanos;

	private final ReentrantLock lock = new ReentrantLock();

	private final MirrorListeners mirrorListeners = new MirrorListeners();

	private final PublicationDelays publicationDelays;

	private final ReadBatches batches = new ReadBatches();

	private final ReadRetry retry;

	private final CompletableFuture<Snapshot> first = new CompletableFuture<>();

	private volatile TreeSnapshot snapshot;

	private volatile @Nullable SubtreeWatch watch;

	private volatile long lastHeard;

	private volatile boolean closed;

	private volatile boolean getsAnnouncements;

	/** The parts that somebody has asked for. */
	private final Set<String> parts = ConcurrentHashMap.newKeySet();

	/** Those of them that the snapshot has. */
	private final Set<String> partsRead = new HashSet<>();

	private long newestZxid;

	/** Below zero, where no zxid is. */
	private long standIn = ThreadLocalRandom.current().nextLong(Long.MIN_VALUE / 2, Node.UNKNOWN);

	SubtreeMirror(Coordination coordination, String root, MirrorOptions options, CoordinationOptions time) {
		this.coordination = coordination;
		this.root = root;
		this.options = options;
		this.ticker = time.ticker();
		this.heartbeatNanos = time.heartbeat().toNanos();
		this.publicationDelays = new PublicationDelays(this.ticker);
		this.retry = new ReadRetry(root, coordination.access(), this.ticker);
		this.snapshot = TreeSnapshot.unread(root);
		this.lastHeard = this.ticker.getAsLong();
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
		boolean possible = this.options.partOf() != null && (!this.options.watchesParts() || Paths.isName(part));
		if (possible && this.parts.add(part)) {
			this.coordination.attachSoon(this);
		}
	}

	@Override
	public void announceOwnNodes() {
		this.getsAnnouncements = true;
		this.coordination.announcements().incrementAndGet();
	}

	boolean getsAnnouncements() {
		return this.getsAnnouncements;
	}

	/** What somebody has asked for. */
	Set<String> parts() {
		return Set.copyOf(this.parts);
	}

	@Override
	public ZnodeAccess access() {
		return this.coordination.access();
	}

	@Override
	public TreeSnapshot snapshot() {
		return this.snapshot;
	}

	@Override
	public CompletableFuture<Snapshot> firstSnapshot() {
		return this.first.copy();
	}

	@Override
	public Duration age() {
		return Duration.ofNanos(Math.max(0, this.ticker.getAsLong() - this.lastHeard));
	}

	@Override
	public boolean stale() {
		return handle() == null || this.ticker.getAsLong() - this.lastHeard > SILENT_HEARTBEATS * this.heartbeatNanos;
	}

	@Override
	public boolean connected() {
		return this.coordination.client().getZookeeperClient().isConnected();
	}

	@Override
	public @Nullable String refusal() {
		String refusal = this.retry.refusal();
		return (refusal != null) ? refusal : this.coordination.connectionProblem();
	}

	@Override
	public @Nullable ZooKeeper handle() {
		SubtreeWatch current = this.watch;
		return (current != null && current.inSync()) ? current.handle() : null;
	}

	@Override
	public CompletableFuture<Void> caughtUp() {
		SubtreeWatch current = this.watch;
		if (current == null) {
			return CompletableFuture.completedFuture(null);
		}
		CompletableFuture<Void> caughtUp = new CompletableFuture<>();
		// Whoever waits goes on without the lock.
		Runnable end = () -> current.afterAll(() -> caughtUp.complete(null));
		current.afterAll(() -> {
			runIfCurrent(current, () -> current.afterWaiting(end));
			if (this.watch != current) {
				end.run();
			}
		});
		return caughtUp;
	}

	@Override
	public Subscription subscribe(MirrorListener listener) {
		Subscription subscription = this.mirrorListeners.add(listener);
		tellNewSubscribers();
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
		this.coordination.forget(this);
		if (last != null) {
			last.remove();
		}
		this.first.completeExceptionally(new IllegalStateException("The mirror of " + this.root + " is closed"));
	}

	/**
	 * Starts to follow, unless it does so already on this handle. Called when the
	 * connection has come, after each {@link #read}, when it reads only the new parts,
	 * and again and again in case that an attempt has failed.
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
			if (current == null && !this.closed && handle.getState().isConnected() && this.retry.mayTryAgain()) {
				SubtreeWatch next = this.options.ownSessionOnly() ? new OwnNodesWatch(this, handle)
						: new SubtreeWatch(this, handle);
				this.watch = next;
				next.start();
				if (this.closed) {
					// Closed meanwhile, when there was nothing to remove yet.
					this.watch = null;
					next.remove();
				}
			}
		}
		finally {
			this.lock.unlock();
		}
		tellNewSubscribers();
	}

	/** Whether it is time to ask the server. */
	boolean isSilent() {
		return this.ticker.getAsLong() - this.lastHeard >= this.heartbeatNanos;
	}

	/**
	 * Runs a step of a watch under the lock, or drops the step if the watch has ended.
	 */
	void runIfCurrent(SubtreeWatch from, Runnable step) {
		this.lock.lock();
		try {
			if (this.watch == from) {
				step.run();
			}
		}
		catch (RuntimeException | Error ex) {
			logger.error("The mirror of {} could not take a change, and reads everything again", this.root, ex);
			detach(from, Code.RUNTIMEINCONSISTENCY);
		}
		finally {
			this.lock.unlock();
		}
		tellNewSubscribers();
	}

	Coordination coordination() {
		return this.coordination;
	}

	@Nullable SubtreeWatch watch() {
		return this.watch;
	}

	ReadBatches batches() {
		return this.batches;
	}

	ReadRetry retry() {
		return this.retry;
	}

	void heard() {
		this.lastHeard = this.ticker.getAsLong();
	}

	void saw(long zxid) {
		this.newestZxid = Math.max(this.newestZxid, zxid);
		this.coordination.elections().saw(zxid);
	}

	PublicationDelays publicationDelays() {
		return this.publicationDelays;
	}

	long newestZxid() {
		return this.newestZxid;
	}

	/** A revision that no other snapshot has, while the zxid is not known. */
	long standInRevision() {
		return this.standIn--;
	}

	/** The whole subtree has been read. */
	void publishSynced(SubtreeWatch from, Collection<Node> nodes, long newest, Set<String> read) {
		TreeSnapshot before = this.snapshot;
		boolean rebuilt = newest < this.newestZxid;
		Elections elections = this.coordination.elections();
		if (rebuilt) {
			elections.rebuilt(from.handle(), newest, this.newestZxid);
		}
		this.newestZxid = newest;
		elections.saw(newest);
		elections.answered(from.handle());
		this.retry.succeeded();
		TreeSnapshot after = TreeSnapshot.of(this.root, newest, nodes);
		this.snapshot = after;
		from.enterSync();
		this.mirrorListeners.tell(new MirrorEvent.Synced(after, after.changesSince(before), rebuilt));
		tellPartsRead(read);
		this.first.complete(after);
	}

	/** Parts have been read. What is not among the nodes is gone. */
	void publishParts(Collection<Node> nodes, Set<String> read) {
		TreeSnapshot after = this.snapshot;
		for (String path : after.children(this.root).stream().map(Node::path).toList()) {
			if (isPartOf(path, read)) {
				after = after.without(path);
			}
		}
		for (Node node : nodes) {
			after = after.with(node);
		}
		this.snapshot = after;
		tellPartsRead(read);
	}

	/**
	 * The names below the root have been listed once more. Those of parts that are
	 * watched are told by their own events.
	 */
	void publishNames(SubtreeWatch from, Collection<String> names) {
		TreeSnapshot after = this.snapshot;
		List<NodeChange> changes = new ArrayList<>();
		for (Node node : after.children(this.root)) {
			if (!names.contains(node.name()) && from.keepsOnlyName(node.path())) {
				changes.add(new NodeChange.Deleted(node));
				after = after.without(node.path());
			}
		}
		for (String name : names) {
			Node node = new Node(Paths.child(this.root, name), Node.UNKNOWN, null, null);
			if (after.find(node.path()) == null && from.keepsOnlyName(node.path())) {
				changes.add(new NodeChange.Created(node));
				after = after.with(node);
			}
		}
		publish(after.at(this.newestZxid), changes);
	}

	/** Whether a node belongs to one of some parts. */
	boolean isPartOf(String path, Set<String> some) {
		UnaryOperator<String> partOf = this.options.partOf();
		return partOf != null && Paths.isBelow(this.root, path)
				&& some.contains(partOf.apply(Paths.first(this.root, path)));
	}

	private void tellPartsRead(Set<String> read) {
		Set<String> news = new HashSet<>(read);
		news.removeAll(this.partsRead);
		if (this.partsRead.addAll(news)) {
			this.mirrorListeners.tell(new MirrorEvent.PartsRead(this.snapshot, Set.copyOf(news)));
		}
	}

	/**
	 * The nodes of the own session have been read once more on the same connection.
	 */
	void publishDifferences(Collection<Node> nodes, long zxid) {
		TreeSnapshot after = TreeSnapshot.of(this.root, zxid, nodes);
		List<NodeChange> changes = after.changesSince(this.snapshot);
		if (!changes.isEmpty()) {
			publish(after, changes);
		}
	}

	/** Publishes changes that were applied together, each with the snapshot of all. */
	void publish(TreeSnapshot after, List<NodeChange> changes) {
		this.snapshot = after;
		changes.forEach((change) -> this.mirrorListeners.tell(new MirrorEvent.Changed(after, change)));
	}

	/** The connection is lost, or the ensemble refuses a read: a later tick attaches. */
	void detach(SubtreeWatch ended, Code code) {
		if (this.watch != ended) {
			return;
		}
		boolean wasInSync = drop(ended);
		boolean connectionLost = code == Code.CONNECTIONLOSS || code == Code.SESSIONEXPIRED;
		if (!connectionLost) {
			this.retry.failed(code);
		}
		else if (!wasInSync) {
			this.retry.connectionLost();
		}
		tellOfTheLoss(wasInSync);
	}

	/** Something was missed: reads everything again at once. */
	void restart(SubtreeWatch ended, String reason) {
		logger.info("{} is read again: {}", this.root, reason);
		tellOfTheLoss(drop(ended));
		this.coordination.attachSoon(this);
	}

	/** From here on the mirror is stale: whoever reads a refusal finds it so. */
	private boolean drop(SubtreeWatch ended) {
		boolean wasInSync = ended.inSync();
		ended.lost();
		this.watch = null;
		return wasInSync;
	}

	private void tellOfTheLoss(boolean wasInSync) {
		if (wasInSync) {
			this.mirrorListeners.tell(new MirrorEvent.Disconnected(this.snapshot));
		}
	}

	private void tellNewSubscribers() {
		// If another thread holds the lock, it tells the new subscriber after its unlock.
		// So subscribe() never waits for a listener.
		while (this.mirrorListeners.hasNewSubscribers() && this.lock.tryLock()) {
			try {
				this.mirrorListeners.tellNewSubscribers(initialEvents());
			}
			finally {
				this.lock.unlock();
			}
		}
	}

	private List<MirrorEvent> initialEvents() {
		TreeSnapshot now = this.snapshot;
		List<MirrorEvent> events = new ArrayList<>();
		if (now.loaded()) {
			events.add(new MirrorEvent.Synced(now, now.changesSince(TreeSnapshot.unread(this.root)), false));
			if (!this.partsRead.isEmpty()) {
				events.add(new MirrorEvent.PartsRead(now, Set.copyOf(this.partsRead)));
			}
			if (handle() == null) {
				events.add(new MirrorEvent.Disconnected(now));
			}
		}
		return events;
	}

}
