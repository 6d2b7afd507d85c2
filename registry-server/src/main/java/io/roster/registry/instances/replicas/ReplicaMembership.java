package io.roster.registry.instances.replicas;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Snapshot;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.instances.replicas.WorkShares.CheckDuty;
import io.roster.registry.instances.replicas.WorkShares.Replica;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * The membership of this replica among the replicas of registry-server, each of which has
 * an ephemeral znode. Reports which {@linkplain WorkShares work} belongs to this replica.
 * A replica without a connection to ZooKeeper has no work, because it could not store the
 * results. The same holds while its znode is not in the mirror yet.
 * <p>
 * This class is thread-safe and never blocks.
 */
@Component
public final class ReplicaMembership implements AutoCloseable {

	/**
	 * The parent of the replicas' znodes.
	 */
	static final String ROOT = "/roster/replicas";

	private final String process = UUID.randomUUID().toString();

	private final Mirror mirror;

	private final ReplicaZnode znode;

	/** Guarded by {@code this}. */
	private ReplicaData ownData = new ReplicaData(this.process, Set.of(), CheckReport.STARTING);

	private volatile Parsed parsed = new Parsed(null, new WorkShares(List.of()));

	/**
	 * Starts mirroring the replicas. This replica joins them as soon as the mirror is
	 * connected.
	 */
	ReplicaMembership(Coordination coordination) {
		this.mirror = coordination.mirror(ROOT, MirrorOptions.withData());
		this.znode = new ReplicaZnode(this.mirror, this.ownData.toBytes());
		this.mirror.subscribe(this.znode::onMirrorEvent);
	}

	/**
	 * Publishes, in the background, that this replica has the settings for some tasks.
	 * @param offers the names to add to the offers of this replica
	 */
	public synchronized void offer(Collection<String> offers) {
		Set<String> all = new TreeSet<>(this.ownData.offers());
		all.addAll(offers);
		publish(new ReplicaData(this.process, all, this.ownData.checks()));
	}

	/**
	 * Publishes a report in the background, unless it equals the last report.
	 * @param checks the state of this replica's health checks
	 */
	public synchronized void report(CheckReport checks) {
		publish(new ReplicaData(this.process, this.ownData.offers(), checks));
	}

	private synchronized void publish(ReplicaData data) {
		if (!data.equals(this.ownData)) {
			this.ownData = data;
			this.znode.setData(data.toBytes());
		}
	}

	/**
	 * Returns whether this replica is responsible for a task that needs settings, such as
	 * an import. Only a replica that {@linkplain #offer offers} the task qualifies.
	 * @param offers the offers that qualify a replica, the best first. An offer counts
	 * only if no replica makes a better one. The first offer also identifies the task
	 * @return {@code true} if the task is assigned to this replica
	 */
	public boolean isResponsibleFor(List<String> offers) {
		String assignee = shares().assigneeOf(offers);
		return assignee != null && this.znode.isOwn(assignee) && isConnected();
	}

	/**
	 * Returns the part of this replica in the health checks of a registration.
	 * @param registrationId the id of the registration
	 * @return the current duty
	 */
	public CheckDuty dutyFor(String registrationId) {
		return isConnected() ? shares().dutyFor(registrationId, this.znode::isOwn) : CheckDuty.NONE;
	}

	/**
	 * Returns the offers of all replicas, as last read from ZooKeeper.
	 * @return the names of the offers
	 */
	public Set<String> offers() {
		return data().flatMap((data) -> data.offers().stream()).collect(Collectors.toSet());
	}

	/**
	 * Returns whether {@link #offers()} is complete and current.
	 * @return {@code false} without a connection to ZooKeeper, and beside a replica whose
	 * data is unreadable
	 */
	public boolean knowsAllOffers() {
		return isConnected() && shares().replicas().stream().allMatch((replica) -> replica.data() != null);
	}

	/**
	 * Returns the reports of all replicas, as last read from ZooKeeper.
	 * @return the reports, including the report of this replica
	 */
	public List<CheckReport> reports() {
		return data().map(ReplicaData::checks).toList();
	}

	/**
	 * Returns the current reports of the other replicas that
	 * {@linkplain CheckReport#takesPart() take part}.
	 * @return the reports, or none without a connection to ZooKeeper
	 */
	public List<CheckReport> reportsOfOthers() {
		if (!isConnected()) {
			return List.of();
		}
		return data().filter((data) -> !data.process().equals(this.process))
			.map(ReplicaData::checks)
			.filter(CheckReport::takesPart)
			.toList();
	}

	private Stream<ReplicaData> data() {
		return shares().replicas().stream().map(Replica::data).filter(Objects::nonNull);
	}

	private boolean isConnected() {
		return Znodes.inStepWith(this.mirror).session() != 0;
	}

	@SuppressWarnings("ReferenceEquality") // a changed snapshot is a new one
	private WorkShares shares() {
		Snapshot snapshot = this.mirror.snapshot();
		Parsed current = this.parsed;
		if (current.snapshot() != snapshot) {
			List<Replica> replicas = snapshot.children(ROOT)
				.stream()
				.map((node) -> new Replica(node.name(), ReplicaData.read(node.data())))
				.toList();
			current = new Parsed(snapshot, new WorkShares(replicas));
			this.parsed = current;
		}
		return current.shares();
	}

	/**
	 * Closes the mirror. The znode of this replica remains until its session ends.
	 */
	@Override
	public void close() {
		this.mirror.close();
	}

	private record Parsed(@Nullable Snapshot snapshot, WorkShares shares) {

	}

}
