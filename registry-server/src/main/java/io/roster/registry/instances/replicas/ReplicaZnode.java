package io.roster.registry.instances.replicas;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Znodes;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;

/**
 * Keeps the ephemeral znode of this replica in existence, and its data current. This
 * class is thread-safe and never blocks.
 */
@Slf4j
final class ReplicaZnode {

	private static final long RETRY_MILLIS = 5_000;

	private static final long PAUSE_MILLIS = 20;

	private final Mirror replicas;

	/**
	 * The znode names of this process, including those of earlier sessions that have not
	 * expired yet.
	 */
	private final Set<String> ownNames = ConcurrentHashMap.newKeySet();

	private volatile String currentName = "";

	/**
	 * The session in which this replica last joined, or 0 if it must join again.
	 */
	private final AtomicLong session = new AtomicLong();

	private final AtomicBoolean waitingForQuota = new AtomicBoolean();

	/** Whether a write or the pause after it is in progress. */
	private final AtomicBoolean writing = new AtomicBoolean();

	private volatile byte[] data;

	ReplicaZnode(Mirror replicas, byte[] data) {
		this.replicas = replicas;
		this.data = data;
	}

	boolean isOwn(String znodeName) {
		return this.ownNames.contains(znodeName);
	}

	/**
	 * Sets the data, which is written in the background. Of several changes in quick
	 * succession, only the last may be written.
	 */
	void setData(byte[] data) {
		this.data = data;
		writeIfOutdated();
	}

	void onMirrorEvent(MirrorEvent event) {
		for (NodeChange change : event.changes()) {
			if (change instanceof NodeChange.Deleted deleted) {
				onDeleted(deleted.node().name());
			}
		}
		joinIfAbsent();
		writeIfOutdated();
	}

	private void onDeleted(String znodeName) {
		boolean wasOwn = this.ownNames.remove(znodeName);
		if (wasOwn && znodeName.equals(this.currentName)) {
			this.session.set(0);
		}
	}

	private void joinIfAbsent() {
		Znodes znodes = Znodes.inStepWith(this.replicas);
		long current = znodes.session();
		if (current != 0 && this.session.getAndSet(current) != current) {
			join(znodes);
		}
	}

	private void join(Znodes znodes) {
		String znodeName = UUID.randomUUID().toString();
		this.currentName = znodeName;
		this.ownNames.add(znodeName);
		Op create = znodes.createOp(this.replicas.child(znodeName), this.data, ZnodeGrant.PRIVATE,
				CreateMode.EPHEMERAL);
		var _ = znodes.commit(List.of(create), Map.of(this.replicas.root(), ZnodeGrant.PRIVATE))
			.thenAccept((reply) -> afterJoin(znodeName, reply));
	}

	private void afterJoin(String znodeName, Reply reply) {
		if (reply.isDone()) {
			if (this.waitingForQuota.getAndSet(false)) {
				log.info("This replica checks and imports instances again");
			}
			return;
		}
		// Forget the session, so that the next mirror event retries.
		this.session.set(0);
		log.debug("{} was not created", znodeName, reply.failure());
		if (reply.outcome() != RequestOutcome.LOST) {
			this.ownNames.remove(znodeName);
		}
		if (reply.isOverQuota() && !this.waitingForQuota.getAndSet(true)) {
			log.warn("This replica neither checks nor imports instances: the ZooKeeper quota is full. "
					+ "Trying again until there is room. An operator of the ensemble can raise the quota");
		}
		// Poll, because no event signals that a quota has room or an ACL was corrected.
		runAfter(RETRY_MILLIS, this::joinIfAbsent);
	}

	private void writeIfOutdated() {
		Znodes znodes = Znodes.inStepWith(this.replicas);
		byte[] wanted = this.data;
		List<Op> writes = this.replicas.snapshot()
			.children(this.replicas.root())
			.stream()
			.filter((node) -> isOutdated(node, wanted))
			.map((node) -> Op.setData(node.path(), wanted, Znodes.ANY_VERSION))
			.toList();
		if (znodes.session() == 0 || writes.isEmpty() || this.writing.getAndSet(true)) {
			return;
		}
		var _ = znodes.commit(writes).thenAccept((reply) -> {
			long pauseMillis = PAUSE_MILLIS;
			if (reply.outcome() == RequestOutcome.REFUSED) {
				log.debug("The state of this replica was not written", reply.failure());
				pauseMillis = RETRY_MILLIS;
			}
			runAfter(pauseMillis, () -> {
				this.writing.set(false);
				writeIfOutdated();
			});
		});
	}

	private boolean isOutdated(Node node, byte[] wanted) {
		return isOwn(node.name()) && !Arrays.equals(node.data(), wanted);
	}

	private static void runAfter(long millis, Runnable task) {
		CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run).execute(task);
	}

}
