package io.roster.locks.lease;

import io.roster.locks.AcquireResult;
import io.roster.locks.RenewResult;
import io.roster.locks.lease.LeaseProtocol.Conditions;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.Queues;

/** The rule that a refused call changes nothing. */
public final class Refusals {

	private Refusals() {
	}

	/**
	 * Whether a step refuses a call although the nodes of the lease keep a write for that
	 * call. An acquire that has waited may learn that another call has ended its lease.
	 * @param step the next step
	 * @param lease its lease
	 * @param queues the queues
	 * @param now the conditions
	 * @return whether the step breaks the rule
	 */
	public static boolean leavesAChange(Step step, TrackedLease lease, Queues queues, Conditions now) {
		if (!(step instanceof Step.Answer<?> answer) || isAccepted(answer.result())) {
			return false;
		}
		PendingRequest<?> request = answer.request();
		LeaseNodes nodes = RuleInput.of(lease, queues, now).leaseNodes();
		if (nodes == null || request.isAbandoned || !request.hasWrittenTo(nodes)) {
			return false;
		}
		boolean hasEnded = nodes.data().ends() || nodes.data().revoked() != null;
		return !(request instanceof PendingRequest.Acquire && hasEnded);
	}

	private static boolean isAccepted(Object result) {
		return result instanceof RenewResult.Renewed || result instanceof AcquireResult.Held
				|| result instanceof AcquireResult.Waiting;
	}

}
