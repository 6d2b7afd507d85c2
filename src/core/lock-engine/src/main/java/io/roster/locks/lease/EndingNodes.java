package io.roster.locks.lease;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.QueueNode;

/**
 * The nodes that this replica deletes because they have expired, or ends for an operator.
 * The audit trail must show who has ended a lease before it shows the next grant. Only
 * the reply says whether that was this replica, and the reply comes after the event of
 * the delete. So these nodes count in their queues until the reply. Other nodes leave
 * their queues at the event. A node that its client has released may stop counting before
 * the event: see {@link ReplicaState#handOver}. Confined to the serial executor.
 */
final class EndingNodes {

	private final ReplicaState state;

	/** Those whose reply is on its way. */
	private final Set<NodeKey> unanswered = new HashSet<>();

	/** Those of them whose event has come. */
	private final Set<NodeKey> gone = new HashSet<>();

	EndingNodes(ReplicaState state) {
		this.state = state;
	}

	/** A step is about to be sent. */
	void sending(Step.StoreStep step) {
		endedBy(step).forEach((node) -> this.unanswered.add(node.key()));
	}

	/**
	 * An event says that a node is gone.
	 * @return whether the node stays in its queue until the reply comes
	 */
	boolean holdsBack(QueueNode node) {
		boolean isUnanswered = this.unanswered.contains(node.key());
		if (isUnanswered) {
			this.gone.add(node.key());
		}
		return isUnanswered;
	}

	/** The znode of a lock is gone, and with it all grants to come. */
	void deletedLock(String lock) {
		for (NodeKey key : List.copyOf(this.gone)) {
			QueueNode node = this.state.queues().find(key);
			if (node != null && node.lock().equals(lock)) {
				this.gone.remove(key);
				this.state.remove(node);
			}
		}
	}

	/**
	 * The reply to a step has come, and listeners were told. The nodes whose event has
	 * come leave their queues, also if the step has failed because another replica was
	 * first. If the reply is lost, they stay until the resync.
	 */
	void answered(Step.StoreStep step, boolean isLost) {
		for (QueueNode node : endedBy(step)) {
			this.unanswered.remove(node.key());
			if (this.gone.remove(node.key()) && !isLost) {
				this.state.remove(node);
			}
		}
	}

	private static List<QueueNode> endedBy(Step.StoreStep step) {
		if (step instanceof Step.EndByOperator end) {
			return end.nodes();
		}
		return (step instanceof Step.Delete delete && delete.reason() == Step.Reason.EXPIRED) ? delete.nodes()
				: List.of();
	}

}
