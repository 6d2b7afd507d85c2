package io.roster.locks.lease;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.locks.AcquireResult;
import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.NodeName;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.QueueViews;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the {@link LeaseProtocol} for those who take locks, in their order there.
 */
final class AcquireRules {

	/** When nodes may have expired elsewhere: the clocks of two machines differ. */
	private static final double PERHAPS_EXPIRED = 0.9;

	/**
	 * The part of the TTL after which this replica renews the lease of a waiting call.
	 */
	private static final double RENEW_FRACTION = 1.0 / 3;

	/**
	 * How long a request that does not want to wait may wait for the deletes after other
	 * refusals, in nanoseconds.
	 */
	static final long MOST_FOR_DELETES = 1_000_000_000;

	private AcquireRules() {
	}

	/** A lease keeps its mode. */
	static @Nullable Step refuseOtherMode(RuleInput input, LeaseNodes leaseNodes) {
		for (PendingRequest.Acquire request : input.openAcquires()) {
			if (request.request().mode() != leaseNodes.data().mode()) {
				return new Step.Answer<>(request, new AcquireResult.OtherMode(leaseNodes.data().mode()));
			}
		}
		return null;
	}

	/**
	 * Answers a refused request when it has no nodes to delete any more. If nodes stay
	 * that another call of the client has written to, the client still waits in them.
	 */
	static @Nullable Step answerRefused(RuleInput input) {
		TrackedLease lease = input.lease();
		LeaseNodes leaseNodes = input.leaseNodes();
		for (PendingRequest.Acquire request : lease.acquires) {
			if (!request.isRefused()) {
				continue;
			}
			if (leaseNodes == null) {
				return Step.Answer.ended(request);
			}
			boolean isDeleted = request.owns(leaseNodes) && request.equals(lease.refused());
			if (lease.releases.isEmpty() && !isDeleted) {
				boolean mayWait = request.decided instanceof AcquireResult.Refused
						|| (request.decided instanceof AcquireResult.WrongKind
								&& !(KindRules.checkKinds(input, leaseNodes, request) instanceof Step.Refuse));
				return mayWait ? stillWaiting(request, input, leaseNodes) : Step.Answer.ended(request);
			}
		}
		return null;
	}

	private static Step stillWaiting(PendingRequest.Acquire request, RuleInput input, LeaseNodes nodes) {
		return new Step.Answer<>(request,
				new AcquireResult.Waiting(input.waiting(nodes, input.lease().lastOwnWrite.sentAt())));
	}

	/**
	 * A refused request deletes only nodes that no other call has written to. The client
	 * may have made a later call, here or at another replica, and hold the lock.
	 */
	static @Nullable Step deleteRefused(RuleInput input, LeaseNodes leaseNodes) {
		PendingRequest.Acquire request = input.lease().refused();
		return (request != null)
				? new Step.Delete(leaseNodes.nodes(), request.ownVersion, Step.Reason.REFUSED, List.of()) : null;
	}

	/**
	 * A request needs the kinds of its locks, unless a token shows that the lease was
	 * granted. Then it needs the number of permits, if the lease would wait with one
	 * permit.
	 */
	static @Nullable Step readLocks(RuleInput input) {
		TrackedLease lease = input.lease();
		LeaseNodes leaseNodes = input.leaseNodes();
		List<PendingRequest.Acquire> acquires = input.openAcquires();
		boolean isAsked = !lease.renewals.isEmpty() || !lease.finds.isEmpty();
		List<String> outdated = List.of();
		if (!acquires.isEmpty()) {
			outdated = input.outdatedLocks(acquires.get(0).locks());
		}
		else if (isAsked && leaseNodes != null && (!input.holds(leaseNodes) || !lease.finds.isEmpty()
				|| lease.renewals.stream().anyMatch((renewal) -> renewal.token == null))) {
			outdated = input.outdatedLocks(leaseNodes.locks());
		}
		return outdated.isEmpty() ? null : new Step.Read(List.of(), outdated, null);
	}

	/**
	 * Somebody has released or removed the nodes on purpose, if they cannot have expired:
	 * they are never created again. If an older call of the client has made nodes later,
	 * they are no place for this request.
	 */
	static @Nullable Step answerRemoved(RuleInput input) {
		LeaseNodes leaseNodes = input.leaseNodes();
		if (!input.hasElapsed(input.lease().lastOwnWrite.sentAt(), PERHAPS_EXPIRED)) {
			for (PendingRequest.Acquire request : input.openAcquires()) {
				if (request.hasWritten() && (leaseNodes == null || request.hasWrittenBefore(leaseNodes))) {
					return Step.Answer.ended(request);
				}
			}
		}
		return null;
	}

