package io.roster.coordination;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import io.roster.coordination.OwnNodesWatch.Announcements;
import io.roster.coordination.connection.Elections;
import io.roster.coordination.handle.ClientJars;
import io.roster.coordination.path.Paths;
import io.roster.coordination.read.LastContact;
import io.roster.coordination.read.ListGuard;
import io.roster.coordination.read.ReadBatches;
import io.roster.coordination.read.ReadLog;
import io.roster.coordination.read.ReadRetry;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Mirror} implementation. Starts a {@link Watch} for each connection, ends it,
 * and has {@link ReadRetry} decide when to start the next. The watch keeps the
 * {@link MirrorContent} current.
 * <p>
 * All changes are made under one lock, for which the handle's event thread waits. So by
 * the time the event thread processes a response, the mirror and its listeners have seen
 * all earlier events. Other threads hold the lock only briefly.
 */
final class SubtreeMirror implements Mirror, Watch.MirrorCallbacks {

	private static final Logger logger = LoggerFactory.getLogger(SubtreeMirror.class);

	private final String root;

	private final MirrorOptions options;

	private final ZnodeAccess access;

	private final ClientConnection connection;

	private final Announcements announcements;

	private final Owner owner;

	private final ReentrantLock lock = new ReentrantLock();

	private final MirrorListeners listeners = new MirrorListeners();

	private final CompletableFuture<Snapshot> firstSnapshot = new CompletableFuture<>();

	private final NodeSelection selection;

	private final MirrorContent content;

	private final LastContact lastContact;

	private final PublicationDelays publicationDelays;

	private final ReadRetry retry;

	private final ReadLog log;

	private final WatchContext watchContext;

	/** The watch that has not ended yet, if any. */
	private volatile @Nullable Watch watch;

	/** The newest watch. Its watcher stays in the client when the watch ends. */
	private volatile @Nullable Watch newestWatch;

	private volatile boolean closed;

	/**
	 * Creates a mirror with an empty, unread snapshot. Nothing is watched or read until
	 * {@link #attach} is called.
	 */
	SubtreeMirror(String root, MirrorOptions options, CoordinationOptions coordinationOptions,
			ClientConnection connection, Elections elections, AtomicLong announcementCount, Owner owner) {
		ClientJars.requireUsable();
		LongSupplier ticker = coordinationOptions.ticker();
		this.root = root;
		this.options = options;
		this.access = coordinationOptions.access();
		this.connection = connection;
		this.announcements = new Announcements(announcementCount);
		this.owner = owner;
		this.selection = new NodeSelection(root, options);
		this.content = new MirrorContent(this.selection, this.listeners, elections, this.firstSnapshot);
		this.lastContact = new LastContact(ticker, coordinationOptions.heartbeat());
		this.publicationDelays = new PublicationDelays(ticker);
		this.retry = new ReadRetry(ticker);
		this.log = new ReadLog(root, (path) -> this.access.refusalOf(path));
		ListGuard listGuard = new ListGuard(ticker, this.retry, this.log, connection::buildSeparateClient);
		this.watchContext = new WatchContext(this.selection, this.content, this.lastContact, this.publicationDelays,
				new ReadBatches(), listGuard, this.log, elections);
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
		if (this.selection.request(part)) {
			this.owner.scheduleAttach(this);
		}
	}

	@Override
	public void announceOwnNodes() {
		this.announcements.announce();
	}

	@Override
	public ZnodeAccess access() {
		return this.access;
	}

	@Override
	public Snapshot snapshot() {
		return this.content.snapshot();
	}

	/**
	 * Returns a copy of the future, so that a caller cannot complete or cancel the
	 * original.
	 */
	@Override
	public CompletableFuture<Snapshot> firstSnapshot() {
		return this.firstSnapshot.copy();
	}

	@Override
	public Duration age() {
		return this.lastContact.age();
	}

	@Override
	public boolean stale() {
		return !isInSync() || this.lastContact.isTooOld();
	}

	@Override
	public boolean connected() {
		return this.connection.isConnected();
	}

