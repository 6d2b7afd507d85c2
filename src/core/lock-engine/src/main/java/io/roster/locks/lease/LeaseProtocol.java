package io.roster.locks.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

import io.roster.locks.AcquireResult;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.queue.FencingTokens;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.NodeName;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.StoreRequest;
import io.roster.locks.store.StoreRequest.Change;
import io.roster.locks.store.StoreRequest.NewNode;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next {@link Step} for a lease: the one place where that is decided. It
 * reads what it is given, and changes nothing.
 * <p>
 * The rules stand in their order, and the first that applies wins. After each step the
 * next one is chosen at once, until it is {@link Step.Sleep}. Then the lease sleeps until
 * something wakes it: a request, an event, a reply or a timer. After a request to the
 * ensemble, it sleeps until the reply.
 * <p>
 * The usual ways:
 * <ul>
 * <li>An acquire of a free lock: create, grant.
 * <li>An acquire that waits: create, beginWait, keepWaiting (again and again), and then
 * grant or endWait.
 * <li>The same acquire again, after endWait: renew, and then grant, or beginWait and so
 * on. The Java client waits in this way, with one short call after the other.
 * <li>An acquire of a held lock that does not want to wait: create, refuseToWait,
 * deleteRefused, answerRefused.
 * <li>A renewal: renew, answerRenewed.
 * <li>A release: release, answerRelease. A node that appears later is released again: see
 * {@link ReleasedLeases}.
 * <li>A lease that nobody renews: readOutdated, expire.
 * </ul>
 * An acquire needs readLocks first if a lock has a znode that this replica has neither
 * read nor made, or that somebody may have written to since. So does a find, a renewal
 * without a token, and the renewal of a lease that seems to wait. If nodes may be hidden
 * from this replica, listNames comes before anybody is told who holds the lock. The rules
 * in {@code OwnershipRules} and {@code KindRules} let all of these pass: they apply to
 * nodes that others have made, or that have become wrong. After a create, renew lets its
 * requests pass: this replica has just written.
 * <p>
 * When a node is gone, {@link ReplicaState} lets the next one in, and wakes its lease. If
 * an acquire of that lease waits at this replica, grant answers it. Otherwise its client
 * learns of the grant by its next call.
 */
public final class LeaseProtocol {

	private static final List<Function<RuleInput, @Nullable Step>> RULES = List.of(
			// One store request at a time
			LeaseProtocol::failLate, LeaseProtocol::awaitReplyOrResync,
			// Whose lease it is
			OwnershipRules::deleteYounger, withNodes(OwnershipRules::readOwner), ReleaseRules::endForOperator,
			withNodes(OwnershipRules::refuseOtherLocks), withNodes(OwnershipRules::refuseStrangers),
			withNodes(AcquireRules::refuseOtherMode),
			// Who leaves, or was refused
			AcquireRules::answerRefused, withNodes(ReleaseRules::release), withNodes(AcquireRules::deleteRefused),
			ReleaseRules::answerRelease,
			// What the locks were declared as
			AcquireRules::readLocks,
			// The lease has no nodes
			AcquireRules::answerRemoved, AcquireRules::create, RenewalRules::answerAbsent,
			// The lease has nodes
			withNodes(RenewalRules::listNames), withNodes(RenewalRules::find),
			withNodes(OwnershipRules::deleteIncomplete), withNodes(KindRules::recreateAsOtherKind),
			withNodes(RenewalRules::refuseOtherTokenOrMode), withNodes(RenewalRules::answerRenewed),
			withNodes(RenewalRules::renew), withNodes(AcquireRules::answerRevoked), withNodes(AcquireRules::listNames),
			withNodes(KindRules::refuseWrongKind),
			// An acquire holds its locks, or waits for them
			withNodes(AcquireRules::grant), withNodes(AcquireRules::refuseToWait), withNodes(AcquireRules::beginWait),
			withNodes(AcquireRules::endWait), withNodes(AcquireRules::keepWaiting),
			// What others have written is read, also while an acquire waits
			ExpiryRules::readOutdated,
			// Nobody keeps the lease
			ExpiryRules::expire);

	private LeaseProtocol() {
	}

	/** Applies a rule only to a lease that has nodes. */
	private static Function<RuleInput, @Nullable Step> withNodes(
			BiFunction<RuleInput, LeaseNodes, @Nullable Step> rule) {
		return (input) -> {
			LeaseNodes nodes = input.leaseNodes();
			return (nodes != null) ? rule.apply(input, nodes) : null;
		};
	}

