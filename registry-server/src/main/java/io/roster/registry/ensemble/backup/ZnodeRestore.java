package io.roster.registry.ensemble.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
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

/**
 * Creates missing znodes and overwrites the data of existing ones with the data from the
 * backup. Znodes are compared in batches. Writes are pipelined in the order of the
 * backup, so a parent is always created before its children.
 */
@RequiredArgsConstructor
final class ZnodeRestore {

	private static final int CHILD_PERMISSIONS = Perms.CREATE | Perms.DELETE;

	private final SeparateSession session;

	private final RestoreScope scope;

	private final RestoreWrites writes;

	private final List<StoredZnode> pending = new ArrayList<>();

	private final Map<String, CompletableFuture<Reply>> dryRunRepliesByParent = new HashMap<>();

	private long pendingBytes;

	/**
	 * Queues the given znode. Blocks in {@link #awaitAll} if the queue is full.
	 */
	void restore(StoredZnode znode) throws KeeperException, InterruptedException {
		if (enqueue(znode)) {
			awaitAll();
		}
	}

	/** Returns whether the queue is full. */
	private boolean enqueue(StoredZnode znode) {
		this.pending.add(znode);
		this.pendingBytes += znode.size();
		return this.pending.size() >= BlockingReplies.MAX_REQUESTS_IN_FLIGHT
				|| this.pendingBytes >= BlockingReplies.MAX_BYTES_IN_FLIGHT;
	}

	/** Empties the queue, and returns the znodes that are not as they should be. */
	private List<ZnodeComparison> takeDifferences() throws KeeperException, InterruptedException {
		List<ZnodeComparison> all = ZnodeComparison.of(this.session, this.pending);
		this.pending.clear();
		this.pendingBytes = 0;
		return all.stream().filter((each) -> !each.hasSameData() && !keepsData(each)).toList();
	}

	private boolean keepsData(ZnodeComparison comparison) {
		return comparison.current().isDone() && this.scope.keepsData(comparison.saved());
	}

	/**
	 * Restores all queued znodes, and records each write as created, changed or refused.
	 */
	void awaitAll() throws KeeperException, InterruptedException {
		List<ZnodeComparison> differences = takeDifferences();
		List<CompletableFuture<Reply>> replies = differences.stream().map(this::write).toList();
		for (int i = 0; i < differences.size(); i++) {
			ZnodeComparison difference = differences.get(i);
			PathList done = difference.isMissing() ? this.writes.created : this.writes.changed;
			this.writes.recordResult(done, difference.saved().path(), BlockingReplies.requireReply(replies.get(i)));
		}
	}

	private CompletableFuture<Reply> write(ZnodeComparison difference) {
		if (difference.isMissing()) {
			return create(difference.saved());
		}
		if (!difference.current().isDone()) {
			return CompletableFuture.completedFuture(difference.current());
		}
		return this.writes.commit(buildUpdateOperations(difference));
	}

	/**
	 * Restores the values of an application together, and its lists whole. The queue must
	 * be empty.
	 * @param folder the path of the application, without a profile
	 */
	void restoreApplication(SavedApplications applications, String folder)
			throws IOException, KeeperException, InterruptedException {
		ApplicationTransaction transaction = new ApplicationTransaction(folder, this.writes);
		Map<String, ListRestore> listsByFolder = new TreeMap<>();
		applications.read(folder, (znode) -> {
			listsByFolder
				.computeIfAbsent(this.scope.configFolderOf(znode.path()),
						(path) -> new ListRestore(this.session, this.scope, transaction, path))
				.addSaved(znode);
			if (enqueue(znode)) {
				addDifferences(transaction);
			}
		});
		addDifferences(transaction);
		for (ListRestore lists : listsByFolder.values()) {
			if (!transaction.isRefused()) {
				lists.deleteSurplus();
			}
		}
		transaction.commit();
	}

	private void addDifferences(ApplicationTransaction transaction) throws KeeperException, InterruptedException {
		for (ZnodeComparison difference : takeDifferences()) {
			if (difference.isMissing()) {
				transaction.add(createOperation(difference.saved()));
			}
			else if (difference.current().isDone()) {
				transaction.add(overwriteOperation(difference.saved()));
			}
			else {
				transaction.refuse(difference.saved().path(), difference.current());
			}
		}
	}

