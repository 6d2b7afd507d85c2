package io.roster.registry.instances.check;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Znodes;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Distributes the health checks and other tasks among the replicas by rendezvous hashing.
 * This class is thread-safe.
 * <p>
 * Each replica has an ephemeral znode. A registration is assigned to the replica whose
 * znode name yields the highest hash in combination with the registration id. When a
 * replica stops, the others take over its registrations, and no other assignment changes.
 * <p>
 * A task that needs settings, such as an import, is assigned only to replicas that
 * {@linkplain #offer offer} it. <b>Older replicas</b>, up to 0.1.0-preview.8, publish no
 * offers and read none. They perform exactly the tasks for which they have the highest
 * hash of all replicas, so these tasks are left to them.
 */
@Component
public final class CheckingReplicas implements AutoCloseable {

	/**
	 * The parent of the replicas' znodes.
	 */
	static final String ROOT = "/roster/replicas";

	private static final int HALF_INT_BITS = 16;

	private final Mirror mirror;

	private final ReplicaZnode znode;

	/** Guarded by {@code this}. */
	private ReplicaState ownState = new ReplicaState(UUID.randomUUID().toString(), Set.of(), CheckReport.EMPTY);

	private volatile Parsed parsed = new Parsed(null, Map.of());

	/**
	 * Starts mirroring the replicas. This replica joins them as soon as the mirror is
	 * connected.
	 */
	CheckingReplicas(Coordination coordination) {
		this.mirror = coordination.mirror(ROOT, MirrorOptions.withData());
		this.znode = new ReplicaZnode(this.mirror, this.ownState.toBytes());
		this.mirror.subscribe(this.znode::onMirrorEvent);
	}

	/**
	 * Publishes, in the background, that this replica has the settings for some tasks.
	 * @param offers the names to add to the offers of this replica
	 */
	public synchronized void offer(Collection<String> offers) {
		Set<String> all = new TreeSet<>(this.ownState.offers());
		all.addAll(offers);
		publish(new ReplicaState(this.ownState.process(), all, this.ownState.checks()));
	}

	synchronized void report(CheckReport checks) {
		publish(new ReplicaState(this.ownState.process(), this.ownState.offers(), checks));
	}

	private synchronized void publish(ReplicaState state) {
		if (!state.equals(this.ownState)) {
			this.ownState = state;
			this.znode.setData(state.toBytes());
		}
	}

	/**
	 * Returns whether this replica is responsible for a task that needs settings. A
	 * replica without a connection to ZooKeeper is never responsible.
	 * @param task the name by which older replicas assign the task
	 * @param offers the offers that qualify a replica, the best first. An offer counts
	 * only if no replica makes a better one. The first offer also identifies the task
	 * @return {@code true} if the task is assigned to this replica
	 */
	public boolean isResponsibleFor(String task, List<String> offers) {
		Replica highest = select(task, (any) -> true);
		if (highest == null || highest.state() == null) {
			return false;
		}
		for (String offer : offers) {
			Replica assigned = select(offers.get(0), (replica) -> replica.offers(offer));
			if (assigned != null) {
				return isThisReplica(assigned);
			}
		}
		return false;
	}

	/**
	 * Returns the two replicas that may call the checks of a registration. A replica
	 * without a connection to ZooKeeper is neither of them, because it could not store
	 * the results. The same holds while its znode is not in the mirror yet.
	 */
	Checkers checkersOf(String registrationId) {
		Replica first = select(registrationId, (any) -> true);
		ReplicaState firstState = (first != null) ? first.state() : null;
		if (firstState == null) {
			return new Checkers(isThisReplica(first), false, null, null);
		}
		Replica second = select(registrationId, (replica) -> replica.isOtherProcessThan(firstState));
		ReplicaState secondState = (second != null) ? second.state() : null;
		return new Checkers(isThisReplica(first), isThisReplica(second), firstState, secondState);
	}

	/**
	 * Returns the offers of all replicas, as last read from ZooKeeper.
	 * @return the names of the offers
	 */
	public Set<String> offers() {
		return states().stream().flatMap((state) -> state.offers().stream()).collect(Collectors.toSet());
	}

	/**
	 * Returns whether {@link #offers()} is complete and current.
	 * @return {@code false} without a connection to ZooKeeper, and beside an older
	 * replica
	 */
	public boolean knowsAllOffers() {
		return isConnected() && replicas().stream().allMatch((replica) -> replica.state() != null);
	}

	List<ReplicaState> states() {
		return replicas().stream().map(Replica::state).filter(Objects::nonNull).toList();
	}

	/**
	 * Registers a listener for changes of the replicas and of their states. The listener
	 * must not block.
	 */
	Subscription onChange(Runnable listener) {
		return this.mirror.subscribe((event) -> listener.run());
	}

	private boolean isConnected() {
		return Znodes.inStepWith(this.mirror).session() != 0;
	}

	private boolean isThisReplica(@Nullable Replica replica) {
		return replica != null && this.znode.isOwn(replica.name()) && isConnected();
	}

	private @Nullable Replica select(String task, Predicate<Replica> isCandidate) {
		return replicas().stream()
			.filter(isCandidate)
			.max(Comparator.comparingInt((replica) -> mixBits(replica.name().hashCode() ^ task.hashCode())))
			.orElse(null);
	}

	private static int mixBits(int number) {
		int mixed = (number ^ (number >>> HALF_INT_BITS)) * 0x7feb352d;
		mixed = (mixed ^ (mixed >>> (HALF_INT_BITS - 1))) * 0x846ca68b;
		return mixed ^ (mixed >>> HALF_INT_BITS);
	}

	@SuppressWarnings("ReferenceEquality") // a changed snapshot is a new one
	private Collection<Replica> replicas() {
		Snapshot snapshot = this.mirror.snapshot();
		Parsed current = this.parsed;
		if (current.snapshot() != snapshot) {
			Map<Node, Replica> replicas = new HashMap<>();
			for (Node node : snapshot.children(ROOT)) {
				Replica known = current.replicas().get(node);
				replicas.put(node, (known != null) ? known : new Replica(node.name(), ReplicaState.read(node.data())));
			}
			current = new Parsed(snapshot, replicas);
			this.parsed = current;
		}
		return current.replicas().values();
	}

	/**
	 * Closes the mirror. The znode of this replica remains until its session ends.
	 */
	@Override
	public void close() {
		this.mirror.close();
	}

	/**
	 * The replicas that may call the checks of a registration.
	 *
	 * @param isFirst whether this replica is responsible for the checks
	 * @param isSecond whether this replica gives the second opinion
	 * @param first the state of the responsible replica, unless it is an older replica
	 * @param second the state of the replica that gives the second opinion, if any
	 */
	record Checkers(boolean isFirst, boolean isSecond, @Nullable ReplicaState first, @Nullable ReplicaState second) {

	}

	private record Parsed(@Nullable Snapshot snapshot, Map<Node, Replica> replicas) {

	}

	private record Replica(String name, @Nullable ReplicaState state) {

		boolean offers(String offer) {
			return this.state != null && this.state.offers().contains(offer);
		}

		boolean isOtherProcessThan(ReplicaState other) {
			return this.state != null && !this.state.process().equals(other.process());
		}

	}

}
