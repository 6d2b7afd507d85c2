package io.roster.locks.lease;

import java.util.List;

import io.roster.locks.AcquireResult;
import io.roster.locks.LockKind;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.QueueNode;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the {@link LeaseProtocol} for nodes of another kind than their lock. The
 * clients of each kind of lock do not see the nodes of the others: Curator's mutex, write
 * lock and read lock are all granted at the same time in one queue.
 * <p>
 * A node is named before its place is known, so the node of a lease may turn out to be of
 * another kind. Its own acquire then moves it, or is refused. Until then it counts in the
 * queue like any other, and nobody is refused for its kind.
 */
final class KindRules {

	private KindRules() {
	}

	/**
	 * A lock has become another kind since the nodes were named. What was asked for can
	 * be had there too, at the end of the queue.
	 */
	static @Nullable Step recreateAsOtherKind(RuleInput input, LeaseNodes leaseNodes) {
		if (input.openAcquires().stream().noneMatch((request) -> request.hasWrittenTo(leaseNodes))) {
			return null;
		}
		for (QueueNode node : leaseNodes.nodes()) {
			LockKind wanted = input.queue(node).kindFor(node.mode());
			if (wanted.named() != node.name().kind() && wanted.has(node.mode())) {
				return new Step.Delete(leaseNodes.nodes(), input.lease().lastOwnWrite.version(), Step.Reason.MISPLACED,
						List.of());
			}
		}
		return null;
	}

	/** The lock lacks the mode, or a client of ZooKeeper uses it as another kind. */
	static @Nullable Step refuseWrongKind(RuleInput input, LeaseNodes leaseNodes) {
		return input.openAcquires().isEmpty() ? null : checkKinds(input, leaseNodes, input.openAcquires().get(0));
	}

	/**
	 * The refusal of a request, or the read that decides on it. A reader that may not
	 * delete its node waits behind the leases of an undeclared mutex: after a refusal,
	 * the node would get the lock for nobody.
	 */
	static @Nullable Step checkKinds(RuleInput input, LeaseNodes leaseNodes, PendingRequest.Acquire request) {
		for (QueueNode node : leaseNodes.nodes()) {
			LockQueue queue = input.queue(node);
			if (!queue.kind().has(node.mode()) && (queue.declared() != null || request.owns(leaseNodes))) {
				return new Step.Refuse(request, new AcquireResult.WrongKind(queue.kind()));
			}
			QueueNode other = queue.isMixed() ? olderOfOtherKind(queue, node) : null;
			if (other != null) {
				// Curator names its nodes like leases. Only a read tells them apart.
				return (other.lease() != null) ? input.read(List.of(other))
						: new Step.Refuse(request, new AcquireResult.WrongKind(other.name().kind()));
			}
		}
		return null;
	}

	/** Leaves out leases, and nodes that may be leases and cannot be read. */
	private static @Nullable QueueNode olderOfOtherKind(LockQueue queue, QueueNode node) {
		for (QueueNode other : queue.line().headMap(node.name()).values()) {
			boolean isLeftOut = other.type() == QueueNode.Type.LEASE || (other.isHidden() && other.lease() != null);
			if (other.name().kind() != node.name().kind() && !isLeftOut) {
				return other;
			}
		}
		return null;
	}

}