	private CompletableFuture<Reply> create(StoredZnode znode) {
		String path = znode.path();
		if (!this.writes.isDryRun) {
			return this.writes.commit(buildCreateOperations(znode));
		}
		CompletableFuture<Reply> reply = this.dryRunRepliesByParent.computeIfAbsent(
				path.substring(0, path.lastIndexOf('/')),
				(_) -> this.writes.commitBelowRestored(buildCreateOperations(znode)));
		if (znode.hasHadChildren()) {
			CompletableFuture<Reply> childReply = reply.thenApply((parentReply) -> {
				if (parentReply.isDone()) {
					return parentReply;
				}
				return Reply.failed(new KeeperException.NoNodeException(path));
			});
			this.dryRunRepliesByParent.put(path, childReply);
		}
		return reply;
	}

	/**
	 * The data of a declared lock is written twice, because lock-service stores a
	 * declaration as the second version of its znode.
	 */
	private List<Op> buildCreateOperations(StoredZnode znode) {
		Op create = createOperation(znode);
		if (isLock(znode)) {
			return List.of(create, Op.setData(znode.path(), znode.data(), 0));
		}
		return List.of(create);
	}

	/**
	 * A declared lock is deleted and recreated, so its kind can change only while it has
	 * no children. Otherwise the waiters of a mutex could become holders of a semaphore.
	 */
	private List<Op> buildUpdateOperations(ZnodeComparison difference) {
		StoredZnode znode = difference.saved();
		if (!isLock(znode)) {
			return List.of(overwriteOperation(znode));
		}
		List<Op> changes = new ArrayList<>();
		changes.add(Op.delete(znode.path(), difference.version()));
		changes.addAll(buildCreateOperations(znode));
		return List.copyOf(changes);
	}

	private Op createOperation(StoredZnode znode) {
		return Op.create(znode.path(), znode.data(), getInitialAcl(znode), CreateMode.PERSISTENT);
	}

	private static Op overwriteOperation(StoredZnode znode) {
		return Op.setData(znode.path(), znode.data(), Znodes.ANY_VERSION);
	}

	/**
	 * Outside this installation's shared znodes, the data must be exactly what a
	 * lock-service with a different root would write.
	 */
	private boolean isLock(StoredZnode znode) {
		if (znode.size() == 0 || znode.size() > 100 || this.scope.isConfiguration(znode.path())) {
			return false;
		}
		LockConfig config = LockConfig.parse(znode.data());
		return config.declared() && (this.scope.isShared(znode.path()) || Arrays.equals(config.bytes(), znode.data()));
	}

	/**
	 * Znodes that Roster manages get an ACL with the current users, because the saved ACL
	 * would lock Roster out if passwords have changed since the backup.
	 */
	private List<ACL> getFinalAcl(StoredZnode znode) {
		if (this.scope.isOpenRoot(znode)) {
			return znode.acl();
		}
		if (this.scope.isInTeamRecords(znode.path())) {
			return this.writes.acl(ZnodeGrant.PRIVATE);
		}
		if (this.scope.isTeam(znode.path())) {
			// The periodic maintenance of the teams removes any former Roster user later.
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
	 * Lets Roster write the children of a read-only parent, until {@link #applyFinalAcl}
	 * removes the additional entry.
	 */
	private List<ACL> getInitialAcl(StoredZnode znode) {
		List<ACL> acl = getFinalAcl(znode);
		ZnodeAccess access = this.session.znodes().access();
		Id own = access.closed() ? access.own().getFirst().id() : Ids.ANYONE_ID_UNSAFE;
		if (!znode.hasHadChildren() || acl.stream().anyMatch((entry) -> allowsWritingChildren(entry, own))) {
			return acl;
		}
		List<ACL> wider = new ArrayList<>(acl);
		wider.add(new ACL(CHILD_PERMISSIONS | Perms.ADMIN, own));
		return wider;
	}

	private static boolean allowsWritingChildren(ACL entry, Id user) {
		if ((entry.getPerms() & CHILD_PERMISSIONS) != CHILD_PERMISSIONS) {
			return false;
		}
		return entry.getId().equals(user) || entry.getId().equals(Ids.ANYONE_ID_UNSAFE);
	}

	/**
	 * Sets the final ACL of a parent that still has the temporary ACL for creating its
	 * children. This also covers parents that an interrupted restore has created. Does
	 * nothing in a dry run.
	 */
	void applyFinalAcl(StoredZnode parent) throws KeeperException, InterruptedException {
		List<ACL> wider = getInitialAcl(parent);
		if (this.writes.isDryRun || wider.equals(getFinalAcl(parent))) {
			return;
		}
		HashSet<ACL> current = new HashSet<>();
		BlockingReplies.requireReply(this.session.znodes().readAcl(parent.path(), current::addAll));
		if (current.equals(new HashSet<>(wider))) {
			this.session.setAcl(parent.path(), getFinalAcl(parent));
		}
	}

}
