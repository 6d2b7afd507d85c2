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
 * The sessions that users have signed out of. Each is stored as a znode and mirrored by
 * all replicas of both services. Active sessions have no znodes, so users can sign in
 * while ZooKeeper is unavailable.
 */
public final class SignOuts implements AutoCloseable {

	private static final String ROOT = "/roster/sign-outs";

	/**
	 * The time for which a sign-out is retained after its session has expired, to allow
	 * for clock skew.
	 */
	private static final Duration RETENTION = Duration.ofHours(1);

	private final Mirror mirror;

	private final Clock clock;

	/**
	 * The ids of sessions that were signed out at this replica and are not yet stored in
	 * ZooKeeper.
	 */
	private final Set<String> pendingIds = ConcurrentHashMap.newKeySet();

	/**
	 * Starts mirroring the sign-outs, and retries pending writes each time the mirror has
	 * synchronized.
	 */
	SignOuts(Coordination coordination, Clock clock) {
		this.clock = clock;
		this.mirror = coordination.mirror(ROOT, MirrorOptions.namesOnly());
		this.mirror.subscribe((event) -> {
			if (event instanceof MirrorEvent.Synced) {
				this.pendingIds.forEach((id) -> {
					var _ = write(id);
				});
			}
		});
	}

	/**
	 * Returns whether the session has been signed out, according to the pending ids or
	 * the mirror. Does not query ZooKeeper.
	 */
	boolean contains(String id) {
		return this.pendingIds.contains(id) || this.mirror.snapshot().node(this.mirror.child(id)).isPresent();
	}

	/**
	 * Signs a session out: immediately at this replica, and through ZooKeeper at the
	 * others. Also deletes obsolete sign-outs.
	 * @param session the session
	 * @return a future that fails if ZooKeeper rejects the sign-out or does not confirm
	 * it in time. In that case, this replica retries after it reconnects
	 */
	public CompletableFuture<Reply> add(Session session) {
		this.pendingIds.add(session.id());
		deleteOld();
		return Tasks.withTimeout(write(session.id()).thenApply(Reply::requireSuccess));
	}

	private CompletableFuture<Reply> write(String id) {
		return Znodes.inStepWith(this.mirror).ensure(this.mirror.child(id), ZnodeGrant.PRIVATE).thenApply((reply) -> {
			if (this.mirror.snapshot().node(this.mirror.child(id)).isPresent()) {
				this.pendingIds.remove(id);
			}
			return reply;
		});
	}

	private void deleteOld() {
		Instant cutoff = this.clock.instant().minus(RETENTION);
		this.pendingIds.removeIf((id) -> Session.endOf(id).isBefore(cutoff));
		for (Node node : this.mirror.snapshot().children(ROOT)) {
			if (Session.endOf(node.name()).isBefore(cutoff)) {
				var _ = Znodes.inStepWith(this.mirror).delete(node.path());
			}
		}
	}

	/**
	 * Closes the mirror, without waiting for pending sign-outs to be stored.
	 */
	@Override
	public void close() {
		this.mirror.close();
	}

}