	@Override
	public @Nullable String refusal() {
		String refusal = this.log.refusal();
		return (refusal != null) ? refusal : this.connection.problem();
	}

	@Override
	public @Nullable ZooKeeper handle() {
		this.owner.onHandleShared();
		return handleForRequests();
	}

	@Override
	public @Nullable ZooKeeper handleForRequests() {
		Watch current = this.watch;
		return (current != null && current.inSync()) ? current.handle() : null;
	}

	boolean isInSync() {
		return handleForRequests() != null;
	}

	@Override
	public CompletableFuture<Void> caughtUp() {
		Watch current = this.watch;
		if (current == null) {
			return CompletableFuture.completedFuture(null);
		}
		CompletableFuture<Void> caughtUp = new CompletableFuture<>();
		current.runWhenCaughtUp(() -> caughtUp.complete(null));
		return caughtUp;
	}

	@Override
	public boolean isIdle() {
		Watch current = this.watch;
		return current != null && current.isIdle();
	}

	@Override
	public Subscription subscribe(MirrorListener listener) {
		Subscription subscription = this.listeners.add(listener);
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
		Watch last = this.watch;
		if (last != null) {
			last.cancel();
		}
		this.watch = null;
		this.listeners.clear();
		this.owner.onClosed(this);
		removeWatcher();
		this.firstSnapshot
			.completeExceptionally(new IllegalStateException("The mirror of " + this.root + " is closed"));
	}

	private void removeWatcher() {
		Watch newest = this.newestWatch;
		if (newest != null) {
			newest.remove(this.owner::mayWatch);
		}
	}

	/**
	 * Starts watching on the given handle, provided that it is connected, the mirror is
	 * open and no pause is pending. In any case, first ends a watch on a previous handle.
	 * If the mirror already watches on this handle, only reads newly requested parts.
	 * <p>
	 * Called after connecting, after each {@link #read}, and periodically in case an
	 * attempt has failed.
	 * @param handle the client's current handle
	 */
	@SuppressWarnings("ReferenceEquality") // each session has its own handle and watch
	void attach(ZooKeeper handle) {
		this.lock.lock();
		try {
			Watch current = this.watch;
			if (current != null && current.handle() != handle) {
				onEventsMissed(current, "the handle was replaced");
				current = null;
			}
			if (current != null) {
				current.readParts();
			}
			else if (!this.closed && handle.getState().isConnected() && this.retry.mayTryAgain()) {
				startWatch(handle);
			}
		}
		finally {
			this.lock.unlock();
		}
		notifyNewSubscribers();
	}

	private void startWatch(ZooKeeper handle) {
		Watch next = createWatch(handle);
		this.watch = next;
		this.newestWatch = next;
		next.start();
		if (this.closed) {
			// A concurrent close() may have found no watch to remove.
			next.cancel();
			this.watch = null;
			removeWatcher();
		}
	}

	private Watch createWatch(ZooKeeper handle) {
		if (this.options.ownSessionOnly()) {
			return new OwnNodesWatch(this.root, handle, this.watchContext, this, this.connection::chroot,
					this.announcements);
		}
		return new SubtreeWatch(this.root, handle, this.watchContext, this);
	}

	/**
	 * Returns whether this mirror may have a watch whose path is exactly the given path.
	 */
	boolean mayWatch(String path) {
		boolean watchesBelowRoot = this.options.watchesParts() || this.options.ownSessionOnly();
		return path.equals(this.root) || (watchesBelowRoot && Paths.isBelow(this.root, path));
	}

	/**
	 * Returns the current watch if it is in sync on the given handle.
	 */
	@SuppressWarnings("ReferenceEquality") // each session has its own handle and watch
	@Nullable Watch watchInSyncOn(ZooKeeper handle) {
		Watch current = this.watch;
		return (current != null && current.inSync() && current.handle() == handle) ? current : null;
	}

	boolean isHeartbeatDue() {
		return this.lastContact.isHeartbeatDue();
	}

	@Override
	public Watcher watcherFor(ZooKeeper handle) {
		return new HandleWatcher(this, handle);
	}

