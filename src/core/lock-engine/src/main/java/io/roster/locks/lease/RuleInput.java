package io.roster.locks.lease;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

import io.roster.locks.Lease;
import io.roster.locks.LeaseState;
import io.roster.locks.lease.LeaseProtocol.Conditions;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.Durations;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import org.jspecify.annotations.Nullable;

/**
 * All that the next step for a lease is chosen by.
 *
 * @param lease what is known of the lease
 * @param queues the queues
 * @param conditions the time, the limits and whether the queues are in sync
 * @param nodes the nodes of the lease
 * @param nodesByTransaction the same nodes, by the transactions that created them, the
 * oldest first
 * @param openAcquires the acquires that are not refused
 */
record RuleInput(TrackedLease lease, Queues queues, Conditions conditions, List<QueueNode> nodes,
		List<LeaseNodes> nodesByTransaction, List<PendingRequest.Acquire> openAcquires) {

	static RuleInput of(TrackedLease lease, Queues queues, Conditions conditions) {
		List<QueueNode> nodes = new ArrayList<>(lease.nodes.size());
		for (NodeKey key : lease.nodes) {
			QueueNode node = queues.find(key);
			if (node != null && (node.lease() != null || lease.id() == null)) {
				nodes.add(node);
			}
		}
		List<PendingRequest.Acquire> openAcquires = new ArrayList<>(lease.acquires.size());
		for (PendingRequest.Acquire request : lease.acquires) {
			if (!request.isRefused()) {
				openAcquires.add(request);
			}
		}
		return new RuleInput(lease, queues, conditions, nodes, LeaseNodes.of(nodes), openAcquires);
	}

	/**
	 * The nodes that count for the lease, {@code null} if it stands in no queue. Younger
	 * ones exist for a moment when two replicas have created nodes for one lease.
	 */
	@Nullable LeaseNodes leaseNodes() {
		return this.nodesByTransaction.isEmpty() ? null : this.nodesByTransaction.get(0);
	}

	/**
	 * Whether all nodes hold their locks, and no declaration will move or refuse them.
	 */
	boolean holds(LeaseNodes nodes) {
		for (QueueNode node : nodes.nodes()) {
			LockQueue queue = queue(node);
			if (!queue.holds(node.name()) || (queue.declared() != null && !queue.fits(node))) {
				return false;
			}
		}
		return nodes.isComplete();
	}

	List<QueueNode> blocked(LeaseNodes nodes) {
		return nodes.nodes().stream().filter((node) -> !this.queues.holds(node)).toList();
	}

	LockQueue queue(QueueNode node) {
		return Objects.requireNonNull(this.queues.find(node.lock()));
	}

	/**
	 * Those of the locks whose znodes this replica has never read, or not since somebody
	 * has written to them.
	 */
	List<String> outdatedLocks(Collection<String> locks) {
		List<String> outdated = new ArrayList<>(0);
		for (String lock : locks) {
			LockQueue queue = this.queues.find(lock);
			if (queue != null && !queue.isConfigCurrent()) {
				outdated.add(lock);
			}
		}
		return outdated;
	}

	/** Whether a part of the TTL in this replica's last write has passed since a time. */
	boolean hasElapsed(long since, double ofTtl) {
		return this.conditions.time() - since >= this.lease.lastOwnWrite.ttlNanos() * ofTtl;
	}

	/**
	 * The next look for hidden nodes, {@code null} if all queues of the lease are known.
	 */
	Step.@Nullable ListNames listNames(LeaseNodes nodes) {
		for (QueueNode node : nodes.nodes()) {
			if (!queue(node).numbering().isComplete()) {
				return new Step.ListNames(node.lock());
			}
		}
		return null;
	}

	Step.Sync sync() {
		return new Step.Sync(this.lease.requests(), TrackedLease.NEVER);
	}

	Step.Read read(List<QueueNode> nodes) {
		return new Step.Read(nodes, List.of(), null);
	}

	/** Whether a request is open for which this replica has not written to the nodes. */
	boolean isWriteMissing(List<? extends PendingRequest<?>> requests, LeaseNodes nodes) {
		for (PendingRequest<?> request : requests) {
			if (!request.hasWrittenTo(nodes)) {
				return true;
			}
		}
		return false;
	}

	/** What a holder is told; what is left of the TTL counts from a time. */
	Lease held(LeaseNodes nodes, long since) {
		return heldWith(this.conditions.tokens().of(nodes.first()), nodes, since);
	}

	/**
	 * The same for a holder who shows its token, and keeps it although the floor rises.
	 */
	Lease heldWith(long token, LeaseNodes nodes, long since) {
		return lease(nodes, token, rest(nodes, since));
	}

	/** What a waiting client is told. */
	Lease waiting(LeaseNodes nodes, long since) {
		return lease(nodes, null, rest(nodes, since));
	}

	/**
	 * What an onlooker is told. A holder may only use what is left of the TTL of its last
	 * call at this replica, if there was one. The node of a waiter is kept for a TTL
	 * after the last write, whoever made that.
	 */
	Lease found(LeaseNodes nodes) {
		if (!holds(nodes)) {
			return waiting(nodes, nodes.first().ttlStart());
		}
		long token = this.conditions.tokens().of(nodes.first());
		TrackedLease.OwnWrite write = this.lease.lastOwnWrite;
		if (write.czxid() != nodes.czxid()) {
			return lease(nodes, token, 0);
		}
		long ttl = Math.min(write.ttlNanos(), nodes.data().ttlNanos());
		return lease(nodes, token, Durations.restMillis(ttl - (this.conditions.time() - write.arrival())));
	}

	private long rest(LeaseNodes nodes, long since) {
		return Durations.restMillis(nodes.data().ttlNanos() - (this.conditions.time() - since));
	}

	/** A lease with a token is held, and a lease without a token waits. */
	private Lease lease(LeaseNodes nodes, @Nullable Long token, long expiresInMs) {
		QueueNode first = nodes.first();
		LeaseData data = nodes.data();
		LeaseState state = (token != null) ? LeaseState.HELD : LeaseState.WAITING;
		int position = (token != null) ? 0 : queue(first).position(first.name());
		return new Lease(first.lock(), String.valueOf(first.lease()), data.owner(), data.mode(), state, position,
				Objects.toString(token, null), Durations.text(data.ttl()), expiresInMs, first.locks());
	}

}
