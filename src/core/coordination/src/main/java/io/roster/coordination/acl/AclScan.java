package io.roster.coordination.acl;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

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
 * One look at the ACLs of znodes, and on request at all below them: some requests in
 * flight at a time, so that the ensemble serves others in between.
 */
final class AclScan {

	private static final int MOST_IN_FLIGHT = 32;

	/** A guess at the bytes of a child's name, where only their number is known. */
	private static final int NAME = 64;

	private final ZooKeeper handle;

	private final AclPlan plan;

	private final AclLog log;

	private final boolean below;

	private final int buffer;

	private final CompletableFuture<AclKeeper.Summary> done = new CompletableFuture<>();

	private final Queue<String> waiting = new ConcurrentLinkedQueue<>();

	private int inFlight;

	private int seen;

	private final AtomicInteger changed = new AtomicInteger();

	private final AtomicInteger refused = new AtomicInteger();

	AclScan(ZooKeeper handle, AclPlan plan, AclLog log, boolean below) {
		this.handle = handle;
		this.plan = plan;
		this.log = log;
		this.below = below;
		this.buffer = handle.getClientConfig()
			.getInt(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);
	}

	CompletableFuture<AclKeeper.Summary> at(List<String> paths) {
		this.waiting.addAll(paths);
		proceed();
		return this.done;
	}

	private void proceed() {
		boolean over;
		synchronized (this) {
			while (this.inFlight < MOST_IN_FLIGHT && !this.waiting.isEmpty() && !this.done.isDone()) {
				this.inFlight++;
				this.seen++;
				check(this.waiting.remove());
			}
			over = this.inFlight == 0 && this.waiting.isEmpty();
		}
		if (over) {
			this.done.complete(new AclKeeper.Summary(this.seen, this.changed.get(), this.refused.get()));
		}
	}

	/** The end of a znode's turn. */
	private void next() {
		synchronized (this) {
			this.inFlight--;
		}
		proceed();
	}

	private void check(String path) {
		this.handle.getACL(path, new Stat(), (rc, at, context, acl, stat) -> {
			Code code = Code.get(rc);
			List<ACL> correction = (code == Code.OK) ? this.plan.correction(path, acl) : null;
			if (correction != null) {
				correct(path, acl, correction, stat);
			}
			else if (code == Code.NONODE && this.plan.isMade(path)) {
				make(path, path);
			}
			else {
				finish(path, code, stat);
			}
		}, null);
	}

	private void correct(String path, List<ACL> before, List<ACL> after, Stat stat) {
		this.handle.setACL(path, after, stat.getAversion(), (rc, at, context, now) -> {
			Code code = Code.get(rc);
			if (code == Code.BADVERSION) {
				// Another replica has been faster.
				check(path);
				return;
			}
			if (code == Code.OK) {
				this.log.changed(path, before, after);
				this.changed.incrementAndGet();
			}
			finish(path, code, stat);
		}, null);
	}

	/** Makes a root, and first what is missing above it. */
	private void make(String root, String path) {
		List<ACL> acl = this.plan.aclOf(path);
		this.handle.create(path, new byte[0], acl, CreateMode.PERSISTENT, (rc, at, context, name) -> {
			Code code = Code.get(rc);
			String parent = ZKPaths.getPathAndNode(path).getPath();
			if (code == Code.NONODE && !parent.equals("/")) {
				make(root, parent);
			}
			else if (code == Code.OK || code == Code.NODEEXISTS) {
				if (code == Code.OK) {
					this.log.made(path, acl);
					this.changed.incrementAndGet();
				}
				check(root);
			}
			else {
				finish(root, code, null);
			}
		}, null);
	}

	private void finish(String path, Code code, @Nullable Stat stat) {
		switch (code) {
			case OK -> {
				if (this.below && stat != null && stat.getNumChildren() > 0 && this.plan.descends(path)) {
					list(path, stat);
					return;
				}
			}
			case NONODE -> {
			}
			case NOAUTH -> {
				this.log.refused(path);
				this.refused.incrementAndGet();
			}
			default -> this.done.completeExceptionally(KeeperException.create(code, path));
		}
		next();
	}

	/** An answer too large for the client's buffer would cost the connection. */
	private void list(String path, Stat stat) {
		if (stat.getNumChildren() * NAME > this.buffer) {
			this.log.tooMany(path, stat.getNumChildren());
			next();
			return;
		}
		this.handle.getChildren(path, false, (int rc, String at, Object context, List<String> names) -> {
			if (Code.get(rc) == Code.OK) {
				names.forEach((name) -> this.waiting.add(ZKPaths.makePath(path, name)));
			}
			finish(path, Code.get(rc), null);
		}, null);
	}

}