	@Override
	public void runLocked(Watch source, Runnable step) {
		this.lock.lock();
		try {
			step.run();
		}
		catch (RuntimeException | Error ex) {
			logger.error("The mirror of {} could not apply a change, and reads everything again", this.root, ex);
			onFailed(source, Code.RUNTIMEINCONSISTENCY);
		}
		finally {
			this.lock.unlock();
		}
		notifyNewSubscribers();
	}

	@Override
	public void onSynced() {
		this.retry.recordSuccess();
		this.log.recordSuccess();
		this.connection.recordSupportedServer();
	}

	/**
	 * Ends the watch. The failure counts towards the pause before the next attempt,
	 * except for a connection that was lost while in sync. A later tick attaches the
	 * mirror again.
	 */
	@Override
	@SuppressWarnings("ReferenceEquality") // each session has its own handle and watch
	public void onFailed(Watch source, Code code) {
		if (this.watch != source) {
			return;
		}
		// End the watch first, so that a thread that sees a refusal sees a stale mirror.
		boolean wasInSync = endWatch(source);
		boolean connectionLost = code == Code.CONNECTIONLOSS || code == Code.SESSIONEXPIRED;
		if (!connectionLost) {
			recordError(code);
		}
		else if (!wasInSync) {
			this.retry.recordConnectionLoss();
		}
		notifyDisconnected(wasInSync);
	}

	private void recordError(Code code) {
		if (code == Code.NOAUTH) {
			this.retry.recordRefusal();
			this.log.recordRefusal();
			return;
		}
		if (code == Code.UNIMPLEMENTED) {
			this.connection.recordOldServer();
		}
		boolean isFirstPause = this.retry.recordError();
		if (isFirstPause) {
			this.log.warnOfError(code);
		}
	}

	/**
	 * Ends the watch, and schedules an immediate full read.
	 */
	@Override
	public void onEventsMissed(Watch source, String reason) {
		logger.info("{} is read again: {}", this.root, reason);
		notifyDisconnected(endWatch(source));
		this.owner.scheduleAttach(this);
	}

	/** Returns whether the watch was in sync. */
	private boolean endWatch(Watch current) {
		boolean wasInSync = current.inSync();
		current.end();
		this.watch = null;
		return wasInSync;
	}

	private void notifyDisconnected(boolean wasInSync) {
		if (wasInSync) {
			this.listeners.notifyListeners(new MirrorEvent.Disconnected(snapshot()));
		}
	}

	private void notifyNewSubscribers() {
		// If another thread holds the lock, it notifies new subscribers after unlocking.
		// This way, subscribe() never waits for a listener.
		while (this.listeners.hasNewSubscribers() && this.lock.tryLock()) {
			try {
				this.listeners.notifyNewSubscribers(this.content.initialEvents(isInSync()));
			}
			finally {
				this.lock.unlock();
			}
		}
	}

	@SuppressWarnings("ReferenceEquality") // each session has its own handle and watch
	private void onEvent(ZooKeeper handle, WatchedEvent event) {
		Watch current = this.watch;
		if (current != null && current.handle() == handle) {
			current.onEvent(event);
		}
		if (Watch.isNewConnection(event)) {
			onNewConnection();
		}
	}

	private void onNewConnection() {
		if (this.closed) {
			// The removal was not sent, or was lost with the connection.
			removeWatcher();
		}
		else {
			this.owner.scheduleAttach(this);
		}
	}

	/**
	 * The watcher that receives a mirror's events from one handle, on the handle's event
	 * thread. Instances for the same mirror and handle are equal, so neither the client
	 * nor the server keeps a duplicate after a reconnect.
	 */
	private record HandleWatcher(SubtreeMirror mirror, ZooKeeper handle) implements Watcher {

		@Override
		public void process(WatchedEvent event) {
			this.mirror.onEvent(this.handle, event);
		}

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
		 * Reports that the program has obtained the handle, and may set watches with it.
		 */
		void onHandleShared();

		/**
		 * Returns whether the program or an open mirror may be watching the path.
		 */
		boolean mayWatch(String path);

	}

}
