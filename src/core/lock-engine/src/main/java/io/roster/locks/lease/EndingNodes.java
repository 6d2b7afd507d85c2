package io.roster.locks.lease;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.QueueNode;

/**
 * Tracks the nodes that this replica is deleting because they have expired, or is ending
 * on an operator's request, and keeps them in their queues until the reply arrives.
 * <p>
 * The audit trail must show who ended a lease before it shows the next grant. Only the
 * reply reveals whether this replica ended the lease, and the reply arrives after the
 * delete event. All other nodes leave their queues when the event arrives. A node that
 * its client has released may stop counting even earlier: see
 * {@link ReplicaState#handOver}.
 * <p>
 * Confined to the serial executor.
 */
final class EndingNodes {

	private final ReplicaState state;

	private final Set<NodeKey> awaitingReply = new HashSet<>();

	/**
	 * The nodes whose delete event has arrived while the reply is still outstanding.
	 */
	private final Set<NodeKey> deletedBeforeReply = new HashSet<>();

	EndingNodes(ReplicaState state) {
		this.state = state;
	}

	/**
	 * Starts tracking the nodes of a step that is about to be sent, if the step is an
	 * expiry or an operator's request.
	 */
	void beforeSend(Step.StoreStep step) {
		nodesEndedBy(step).forEach((node) -> this.awaitingReply.add(node.key()));
	}

	/**
	 * Records the delete event of the given node if a reply for the node is outstanding.
	 * @return {@code true} if the node must stay in its queue until the reply arrives
	 */
	boolean retainUntilReply(QueueNode node) {
		boolean awaitsReply = this.awaitingReply.contains(node.key());
		if (awaitsReply) {
			this.deletedBeforeReply.add(node.key());
		}
		return awaitsReply;
	}

	/**
	 * Removes the retained nodes of a lock whose znode has been deleted. No grant can
	 * follow in that queue, so there is no need to wait for the reply.
	 */
	void onLockDeleted(String lock) {
		for (NodeKey key : List.copyOf(this.deletedBeforeReply)) {
			QueueNode node = this.state.queues().find(key);
			if (node != null && node.lock().equals(lock)) {
				this.deletedBeforeReply.remove(key);
				this.state.remove(node);
			}
		}
	}

	/**
	 * Stops tracking the nodes of a step. Must be called after the reply has arrived and
	 * the listeners have been notified.
	 * <p>
	 * Nodes whose delete event has arrived are removed from their queues, even if the
	 * step failed because another replica was faster. If the reply was lost, they remain
	 * until the resync.
	 */
	void afterReply(Step.StoreStep step, boolean isLost) {
		for (QueueNode node : nodesEndedBy(step)) {
			this.awaitingReply.remove(node.key());
			if (this.deletedBeforeReply.remove(node.key()) && !isLost) {
				this.state.remove(node);
			}
		}
	}

	private static List<QueueNode> nodesEndedBy(Step.StoreStep step) {
		if (step instanceof Step.EndByOperator end) {
			return end.nodes();
		}
		if (step instanceof Step.Delete delete && delete.reason() == Step.Reason.EXPIRED) {
			return delete.nodes();
		}
		return List.of();
	}

}
