package io.roster.locks.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

import io.roster.locks.AcquireResult;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.queue.FencingTokenCalculator;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.QueueNodeName;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.StoreRequest;
import io.roster.locks.store.StoreRequest.Change;
import io.roster.locks.store.StoreRequest.NewNode;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next {@link Step} for a lease. This is the only place where that decision
 * is made. The protocol only reads its input, and has no side effects.
 * <p>
 * The rules are tried in order, and the first one that applies wins. After each step the
 * next one is chosen immediately, until the result is {@link Step.Sleep}. The lease then
 * sleeps until a request, an event, a reply or a timer wakes it. After a request to the
 * ensemble, the lease sleeps until the reply arrives.
 * <p>
 * The typical sequences of rules are:
 * <ul>
 * <li>An acquire of a free lock: create, grant.
 * <li>An acquire that waits: create, beginWait, keepWaiting (repeatedly), and then grant
 * or endWait.
 * <li>The same acquire, repeated after endWait: renew, and then grant, or beginWait and
 * so on. The Java client waits in this way, with a series of short calls.
 * <li>An acquire of a held lock that does not want to wait: create, refuseToWait,
 * deleteRefused, answerRefused.
 * <li>A renewal: renew, answerRenewed.
 * <li>A release: release, answerRelease. A node that appears later is released again: see
 * {@link ReleasedLeases}.
 * <li>A lease that is not renewed: readOutdated, expire.
 * </ul>
 * An acquire begins with readLocks if a lock has a znode that this replica has neither
 * read nor created, or that may have been written since. The same applies to a find, a
 * renewal without a token, and the renewal of a lease that appears to be waiting. If
 * nodes may be hidden from this replica, listNames precedes any answer that reports who
 * holds the lock.
 * <p>
 * The rules in {@code OwnershipRules} and {@code KindRules} take no part in these
 * sequences. They apply to nodes that were created by others, or that have become
 * invalid. Nor does renew apply to the requests of a create, because this replica has
 * just written for them.
 * <p>
 * When a node is deleted, {@link ReplicaState} makes the next node a holder and wakes its
 * lease. If an acquire of that lease is waiting at this replica, grant answers it.
 * Otherwise the client learns of the grant on its next call.
 */
public final class LeaseProtocol {

	/**
	 * The rules, in the order in which they are tried. These orders are essential:
	 * <ul>
	 * <li>failTimedOut is first, so that a lost reply cannot delay a request without a
	 * limit. awaitReplyOrResync is second, because every later rule assumes that no store
	 * request is in flight.
	 * <li>readOwner precedes the rules that compare a request with the lease.
	 * refuseOtherPrincipals precedes release and renew, so that nobody ends or extends
	 * the lease of another principal. Only endForOperator may.
	 * <li>release precedes renew and grant, so that a lease with a pending release is not
	 * granted.
	 * <li>answerRemoved precedes create, which would bring a removed lease back. create
	 * precedes answerAbsent, which would answer an acquire as gone.
	 * <li>awaitOtherReplicas, listNames and readOtherKinds precede the answers that
	 * report a holder or its token.
	 * <li>refuseOtherTokenOrMode precedes renew, because a refused call changes nothing.
	 * renew precedes grant, because a holder counts its time from its own call.
	 * <li>deleteIncomplete, answerRevoked, refuseUnsafeQueue and refuseWrongKind precede
	 * grant, because each finds a reason why the first place is not enough.
	 * <li>grant precedes refuseToWait and endWait, so that a call without time to wait
	 * still gets a free lock.
	 * <li>expire is last, so that a pending renewal is written first.
	 * </ul>
	 */
	// @formatter:off
	private static final List<Function<RuleInput, @Nullable Step>> RULES = List.of(
			// One store request at a time
			LeaseProtocol::failTimedOut,
			LeaseProtocol::awaitReplyOrResync,
			// Ownership of the lease
			OwnershipRules::deleteYounger,
			withNodes(OwnershipRules::readOwner),
			ReleaseRules::endForOperator,
			withNodes(OwnershipRules::refuseOtherLocks),
			withNodes(OwnershipRules::refuseOtherPrincipals),
			withNodes(AcquireRules::refuseOtherMode),
			// Releases and refused requests
			AcquireRules::answerRefused,
			withNodes(ReleaseRules::release),
			withNodes(AcquireRules::deleteRefused),
			ReleaseRules::answerRelease,
			// The configuration of the locks
			AcquireRules::readLocks,
			// The lease has no nodes
			AcquireRules::answerRemoved,
			AcquireRules::create,
			RenewalRules::answerAbsent,
			// The lease has nodes
			withNodes(HandOverRules::awaitOtherReplicas),
			withNodes(RenewalRules::listNames),
			withNodes(KindRules::readOtherKinds),
			withNodes(RenewalRules::find),
			withNodes(OwnershipRules::deleteIncomplete),
			withNodes(KindRules::recreateAsOtherKind),
			withNodes(RenewalRules::refuseOtherTokenOrMode),
			withNodes(RenewalRules::answerRenewed),
			withNodes(RenewalRules::renew),
			withNodes(AcquireRules::answerRevoked),
			withNodes(AcquireRules::listNames),
			withNodes(AcquireRules::refuseUnsafeQueue),
			withNodes(KindRules::refuseWrongKind),
			// An acquire holds its locks, or waits for them
			withNodes(AcquireRules::grant),
			withNodes(AcquireRules::refuseToWait),
			withNodes(AcquireRules::beginWait),
			withNodes(AcquireRules::endWait),
			withNodes(AcquireRules::keepWaiting),
			// Read nodes that others have written, even while an acquire is waiting
			ExpiryRules::readOutdated,
			// The lease is no longer renewed
			ExpiryRules::expire);
	// @formatter:on

