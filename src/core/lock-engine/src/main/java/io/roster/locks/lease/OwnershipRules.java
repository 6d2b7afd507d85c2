package io.roster.locks.lease;

import java.util.List;
import java.util.UUID;

import io.roster.locks.Claim;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.store.StoreRequest;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the {@link LeaseProtocol} that make sure which nodes are those of a lease,
 * and that the lease belongs to who asks. They apply to nodes that were made by another
 * replica, or for another client.
 */
final class OwnershipRules {

	private OwnershipRules() {
	}

	/**
	 * The oldest nodes win everywhere. Whoever went on with younger ones, when the older
	 * were gone, has written to them: then they stay.
	 */
	static @Nullable Step deleteYounger(RuleInput input) {
		for (int i = 1; i < input.nodesByTransaction().size(); i++) {
			LeaseNodes younger = input.nodesByTransaction().get(i);
			if (younger.czxid() == input.lease().czxidMadeHere) {
				return new Step.Delete(younger.nodes(), StoreRequest.NEVER_WRITTEN, Step.Reason.YOUNGER, List.of());
			}
		}
		return null;
	}

	/**
	 * First know whose a node is, and of which locks: it may be a session's that is named
	 * like a lease. Only the oldest node matters for a lease of one lock.
	 */
	static @Nullable Step readOwner(RuleInput input, LeaseNodes leaseNodes) {
		if (!input.lease().hasRequests()) {
			return null;
		}
		if (input.lease().isInDoubt) {
			return input.read(input.nodes());
		}
		if (leaseNodes.isRead() && leaseNodes.first().locks().size() == 1) {
			return null;
		}
		List<QueueNode> unread = input.nodes().stream().filter((node) -> node.type() == QueueNode.Type.UNREAD).toList();
		return unread.isEmpty() ? null : input.read(unread);
	}

	/** An id is for one acquisition. */
	static @Nullable Step refuseOtherLocks(RuleInput input, LeaseNodes leaseNodes) {
		for (PendingRequest<?> request : input.lease().requests()) {
			if (!request.locks().isEmpty() && !leaseNodes.areIn(request.locks())) {
				boolean isRefused = request instanceof PendingRequest.Acquire || leaseNodes.locks().size() > 1;
				if (!request.isSynced) {
					return input.sync();
				}
				return isRefused ? new Step.Fail(request, otherLocks(input.lease().id(), leaseNodes))
						: Step.Answer.ended(request);
			}
		}
		return null;
	}

	private static InvalidLockRequestException otherLocks(@Nullable UUID id, LeaseNodes nodes) {
		return new InvalidLockRequestException("lease",
				"a lease is for one acquisition, and its id is in use: lease %s is one of %s. ".formatted(id,
						nodes.first().locks()) + "A lease of several locks is found at /multi-locks");
	}

	/**
	 * Strangers learn that a lease is not theirs, and no more. What they had given up
	 * before was theirs.
	 */
	static @Nullable Step refuseStrangers(RuleInput input, LeaseNodes leaseNodes) {
		if (leaseNodes.first().principal() != null) {
			for (PendingRequest<?> request : input.lease().requests()) {
				if (!(request instanceof PendingRequest.End)
						&& (Claim.isStranger(leaseNodes.first().principal(), request.principal)
								|| Claim.isStranger(leaseNodes.first().principalType(), request.principalType))) {
					return Step.Answer.notYours(request);
				}
			}
		}
		return null;
	}

	/**
	 * Either the queues stand amid the events of the nodes' transaction: then a look
	 * shows the others. Or somebody took one away who knows nothing of the others: then
	 * there is no such lease any more.
	 */
	static @Nullable Step deleteIncomplete(RuleInput input, LeaseNodes leaseNodes) {
		if (leaseNodes.isComplete() || !input.lease().hasRequests()) {
			return null;
		}
		return (input.lease().czxidSynced != leaseNodes.czxid())
				? new Step.Sync(input.lease().requests(), leaseNodes.czxid())
				: new Step.Delete(leaseNodes.nodes(), StoreRequest.ANY, Step.Reason.INCOMPLETE, List.of());
	}

}
