package io.roster.locks.lease;

import java.util.List;

import io.roster.locks.AcquireResult;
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
 * another kind. Its own acquire then moves it, or is refused. Meanwhile it counts in the
 * queue like any other, and nobody is refused for its kind.
 */
final class KindRules {

	private KindRules() {
	}

	/**
	 * A lock has become another kind since the nodes were named. The request starts
	 * again: it joins the end of the queue, or learns that the declared kind lacks its
	 * mode.
	 */
	static @Nullable Step recreateAsOtherKind(RuleInput input, LeaseNodes leaseNodes) {
		for (PendingRequest.Acquire request : input.openAcquires()) {
			for (QueueNode node : leaseNodes.nodes()) {
				LockQueue queue = input.queue(node);
				if (!queue.fits(node) && request.hasWrittenTo(leaseNodes) && mustFit(queue, leaseNodes, request)) {
					return new Step.Delete(leaseNodes.nodes(), input.lease().lastOwnWrite.version(),
							Step.Reason.MISPLACED, List.of());
				}
			}
		}
		return null;
	}

	/**
	 * The kind of an undeclared lock changes with its first node. So a node keeps its
	 * place there once another call has written to it: that call may have seen a later
	 * kind, and have got the lock. It also keeps its place once it waits, or it could be
	 * moved again and again.
	 */
	private static boolean mustFit(LockQueue queue, LeaseNodes leaseNodes, PendingRequest.Acquire request) {
		return queue.declared() != null || (request.owns(leaseNodes) && !request.queued);
	}

	/** The lock lacks the mode, or a client of ZooKeeper uses it as another kind. */
	static @Nullable Step refuseWrongKind(RuleInput input, LeaseNodes leaseNodes) {
		return input.openAcquires().isEmpty() ? null : checkKinds(input, leaseNodes, input.openAcquires().get(0));
	}

	/** The refusal of a request, or the read that decides on it. */
	static @Nullable Step checkKinds(RuleInput input, LeaseNodes leaseNodes, PendingRequest.Acquire request) {
		for (QueueNode node : leaseNodes.nodes()) {
			LockQueue queue = input.queue(node);
			if (!queue.kind().has(node.mode()) && mustFit(queue, leaseNodes, request)) {
				return new Step.Refuse(request, new AcquireResult.WrongKind(queue.kind()));
			}
			if (queue.isMixed()) {
				for (QueueNode older : queue.line().headMap(node.name()).values()) {
					if (older.name().kind() != node.name().kind() && older.type() != QueueNode.Type.LEASE) {
						return readOrRefuse(older, request);
					}
				}
			}
		}
		return null;
	}

	/**
	 * Curator names its nodes like leases: only a read tells them apart. A node that is
	 * still hidden after the read is no lease.
	 */
	private static Step readOrRefuse(QueueNode older, PendingRequest.Acquire request) {
		if (older.lease() == null || (older.isHidden() && request.holdersRead)) {
			return new Step.Refuse(request, new AcquireResult.WrongKind(older.name().kind()));
		}
		return new Step.Read(List.of(older), List.of(), older.isHidden() ? request : null);
	}

}
