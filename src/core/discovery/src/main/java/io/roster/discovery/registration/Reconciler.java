package io.roster.discovery.registration;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.DeregistrationMarker;
import io.roster.discovery.registration.WrittenData.Written;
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

	private final Backoff refusals = new Backoff();

	/**
	 * The backoff after another client has deleted or corrupted the znode. The delay
	 * allows a client that processes znodes one by one to finish.
	 */
	private final Backoff disturbances = new Backoff();

	private final WrittenData writtenData;

	/**
	 * The watch on a conflicting znode of another process, shared by all attempts.
	 * Completes when that znode changes.
	 */
	private CompletableFuture<Void> otherChange = CompletableFuture.completedFuture(null);

	private boolean closing;

	private boolean pausing;

	private @Nullable OwnNode own;

	/**
	 * Whether the znode may still be missing from the mirror because the mirror lags
	 * behind.
	 */
	private boolean mirrorLags;

	/**
	 * The action that cancels the scheduled call to {@link #endMirrorLag}.
	 */
	private Runnable lagTimer = () -> {
	};

	/**
	 * Creates a reconciler. The {@link Registrar} notifies it of changes to the paths
	 * that it adds to {@code ownPaths}.
	 */
	Reconciler(NodeLocation nodeLocation, RegistrarTasks tasks, OwnPaths ownPaths, WrittenData writtenData,
			RegisteredId identity) {
		this.nodeLocation = nodeLocation;
		this.mirror = nodeLocation.mirror();
		this.tasks = tasks;
		this.ownPaths = ownPaths;
		this.service = nodeLocation.writer().service();
		this.writtenData = writtenData;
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
	void awaitWritten(CompletableFuture<Void> waiter) {
		this.waiters.add(waiter);
		reconcile();
	}

	/**
	 * Starts to delete the znode and end the registration. {@link #step} sends the delete
	 * request, and {@link #afterDelete} clears the state of the znode. {@link ZnodeCalls}
	 * then calls {@link #reconcile} again, which calls {@link #completeDeregistration}.
	 */
	void close() {
		this.closing = true;
		this.pausing = false;
		reconcile();
	}

	/**
	 * Reconciles after the registration's znode, or a conflicting znode at its path, may
	 * have been deleted. In the latter case, ends the current backoff early.
	 */
	void nodeGone(String path) {
		if (this.own == null && path.equals(this.nodeLocation.path())) {
			this.pausing = false;
		}
		reconcile();
	}

	/**
	 * Reconciles after the mirror has been read again. If the reply to a create request
	 * was lost, first looks for the created znode in the mirror.
	 */
	void synced() {
		long session = Znodes.inStepWith(this.mirror).session();
		if (session == 0) {
			// The connection was lost again. Wait for the next synchronization.
			return;
		}
		boolean replyWasLost = this.calls.resynced(session);
		if (replyWasLost && this.own == null) {
			this.nodeLocation.find(session).ifPresent((node) -> remember(this.writtenData.found(node)));
		}
		reconcile();
	}

	/**
	 * Takes the next step towards the desired state, or completes the deregistration if
	 * the registration is closing and has no znode. Sends nothing while a request is
	 * pending, during a backoff, or while the mirror has no synchronized session.
	 */
	void reconcile() {
		if (this.deregistered.isDone()) {
			return;
		}
		Znodes znodes = Znodes.inStepWith(this.mirror);
		if (znodes.session() != 0) {
			forgetOtherSessions(znodes.session());
		}
		if (!this.calls.idle()) {
			return;
		}
		if (this.own == null && this.closing) {
			completeDeregistration();
		}
		else if (znodes.session() != 0 && !this.pausing) {
			step(znodes);
		}
	}

	/**
	 * Discards the pending request and the state of the znode if they belong to a session
	 * other than the given one.
	 */
	private void forgetOtherSessions(long session) {
		this.calls.forgetOtherSessions(session);
		if (this.own != null && this.own.session() != session) {
			if (!this.closing) {
				log.warn("session lost: registering {} again {}", this.service, this.nodeLocation);
			}
			forget();
		}
	}

	/**
	 * Sends the request that is needed next, to create, verify, delete or update the
	 * znode. Completes the waiting futures instead if the znode is up to date.
	 */
	private void step(Znodes znodes) {
		OwnNode node = this.own;
		if (node == null) {
			create(znodes);
			return;
		}
		Optional<Node> shown = this.mirror.snapshot().node(node.path());
		if (shown.isPresent()) {
			this.mirrorLags = false;
		}
		if (mirrorContradicts(node, shown)) {
			checkOwnNode(znodes, node);
			return;
		}
		// A write or a delete needs the node's version, which others may have changed.
		OwnNode current = shown.map((each) -> this.writtenData.readForeignWrite(node, each)).orElse(node);
		this.own = current;
		if (this.closing) {
			// Otherwise, the Registrar would report this deletion back to this
			// reconciler.
			unfollow();
			List<Op> markedDelete = DeregistrationMarker.andDelete(current.path(), current.version());
			List<Op> plainDelete = List.of(Op.delete(current.path(), current.version()));
			this.calls.await(znodes, znodes.commitOrDelete(markedDelete, plainDelete),
					(reply) -> afterDelete(znodes, current, reply));
		}
		else if (this.writtenData.isWritten(current)) {
			this.waiters.forEach((each) -> each.complete(null));
			this.waiters.clear();
		}
		else {
			write(znodes, current);
		}
	}

	/**
	 * Returns whether the mirror contains a different znode at the path, or contains none
	 * although it should have caught up.
	 */
	private boolean mirrorContradicts(OwnNode node, Optional<Node> shown) {
		if (shown.isPresent()) {
			return !node.isSameZnode(shown.get());
		}
		return !this.mirrorLags;
	}

	/**
	 * Sends the request to create the znode. If the request fails, creates the missing
	 * parent, waits for a conflicting znode to disappear, or schedules a retry.
	 */
	private void create(Znodes znodes) {
		String path = this.nodeLocation.path();
		if (path != null) {
			// Track the path now, because another znode may occupy it.
			this.ownPaths.add(path, this);
		}
		Written data = this.writtenData.next();
		this.calls.await(znodes, this.nodeLocation.create(znodes, data.bytes()), (reply) -> {
			this.writtenData.answered();
			if (reply.isDone()) {
				remember(OwnNode.created(reply.node(), data.data()));
				allowMirrorLag();
			}
			else if (reply.outcome() == Outcome.NO_NODE) {
				createParent(znodes);
			}
			else if (reply.outcome() == Outcome.EXISTS && path != null) {
				awaitEndOfOther(znodes, path);
			}
			else {
				retry("register", reply);
			}
		});
	}

	/**
	 * Schedules a retry and watches the znode of another session that occupies the path.
	 * That znode belongs to an earlier process, or to another instance with the same id.
	 * Logs a warning on the first attempt.
	 */
	private void awaitEndOfOther(Znodes znodes, String path) {
		if (this.refusals.fresh()) {
			log.warn("cannot register {} {}: another process is registered under this id. Trying again until its node "
					+ "is gone. If it is not an earlier process of this instance, give each instance its own id",
					this.service, this.nodeLocation);
		}
		pause(this.refusals.next());
		if (this.otherChange.isDone()) {
			this.otherChange = znodes.awaitChange(path);
			CompletableFuture<Void> unused = this.otherChange.thenRun(() -> this.tasks.run(() -> nodeGone(path)));
		}
	}

	/**
	 * Announces to the mirror that this session owns znodes, and tolerates the absence of
	 * the znode from the mirror for {@link #MIRROR_LAG}.
	 */
	private void allowMirrorLag() {
		this.mirror.announceOwnNodes();
		this.mirrorLags = true;
		this.lagTimer.run();
		this.lagTimer = this.tasks.runAfter(MIRROR_LAG, this::endMirrorLag);
	}

	/**
	 * Stops tolerating the absence of the znode from the mirror, and reconciles. Resets
	 * {@link #disturbances} if the znode has survived until now.
	 */
	private void endMirrorLag() {
		this.mirrorLags = false;
		if (this.own != null) {
			this.disturbances.reset();
		}
		reconcile();
	}

	private void createParent(Znodes znodes) {
		this.calls.await(znodes, this.nodeLocation.createParent(znodes), (reply) -> {
			if (!reply.isDone() && reply.outcome() != Outcome.EXISTS) {
				retry("create the parent to register", reply);
			}
		});
	}

	/**
	 * Writes the desired data to the znode with a version check. Backs off afterwards if
	 * the write replaced invalid data.
	 */
	private void write(Znodes znodes, OwnNode node) {
		Written data = this.writtenData.next();
		Op write = Op.setData(node.path(), data.bytes(), node.version());
		this.calls.await(znodes, znodes.commit(List.of(write)), (reply) -> {
			this.writtenData.answered();
			if (reply.isDone()) {
				remember(node.at(version(reply.node()), data.data()));
				if (node.data() == null) {
					pause(this.disturbances.next());
				}
			}
			else {
				afterRefusal(znodes, node, reply, "update");
			}
		});
	}

	/**
	 * Handles the reply to a delete request. A znode that no longer exists counts as
	 * deleted.
	 */
	private void afterDelete(Znodes znodes, OwnNode node, Reply reply) {
		if (reply.isDone() || reply.outcome() == Outcome.NO_NODE) {
			forget();
		}
		else {
			afterRefusal(znodes, node, reply, "deregister");
		}
	}

	/**
	 * Handles a rejected update or deletion. Reads the znode if another client has
	 * changed or deleted it, and otherwise schedules a retry.
	 */
	private void afterRefusal(Znodes znodes, OwnNode node, Reply reply, String what) {
		if (reply.outcome() == Outcome.BAD_VERSION || reply.outcome() == Outcome.NO_NODE) {
			checkOwnNode(znodes, node);
		}
		else {
			retry(what, reply);
		}
	}

	/**
	 * Reads the znode directly from ZooKeeper to determine whether it still belongs to
	 * this registration, or has been deleted or replaced.
	 */
	private void checkOwnNode(Znodes znodes, OwnNode node) {
		this.calls.await(znodes, znodes.read(node.path()), (reply) -> {
			if (reply.isDone() && node.isSameZnode(reply.node())) {
				stillOwn(node, version(reply.node()));
			}
			else if (reply.isDone() || reply.outcome() == Outcome.NO_NODE) {
				deletedByOthers(node);
			}
			else {
				retry("read " + node.path() + " of", reply);
			}
		});
	}

	/**
	 * Handles the confirmation that the znode still belongs to this registration, and
	 * backs off if the mirror does not have the given version yet. Data that another
	 * client has written is read once the mirror has that version. When closing, adopts
	 * the version without the data, because the version is sufficient to delete the
	 * znode.
	 */
	private void stillOwn(OwnNode node, int version) {
		OwnNode confirmed = this.closing ? node.at(version, null) : node;
		remember(confirmed);
		Optional<Node> shown = this.mirror.snapshot().node(node.path());
		boolean mirrorHasVersion = shown.isPresent() && node.isShown(shown.get(), version);
		if (!mirrorHasVersion) {
			pause(this.refusals.next());
		}
		allowMirrorLag();
	}

	private static int version(Node node) {
		return Objects.requireNonNull(node.stat()).getVersion();
	}

	/**
	 * Stores the state of the znode, tracks its path, resets the retry backoff and
	 * publishes the instance id.
	 */
	private void remember(OwnNode node) {
		if (this.own == null) {
			this.ownPaths.add(node.path(), this);
		}
		this.own = node;
		this.refusals.reset();
		this.identity.stands(node);
	}

	/**
	 * Clears the state of a znode that another client has deleted. Unless the
	 * registration is closing, registers again after a backoff.
	 */
	private void deletedByOthers(OwnNode node) {
		forget();
		if (this.closing) {
			return;
		}
		if (this.disturbances.fresh()) {
			log.warn("somebody else deleted {}: registering {} again", node.path(), this.service);
		}
		pause(this.disturbances.next());
	}

	/**
	 * Clears the local state of the znode and the instance id, without deleting the
	 * znode.
	 */
	private void forget() {
		unfollow();
		this.own = null;
		this.mirrorLags = false;
		this.lagTimer.run();
		this.identity.gone();
	}

	/**
	 * Stops tracking changes to the path of a sequential znode. A path without a sequence
	 * number is tracked until the registration ends.
	 */
	private void unfollow() {
		if (this.own != null && this.nodeLocation.path() == null) {
			this.ownPaths.remove(this.own.path(), this);
		}
	}

	/**
	 * Schedules a retry of a failed action, with backoff and without a limit. Only logs
	 * the first of consecutive failures.
	 */
	private void retry(String what, Reply reply) {
		if (this.refusals.fresh() && reply.isOverQuota()) {
			log.warn("cannot {} {} {}: the ZooKeeper quota is full. Trying again until there is room. An operator of "
					+ "the ensemble can raise the quota", what, this.service, this.nodeLocation);
		}
		else if (this.refusals.fresh()) {
			KeeperException failure = reply.failure();
			Object cause = (failure != null) ? failure.code() : reply.outcome();
			log.warn("cannot {} {} {}: ZooKeeper returned {}. Trying again", what, this.service, this.nodeLocation,
					cause);
		}
		pause(this.refusals.next());
	}

	/**
	 * Suspends requests for the given duration, and then reconciles. Does not block.
	 */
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
	 * Ends the registration without deleting the znode, and fails all incomplete futures.
	 * May be called by any thread after the registrar's thread has stopped.
	 */
	void abandon() {
		endRegistration();
		this.deregistered.completeExceptionally(new IllegalStateException("the registrar of " + this.service
				+ " was closed before the ensemble confirmed; the znode is deleted when its session ends"));
	}

	/**
	 * Fails the futures that are waiting for a write or for the first id, and stops
	 * tracking the fixed path of the znode, if any.
	 */
	private void endRegistration() {
		IllegalStateException cause = new IllegalStateException("the registration of " + this.service + " has ended");
		boolean isFirstCall = this.failureAtEnd.completeExceptionally(cause);
		if (isFirstCall && this.nodeLocation.path() != null) {
			this.ownPaths.remove(this.nodeLocation.path(), this);
		}
		this.identity.firstId().completeExceptionally(cause);
	}

}
