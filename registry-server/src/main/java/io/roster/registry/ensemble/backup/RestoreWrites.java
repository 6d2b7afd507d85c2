package io.roster.registry.ensemble.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.CommitWindow;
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
 * Sends the writes of a restore and records their results.
 * <p>
 * A dry run sends the same writes, but in transactions whose last operation always fails.
 * ZooKeeper therefore validates the writes without changing anything.
 */
@RequiredArgsConstructor(access = AccessLevel.PRIVATE)
final class RestoreWrites {

	private static final Op FAILING = Op.check("/", -2);

	final PathList created;

	final PathList changed;

	final PathList deleted;

	final PathList refused;

	/**
	 * The reason for each refused znode that is listed, by path.
	 */
	final Map<String, String> reasons;

	/**
	 * The paths of the applications whose values need several transactions.
	 */
	final List<String> split;

	/**
	 * The path of the team whose session is used, or empty for this installation.
	 */
	private final String chroot;

	private final Map<ZnodeGrant, List<ACL>> inheritedAcls = new ConcurrentHashMap<>();

	private final Znodes znodes;

	final boolean isDryRun;

	/**
	 * Creates an instance for this installation, with empty results.
	 * @param maxPaths the number of paths that each list of results retains. Further
	 * paths are only counted
	 */
	RestoreWrites(Znodes znodes, boolean isDryRun, int maxPaths) {
		this(new PathList(maxPaths), new PathList(maxPaths), new PathList(maxPaths), new PathList(maxPaths),
				new TreeMap<>(), new ArrayList<>(), "", znodes, isDryRun);
	}

	/**
	 * Returns an instance that writes through a team's session and records its results in
	 * the same lists. Blocks while it reads the ACLs of the team's lock and configuration
	 * roots. New znodes inherit those that {@link #inheritAcl} accepts, because the team
	 * may have users that are unknown to this server.
	 */
	RestoreWrites forTeam(String team, Znodes session, ZnodeRoots roots) throws KeeperException, InterruptedException {
		RestoreWrites writes = new RestoreWrites(this.created, this.changed, this.deleted, this.refused, this.reasons,
				this.split, team, session, this.isDryRun);
		BlockingReplies
			.requireReply(session.readAcl(roots.locks(), (acl) -> writes.inheritAcl(ZnodeGrant.SHARED, acl)));
		BlockingReplies
			.requireReply(session.readAcl(roots.config(), (acl) -> writes.inheritAcl(ZnodeGrant.READABLE, acl)));
		return writes;
	}

	/**
	 * An open ACL is adopted only for {@code SHARED}, because a root that the team's
	 * server has not protected yet may be open to everyone.
	 */
	private void inheritAcl(ZnodeGrant grant, List<ACL> acl) {
		boolean grantsAllToOwnUser = this.znodes.access()
			.own()
			.stream()
			.anyMatch((user) -> acl.contains(new ACL(Perms.ALL, user.id())));
		boolean isOpenSharedRoot = grant == ZnodeGrant.SHARED && acl.equals(Ids.OPEN_ACL_UNSAFE);
		if (grantsAllToOwnUser || isOpenSharedRoot) {
			this.inheritedAcls.put(grant, new ArrayList<>(acl));
		}
	}

	/**
	 * Returns the ACL for a new znode with the given grant: the inherited ACL if there is
	 * one, otherwise the session's default.
	 */
	List<ACL> acl(ZnodeGrant grant) {
		return this.inheritedAcls.getOrDefault(grant, this.znodes.access().acl(grant));
	}

	/**
	 * Commits the given operations in one transaction. In a dry run, nothing is changed
	 * and the reply indicates whether the operations would have succeeded.
	 */
	CompletableFuture<Reply> commit(List<Op> changes) {
		if (!this.isDryRun) {
			return this.znodes.commit(changes);
		}
		List<Op> all = new ArrayList<>(changes);
		all.add(FAILING);
		return this.znodes.commit(all).thenApply((reply) -> {
			KeeperException failure = reply.failure();
			boolean onlyFinalCheckFailed = failure != null && reply.outcome() != RequestOutcome.LOST
					&& "/".equals(failure.getPath());
			return onlyFinalCheckFailed ? Reply.done(List.of()) : reply;
		});
	}

	/**
	 * Commits operations on znodes whose parents the restore creates. A dry run does not
	 * create those parents, so it treats a missing znode as success.
	 */
	CompletableFuture<Reply> commitBelowRestored(List<Op> changes) {
		return commit(changes).thenApply((reply) -> {
			if (this.isDryRun && reply.outcome() == RequestOutcome.NO_NODE) {
				return Reply.done(List.of());
			}
			return reply;
		});
	}

	/**
	 * Adds the path, prefixed with the team's path if any, to the given list if the write
	 * succeeded, and records it as refused otherwise.
	 */
	void recordResult(PathList done, String path, Reply reply) {
		if (reply.isDone()) {
			done.add(this.chroot + path);
		}
		else {
			recordRefusal(path, describeFailure(reply));
		}
	}

	/**
	 * Records the path, prefixed with the team's path if any, as refused. The reason is
	 * kept only if the list of refused paths is not full.
	 */
	void recordRefusal(String path, String reason) {
		if (this.refused.add(this.chroot + path)) {
			this.reasons.put(this.chroot + path, reason);
		}
	}

	/** Keeps large transactions from filling the heap of ZooKeeper's servers. */
	void makeRoom(String path, int bytes) {
		CommitWindow.makeRoom(this.znodes, path, bytes);
	}

	void recordSplit(String application) {
		this.split.add(this.chroot + application);
	}

	/**
	 * Returns a human-readable explanation of why a write failed.
	 */
	static String describeFailure(Reply reply) {
		KeeperException failure = reply.failure();
		if (failure == null) {
			return "ZooKeeper answers nothing";
		}
		return switch (failure.code()) {
			case NOAUTH -> "Roster's ZooKeeper user may not write it";
			case NOTEMPTY -> "the lock is in use, and keeps its kind";
			case QUOTAEXCEEDED -> "the quota is full";
			case NONODE -> "its parent is missing";
			case NODEEXISTS, BADVERSION -> "somebody has written it meanwhile";
			default -> "ZooKeeper answers " + failure.code();
		};
	}

}
