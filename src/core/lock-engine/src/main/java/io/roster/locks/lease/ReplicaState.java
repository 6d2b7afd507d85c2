package io.roster.locks.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.roster.locks.Claim;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.NodeName;
import io.roster.locks.queue.Numbering;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.StoreReply.StoredZnode;
import org.jspecify.annotations.Nullable;

/**
 * The state of one replica: the queues, and what is known of each lease. Decides nothing.
 * Confined to the serial executor, but for {@link #queues()}.
 * <p>
 * How an event leads to the grant for a lease that waits:
 * <ol>
 * <li>The {@code Replica} hands the event to the {@link StateUpdates}.
 * <li>They call {@link #remove(QueueNode)} for a node that is gone. For one of the
 * {@link EndingNodes}, they do so after the reply to the delete.
 * <li>That changes the queue, and wakes the leases that come to hold the lock now.
 * <li>When the task of the serial executor has ended, {@code LeaseDriver.driveAllAwake}
 * chooses the next steps of all leases that are awake. For a new holder that is the
 * grant.
 * </ol>
 * If a lease awaits a reply, there is no next step before the reply. So the grant of a
 * free lock follows the reply to the create.
 */
public final class ReplicaState {

	private final LongSupplier ticker;

	private final Consumer<QueueNode> changed;

	private final Map<UUID, TrackedLease> leases = new HashMap<>();

	/** Nodes without a lease that an operator ends. */
	private final Set<TrackedLease> withoutLease = new HashSet<>();

	private final ReleasedLeases released = new ReleasedLeases();

	/** Those whose next step is to be chosen. */
	private final Set<TrackedLease> awake = new LinkedHashSet<>();

	private volatile Queues queues;

	/**
	 * An empty state.
	 * @param root the path below which the locks live
	 * @param ticker the replica's monotonic clock
	 * @param changed takes each node that has changed, or has come to hold its lock, or
	 * is gone
	 */
	public ReplicaState(String root, LongSupplier ticker, Consumer<QueueNode> changed) {
		this.queues = Queues.none(root);
		this.ticker = ticker;
		this.changed = changed;
	}

	/**
	 * The queues as they are now. Thread-safe.
	 * @return the queues
	 */
	public Queues queues() {
		return this.queues;
	}

	long now() {
		return this.ticker.getAsLong();
	}

	/**
	 * What is known of a lease.
	 * @param id the id of the lease
	 * @return what is known, or {@code null} for nothing
	 */
	public @Nullable TrackedLease find(UUID id) {
		return this.leases.get(id);
	}

	private @Nullable TrackedLease leaseOf(NodeName node) {
		return (node.lease() != null) ? find(node.lease()) : null;
	}

	/**
	 * Whether this replica awaits a reply for the lease of a node.
	 * @param node the node
	 * @return {@code false} if the node has no lease
	 */
	public boolean awaitsReply(QueueNode node) {
		TrackedLease lease = leaseOf(node.name());
		return lease != null && lease.awaitsReply();
	}

	/**
	 * Whether this replica has refused the request of a node, and deletes the node.
	 * @param node the name of the node
	 * @return whether the node is about to leave
	 */
	public boolean isRefused(NodeName node) {
		TrackedLease lease = leaseOf(node);
		return lease != null && lease.refused() != null;
	}

	/**
	 * Takes the next lease whose next step is to be chosen.
	 * @return a lease, or {@code null} if there is none
	 */
	public @Nullable TrackedLease nextAwake() {
		if (this.awake.isEmpty()) {
			return null;
		}
		TrackedLease next = this.awake.iterator().next();
		this.awake.remove(next);
		return next;
	}

	/**
	 * Something has happened to a lease.
	 * @param lease the lease
	 */
	public void wake(TrackedLease lease) {
		this.awake.add(lease);
	}

	/**
	 * A lease of which there is nothing to know is forgotten.
	 * @param lease the lease
	 */
	public void forget(TrackedLease lease) {
		if (lease.id() != null) {
			this.leases.remove(lease.id(), lease);
		}
		else {
			this.withoutLease.remove(lease);
		}
	}

	/**
	 * A request came.
	 * @param id the id of its lease
	 * @param request the request
	 */
	public void add(UUID id, PendingRequest<?> request) {
		TrackedLease lease = this.leases.computeIfAbsent(id, TrackedLease::new);
		if (request instanceof PendingRequest.Acquire acquire && this.released.isLate(acquire)) {
			releaseAgain(lease);
		}
		if (request instanceof PendingRequest.Acquire) {
			request.locks().forEach(this::listAgainIfHidden);
		}
		lease.add(request);
		wake(lease);
	}

