package io.roster.http.access;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;

/**
 * The sessions that people have signed out of, one znode each, mirrored by all replicas
 * of both services. The sessions that go on have no znodes, so that people can sign in
 * while ZooKeeper is away.
 */
public final class SignOuts implements AutoCloseable {

	private static final String ROOT = "/roster/sign-outs";

	/**
	 * How long a sign-out is kept after the end of its session, because clocks differ.
	 */
	private static final Duration KEPT = Duration.ofHours(1);

	private final Mirror mirror;

	private final Clock clock;

	/** Signed out at this replica, and not yet written. */
	private final Set<String> unwritten = ConcurrentHashMap.newKeySet();

	SignOuts(Coordination coordination, Clock clock) {
		this.clock = clock;
		this.mirror = coordination.mirror(ROOT, MirrorOptions.namesOnly());
		this.mirror.subscribe((event) -> {
			if (event instanceof MirrorEvent.Synced) {
				this.unwritten.forEach((id) -> {
					CompletableFuture<Reply> unused = write(id);
				});
			}
		});
	}

	boolean contains(String id) {
		return this.unwritten.contains(id) || this.mirror.snapshot().node(this.mirror.child(id)).isPresent();
	}

	/**
	 * Ends a session: at this replica at once, and at the others through ZooKeeper.
	 * @param session the session
	 * @return fails if ZooKeeper has not stored the sign-out. This replica then tries
	 * again after its next connection
	 */
	public CompletableFuture<Reply> add(Session session) {
		this.unwritten.add(session.id());
		deleteOld();
		return Tasks.bounded(write(session.id()).thenApply(Reply::required));
	}

	private CompletableFuture<Reply> write(String id) {
		return Znodes.inStepWith(this.mirror).ensure(this.mirror.child(id), ZnodeGrant.PRIVATE).thenApply((reply) -> {
			if (this.mirror.snapshot().node(this.mirror.child(id)).isPresent()) {
				this.unwritten.remove(id);
			}
			return reply;
		});
	}

	private void deleteOld() {
		Instant old = this.clock.instant().minus(KEPT);
		this.unwritten.removeIf((id) -> Session.endOf(id).isBefore(old));
		for (Node node : this.mirror.snapshot().children(ROOT)) {
			if (Session.endOf(node.name()).isBefore(old)) {
				CompletableFuture<Reply> unused = Znodes.inStepWith(this.mirror).delete(node.path());
			}
		}
	}

	@Override
	public void close() {
		this.mirror.close();
	}

}
