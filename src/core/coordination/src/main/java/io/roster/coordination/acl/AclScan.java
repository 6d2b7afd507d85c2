package io.roster.coordination.acl;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A single pass that checks and corrects the ACLs of znodes, and optionally of their
 * descendants. Limits the number of requests in flight, so that the ensemble can serve
 * other clients in between.
 * <p>
 * The znode {@code /} comes last, when the planned top-level znodes exist. ZooKeeper's
 * {@code PrepRequestProcessor} tracks a pending change of its ACL under the path "/", but
 * a pending change of its children under the path "". If the two overlap, it records a
 * wrong checksum, and logs "First digest mismatch" with the transaction, whose ACL
 * contains the password digests.
 */
final class AclScan {

	private static final int MAX_IN_FLIGHT = 32;

	/**
	 * The estimated bytes of a child's name, used when only the number of children is
	 * known.
	 */
	private static final int ESTIMATED_NAME_BYTES = 64;

	private final ZooKeeper handle;

	private final AclPlan plan;

	private final Supplier<CompletableFuture<Predicate<String>>> sharedSearch;

	private final AclLog log;

	private final boolean recursive;

	private final int maxResponseBytes;

	private final CompletableFuture<AclKeeper.Summary> done = new CompletableFuture<>();

	private final Queue<String> waiting = new ConcurrentLinkedQueue<>();

	private @Nullable CompletableFuture<Predicate<String>> shared;

	private final Queue<String> postponed = new ArrayDeque<>();

	private int inFlight;

	private int seen;

	private final AtomicInteger changed = new AtomicInteger();

	private final AtomicInteger refused = new AtomicInteger();

	/**
	 * Creates a scan that has not started yet. Reads the maximum response size from the
	 * handle's configuration.
	 */
	AclScan(ZooKeeper handle, AclPlan plan, Supplier<CompletableFuture<Predicate<String>>> sharedSearch, AclLog log,
			boolean recursive) {
		this.handle = handle;
		this.plan = plan;
		this.sharedSearch = sharedSearch;
		this.log = log;
		this.recursive = recursive;
		this.maxResponseBytes = handle.getClientConfig()
			.getInt(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);
	}

	/**
	 * Starts the scan at the given paths and returns a future for its summary.
	 */
	CompletableFuture<AclKeeper.Summary> start(List<String> paths) {
		for (String path : paths) {
			Queue<String> queue = path.equals("/") ? this.postponed : this.waiting;
			queue.add(path);
		}
		proceed();
		return this.done;
	}

	private void proceed() {
		boolean finished;
		synchronized (this) {
			if (isIdle() && !this.postponed.isEmpty()) {
				this.waiting.add(this.postponed.remove());
			}
			while (this.inFlight < MAX_IN_FLIGHT && !this.waiting.isEmpty() && !this.done.isDone()) {
				this.inFlight++;
				this.seen++;
				check(this.waiting.remove());
			}
			finished = isIdle();
		}
		if (finished) {
			this.done.complete(new AclKeeper.Summary(this.seen, this.changed.get(), this.refused.get()));
		}
	}

	private boolean isIdle() {
		return this.inFlight == 0 && this.waiting.isEmpty();
	}

	private void releaseSlot() {
		synchronized (this) {
			this.inFlight--;
		}
		proceed();
	}

	private void check(String path) {
		this.handle.getACL(path, new Stat(), (rc, _, _, acl, stat) -> {
			Code code = Code.get(rc);
			List<ACL> correction = (code == Code.OK) ? this.plan.correction(path, acl) : null;
			if (correction != null && this.plan.isClosed(acl)) {
				correct(path, acl, correction, stat);
			}
			else if (correction != null) {
				unlessShared(path, stat, () -> correct(path, acl, correction, stat));
			}
			else if (code == Code.NOAUTH) {
				unlessShared(path, null, () -> finish(path, code, null));
			}
			else if (code == Code.NONODE && this.plan.shouldCreate(path)) {
				unlessShared(path, null, () -> create(path, path));
			}
			else {
				finish(path, code, stat);
			}
		}, null);
	}

	private void unlessShared(String path, @Nullable Stat stat, Runnable step) {
		var _ = findShared().whenComplete((isShared, failure) -> {
			if (failure != null) {
				this.done.completeExceptionally(failure);
			}
			else if (isShared.test(path)) {
				finish(path, Code.OK, stat);
			}
			else {
				step.run();
			}
		});
	}

	/** Most scans change nothing, and so need no search. */
	private synchronized CompletableFuture<Predicate<String>> findShared() {
		if (this.shared == null) {
			this.shared = this.sharedSearch.get();
		}
		return this.shared;
	}

	private void correct(String path, List<ACL> before, List<ACL> after, Stat stat) {
		this.handle.setACL(path, after, stat.getAversion(), (rc, _, _, _) -> {
			Code code = Code.get(rc);
			if (code == Code.BADVERSION) {
				// Another replica changed the ACL first.
				check(path);
				return;
			}
			if (code == Code.OK) {
				this.log.logChange(path, before, after);
				this.changed.incrementAndGet();
			}
			finish(path, code, stat);
		}, null);
	}

	private void create(String root, String path) {
		List<ACL> acl = this.plan.aclOf(path);
		this.handle.create(path, new byte[0], acl, CreateMode.PERSISTENT, (rc, _, _, _) -> {
			Code code = Code.get(rc);
			String parent = ZKPaths.getPathAndNode(path).getPath();
			if (code == Code.NONODE && !parent.equals("/")) {
				create(root, parent);
			}
			else if (code == Code.OK || code == Code.NODEEXISTS) {
				if (code == Code.OK) {
					this.log.logCreation(path, acl);
					this.changed.incrementAndGet();
				}
				check(root);
			}
			else {
				finish(root, code, null);
			}
		}, null);
	}

	/** Releases the znode's slot unless its children are being listed. */
	private void finish(String path, Code code, @Nullable Stat stat) {
		switch (code) {
			case OK -> {
				if (this.recursive && stat != null && stat.getNumChildren() > 0 && this.plan.coversChildren(path)) {
					list(path, stat);
					return;
				}
			}
			case NONODE -> {
			}
			case NOAUTH -> {
				this.log.warnRefused(path);
				this.refused.incrementAndGet();
			}
			default -> this.done.completeExceptionally(KeeperException.create(code, path));
		}
		releaseSlot();
	}

	/**
	 * Skips a listing that might exceed the client's buffer, which would break the
	 * connection.
	 */
	private void list(String path, Stat stat) {
		if (stat.getNumChildren() * ESTIMATED_NAME_BYTES > this.maxResponseBytes) {
			this.log.warnTooManyChildren(path, stat.getNumChildren());
			releaseSlot();
			return;
		}
		this.handle.getChildren(path, false, (int rc, String _, Object _, List<String> names) -> {
			if (Code.get(rc) == Code.OK) {
				names.forEach((name) -> this.waiting.add(ZKPaths.makePath(path, name)));
			}
			finish(path, Code.get(rc), null);
		}, null);
	}

}