	/**
	 * No event tells when a hidden node is gone. If it is named like a lease, ExpiryRules
	 * reads it once a second. That costs less than a list for each call.
	 */
	private void listAgainIfHidden(String lock) {
		LockQueue queue = this.queues.find(lock);
		if (queue != null && queue.holding()
			.stream()
			.limit(1)
			.anyMatch((node) -> node.isHidden() && node.name().lease() == null)) {
			this.queues = this.queues.with(queue.withNumbering(queue.numbering().listed(false)));
		}
	}

	/**
	 * Adds this replica's own release to a lease that was released before. A pending
	 * release of a client is no substitute: it may time out, be cancelled or be refused
	 * before it has deleted anything.
	 */
	private void releaseAgain(TrackedLease lease) {
		Claim claim = (lease.id() != null) ? this.released.find(lease.id()) : null;
		if (claim != null && lease.releases.stream().noneMatch((release) -> release.isAbandoned)) {
			PendingRequest.Release again = new PendingRequest.Release(claim);
			again.arrive(now(), Duration.ZERO);
			// No client waits for the answer, so the release has no deadline.
			again.abandon();
			lease.add(again);
		}
	}

	/**
	 * A client has released its lease, or has let it end.
	 * @param claim the claim to the lease
	 */
	public void released(Claim claim) {
		this.released.add(claim);
	}

	/**
	 * An operator ends a node that is no lease.
	 * @param key where it stands
	 * @param request the request
	 */
	public void add(NodeKey key, PendingRequest.End request) {
		TrackedLease lease = new TrackedLease(null);
		lease.nodes.add(key);
		lease.add(request);
		this.withoutLease.add(lease);
		wake(lease);
	}

	/**
	 * A request was answered, or its client has gone.
	 * @param lease its lease
	 * @param request the request
	 * @return whether it waited until now
	 */
	public boolean remove(TrackedLease lease, PendingRequest<?> request) {
		wake(lease);
		return lease.remove(request);
	}

	/**
	 * All leases, and the nodes without one that an operator ends.
	 * @return a copy
	 */
	public List<TrackedLease> all() {
		List<TrackedLease> all = new ArrayList<>(this.leases.values());
		all.addAll(this.withoutLease);
		return all;
	}

	/** The queues were read as a whole. */
	void replace(Queues queues) {
		this.queues = queues;
		for (TrackedLease lease : this.leases.values()) {
			if (lease.nodes.stream().anyMatch((key) -> queues.find(key) == null)) {
				lease.nodeGoneAt = now();
			}
			lease.nodes.clear();
		}
		queues.locks().values().forEach((queue) -> queue.line().values().forEach(this::join));
		all().forEach(this::wake);
	}

	/** The newest transaction that is known. */
	void setRevision(long revision) {
		this.queues = this.queues.at(revision);
	}

	/** The znode of a lock is gone. */
	void remove(String lock) {
		this.queues = this.queues.without(lock);
	}

	/** A node is new. */
	void add(QueueNode node) {
		add(node, null);
	}

	/**
	 * A node is new.
	 * @param numbering which numbers this replica has seen now, {@code null} for the same
	 */
	void add(QueueNode node, @Nullable Numbering numbering) {
		join(node);
		put(node, numbering);
	}

	private void join(QueueNode node) {
		UUID id = node.name().lease();
		if (id != null) {
			TrackedLease lease = this.leases.computeIfAbsent(id, TrackedLease::new);
			lease.nodes.add(node.key());
			releaseAgain(lease);
		}
	}

	/** A node is there, as it is known now. */
	void put(QueueNode node) {
		put(node, null);
	}

	private void put(QueueNode node, @Nullable Numbering numbering) {
		LockQueue known = this.queues.find(node.lock());
		LockQueue queue = (known != null) ? known : LockQueue.empty(node.lock(), QueueNode.UNKNOWN_CZXID, now());
		replaceAndWakeHolders(((numbering != null) ? queue.withNumbering(numbering) : queue).with(node, now()));
		wakeLeaseOf(node);
		this.changed.accept(node);
	}

	/** A reply that a lease waits for will wake it. Before that, it has no next step. */
	private void wakeLeaseOf(QueueNode node) {
		TrackedLease lease = leaseOf(node.name());
		if (lease != null && !lease.awaitsReply()) {
			wake(lease);
		}
	}