	/**
	 * Creates nodes in all locks, for one request and its like. What breaks a limit, or
	 * asks for a mode that a lock does not have, is refused before anything is written.
	 */
	static @Nullable Step create(RuleInput input) {
		List<PendingRequest.Acquire> acquires = input.openAcquires();
		if (input.leaseNodes() != null || acquires.isEmpty()) {
			return null;
		}
		PendingRequest.Acquire first = acquires.get(0);
		Mode mode = first.request().mode();
		Map<String, String> prefixes = new LinkedHashMap<>();
		for (String lock : first.locks()) {
			LockQueue queue = input.queues().find(lock);
			AcquireResult limit = input.conditions().quota().refusal(input.queues(), lock, first.principal);
			LockKind kind = (queue != null) ? queue.kindFor(mode) : LockKind.of(mode);
			if (limit != null) {
				return new Step.Answer<>(first, limit);
			}
			if (!kind.has(mode)) {
				return first.isSynced ? new Step.Answer<>(first, new AcquireResult.WrongKind(kind)) : input.sync();
			}
			if (first.isOnlyIfFree && queue != null && !queue.isFree(mode)) {
				return new Step.Answer<>(first, new AcquireResult.Refused(List.of(), 0));
			}
			prefixes.put(lock, NodeName.prefix(Objects.requireNonNull(input.lease().id()), kind, mode));
		}
		List<PendingRequest.Acquire> like = acquires.stream().filter((other) -> isLike(first, other)).toList();
		LeaseData data = LeaseData.of(first.request());
		for (PendingRequest.Acquire request : like) {
			data = LeaseData.of(request.request()).mergedInto(data);
		}
		return new Step.Create(like, data, prefixes);
	}

	private static boolean isLike(PendingRequest.Acquire one, PendingRequest.Acquire other) {
		return Objects.equals(one.principal, other.principal) && Objects.equals(one.principalType, other.principalType)
				&& one.locks().equals(other.locks()) && one.request().mode() == other.request().mode();
	}

	/** A revoked lease is not granted any more. */
	static @Nullable Step answerRevoked(RuleInput input, LeaseNodes leaseNodes) {
		List<PendingRequest.Acquire> acquires = input.openAcquires();
		String reason = acquires.isEmpty() ? null : leaseNodes.data().revoked();
		return (reason != null) ? new Step.Answer<>(acquires.get(0), new AcquireResult.Revoked(reason)) : null;
	}

	/**
	 * Nobody holds a lock, or is told who does, before this replica knows the names of
	 * all nodes in the queue.
	 */
	static @Nullable Step listNames(RuleInput input, LeaseNodes leaseNodes) {
		return input.openAcquires().isEmpty() ? null : input.listNames(leaseNodes);
	}

	/**
	 * If the nodes hold their locks, answers the request: the lease is held. Before this,
	 * {@code create} or {@code renew} has written to the nodes for the request. Usually
	 * that was the last write, and not long ago. If the version of the first node is not
	 * known, this rule reads the node. In two cases it renews the lease once more before
	 * the answer:
	 * <ul>
	 * <li>Another replica was the last to write. That replica may have refused the same
	 * lease, and be about to delete the node at the version that it has written.
	 * <li>The last write is a third of the TTL ago or more, for example because this
	 * replica was suspended or disconnected. The client might get a lease that is about
	 * to expire.
	 * </ul>
	 * A replica that lags grants late, never wrongly: once its queues show a node,
	 * nothing new can come in front of that node.
	 */
	static @Nullable Step grant(RuleInput input, LeaseNodes leaseNodes) {
		List<PendingRequest.Acquire> acquires = input.openAcquires();
		if (acquires.isEmpty() || !input.holds(leaseNodes)) {
			return null;
		}
		TrackedLease lease = input.lease();
		if (leaseNodes.first().version() != lease.lastOwnWrite.version()
				|| input.hasElapsed(lease.lastOwnWrite.repliedAt(), RENEW_FRACTION)) {
			return RenewalRules.stepToRenew(input, leaseNodes);
		}
		PendingRequest.Acquire request = acquires.get(0);
		// The client counts the TTL from when it sent this call. If it has waited for
		// longer, expiresInMs is 0: then it must renew the lease before it uses the lock.
		return new Step.Answer<>(request, new AcquireResult.Held(input.held(leaseNodes, request.arrival())));
	}

