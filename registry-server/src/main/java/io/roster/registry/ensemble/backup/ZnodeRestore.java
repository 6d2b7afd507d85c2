package io.roster.registry.ensemble.backup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.SeparateSession;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.queue.LockConfig;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Creates the znodes that are missing, and gives the others the data of the backup. Many
 * requests are on their way. Replies come in their order, so a parent is created first.
 */
@RequiredArgsConstructor
final class ZnodeRestore {

	private static final int FOR_CHILDREN = Perms.CREATE | Perms.DELETE;

	private final SeparateSession session;

	private final RestoreScope scope;

	private final RestoreWrites writes;

	private final List<CompletableFuture<Ended>> pending = new ArrayList<>();

	/** In a dry run, what ZooKeeper answers to a create below a parent. */
	private final Map<String, CompletableFuture<Reply>> below = new ConcurrentHashMap<>();

	private long pendingBytes;

	/** Begins to restore a znode. Blocks if too much is on its way. */
	void restore(StoredZnode znode) throws KeeperException, InterruptedException {
		this.pending.add(this.session.stat(znode.path()).thenCompose((now) -> compare(znode, now)));
		this.pendingBytes += znode.size();
		if (this.pending.size() >= Answers.MOST_AT_ONCE || this.pendingBytes >= Answers.MOST_BYTES) {
			awaitAll();
		}
	}

	void awaitAll() throws KeeperException, InterruptedException {
		for (CompletableFuture<Ended> each : this.pending) {
			Ended ended = Answers.await(each);
			Reply reply = Answers.decided(ended.reply());
			if (ended.list() != null) {
				this.writes.take(ended.list(), ended.path(), reply);
			}
		}
		this.pending.clear();
		this.pendingBytes = 0;
	}

	/** Data of another length is not read: it may be large. */
	private CompletableFuture<Ended> compare(StoredZnode znode, Reply now) {
		String path = znode.path();
		if (now.outcome() == Outcome.NO_NODE) {
			return create(znode).thenApply((reply) -> new Ended(path, this.writes.created, reply));
		}
		if (!now.isDone() || this.scope.keepsData(znode)) {
			return CompletableFuture.completedFuture(new Ended(path, now.isDone() ? null : this.writes.changed, now));
		}
		Stat stat = Objects.requireNonNull(now.node().stat());
		if (stat.getDataLength() != znode.size()) {
			return change(znode, stat);
		}
		return (znode.size() == 0) ? CompletableFuture.completedFuture(new Ended(path, null, now))
				: this.session.znodes()
					.read(path)
					.thenCompose((read) -> (read.isDone() && Arrays.equals(read.node().data(), znode.data()))
							? CompletableFuture.completedFuture(new Ended(path, null, read)) : change(znode, stat));
	}

	private CompletableFuture<Reply> create(StoredZnode znode) {
		String path = znode.path();
		if (!this.writes.isDryRun) {
			return this.writes.commit(creation(znode));
		}
		CompletableFuture<Reply> reply = this.below.computeIfAbsent(path.substring(0, path.lastIndexOf('/')),
				(parent) -> this.writes.commitBelowRestored(creation(znode)));
		if (znode.hasHadChildren()) {
			this.below.put(path, reply
				.thenApply((own) -> own.isDone() ? own : Reply.failed(new KeeperException.NoNodeException(path))));
		}
		return reply;
	}

	/** A declaration is the second version of its znode, as lock-service writes it. */
	private List<Op> creation(StoredZnode znode) {
		Op create = Op.create(znode.path(), znode.data(), withRoomForChildren(znode), CreateMode.PERSISTENT);
		return isLock(znode) ? List.of(create, Op.setData(znode.path(), znode.data(), 0)) : List.of(create);
	}

	/**
	 * The kind of a lock changes only in the transaction that deletes its empty znode.
	 * Otherwise the waiters of a mutex could become holders of a semaphore.
	 */
	private CompletableFuture<Ended> change(StoredZnode znode, Stat now) {
		List<Op> changes = new ArrayList<>();
		if (isLock(znode)) {
			changes.add(Op.delete(znode.path(), now.getVersion()));
			changes.addAll(creation(znode));
		}
		else {
			changes.add(Op.setData(znode.path(), znode.data(), Znodes.ANY));
		}
		return this.writes.commit(changes).thenApply((reply) -> new Ended(znode.path(), this.writes.changed, reply));
	}

	/** Also one of a lock-service with another root. */
	private boolean isLock(StoredZnode znode) {
		if (znode.size() == 0 || znode.size() > 100 || this.scope.isConfiguration(znode.path())) {
			return false;
		}
		LockConfig config = LockConfig.parse(znode.data());
		return config.declared() && (this.scope.isShared(znode.path()) || Arrays.equals(config.bytes(), znode.data()));
	}

	/**
	 * Passwords may have changed since the backup. Then its ACLs would lock Roster out.
	 */
	private List<ACL> acl(StoredZnode znode) {
		if (this.scope.isOfTeamRecords(znode.path())) {
			return this.writes.acl(ZnodeGrant.PRIVATE);
		}
		if (this.scope.isTeam(znode.path())) {
			// The rounds over the teams remove a former user of Roster.
			List<ACL> acl = new ArrayList<>(znode.acl());
			this.session.znodes().access().own().forEach((user) -> acl.add(new ACL(Perms.ALL, user.id())));
			return acl;
		}
		if (this.scope.isConfiguration(znode.path()) || this.scope.isQuotaOfTeam(znode.path())) {
			return this.writes.acl(ZnodeGrant.READABLE);
		}
		return this.scope.isShared(znode.path()) ? this.writes.acl(ZnodeGrant.SHARED) : znode.acl();
	}

	/**
	 * A read-only parent lets Roster create its children, until it is {@link #close}d.
	 */
	private List<ACL> withRoomForChildren(StoredZnode znode) {
		List<ACL> acl = acl(znode);
		ZnodeAccess access = this.session.znodes().access();
		Id own = access.closed() ? access.own().get(0).id() : Ids.ANYONE_ID_UNSAFE;
		if (!znode.hasHadChildren() || acl.stream()
			.anyMatch((entry) -> (entry.getPerms() & FOR_CHILDREN) == FOR_CHILDREN
					&& (entry.getId().equals(own) || entry.getId().equals(Ids.ANYONE_ID_UNSAFE)))) {
			return acl;
		}
		List<ACL> wider = new ArrayList<>(acl);
		wider.add(new ACL(FOR_CHILDREN | Perms.ADMIN, own));
		return wider;
	}

	/** Gives a parent its own ACL, also one that an interrupted restore has created. */
	void close(StoredZnode parent) throws KeeperException, InterruptedException {
		List<ACL> wider = withRoomForChildren(parent);
		if (this.writes.isDryRun || wider.equals(acl(parent))) {
			return;
		}
		HashSet<ACL> now = new HashSet<>();
		Answers.decided(this.session.znodes().readAcl(parent.path(), now::addAll));
		if (now.equals(new HashSet<>(wider))) {
			this.session.setAcl(parent.path(), acl(parent));
		}
	}

	/**
	 * What became of a znode.
	 *
	 * @param path its path
	 * @param list where it is listed if the write was done; {@code null} without a write
	 * @param reply the last reply about it
	 */
	private record Ended(String path, @Nullable PathList list, Reply reply) {
	}

}