	private LeaseProtocol() {
	}

	private static Function<RuleInput, @Nullable Step> withNodes(
			BiFunction<RuleInput, LeaseNodes, @Nullable Step> rule) {
		return (input) -> {
			LeaseNodes nodes = input.leaseNodes();
			return (nodes != null) ? rule.apply(input, nodes) : null;
		};
	}

	/**
	 * Returns the step of the first rule that applies. If none does, returns a
	 * {@link Step.Sleep} that lasts until a rule may apply or a request times out.
	 * @param lease this replica's state of the lease
	 * @param queues the queues
	 * @param conditions the time, the limits and whether the queues are in sync
	 * @return the next step
	 */
	public static Step next(TrackedLease lease, Queues queues, Conditions conditions) {
		RuleInput input = RuleInput.of(lease, queues, conditions);
		for (Function<RuleInput, @Nullable Step> rule : RULES) {
			Step step = rule.apply(input);
			if (step != null) {
				return step;
			}
		}
		// A rule may apply later without any event. A timer then wakes the lease.
		return sleepUntil(earlier(ExpiryRules.nextWakeTime(input), AcquireRules.nextWakeTime(input)), input);
	}

	private static @Nullable Step failTimedOut(RuleInput input) {
		for (PendingRequest<?> request : input.lease().requests()) {
			if (input.conditions().isPast(request.deadline())) {
				return new Step.Fail(request, LocksUnavailableException
					.because("the ensemble did not answer in time; whether it did what was asked is not known"));
			}
		}
		return null;
	}

	/**
	 * A lease has at most one store request in flight, which serves all requests that
	 * arrived before it. A newly created node is therefore left alone until the reply
	 * shows which requests it was created for. After a lost reply or a lost connection, a
	 * resync shows what has taken effect.
	 */
	private static @Nullable Step awaitReplyOrResync(RuleInput input) {
		TrackedLease lease = input.lease();
		boolean isBusy = lease.awaitsReply() || !input.conditions().isInSync()
				|| lease.resyncsAtLostReply == input.conditions().resyncCount();
		return isBusy ? sleepUntil(null, input) : null;
	}

	/**
	 * Returns a step that sleeps until the given time, if any, or until the first
	 * deadline of the lease's requests, whichever is earlier.
	 */
	static Step sleepUntil(@Nullable Long time, RuleInput input) {
		Long wakeTime = time;
		for (PendingRequest<?> request : input.lease().requests()) {
			wakeTime = earlier(wakeTime, request.deadline());
		}
		return new Step.Sleep(wakeTime);
	}

	/**
	 * Returns the earlier of two times, ignoring a time that is {@code null}. Compares by
	 * difference, because a monotonic clock may overflow.
	 */
	static @Nullable Long earlier(@Nullable Long time, @Nullable Long other) {
		if (time == null) {
			return other;
		}
		if (other == null) {
			return time;
		}
		return (other - time < 0) ? other : time;
	}