	/**
	 * Chooses the next step.
	 * @param lease what is known of the lease
	 * @param queues the queues
	 * @param conditions the time, the limits and whether the queues are in sync
	 * @return the step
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
		return sleepUntil(first(ExpiryRules.nextTime(input), AcquireRules.nextTime(input)), input);
	}

	/** Nobody knows what was done for a request that is late. */
	private static @Nullable Step failLate(RuleInput input) {
		for (PendingRequest<?> request : input.lease().requests()) {
			if (input.conditions().isPast(request.deadline())) {
				return new Step.Fail(request, LocksUnavailableException
					.because("the ensemble did not answer in time; whether it did what was asked is not known"));
			}
		}
		return null;
	}

	/**
	 * One store request at a time, each for all requests that came before it. So a node
	 * that was just created is left alone until the reply says for whom that was. After a
	 * lost reply, or a loss of the connection, a resync shows what was done.
	 */
	private static @Nullable Step awaitReplyOrResync(RuleInput input) {
		TrackedLease lease = input.lease();
		boolean isBusy = lease.awaitsReply() || !input.conditions().isInSync()
				|| lease.resyncsAtLostReply == input.conditions().resyncs();
		return isBusy ? sleepUntil(null, input) : null;
	}

	/** The lease sleeps until then, or until the first deadline of its requests. */
	static Step sleepUntil(@Nullable Long time, RuleInput input) {
		Long first = time;
		for (PendingRequest<?> request : input.lease().requests()) {
			first = first(first, request.deadline());
		}
		return new Step.Sleep(first);
	}

	/** Differences, not values: a monotonic clock may run over. */
	static @Nullable Long first(@Nullable Long one, @Nullable Long other) {
		return (one == null || (other != null && other - one < 0)) ? other : one;
	}

	/**
	 * What a step depends on besides the lease and the queues.
	 *
	 * @param time the time on the replica's monotonic clock, in nanoseconds
	 * @param isInSync whether the queues follow the ensemble
	 * @param resyncs how often the queues were read as a whole
	 * @param quota the limits for new nodes
	 * @param tokens makes the fencing tokens
	 * @param isRefused whether this replica has refused the request of a node, and
	 * deletes the node
	 */
	public record Conditions(long time, boolean isInSync, int resyncs, LockQuota quota, FencingTokens tokens,
			Predicate<NodeName> isRefused) {

		/** Differences, not values: a monotonic clock may run over. */
		boolean isPast(long moment) {
			return this.time - moment >= 0;
		}

	}

	/**
	 * What is to be done next for a lease.
	 */
	public sealed interface Step {

		/**
		 * Nothing is to be done until something wakes the lease, or a time has come.
		 *
		 * @param until the time, or {@code null} for none
		 */
		record Sleep(@Nullable Long until) implements Step {
		}

		/**
		 * Answers a request.
		 *
		 * @param <R> the answer
		 * @param request the request
		 * @param result the answer
		 */
		record Answer<R>(PendingRequest<R> request, R result) implements Step {

			/** The lease is gone, or the request was refused before. */
			static <R> Step ended(PendingRequest<R> request) {
				return new Answer<>(request, request.resultAtEnd());
			}

			static <R> Step notYours(PendingRequest<R> request) {
				return new Answer<>(request, request.notYours());
			}

		}

		/**
		 * Ends a request without an answer.
		 *
		 * @param request the request
		 * @param failure why
		 */
		record Fail(PendingRequest<?> request, RuntimeException failure) implements Step {
		}

		/**
		 * Refuses a request. It is answered when it leaves nothing behind.
		 *
		 * @param request the request
		 * @param refusal how it will be answered
		 */
		record Refuse(PendingRequest.Acquire request, AcquireResult refusal) implements Step {
		}

		/**
		 * Notes that a request waits behind others, and searches for a deadlock if the
		 * request is to be refused in one.
		 *
		 * @param request the request
		 * @param blocked its nodes that wait
		 */
		record BeginWait(PendingRequest.Acquire request, List<QueueNode> blocked) implements Step {
		}

		/**
		 * A request to the ensemble.
		 */
		sealed interface StoreStep extends Step {

			/**
			 * What is sent.
			 * @param queues the queues
			 * @return the request
			 */
			StoreRequest toStore(Queues queues);

		}

		/**
		 * Waits until the queues show all that is there now.
		 *
		 * @param requests the requests that may be told of an absence then
		 * @param czxid the czxid of the nodes of which some are missing, or
		 * {@link TrackedLease#NEVER}
		 */
		record Sync(List<PendingRequest<?>> requests, long czxid) implements StoreStep {

