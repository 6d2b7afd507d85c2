package io.roster.locks.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import io.roster.locks.AcquireResult;
import io.roster.locks.ClaimedTask;
import io.roster.locks.Lease;
import io.roster.locks.LockEvent;
import io.roster.locks.RenewResult;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import org.jspecify.annotations.Nullable;

/**
 * What listeners are told of what this replica has done for a lease.
 */
public final class LeaseEvents {

	private LeaseEvents() {
	}

	/**
	 * What an operator does to a lease, told once for all its nodes.
	 * @param end the step
	 * @param queues the queues, in which the nodes may still be
	 * @param now the time
	 * @param revision where the ensemble stands
	 * @return the event
	 */
	public static LockEvent of(Step.EndByOperator end, Queues queues, long now, long revision) {
		QueueNode node = end.nodes()
			.stream()
			.filter((each) -> each.lock().equals(end.request().lock))
			.findFirst()
			.orElse(end.nodes().get(0));
		LockQueue queue = queues.find(node.lock());
		// A replica that learns of a waiter first takes it for the holder until then.
		boolean waits = queue != null && queue.line().containsKey(node.name()) && !queue.holds(node.name());
		Long since = waits ? null : node.heldSince();
		return end.request().isForced ? ended(node, LockEvent.Cause.FORCED, since, end.request(), now, revision)
				: new LockEvent.Revoked(node.lock(), node.name().text(), String.valueOf(node.lease()), node.owner(),
						node.principal(), end.request().reason, end.request().by);
	}

	/**
	 * How a request was answered. Each grant is told once, for each lock.
	 * @param lease its lease
	 * @param request the request
	 * @param result the answer
	 * @param queues the queues
	 * @param now the time
	 * @return the events in order
	 */
	public static List<LockEvent> answered(TrackedLease lease, PendingRequest<?> request, Object result, Queues queues,
			long now) {
		if (request instanceof PendingRequest.Acquire acquire && result instanceof AcquireResult acquired) {
			if (addsOrReadsClaims(acquired)) {
				return List.of();
			}
			List<LockEvent> events = new ArrayList<>();
			if (acquired instanceof AcquireResult.Held held) {
				events.addAll(granted(lease, acquire, held.lease(), queues, now));
			}
			LockEvent.Outcome failure = request.future().isCancelled() ? LockEvent.Outcome.ABANDONED
					: LockEvent.Outcome.UNAVAILABLE;
			events.addAll(acquireEnded(request,
					request.future().isCompletedExceptionally() ? failure : acquired.outcome(), now));
			return events;
		}
		boolean isRefused = result instanceof RenewResult && !(result instanceof RenewResult.Renewed);
		String lock = request.locks().stream().findFirst().orElse("");
		return (isRefused && !lock.isEmpty()) ? List.of(new LockEvent.RenewalRefused(lock, String.valueOf(lease.id())))
				: List.of();
	}

	/** A client reads the claims of a task from the refusal of an exclusive request. */
	private static boolean addsOrReadsClaims(AcquireResult result) {
		if (result instanceof AcquireResult.Held held) {
			Lease lease = held.lease();
			return ClaimedTask.of(lease.lock(), lease.mode(), lease.owner()).isPresent();
		}
		if (result instanceof AcquireResult.Refused refused) {
			return refused.holders()
				.stream()
				.anyMatch((holder) -> ClaimedTask.of(holder.lock(), holder.mode(), holder.owner()).isPresent());
		}
		return false;
	}

	/**
	 * Nobody renews the claim of a task, so its end is neither an expiry nor the end of a
	 * hold.
	 */
	static boolean reportsEndOf(QueueNode node) {
		return ClaimedTask.of(node.lock(), node.mode(), node.owner()).isEmpty();
	}

	private static List<LockEvent> granted(TrackedLease lease, PendingRequest.Acquire request, Lease held,
			Queues queues, long now) {
		LeaseNodes nodes = LeaseNodes
			.of(lease.nodes.stream().map(queues::find).filter((node) -> node != null && node.lease() != null).toList())
			.get(0);
		if (lease.czxidOfToldGrant == nodes.czxid()) {
			return List.of();
		}
		lease.czxidOfToldGrant = nodes.czxid();
		Duration waited = Duration.ofNanos(Math.max(now - request.arrival(), nanosInQueue(nodes)));
		List<LockEvent> events = new ArrayList<>();
		for (QueueNode node : nodes.nodes()) {
			Lease its = new Lease(node.lock(), held.lease(), held.owner(), held.mode(), held.state(), 0,
					held.fencingToken(), held.ttl(), held.expiresInMs(), held.locks());
			events.add(new LockEvent.Granted(its, node.principal(), request.queued, waited, queues.revision()));
		}
		return events;
	}

	/**
	 * Returns how long a lease was queued before it held all its locks. A long wait
	 * consists of several calls, so the last call does not show it.
	 */
	private static long nanosInQueue(LeaseNodes nodes) {
		long longest = 0;
		for (QueueNode node : nodes.nodes()) {
			Long heldSince = node.heldSince();
			if (heldSince != null && node.isWaitMeasured()) {
				longest = Math.max(longest, heldSince - node.firstSeenAt());
			}
		}
		return longest;
	}

	/**
	 * How an acquire ended.
	 * @param request a request
	 * @param outcome how it ended
	 * @param now the time
	 * @return the event; none where the request is no acquire
	 */
	public static List<LockEvent> acquireEnded(PendingRequest<?> request, LockEvent.Outcome outcome, long now) {
		return (request instanceof PendingRequest.Acquire)
				? List.of(new LockEvent.Answered(request.locks().iterator().next(), outcome,
						Duration.ofNanos(now - request.arrival())))
				: List.of();
	}

	static LockEvent.Ended ended(QueueNode node, LockEvent.Cause cause, @Nullable Long since,
			PendingRequest.@Nullable End order, long now, long revision) {
		UUID lease = node.lease();
		return new LockEvent.Ended(node.lock(), node.name().text(), (lease != null) ? lease.toString() : null,
				node.owner(), node.principal(), cause, (since != null) ? Duration.ofNanos(now - since) : null,
				(order != null) ? order.reason : null, (order != null) ? order.by : null, revision);
	}

}
