package io.roster.registry.ensemble.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.shared.ZnodeRoots;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;

/**
 * Sends the writes of a restore, and lists how they end. A dry run sends the same writes
 * in transactions whose last step fails. So ZooKeeper checks them, and changes nothing.
 */
@RequiredArgsConstructor(access = AccessLevel.PRIVATE)
final class RestoreWrites {

	private static final Op FAILING = Op.check("/", -2);

	final PathList created;

	final PathList changed;

	final PathList refused;

	/** By path, for the refused znodes that are listed. */
	final Map<String, String> reasons;

	/** The path of the team whose session writes; empty for this installation. */
	private final String top;

	private final Map<ZnodeGrant, List<ACL>> inherited = new ConcurrentHashMap<>();

	private final Znodes znodes;

	final boolean isDryRun;

	RestoreWrites(Znodes znodes, boolean isDryRun, int mostPaths) {
		this(new PathList(mostPaths), new PathList(mostPaths), new PathList(mostPaths), new TreeMap<>(), "", znodes,
				isDryRun);
	}

	/**
	 * The writes of a team's session, in the same lists. The team may have users that
	 * this server does not know, so new znodes get the ACLs of the team's roots.
	 */
	RestoreWrites below(String team, Znodes session, ZnodeRoots roots) throws KeeperException, InterruptedException {
		RestoreWrites writes = new RestoreWrites(this.created, this.changed, this.refused, this.reasons, team, session,
				this.isDryRun);
		Answers.decided(session.readAcl(roots.locks(), (acl) -> writes.inherit(ZnodeGrant.SHARED, acl)));
		Answers.decided(session.readAcl(roots.config(), (acl) -> writes.inherit(ZnodeGrant.READABLE, acl)));
		return writes;
	}

	/** A root that the team's server has not protected yet may be open to the world. */
	private void inherit(ZnodeGrant grant, List<ACL> acl) {
		if (this.znodes.access().own().stream().anyMatch((user) -> acl.contains(new ACL(Perms.ALL, user.id())))
				|| (grant == ZnodeGrant.SHARED && acl.equals(Ids.OPEN_ACL_UNSAFE))) {
			this.inherited.put(grant, new ArrayList<>(acl));
		}
	}

	List<ACL> acl(ZnodeGrant grant) {
		return this.inherited.getOrDefault(grant, this.znodes.access().acl(grant));
	}

	CompletableFuture<Reply> commit(List<Op> changes) {
		if (!this.isDryRun) {
			return this.znodes.commit(changes);
		}
		List<Op> all = new ArrayList<>(changes);
		all.add(FAILING);
		return this.znodes.commit(all).thenApply((reply) -> {
			KeeperException failure = reply.failure();
			boolean isLast = failure != null && reply.outcome() != Outcome.LOST && "/".equals(failure.getPath());
			return isLast ? Reply.done(List.of()) : reply;
		});
	}

	/** The same below znodes that the restore creates, which a dry run does not find. */
	CompletableFuture<Reply> commitBelowRestored(List<Op> changes) {
		return commit(changes).thenApply(
				(reply) -> (this.isDryRun && reply.outcome() == Outcome.NO_NODE) ? Reply.done(List.of()) : reply);
	}

	/** Lists a znode as done, or as refused. */
	void take(PathList done, String path, Reply reply) {
		if (reply.isDone()) {
			done.add(this.top + path);
		}
		else {
			refuse(path, reason(reply));
		}
	}

	void refuse(String path, String reason) {
		if (this.refused.add(this.top + path)) {
			this.reasons.put(this.top + path, reason);
		}
	}

	static String reason(Reply reply) {
		KeeperException failure = reply.failure();
		return switch ((failure != null) ? failure.code() : KeeperException.Code.OK) {
			case NOAUTH -> "Roster's ZooKeeper user may not write it";
			case NOTEMPTY -> "the lock is in use, and keeps its kind";
			case QUOTAEXCEEDED -> "the quota is full";
			case NONODE -> "its parent is missing";
			case NODEEXISTS, BADVERSION -> "somebody has written it meanwhile";
			default -> "ZooKeeper answers " + ((failure != null) ? failure.code() : "nothing");
		};
	}

}