	/** Wakes the leases that come to hold the lock: their acquires may be answered. */
	void replaceAndWakeHolders(LockQueue queue) {
		LockQueue before = this.queues.find(queue.lock());
		this.queues = this.queues.with(queue);
		for (QueueNode holder : queue.newHolders(before)) {
			wakeLeaseOf(holder);
			this.changed.accept(holder);
		}
	}

	/**
	 * A node is surely gone: an event says so, or a reply.
	 * @param node the node
	 */
	void remove(QueueNode node) {
		LockQueue queue = this.queues.find(node.lock());
		QueueNode there = (queue != null) ? queue.find(node.name()) : null;
		if (queue == null || there == null || !there.isSame(node.czxid())) {
			return;
		}
		TrackedLease lease = leaseOf(node.name());
		if (lease != null) {
			lease.nodes.remove(node.key());
			lease.nodeGoneAt = now();
			wakeLeaseOf(node);
		}
		if (lease != null && lease.id() != null && there.data() != null && there.data().ends()) {
			String lock = (there.locks().size() == 1) ? there.lock() : null;
			released(new Claim(lock, lease.id(), there.principal(), there.principalType()));
			if (lease.nodes.stream().anyMatch((key) -> key.lock().equals(there.lock()))) {
				// An older call of the client has made another node before this end.
				releaseAgain(lease);
			}
		}
		this.changed.accept(there);
		LockQueue rest = queue.without(node.name(), now());
		// The client of a hidden node may have made another one in front of the others.
		replaceAndWakeHolders(there.isHidden() ? rest.withNumbering(rest.numbering().listed(false)) : rest);
	}

	/**
	 * The clients of nodes have released them, and the deletes are on their way. A queue
	 * of two kinds waits for the deletes: a replica up to 0.1.0-preview.3 that still sees
	 * such a node in front might move the next holder to the end.
	 * @param nodes the nodes
	 */
	public void handOver(Collection<QueueNode> nodes) {
		for (QueueNode node : nodes) {
			LockQueue queue = this.queues.find(node.lock());
			if (queue != null && !queue.isMixed() && queue.line().containsKey(node.name())) {
				this.changed.accept(node);
				replaceAndWakeHolders(queue.handedOver(node.name(), now()));
			}
		}
	}

	/** The deletes were lost or refused: the nodes count again. */
	void countAgain(Collection<QueueNode> nodes) {
		for (QueueNode node : nodes) {
			LockQueue queue = this.queues.find(node.lock());
			if (queue != null && queue.released().containsKey(node.name())) {
				replaceAndWakeHolders(queue.countingAgain(node.name(), now()));
				this.changed.accept(node);
			}
		}
	}

	/**
	 * Znodes were read: nodes, and the locks' own.
	 * @param nodes the nodes that were asked for
	 * @param locks the locks that were asked for
	 * @param read what was read, also missing ones
	 */
	public void takeZnodes(Collection<QueueNode> nodes, Collection<String> locks, List<StoredZnode> read) {
		Map<String, StoredZnode> found = new HashMap<>();
		read.forEach((znode) -> found.put(znode.path(), znode));
		for (QueueNode node : nodes) {
			StoredZnode znode = found.get(this.queues.path(node));
			QueueNode there = this.queues.find(node.key());
			if (znode != null && there != null && there.isSame(node.czxid())) {
				if (znode.isMissing() || !there.isSame(znode.czxid())) {
					remove(there);
				}
				else {
					put(there.withData(znode.czxid(), znode.version(), znode.isEphemeral(),
							LeaseData.parse(znode.data()), now()));
				}
			}
		}
		for (String lock : locks) {
			StoredZnode znode = found.get(this.queues.path(lock));
			if (znode != null) {
				takeLockConfig(lock, znode.isMissing() ? QueueNode.UNKNOWN_CZXID : znode.czxid(),
						LockConfig.parse(znode.data()));
			}
		}
	}

	/**
	 * The znode of a lock was read, or made.
	 * @param lock the name of the lock
	 * @param czxid the transaction that created the znode
	 * @param config what the znode declares
	 */
	public void takeLockConfig(String lock, long czxid, LockConfig config) {
		LockQueue queue = this.queues.find(lock);
		if (queue != null) {
			replaceAndWakeHolders(queue.withConfig(czxid, config, now()));
		}
	}

	/** The nodes of a lease as they are known now. */
	List<QueueNode> nodes(Collection<QueueNode> nodes) {
		List<QueueNode> there = new ArrayList<>();
		for (QueueNode node : nodes) {
			QueueNode now = this.queues.find(node.key());
			if (now != null && now.isSame(node.czxid())) {
				there.add(now);
			}
		}
		return there;
	}

}