			@Override
			public StoreRequest toStore(Queues queues) {
				return new StoreRequest.Sync();
			}

		}

		/**
		 * Reads nodes, and what locks were declared as.
		 *
		 * @param nodes the nodes
		 * @param locks the names of the locks
		 * @param refused the request whose refusal names these nodes, if that is why
		 */
		record Read(List<QueueNode> nodes, List<String> locks,
				PendingRequest.@Nullable Acquire refused) implements StoreStep {

			@Override
			public StoreRequest toStore(Queues queues) {
				List<String> paths = new ArrayList<>(this.nodes.stream().map(queues::path).toList());
				this.locks.forEach((lock) -> paths.add(queues.path(lock)));
				return new StoreRequest.Read(paths);
			}

		}

		/**
		 * Lists the names in the queue of a lock, to find nodes that this replica may not
		 * read.
		 *
		 * @param lock the name of the lock
		 */
		record ListNames(String lock) implements StoreStep {

			@Override
			public StoreRequest toStore(Queues queues) {
				return new StoreRequest.Names(queues.path(this.lock));
			}

		}

		/**
		 * Creates a node in each lock.
		 *
		 * @param requests the requests that get them
		 * @param data what is to stand in them
		 * @param prefixes by lock, the name up to the number that the ensemble adds
		 */
		record Create(List<PendingRequest.Acquire> requests, LeaseData data,
				Map<String, String> prefixes) implements StoreStep {

			@Override
			public StoreRequest toStore(Queues queues) {
				List<NewNode> nodes = this.prefixes.entrySet()
					.stream()
					.map((node) -> new NewNode(queues.path(node.getKey()), node.getValue()))
					.toList();
				return new StoreRequest.Create(nodes, this.data.bytes(), LockConfig.NONE.bytes());
			}

		}

		/**
		 * Renews the lease: writes to its first node.
		 *
		 * @param node the node
		 * @param data what is to stand in it
		 * @param requests the requests for which it is done
		 */
		record Renew(QueueNode node, LeaseData data, List<PendingRequest<?>> requests) implements StoreStep {

			@Override
			public StoreRequest toStore(Queues queues) {
				return new StoreRequest.Commit(
						List.of(new Change.Update(queues.path(this.node), this.data.bytes(), this.node.version())),
						false);
			}

		}

		/**
		 * Deletes the nodes of one transaction.
		 *
		 * @param nodes the nodes
		 * @param version the version that must stand in the first of them
		 * @param reason why
		 * @param releases the requests for which it is done
		 */
		record Delete(List<QueueNode> nodes, int version, Reason reason,
				List<PendingRequest.Release> releases) implements StoreStep {

			@Override
			public StoreRequest toStore(Queues queues) {
				List<Change> deletes = new ArrayList<>();
				this.nodes.forEach((node) -> deletes
					.add(new Change.Remove(queues.path(node), deletes.isEmpty() ? this.version : StoreRequest.ANY)));
				// All replicas try to delete an expired node, and one of them succeeds.
				return new StoreRequest.Commit(deletes, this.reason == Reason.EXPIRED);
			}

		}

		/**
		 * An operator ends the lease, which is recorded in the same transaction.
		 *
		 * @param request the request
		 * @param nodes all nodes of the lease
		 */
		record EndByOperator(PendingRequest.End request, List<QueueNode> nodes) implements StoreStep {

			@Override
			public StoreRequest.Commit toStore(Queues queues) {
				return new StoreRequest.Commit(this.nodes.stream().map((node) -> change(queues, node)).toList(), false);
			}

			private Change change(Queues queues, QueueNode node) {
				String path = queues.path(node);
				LeaseData data = node.data();
				if (this.request.isForced || data == null) {
					return new Change.Remove(path, StoreRequest.ANY);
				}
				// The first reason stays. Another write would restart the TTL.
				return (data.revoked() != null) ? new Change.Check(path, node.version())
						: new Change.Update(path, data.revoked(this.request.reason).bytes(), node.version());
			}

		}

		/** Why nodes are deleted. */
		enum Reason {

			/** Their client has released them. */
			RELEASED,

			/** A refused request leaves nothing behind. */
			REFUSED,

			/** Another replica has made older ones. */
			YOUNGER,

			/** Another node of the lease is missing. */
			INCOMPLETE,

			/** The lock has become another kind. */
			MISPLACED,

			/** Nobody has kept them. */
			EXPIRED

		}

	}

}
