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
 * Keeps the znode of a registration in one layout. {@link #reconcile} compares the znode
 * with what is desired, and sends one call: to create, to write or to delete it. After
 * the answer, it compares again. All methods run as {@link RegistrarTasks}, unless they
 * say otherwise.
 */
final class Reconciler {

	private static final Logger log = LoggerFactory.getLogger(Reconciler.class);

	/** How long the mirror may take to show a node that was created here. */
	private static final Duration MIRROR_LAG = Duration.ofSeconds(1);

	private final NodeLocation nodeLocation;

	private final Mirror mirror;

	private final RegistrarTasks tasks;

	private final OwnPaths ownPaths;

	private final String service;

	private final ZnodeCalls calls;

	/** Who waits for the data that is desired now to be written. */
	private final List<CompletableFuture<Void>> waiters = new CopyOnWriteArrayList<>();

	private final RegisteredId identity;

	private final CompletableFuture<Void> deregistered = new CompletableFuture<>();

	private final CompletableFuture<Void> failureAtEnd = new CompletableFuture<>();

	private final Backoff refusals = new Backoff();

	/** Lets somebody who deletes or garbles node by node come to an end. */
	private final Backoff disturbances = new Backoff();

	private final WrittenData writtenData;

	/** Something happens to the node of another process. One for all attempts. */
	private CompletableFuture<Void> otherChange = CompletableFuture.completedFuture(null);

	private boolean closing;

	private boolean pausing;

	private @Nullable OwnNode own;

	/** Whether the mirror need not show the own node yet. */
	private boolean mirrorLags;

	/** Cancels the end of the lag. */
	private Runnable lagTimer = () -> {
	};

	/** The {@link Registrar} reports changes of the paths added to {@code ownPaths}. */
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

	/** Thread-safe. Completes when the node is gone for good. */
	CompletableFuture<Void> deregistered() {
		return this.deregistered;
	}

	/** Thread-safe. Fails when the registration ends, and never completes otherwise. */
	CompletableFuture<Void> failureAtEnd() {
		return this.failureAtEnd;
	}

	/** Any thread may read the id. */
	RegisteredId identity() {
		return this.identity;
	}

	/** Thread-safe. Whether ZooKeeper has been unreachable for so long. */
	boolean isUnreachableFor(Duration time) {
		return !this.mirror.connected() && this.mirror.age().compareTo(time) >= 0;
	}

	/** Completes when the node has the data that is desired then. */
	void awaitWritten(CompletableFuture<Void> waiter) {
		this.waiters.add(waiter);
		reconcile();
	}

	/**
	 * Deletes the own node, and ends. {@link #step} sends the delete, and
	 * {@link #afterDelete} forgets the node. Then {@link ZnodeCalls} calls
	 * {@link #reconcile} again, which calls {@link #completeDeregistration}.
	 */
	void close() {
		this.closing = true;
		this.pausing = false;
		reconcile();
	}

	/** The own znode may be gone, or the one that was in the way. */
	void nodeGone(String path) {
		if (this.own == null && path.equals(this.nodeLocation.path())) {
			this.pausing = false;
		}
		reconcile();
	}

	/** The mirror has been read again: what happened to a lost call can be seen now. */
	void synced() {
		long session = Znodes.inStepWith(this.mirror).session();
		if (session == 0) {
			// Lost again meanwhile: the next one tells.
			return;
		}
		if (this.calls.resynced(session) && this.own == null) {
			this.nodeLocation.find(session).ifPresent((node) -> remember(this.writtenData.found(node)));
		}
		reconcile();
	}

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

	private void forgetOtherSessions(long session) {
		this.calls.forgetOtherSessions(session);
		if (this.own != null && this.own.session() != session) {
			if (!this.closing) {
				log.warn("session lost: registering {} again {}", this.service, this.nodeLocation);
			}
			forget();
		}
	}

	private void step(Znodes znodes) {
		OwnNode node = this.own;
		if (node == null) {
			create(znodes);
			return;
		}
		Optional<Node> shown = this.mirror.snapshot().node(node.path());
		this.mirrorLags &= shown.isEmpty();
		if (mirrorContradicts(node, shown)) {
			checkOwnNode(znodes, node);
			return;
		}
		// A write or a delete needs the node's version, which others may have changed.
		OwnNode current = shown.map((each) -> this.writtenData.readForeignWrite(node, each)).orElse(node);
		this.own = current;
		if (this.closing) {
			// Otherwise, the Registrar would call nodeGone for this delete.
			unfollow();
			this.calls.await(znodes,
					znodes.commitOrDelete(DeregistrationMarker.andDelete(current.path(), current.version()),
							List.of(Op.delete(current.path(), current.version()))),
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

	/** Whether the mirror shows another znode, or shows none and does not lag. */
	private boolean mirrorContradicts(OwnNode node, Optional<Node> shown) {
		return shown.isPresent() ? !node.isSameZnode(shown.get()) : !this.mirrorLags;
	}

	private void create(Znodes znodes) {
		String path = this.nodeLocation.path();
		if (path != null) {
			// Another znode may be in the way.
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
	 * The node of another session is in the way: of an earlier process, or of another
	 * instance with the same id.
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

	private void allowMirrorLag() {
		this.mirror.announceOwnNodes();
		this.mirrorLags = true;
		this.lagTimer.run();
		this.lagTimer = this.tasks.runAfter(MIRROR_LAG, this::endMirrorLag);
	}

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

	private void afterDelete(Znodes znodes, OwnNode node, Reply reply) {
		if (reply.isDone() || reply.outcome() == Outcome.NO_NODE) {
			forget();
		}
		else {
			afterRefusal(znodes, node, reply, "deregister");
		}
	}

	/** Somebody has changed or deleted the node: see which. */
	private void afterRefusal(Znodes znodes, OwnNode node, Reply reply, String what) {
		if (reply.outcome() == Outcome.BAD_VERSION || reply.outcome() == Outcome.NO_NODE) {
			checkOwnNode(znodes, node);
		}
		else {
			retry(what, reply);
		}
	}

	/** The mirror does not show the own node as it should be: ask. */
	private void checkOwnNode(Znodes znodes, OwnNode node) {
		this.calls.await(znodes, znodes.read(node.path()), (reply) -> {
			if (reply.isDone() && node.isSameZnode(reply.node())) {
				stillOwn(node, version(reply.node()));
			}
			else if (reply.isDone() || reply.outcome() == Outcome.NO_NODE) {
				deletedByOthers(node);
			}
			else {
				retry("look at " + node.path() + " of", reply);
			}
		});
	}

	/**
	 * Somebody else may have written the node. Its data is read when the mirror shows the
	 * new version. To delete the node, its version is enough, so its data stays unknown.
	 */
	private void stillOwn(OwnNode node, int version) {
		remember(this.closing ? node.at(version, null) : node);
		if (!this.mirror.snapshot().node(node.path()).filter((shown) -> node.isShown(shown, version)).isPresent()) {
			pause(this.refusals.next());
		}
		allowMirrorLag();
	}

	private static int version(Node node) {
		return Objects.requireNonNull(node.stat()).getVersion();
	}

	private void remember(OwnNode node) {
		if (this.own == null) {
			this.ownPaths.add(node.path(), this);
		}
		this.own = node;
		this.refusals.reset();
		this.identity.stands(node);
	}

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

	private void forget() {
		unfollow();
		this.own = null;
		this.mirrorLags = false;
		this.lagTimer.run();
		this.identity.gone();
	}

	/** A path without a sequence number is followed until the registration ends. */
	private void unfollow() {
		if (this.own != null && this.nodeLocation.path() == null) {
			this.ownPaths.remove(this.own.path(), this);
		}
	}

	/** Logs once, and tries again until it works. */
	private void retry(String what, Reply reply) {
		if (this.refusals.fresh() && reply.isOverQuota()) {
			log.warn("cannot {} {} {}: the ZooKeeper quota is full. Trying again until there is room. An operator of "
					+ "the ensemble can raise the quota", what, this.service, this.nodeLocation);
		}
		else if (this.refusals.fresh()) {
			KeeperException failure = reply.failure();
			log.warn("cannot {} {} {}: the ensemble says {}; trying on", what, this.service, this.nodeLocation,
					(failure != null) ? failure.code() : reply.outcome());
		}
		pause(this.refusals.next());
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

	/** Any thread may call this after the registrar's thread has ended. */
	void abandon() {
		endRegistration();
		this.deregistered.completeExceptionally(new IllegalStateException("the registrar of " + this.service
				+ " was closed before the ensemble confirmed; the node goes with its session"));
	}

	private void endRegistration() {
		IllegalStateException cause = new IllegalStateException("the registration of " + this.service + " has ended");
		if (this.failureAtEnd.completeExceptionally(cause) && this.nodeLocation.path() != null) {
			this.ownPaths.remove(this.nodeLocation.path(), this);
		}
		this.identity.firstId().completeExceptionally(cause);
	}

}