	/**
	 * The inputs of the protocol other than the lease and the queues.
	 *
	 * @param time the time on the replica's monotonic clock, in nanoseconds
	 * @param isInSync whether the queues are in sync with the ensemble
	 * @param resyncCount the number of times that the queues have been fully reloaded
	 * @param quota the limits for new nodes
	 * @param tokens the source of the fencing tokens
	 * @param floorRaisedAt the time at which this replica saw the floor of the tokens
	 * rise
	 * @param isRefused tests whether this replica has refused the request of a node, and
	 * is deleting the node
	 */
	public record Conditions(long time, boolean isInSync, int resyncCount, LockQuota quota,
			FencingTokenCalculator tokens, long floorRaisedAt, Predicate<QueueNodeName> isRefused) {

		/**
		 * Returns whether the given time has been reached. Compares by difference,
		 * because a monotonic clock may overflow.
		 */
		boolean isPast(long moment) {
			return this.time - moment >= 0;
		}

	}

	/**
	 * The next action to perform for a lease.
	 */
	public sealed interface Step {

		/**
		 * Does nothing until the lease is woken or the given time is reached.
		 *
		 * @param until the time at which to wake the lease, or {@code null} for no timer
		 */
		record Sleep(@Nullable Long until) implements Step {
		}

		/**
		 * Answers a request.
		 *
		 * @param <R> the type of the answer
		 * @param request the request
		 * @param result the answer
		 */
		record Answer<R>(PendingRequest<R> request, R result) implements Step {

			/**
			 * Creates an answer with the result that was already decided for the request,
			 * or else with the result that the lease is gone.
			 */
			static <R> Step ended(PendingRequest<R> request) {
				return new Answer<>(request, request.resultIfGone());
			}

			/**
			 * Creates an answer with the result that was already decided for the request,
			 * or else with the result that the lease belongs to another principal.
			 */
			static <R> Step notYours(PendingRequest<R> request) {
				return new Answer<>(request, request.resultIfNotOwner());
			}

		}

		/**
		 * Completes a request with an exception.
		 *
		 * @param request the request
		 * @param failure the exception
		 */
		record Fail(PendingRequest<?> request, RuntimeException failure) implements Step {
		}

		/**
		 * Marks a request as refused. The request is answered once it has no more nodes
		 * to delete.
		 *
		 * @param request the request
		 * @param refusal the answer that the request will receive
		 */
		record Refuse(PendingRequest.Acquire request, AcquireResult refusal) implements Step {
		}

		/**
		 * Marks a request as waiting, and starts a deadlock search if the request asks to
		 * be refused in a deadlock.
		 *
		 * @param request the request
		 * @param blocked the request's nodes that do not hold their locks
		 */
		record BeginWait(PendingRequest.Acquire request, List<QueueNode> blocked) implements Step {
		}

		/**
		 * A step that sends a request to the ensemble.
		 */
		sealed interface StoreStep extends Step {

			/**
			 * Creates the store request that performs this step.
			 * @param queues the queues, which supply the paths
			 * @return the request to send
			 */
			StoreRequest toStoreRequest(Queues queues);

		}

		/**
		 * Waits until the queues have caught up with the current state of the ensemble.
		 *
		 * @param requests the requests that may afterwards rely on the absence of a node
		 * @param czxid the czxid of the incomplete group of nodes that caused the sync,
		 * or {@link TrackedLease#NEVER}
		 */
		record Sync(List<PendingRequest<?>> requests, long czxid) implements StoreStep {

			@Override
			public StoreRequest toStoreRequest(Queues queues) {
				return new StoreRequest.Sync();
			}

		}

		/**
		 * Reads the data of nodes and the configuration of locks.
		 *
		 * @param nodes the nodes
		 * @param locks the names of the locks
		 * @param refused the request for whose refusal the nodes are read, if any
		 */
		record Read(List<QueueNode> nodes, List<String> locks,
				PendingRequest.@Nullable Acquire refused) implements StoreStep {

			@Override
			public StoreRequest toStoreRequest(Queues queues) {
				List<String> paths = new ArrayList<>(this.nodes.stream().map(queues::path).toList());
				this.locks.forEach((lock) -> paths.add(queues.path(lock)));
				return new StoreRequest.Read(paths);
			}

		}

		/**
		 * Lists the names in the queue of a lock, to find nodes that this replica is not
		 * permitted to read.
		 *
		 * @param lock the name of the lock
		 */
		record ListNames(String lock) implements StoreStep {

			@Override
			public StoreRequest toStoreRequest(Queues queues) {
				return new StoreRequest.ListChildren(queues.path(this.lock));
			}

		}

