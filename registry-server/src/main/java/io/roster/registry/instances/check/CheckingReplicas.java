package io.roster.registry.instances.check;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.CreateMode;

import org.springframework.stereotype.Component;

/**
 * Divides the checks among the replicas. Each replica has an ephemeral znode, and each
 * registration belongs to the replica whose name wins together with the id of the
 * registration. So a replica that stops leaves its part to the others, and nobody else's
 * part changes. Thread-safe.
 */
@Slf4j
@Component
public final class CheckingReplicas implements AutoCloseable {

	/** Below it the replicas stand. */
	static final String ROOT = "/roster/replicas";

	private static final int HALF = 16;

	private static final int RETRY_SECONDS = 5;

	private final Mirror replicas;

	/** The names of this process, also of a session that has not expired yet. */
	private final Set<String> own = ConcurrentHashMap.newKeySet();

	/** The last name, and its session. */
	private volatile String name = "";

	private final AtomicLong session = new AtomicLong();

	private final AtomicBoolean waitsForRoom = new AtomicBoolean();

	CheckingReplicas(Coordination coordination) {
		this.replicas = coordination.mirror(ROOT, MirrorOptions.namesOnly());
		this.replicas.subscribe(this::take);
	}

	private void take(MirrorEvent event) {
		if (event instanceof MirrorEvent.Changed changed && changed.change() instanceof NodeChange.Deleted deleted
				&& this.own.remove(deleted.node().name()) && deleted.node().name().equals(this.name)) {
			// Somebody has deleted it by hand.
			this.session.set(0);
		}
		joinIfAbsent();
	}

	private void joinIfAbsent() {
		Znodes znodes = Znodes.inStepWith(this.replicas);
		long current = znodes.session();
		if (current != 0 && this.session.getAndSet(current) != current) {
			join(znodes);
		}
	}

	private void join(Znodes znodes) {
		String chosen = UUID.randomUUID().toString();
		this.name = chosen;
		this.own.add(chosen);
		CompletableFuture<Void> unused = znodes
			.commit(List.of(znodes.creation(this.replicas.child(chosen), new byte[0], ZnodeGrant.PRIVATE,
					CreateMode.EPHEMERAL)), Map.of(ROOT, ZnodeGrant.PRIVATE))
			.thenAccept((reply) -> afterJoin(chosen, reply));
	}

	private void afterJoin(String chosen, Reply reply) {
		if (reply.isDone()) {
			if (this.waitsForRoom.getAndSet(false)) {
				log.info("This replica checks and imports instances again");
			}
			return;
		}
		// The next connection tries again.
		this.session.set(0);
		log.debug("{} was not created", chosen, reply.failure());
		if (reply.isOverQuota()) {
			this.own.remove(chosen);
			if (!this.waitsForRoom.getAndSet(true)) {
				log.warn("This replica neither checks nor imports instances: the ZooKeeper quota is full. "
						+ "Trying again until there is room. An operator of the ensemble can raise the quota");
			}
			// No event tells that there is room.
			CompletableFuture.delayedExecutor(RETRY_SECONDS, TimeUnit.SECONDS).execute(this::joinIfAbsent);
		}
	}

	/**
	 * Whether this replica makes the checks of a registration. None does while it has no
	 * connection to ZooKeeper: it could not write what it finds.
	 * @param registrationId the registration, or another name of something that one
	 * replica does for all
	 * @return whether it is this replica's
	 */
	public boolean hold(String registrationId) {
		return Znodes.inStepWith(this.replicas).session() != 0 && this.replicas.snapshot()
			.children(ROOT)
			.stream()
			.map(Node::name)
			.max(Comparator.comparingInt((replica) -> mixed(replica.hashCode() ^ registrationId.hashCode())))
			.filter(this.own::contains)
			.isPresent();
	}

	/** Every bit of the result depends on every bit of the number. */
	private static int mixed(int number) {
		int mixed = (number ^ (number >>> HALF)) * 0x7feb352d;
		mixed = (mixed ^ (mixed >>> (HALF - 1))) * 0x846ca68b;
		return mixed ^ (mixed >>> HALF);
	}

	@Override
	public void close() {
		this.replicas.close();
	}

}