	/**
	 * A request that does not wait gets the holders of the locks. If only refused
	 * requests stand in front, the request waits for a moment until their nodes are
	 * deleted. If an earlier call has nodes in the queues, the request is not refused: it
	 * may not delete them, and {@code endWait} answers that the lease still waits.
	 */
	static @Nullable Step refuseToWait(RuleInput input, LeaseNodes leaseNodes) {
		PendingRequest.Acquire request = null;
		for (PendingRequest.Acquire acquire : input.openAcquires()) {
			request = (request == null && acquire.request().maxWait().isZero()) ? acquire : request;
		}
		if (request == null) {
			return null;
		}
		long end = request.arrival() + MOST_FOR_DELETES;
		List<QueueNode> holders = new ArrayList<>();
		int count = 0;
		for (QueueNode node : input.blocked(leaseNodes)) {
			LockQueue queue = input.conditions().isPast(end) ? input.queue(node) : withoutRefused(input, node);
			if (!queue.holds(node.name())) {
				count += queue.holding().size();
				queue.holding()
					.stream()
					.limit(AcquireResult.Refused.MOST_HOLDERS - holders.size())
					.forEach(holders::add);
			}
		}
		if (count == 0) {
			return LeaseProtocol.sleepUntil(end, input);
		}
		if (!request.owns(leaseNodes)) {
			return null;
		}
		List<QueueNode> outdated = holders.stream().filter((node) -> !node.isDataCurrent()).toList();
		if (!request.holdersRead && !outdated.isEmpty()) {
			return new Step.Read(outdated, List.of(), request);
		}
		QueueViews views = new QueueViews(input.queues(), input.conditions().tokens(), input.conditions().time());
		return new Step.Refuse(request, new AcquireResult.Refused(views.places(holders), count));
	}

	/**
	 * The queue of a node without the refused holders. If the node could share the lock
	 * with the holders, also without the refused waiters directly behind them.
	 */
	private static LockQueue withoutRefused(RuleInput input, QueueNode node) {
		LockQueue queue = input.queue(node);
		for (NodeName other : queue.line().headMap(node.name()).keySet()) {
			boolean isInTheWay = queue.holds(other) || (node.name().shared() && queue.line().firstKey().shared());
			if (isInTheWay && input.conditions().isRefused().test(other)) {
				queue = queue.without(other, input.conditions().time());
			}
			else if (!queue.holds(other)) {
				break;
			}
		}
		return queue;
	}

	/**
	 * An acquire begins to wait behind others. If it is to be refused in a deadlock, the
	 * queues are searched for one then, and again after a resync if the connection was
	 * lost meanwhile. This comes after the create: if two requests close a cycle
	 * together, one of them sees it.
	 */
	static @Nullable Step beginWait(RuleInput input, LeaseNodes leaseNodes) {
		for (PendingRequest.Acquire request : input.openAcquires()) {
			if (request.cycle != null) {
				return new Step.Refuse(request, new AcquireResult.Deadlocked(request.cycle));
			}
			if (!request.isSearched && request.waitBegunAtResync != input.conditions().resyncs()
					&& !input.conditions().isPast(request.waitEnd())) {
				return new Step.BeginWait(request, input.blocked(leaseNodes));
			}
		}
		return null;
	}

	/**
	 * When the wait is over: writes once more, to keep the nodes for a TTL from now, and
	 * then answers that the lease still waits.
	 */
	static @Nullable Step endWait(RuleInput input, LeaseNodes leaseNodes) {
		for (PendingRequest.Acquire request : input.openAcquires()) {
			if (input.conditions().isPast(request.waitEnd())) {
				return (input.lease().lastOwnWrite.sentAt() - request.waitEnd() >= 0)
						? stillWaiting(request, input, leaseNodes) : RenewalRules.stepToRenew(input, leaseNodes);
			}
		}
		return null;
	}

	/** The nodes of a lease do not expire while its acquire waits at this replica. */
	static @Nullable Step keepWaiting(RuleInput input, LeaseNodes leaseNodes) {
		return (!input.openAcquires().isEmpty()
				&& input.hasElapsed(input.lease().lastOwnWrite.sentAt(), RENEW_FRACTION))
						? RenewalRules.stepToRenew(input, leaseNodes) : null;
	}

	/** When {@code endWait} and {@code keepWaiting} may apply next. */
	static @Nullable Long nextTime(RuleInput input) {
		if (input.openAcquires().isEmpty()) {
			return null;
		}
		TrackedLease.OwnWrite write = input.lease().lastOwnWrite;
		Long first = write.sentAt() + (long) (write.ttlNanos() * RENEW_FRACTION);
		for (PendingRequest.Acquire request : input.openAcquires()) {
			first = LeaseProtocol.first(first, request.waitEnd());
		}
		return first;
	}

}