		/**
		 * Creates a node in each lock.
		 *
		 * @param requests the requests for which the nodes are created
		 * @param data the data to store in the nodes
		 * @param prefixes the node name for each lock, without the sequence number that
		 * the ensemble appends
		 */
		record Create(List<PendingRequest.Acquire> requests, LeaseData data,
				Map<String, String> prefixes) implements StoreStep {

			/**
			 * Returns one transaction that creates a node with the lease data in each
			 * lock. The znode of a missing lock is created with {@link LockConfig#NONE},
			 * which declares neither a kind nor permits.
			 */
			@Override
			public StoreRequest toStoreRequest(Queues queues) {
				List<NewNode> nodes = this.prefixes.entrySet()
					.stream()
					.map((node) -> new NewNode(queues.path(node.getKey()), node.getValue()))
					.toList();
				return new StoreRequest.Create(nodes, this.data.bytes(), LockConfig.NONE.bytes());
			}

		}

		/**
		 * Renews the lease by writing to its first node.
		 *
		 * @param node the first node
		 * @param data the data to store in the node
		 * @param requests the requests that this write serves
		 */
		record Renew(QueueNode node, LeaseData data, List<PendingRequest<?>> requests) implements StoreStep {

			@Override
			public StoreRequest toStoreRequest(Queues queues) {
				return new StoreRequest.Commit(
						List.of(new Change.Update(queues.path(this.node), this.data.bytes(), this.node.version())),
						false);
			}

		}

		/**
		 * Deletes the nodes that one transaction created.
		 *
		 * @param nodes the nodes
		 * @param version the expected version of the first node
		 * @param reason the reason for the delete
		 * @param releases the release requests that this delete serves
		 */
		record Delete(List<QueueNode> nodes, int version, Reason reason,
				List<PendingRequest.Release> releases) implements StoreStep {

			/**
			 * Returns one transaction that deletes all nodes, and checks only the version
			 * of the first. An expiry is marked as raced, because all replicas attempt it
			 * and only one succeeds. A raced write is batched only with other raced
			 * writes.
			 */
			@Override
			public StoreRequest toStoreRequest(Queues queues) {
				List<Change> deletes = new ArrayList<>();
				for (QueueNode node : this.nodes) {
					boolean isFirst = deletes.isEmpty();
					int expectedVersion = isFirst ? this.version : StoreRequest.ANY_VERSION;
					deletes.add(new Change.Remove(queues.path(node), expectedVersion));
				}
				return new StoreRequest.Commit(deletes, this.reason == Reason.EXPIRED);
			}

		}

		/**
		 * Revokes or removes the lease on an operator's request. The audit record is
		 * written in the same transaction.
		 *
		 * @param request the operator's request
		 * @param nodes all nodes of the lease
		 * @param blockers the nodes of others that must still exist
		 */
		record EndByOperator(PendingRequest.End request, List<QueueNode> nodes,
				List<QueueNode> blockers) implements StoreStep {

			/**
			 * Returns one transaction with the change that ends each node. The audit
			 * record is not included, and must be added by the caller.
			 */
			@Override
			public StoreRequest.Commit toStoreRequest(Queues queues) {
				List<Change> changes = new ArrayList<>();
				this.blockers
					.forEach((node) -> changes.add(new Change.Check(queues.path(node), StoreRequest.ANY_VERSION)));
				this.nodes.forEach((node) -> changes.add(createChange(queues, node)));
				return new StoreRequest.Commit(changes, false);
			}

			private Change createChange(Queues queues, QueueNode node) {
				String path = queues.path(node);
				LeaseData data = node.data();
				if (this.request.isForced || data == null) {
					return new Change.Remove(path, StoreRequest.ANY_VERSION);
				}
				if (data.revoked() != null) {
					// Keep the first reason, because another write would restart the TTL.
					return new Change.Check(path, node.version());
				}
				return new Change.Update(path, data.revoked(this.request.reason).bytes(), node.version());
			}

		}

		/**
		 * The reason for deleting nodes.
		 */
		enum Reason {

			/**
			 * The client has released the lease.
			 */
			RELEASED,

			/**
			 * The request that created the nodes was refused.
			 */
			REFUSED,

			/**
			 * Another replica has created older nodes for the same lease.
			 */
			YOUNGER,

			/** Another node of the lease is missing. */
			INCOMPLETE,

			/**
			 * The kind of the lock has changed since the nodes were named.
			 */
			MISPLACED,

			/**
			 * The lease was not renewed within its TTL.
			 */
			EXPIRED

		}

	}

}
