package io.roster.locks.lease;

import java.util.ArrayList;
import java.util.List;

import io.roster.locks.AcquireResult;
import io.roster.locks.FindResult;
import io.roster.locks.RenewResult;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.LeaseData;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the {@link LeaseProtocol} for those who keep a lease, or look at it.
 */
final class RenewalRules {

	private RenewalRules() {
	}

	/**
	 * The lease has no nodes, and its requests create none. After a sync, they are
	 * answered that the lease is gone.
	 */
	static @Nullable Step answerAbsent(RuleInput input) {
		if (input.leaseNodes() != null || !input.lease().hasRequests()) {
			return null;
		}
		PendingRequest<?> request = input.lease().requests().get(0);
		return request.isSynced ? Step.Answer.ended(request) : input.sync();
	}

	/**
	 * A request without a token learns who holds the lock, so that the names of all nodes
	 * must be known. A holder who shows its token knows it.
	 */
	static @Nullable Step listNames(RuleInput input, LeaseNodes leaseNodes) {
		boolean isAsked = !input.lease().finds.isEmpty();
		for (PendingRequest.Renew request : input.lease().renewals) {
			isAsked |= request.token == null;
		}
		return isAsked ? input.listNames(leaseNodes) : null;
	}

	/** Answers a request that only looks at the lease. */
	static @Nullable Step find(RuleInput input, LeaseNodes leaseNodes) {
		if (input.lease().finds.isEmpty()) {
			return null;
		}
		PendingRequest.Find request = input.lease().finds.get(0);
		if (!request.isSynced) {
			return input.sync();
		}
		if (!leaseNodes.isComplete()) {
			return Step.Answer.ended(request);
		}
		return leaseNodes.first().isDataCurrent()
				? new Step.Answer<>(request, new FindResult.Found(input.found(leaseNodes)))
				: input.read(List.of(leaseNodes.first()));
	}

	/**
	 * A refused call changes nothing, so this comes before any write. A token of other
	 * nodes is refused after a sync: this replica may not have seen those nodes yet.
	 */
	static @Nullable Step refuseOtherTokenOrMode(RuleInput input, LeaseNodes leaseNodes) {
		for (PendingRequest.Renew request : input.lease().renewals) {
			Long token = request.token;
			if (token != null && !input.conditions().tokens().isOf(token, leaseNodes.czxid())) {
				return request.isSynced ? Step.Answer.ended(request) : input.sync();
			}
			if (request.asksForOtherMode(leaseNodes.data())) {
				// AcquireResult.of turns a lease of another mode into the refusal.
				return renewed(request, input, leaseNodes);
			}
		}
		return null;
	}

	/**
	 * Renews the lease for each new call that keeps or acquires it. No such call is
	 * answered with the lease before a write that was made for this call.
	 */
	static @Nullable Step renew(RuleInput input, LeaseNodes leaseNodes) {
		boolean isWanted = input.isWriteMissing(input.lease().renewals, leaseNodes)
				|| input.isWriteMissing(input.openAcquires(), leaseNodes);
		return isWanted ? stepToRenew(input, leaseNodes) : null;
	}

	/**
	 * Renews the lease, for all who ask for that: writes to its first node. An acquire
	 * may change its data. If somebody else has written to the node, this reads it first.
	 * If the lease is revoked, or its client has let it end, this answers a request.
	 */
	static Step stepToRenew(RuleInput input, LeaseNodes nodes) {
		List<PendingRequest.Acquire> acquires = input.openAcquires();
		List<PendingRequest.Renew> renewals = input.lease().renewals;
		if (!nodes.first().isDataCurrent()) {
			return input.read(List.of(nodes.first()));
		}
		LeaseData data = nodes.data();
		if (data.revoked() != null) {
			return renewals.isEmpty() ? new Step.Answer<>(acquires.get(0), new AcquireResult.Revoked(data.revoked()))
					: new Step.Answer<>(renewals.get(0), new RenewResult.Revoked(data.revoked()));
		}
		if (data.ends()) {
			return renewals.isEmpty() ? Step.Answer.ended(acquires.get(0)) : Step.Answer.ended(renewals.get(0));
		}
		List<PendingRequest<?>> requests = new ArrayList<>(acquires);
		requests.addAll(renewals);
		for (PendingRequest.Acquire request : acquires) {
			data = LeaseData.of(request.request()).mergedInto(data);
		}
		for (PendingRequest.Renew request : renewals) {
			data = request.mergedInto(data);
		}
		return new Step.Renew(nodes.first(), data, requests);
	}

	/**
	 * Answers a renewal as soon as its write is confirmed. A later call may find that
	 * this write has ended the lease.
	 */
	static @Nullable Step answerRenewed(RuleInput input, LeaseNodes leaseNodes) {
		for (PendingRequest.Renew request : input.lease().renewals) {
			if (request.hasWrittenTo(leaseNodes)) {
				return renewed(request, input, leaseNodes);
			}
		}
		return null;
	}

	/**
	 * A renewal with the holder's token is held wherever the lease stands: this replica
	 * may still see a released node in front.
	 */
	private static Step renewed(PendingRequest.Renew request, RuleInput input, LeaseNodes leaseNodes) {
		Long token = request.token;
		if (token != null) {
			return new Step.Answer<>(request,
					new RenewResult.Renewed(input.heldWith(token, leaseNodes, request.arrival())));
		}
		return new Step.Answer<>(request, new RenewResult.Renewed(input.holds(leaseNodes)
				? input.held(leaseNodes, request.arrival()) : input.waiting(leaseNodes, request.arrival())));
	}

}
