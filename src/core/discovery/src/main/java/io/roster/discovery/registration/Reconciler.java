package io.roster.discovery.registration;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.DeregistrationMarker;
import io.roster.discovery.registration.WriteTracker.SerializedData;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the znode of a registration in one layout. {@link #reconcile} compares the
 * znode with the desired state, and sends a single request to create, update or delete
 * it. The comparison is repeated after each reply. Unless stated otherwise, all methods
 * must run as {@link RegistrarTasks}.
 */
final class Reconciler {

	private static final Logger log = LoggerFactory.getLogger(Reconciler.class);

	/**
	 * The time allowed for a newly created znode to appear in the mirror.
	 */
	private static final Duration MIRROR_LAG = Duration.ofSeconds(1);

	private final NodeLocation nodeLocation;

	private final Mirror mirror;

	private final RegistrarTasks tasks;

	private final OwnPaths ownPaths;

	private final String service;

	private final ZnodeCalls calls;

	/**
	 * The futures to complete once the desired data has been written.
	 */
	private final List<CompletableFuture<Void>> waiters = new CopyOnWriteArrayList<>();

	private final RegisteredId identity;

	private final CompletableFuture<Void> deregistered = new CompletableFuture<>();

	private final CompletableFuture<Void> failureAtEnd = new CompletableFuture<>();

	private final RegistrationBackoff retryBackoff = new RegistrationBackoff();

	/**
	 * The backoff after another client has deleted or corrupted the znode. The delay
	 * allows a client that processes znodes one by one to finish.
	 */
	private final RegistrationBackoff interferenceBackoff = new RegistrationBackoff();

	private final WriteTracker writeTracker;

	/**
	 * The watch on a conflicting znode of another process, shared by all attempts.
	 * Completes when that znode changes.
	 */
	private CompletableFuture<Void> conflictingNodeWatch = CompletableFuture.completedFuture(null);

	private boolean closing;

	private boolean pausing;

	private @Nullable OwnNode ownNode;

	/**
	 * Whether the znode may still be missing from the mirror because the mirror lags
	 * behind.
	 */
	private boolean mirrorLags;

	private Runnable cancelLagTimer = () -> {
	};

	/**
	 * Creates a reconciler. The {@link Registrar} notifies it of changes to the paths
	 * that it adds to {@code ownPaths}.
	 */
	Reconciler(NodeLocation nodeLocation, RegistrarTasks tasks, OwnPaths ownPaths, WriteTracker writeTracker,
			RegisteredId identity) {
		this.nodeLocation = nodeLocation;
		this.mirror = nodeLocation.mirror();
		this.tasks = tasks;
		this.ownPaths = ownPaths;
		this.service = nodeLocation.writer().service();
		this.writeTracker = writeTracker;
		this.identity = identity;
		this.calls = new ZnodeCalls(tasks, this::reconcile);
	}

	/**
	 * Returns a future that completes when the registration is closed and its znode no
	 * longer exists. Thread-safe.
	 */
	CompletableFuture<Void> deregistered() {
		return this.deregistered;
	}

	/**
	 * Returns a future that fails when the registration ends, and never completes
	 * normally. Thread-safe.
	 */
	CompletableFuture<Void> failureAtEnd() {
		return this.failureAtEnd;
	}

	/**
	 * Returns the holder of the instance id, which may be read by any thread.
	 */
	RegisteredId identity() {
		return this.identity;
	}

	/**
	 * Returns whether ZooKeeper has been unreachable for at least the given time.
	 * Thread-safe.
	 */
	boolean isUnreachableFor(Duration time) {
		return !this.mirror.connected() && this.mirror.age().compareTo(time) >= 0;
	}

	/**
	 * Triggers a reconciliation, and completes the given future once the znode contains
	 * the latest desired data. Does not block.
	 */
	void completeWhenWritten(CompletableFuture<Void> waiter) {
		this.waiters.add(waiter);
		reconcile();
	}

	/**
	 * Marks the registration as closing, ends any backoff and reconciles, which starts to
	 * delete the znode. {@link #sendNextRequest} sends the delete request, and
	 * {@link #onDeleteReply} clears the state of the znode. {@link ZnodeCalls} then calls
	 * {@link #reconcile} again, which calls {@link #completeDeregistration}.
	 */
	void close() {
		this.closing = true;
		this.pausing = false;
		reconcile();
	}

	/**
	 * Reconciles after the registration's znode, or a conflicting znode at its path, may
	 * have been deleted. Ends the current backoff early if the registration has no znode
	 * and the given path is its fixed path.
	 */
	void onNodeDeleted(String path) {
		if (this.ownNode == null && path.equals(this.nodeLocation.path())) {
			this.pausing = false;
		}
		reconcile();
	}

	/**
	 * Reconciles after the mirror has been read again, which resolves a lost reply. If
	 * that was the reply to a create request, first looks for the created znode in the
	 * mirror and adopts it. Does nothing if the connection has been lost again.
	 */
	void onMirrorSynced() {
		long session = Znodes.inStepWith(this.mirror).session();
		if (session == 0) {
			// The connection was lost again. Wait for the next synchronization.
			return;
		}
		boolean replyWasLost = this.calls.resolveLostReply(session);
		if (replyWasLost && this.ownNode == null) {
			this.nodeLocation.findCreatedNode(session)
				.ifPresent((node) -> setOwnNode(this.writeTracker.adoptCreatedNode(node)));
		}
		reconcile();
	}

	/**
	 * Discards the state of earlier sessions and takes the next step towards the desired
	 * state, or completes the deregistration if the registration is closing and has no
	 * znode. Sends nothing while a request is pending, during a backoff, while the mirror
	 * has no synchronized session, or after the registration has ended.
	 */
	void reconcile() {
		if (this.deregistered.isDone()) {
			return;
		}
		Znodes znodes = Znodes.inStepWith(this.mirror);
		if (znodes.session() != 0) {
			forgetOtherSessions(znodes.session());
		}
		if (!this.calls.isIdle()) {
			return;
		}
		if (this.ownNode == null && this.closing) {
			completeDeregistration();
		}
		else if (znodes.session() != 0 && !this.pausing) {
			sendNextRequest(znodes);
		}
	}

	private void forgetOtherSessions(long session) {
		this.calls.forgetOtherSessions(session);
		if (this.ownNode != null && this.ownNode.session() != session) {
			if (!this.closing) {
				log.warn("session lost: registering {} again {}", this.service, this.nodeLocation);
			}
			clearOwnNode();
		}
	}

	private void sendNextRequest(Znodes znodes) {
		OwnNode node = this.ownNode;
		if (node == null) {
			create(znodes);
			return;
		}
		Optional<Node> mirrored = this.mirror.snapshot().node(node.path());
		if (mirrored.isPresent()) {
			this.mirrorLags = false;
		}
		if (mirrorContradicts(node, mirrored)) {
			checkOwnNode(znodes, node);
			return;
		}
		// A write or a delete needs the node's version, which others may have changed.
		OwnNode current = mirrored.map((each) -> this.writeTracker.readExternalWrite(node, each)).orElse(node);
		this.ownNode = current;
		if (this.closing) {
			// Otherwise, the Registrar would report this deletion back to this
			// reconciler.
			untrackSequentialPath();
			List<Op> markedDelete = DeregistrationMarker.andDelete(current.path(), current.version());
			List<Op> plainDelete = List.of(Op.delete(current.path(), current.version()));
			this.calls.track(znodes, znodes.commitOrDelete(markedDelete, plainDelete),
					(reply) -> onDeleteReply(znodes, current, reply));
		}
		else if (this.writeTracker.isUpToDate(current)) {
			this.waiters.forEach((each) -> each.complete(null));
			this.waiters.clear();
		}
		else {
			write(znodes, current);
		}
	}

	private boolean mirrorContradicts(OwnNode node, Optional<Node> mirrored) {
		if (mirrored.isPresent()) {
			return !node.isSameZnode(mirrored.get());
		}
		return !this.mirrorLags;
	}

	private void create(Znodes znodes) {
		String path = this.nodeLocation.path();
		if (path != null) {
			// Track the path now, because another znode may occupy it.
			this.ownPaths.add(path, this);
		}
		SerializedData data = this.writeTracker.beginWrite();
		this.calls.track(znodes, this.nodeLocation.create(znodes, data.bytes()), (reply) -> {
			this.writeTracker.endWrite();
			if (reply.isDone()) {
				setOwnNode(OwnNode.created(reply.node(), data.data()));
				allowMirrorLag();
			}
			else if (reply.outcome() == RequestOutcome.NO_NODE) {
				createParent(znodes);
			}
			else if (reply.outcome() == RequestOutcome.EXISTS && path != null) {
				watchConflictingNode(znodes, path);
			}
			else {
				scheduleRetry("register", reply);
			}
		});
	}

	private void watchConflictingNode(Znodes znodes, String path) {
		if (this.retryBackoff.isAtInitialDelay()) {
			log.warn("cannot register {} {}: another process is registered under this id. Trying again until its node "
					+ "is gone. If it is not an earlier process of this instance, give each instance its own id",
					this.service, this.nodeLocation);
		}
		pause(this.retryBackoff.nextDelay());
		if (this.conflictingNodeWatch.isDone()) {
			this.conflictingNodeWatch = znodes.awaitChange(path);
			var _ = this.conflictingNodeWatch.thenRun(() -> this.tasks.run(() -> onNodeDeleted(path)));
		}
	}

	private void allowMirrorLag() {
		this.mirror.announceOwnNodes();
		this.mirrorLags = true;
		this.cancelLagTimer.run();
		this.cancelLagTimer = this.tasks.runAfter(MIRROR_LAG, this::endMirrorLag);
	}

	private void endMirrorLag() {
		this.mirrorLags = false;
		if (this.ownNode != null) {
			this.interferenceBackoff.reset();
		}
		reconcile();
	}

	private void createParent(Znodes znodes) {
		this.calls.track(znodes, this.nodeLocation.createParent(znodes), (reply) -> {
			if (!reply.isDone() && reply.outcome() != RequestOutcome.EXISTS) {
				scheduleRetry("create the parent to register", reply);
			}
		});
	}

	private void write(Znodes znodes, OwnNode node) {
		SerializedData data = this.writeTracker.beginWrite();
		Op write = Op.setData(node.path(), data.bytes(), node.version());
		this.calls.track(znodes, znodes.commit(List.of(write)), (reply) -> {
			this.writeTracker.endWrite();
			if (reply.isDone()) {
				setOwnNode(node.withVersion(version(reply.node()), data.data()));
				if (node.data() == null) {
					pause(this.interferenceBackoff.nextDelay());
				}
			}
			else {
				onRequestRejected(znodes, node, reply, "update");
			}
		});
	}

	private void onDeleteReply(Znodes znodes, OwnNode node, Reply reply) {
		if (reply.isDone() || reply.outcome() == RequestOutcome.NO_NODE) {
			clearOwnNode();
		}
		else {
			onRequestRejected(znodes, node, reply, "deregister");
		}
	}

	private void onRequestRejected(Znodes znodes, OwnNode node, Reply reply, String action) {
		if (reply.outcome() == RequestOutcome.BAD_VERSION || reply.outcome() == RequestOutcome.NO_NODE) {
			checkOwnNode(znodes, node);
		}
		else {
			scheduleRetry(action, reply);
		}
	}

	private void checkOwnNode(Znodes znodes, OwnNode node) {
		this.calls.track(znodes, znodes.read(node.path()), (reply) -> {
			if (reply.isDone() && node.isSameZnode(reply.node())) {
				onOwnershipConfirmed(node, version(reply.node()));
			}
			else if (reply.isDone() || reply.outcome() == RequestOutcome.NO_NODE) {
				onExternalDeletion(node);
			}
			else {
				scheduleRetry("read " + node.path() + " of", reply);
			}
		});
	}

	/**
	 * Data that another client has written is read once the mirror has that version. When
	 * closing, the version alone is sufficient to delete the znode.
	 */
	private void onOwnershipConfirmed(OwnNode node, int version) {
		OwnNode confirmed = this.closing ? node.withVersion(version, null) : node;
		setOwnNode(confirmed);
		Optional<Node> mirrored = this.mirror.snapshot().node(node.path());
		boolean mirrorHasVersion = mirrored.isPresent() && node.hasReachedVersion(mirrored.get(), version);
		if (!mirrorHasVersion) {
			pause(this.retryBackoff.nextDelay());
		}
		allowMirrorLag();
	}

	private static int version(Node node) {
		return Objects.requireNonNull(node.stat()).getVersion();
	}

	private void setOwnNode(OwnNode node) {
		if (this.ownNode == null) {
			this.ownPaths.add(node.path(), this);
		}
		this.ownNode = node;
		this.retryBackoff.reset();
		this.identity.markRegistered(node);
	}

	private void onExternalDeletion(OwnNode node) {
		clearOwnNode();
		if (this.closing) {
			return;
		}
		if (this.interferenceBackoff.isAtInitialDelay()) {
			log.warn("somebody else deleted {}: registering {} again", node.path(), this.service);
		}
		pause(this.interferenceBackoff.nextDelay());
	}

	private void clearOwnNode() {
		untrackSequentialPath();
		this.ownNode = null;
		this.mirrorLags = false;
		this.cancelLagTimer.run();
		this.identity.markUnregistered();
	}

	/** A path without a sequence number is tracked until the registration ends. */
	private void untrackSequentialPath() {
		if (this.ownNode != null && this.nodeLocation.path() == null) {
			this.ownPaths.remove(this.ownNode.path(), this);
		}
	}

	private void scheduleRetry(String action, Reply reply) {
		if (this.retryBackoff.isAtInitialDelay() && reply.isOverQuota()) {
			log.warn("cannot {} {} {}: the ZooKeeper quota is full. Trying again until there is room. An operator of "
					+ "the ensemble can raise the quota", action, this.service, this.nodeLocation);
		}
		else if (this.retryBackoff.isAtInitialDelay()) {
			KeeperException failure = reply.failure();
			Object cause = (failure != null) ? failure.code() : reply.outcome();
			log.warn("cannot {} {} {}: ZooKeeper returned {}. Trying again", action, this.service, this.nodeLocation,
					cause);
		}
		pause(this.retryBackoff.nextDelay());
	}

	private void pause(Duration duration) {
		this.pausing = true;
		this.tasks.runAfter(duration, () -> {
			this.pausing = false;
			reconcile();
		});
	}

	private void completeDeregistration() {
		if (this.identity.wasRegistered()) {
			log.info("deregistered {} {}", this.service, this.nodeLocation);
		}
		endRegistration();
		this.deregistered.complete(null);
	}

	/**
	 * Ends the registration without deleting the znode, stops tracking its fixed path,
	 * and fails {@link #deregistered()}, {@link #failureAtEnd()} and the future of the
	 * first id unless they are complete. May be called by any thread after the
	 * registrar's thread has stopped.
	 */
	void abandon() {
		endRegistration();
		this.deregistered.completeExceptionally(new IllegalStateException("the registrar of " + this.service
				+ " was closed before the ensemble confirmed; the znode is deleted when its session ends"));
	}

	private void endRegistration() {
		IllegalStateException cause = new IllegalStateException("the registration of " + this.service + " has ended");
		boolean isFirstCall = this.failureAtEnd.completeExceptionally(cause);
		if (isFirstCall && this.nodeLocation.path() != null) {
			this.ownPaths.remove(this.nodeLocation.path(), this);
		}
		this.identity.firstId().completeExceptionally(cause);
	}

}
