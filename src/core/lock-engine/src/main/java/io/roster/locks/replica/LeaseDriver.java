package io.roster.locks.replica;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.EndResult;
import io.roster.locks.LockEvent;
import io.roster.locks.OnDeadlock;
import io.roster.locks.ReleaseResult;
import io.roster.locks.audit.AuditRecords;
import io.roster.locks.lease.LeaseEvents;
import io.roster.locks.lease.LockQuota;
import io.roster.locks.lease.TrackedLease;
import io.roster.locks.lease.LeaseProtocol;
import io.roster.locks.lease.PendingRequest;
import io.roster.locks.lease.ReplicaState;
import io.roster.locks.lease.StateUpdates;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.StoreRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the requests about leases, and carries out the steps that the
 * {@link LeaseProtocol} chooses for a lease, until the lease sleeps: sends requests to
 * the ensemble, and completes the futures of the clients.
 * <p>
 * Requests, events, replies and timers are tasks of the serial executor, which runs one
 * at a time. A task wakes the leases that it concerns, and right after it
 * {@link #driveAllAwake} is called. Clients get their answers when all tasks have ended.
 * Confined to the serial executor, but for {@link #submit}.
 */
final class LeaseDriver {

	private static final Logger log = LoggerFactory.getLogger(LeaseDriver.class);

	/** When a lease is tried again whose next step has failed. */
	private static final long RETRY_AFTER = 1_000_000_000;

	private final Replica replica;

	private final SerialExecutor executor;

	private final ReplicaState state;

	private final LockOptions options;

	private final AuditRecords records;

	private final Protocol protocol;

	private final LockQuota quota;

	private final StateUpdates updates;

	/** The timers of the leases that sleep. */
	private final Map<TrackedLease, SerialExecutor.Timer> alarms = new HashMap<>();

	LeaseDriver(Replica replica, StateUpdates updates, LockOptions options, AuditRecords records, Protocol protocol) {
		this.replica = replica;
		this.executor = replica.executor;
		this.state = replica.state;
		this.options = options;
		this.records = records;
		this.protocol = protocol;
		this.quota = new LockQuota(options.limits().maxLocks(), options.limits().maxWaiters());
		this.updates = updates;
	}

	/** Hands a request to its lease, which wakes. Thread-safe. */
	<R> CompletableFuture<R> submit(UUID lease, PendingRequest<R> request) {
		request.arrive(this.replica.now(), this.options.answerWithin());
		return add(lease, request);
	}

	/**
	 * An operator ends a node, with its lease if it has one. Thread-safe.
	 */
	CompletableFuture<EndResult> submit(NodeKey key, PendingRequest.End request) {
		request.arrive(this.replica.now(), this.options.answerWithin());
		return this.replica.reader.locate(key).thenCompose((node) -> {
			UUID lease = node.map(QueueNode::lease).orElse(null);
			if (lease != null) {
				return add(lease, request);
			}
			if (node.isEmpty()) {
				return CompletableFuture.completedFuture(EndResult.GONE);
			}
			this.executor.execute(() -> this.state.add(key, request));
			return request.future();
		});
	}

	private <R> CompletableFuture<R> add(UUID lease, PendingRequest<R> request) {
		this.executor.execute(() -> this.replica.delayed.take(() -> takeUp(lease, request)));
		CompletableFuture<R> unused = request.future().whenComplete((answer, failure) -> {
			if (request.future().isCancelled()) {
				this.executor.execute(() -> abandon(lease, request));
			}
		});
		return request.future();
	}

	private void takeUp(UUID lease, PendingRequest<?> request) {
		RuntimeException reason = this.replica.whyUnavailable();
		if (reason != null) {
			this.executor.afterUnlock(() -> request.future().completeExceptionally(reason));
		}
		else if (!request.future().isCancelled()) {
			this.state.add(lease, request);
		}
	}

	/**
	 * The request was cancelled: its client has gone, or this replica stops. The nodes of
	 * a request that waits are kept. One that does not want to wait leaves none behind.
	 */
	private void abandon(UUID id, PendingRequest<?> request) {
		TrackedLease lease = this.state.find(id);
		if (lease != null && lease.abandon(request)) {
			this.state.wake(lease);
		}
		else if (lease != null && this.state.remove(lease, request)) {
			tell(LeaseEvents.acquireEnded(request, LockEvent.Outcome.ABANDONED, this.replica.now()));
		}
	}

	/** The {@link Replica} calls this after each task of the serial executor. */
	void driveAllAwake() {
		for (TrackedLease lease = this.state.nextAwake(); lease != null; lease = this.state.nextAwake()) {
			try {
				drive(lease);
				lease.setFailed(false);
			}
			catch (Throwable ex) {
				if (!lease.hasFailed()) {
					log.error("The next step for lease {} failed. Further tries are not logged", lease.id(), ex);
				}
				lease.setFailed(true);
				failAll(lease, new IllegalStateException("the next step for the lease failed", ex));
				sleep(lease, this.replica.now() + RETRY_AFTER);
			}
		}
	}

	private void drive(TrackedLease lease) {
		Step step = next(lease);
		while (!(step instanceof Step.Sleep)) {
			carryOut(lease, step);
			step = next(lease);
		}
		sleep(lease, ((Step.Sleep) step).until());
	}

	private Step next(TrackedLease lease) {
		return this.protocol.next(lease, this.state.queues(),
				new LeaseProtocol.Conditions(this.replica.now(), this.replica.isInSync(), this.replica.resyncs(),
						this.quota, this.replica.tokens(), this.state::isRefused));
	}

	private void carryOut(TrackedLease lease, Step step) {
		if (step instanceof Step.Answer<?> answer) {
			answer(lease, answer);
		}
		else if (step instanceof Step.Fail fail) {
			if (lease.abandon(fail.request())) {
				this.executor.afterUnlock(() -> fail.request().future().completeExceptionally(fail.failure()));
			}
			else {
				fail(lease, fail.request(), fail.failure());
			}
		}
		else if (step instanceof Step.Refuse refuse) {
			refuse.request().refuse(refuse.refusal());
		}
		else if (step instanceof Step.BeginWait wait) {
			beginWait(lease, wait);
		}
		else if (step instanceof Step.StoreStep request) {
			send(lease, request);
		}
	}

	private <R> void answer(TrackedLease lease, Step.Answer<R> step) {
		PendingRequest<R> request = step.request();
		tell(LeaseEvents.answered(lease, request, step.result(), this.state.queues(), this.replica.now()));
		this.state.remove(lease, request);
		if (request instanceof PendingRequest.Release release && step.result() != ReleaseResult.NOT_YOURS) {
			this.state.released(release.claim());
		}
		this.executor.afterUnlock(() -> request.future().complete(step.result()));
	}

	private void fail(TrackedLease lease, PendingRequest<?> request, RuntimeException failure) {
		tell(LeaseEvents.acquireEnded(request, LockEvent.Outcome.UNAVAILABLE, this.replica.now()));
		this.state.remove(lease, request);
		this.executor.afterUnlock(() -> request.future().completeExceptionally(failure));
	}

	void failAll(RuntimeException failure) {
		this.state.all().forEach((lease) -> failAll(lease, failure));
	}

	private void failAll(TrackedLease lease, RuntimeException failure) {
		lease.requests().forEach((request) -> fail(lease, request, failure));
	}

	/** The metrics and the audit trail listen to these. */
	private void tell(List<LockEvent> events) {
		events.forEach(this.replica::tell);
	}

	private void beginWait(TrackedLease lease, Step.BeginWait step) {
		PendingRequest.Acquire request = step.request();
		request.beginWait(this.replica.resyncs());
		if (request.request().onDeadlock() == OnDeadlock.REFUSE) {
			QueueNode own = step.blocked().get(0);
			this.replica.deadlocks.check(step.blocked(), (other) -> request.follows(own, other), (cycle) -> {
				request.searched(cycle);
				this.state.wake(lease);
			});
		}
	}

	/** Sends a request to the ensemble. The reply wakes the lease. */
	private void send(TrackedLease lease, Step.StoreStep step) {
		StoreRequest request = (step instanceof Step.EndByOperator end)
				? end.toStore(this.state.queues())
					.with(this.records.toChange(LeaseEvents.of(end, this.state.queues(), this.replica.now(), 0)))
				: step.toStore(this.state.queues());
		if (step instanceof Step.Create create) {
			this.quota.begin(this.state.queues(), create);
		}
		int resyncs = this.replica.resyncs();
		this.updates.sending(lease, step, resyncs);
		this.replica.store.send(request, (reply) -> {
			if (step instanceof Step.Create create) {
				this.quota.end(create);
			}
			boolean wasDisconnected = !this.replica.isInSync() || this.replica.resyncs() != resyncs;
			RuntimeException failure = this.updates.takeReply(lease, reply, wasDisconnected);
			if (failure != null) {
				failAll(lease, failure);
			}
			if (step instanceof Step.EndByOperator && reply.isDone()) {
				this.records.trim();
			}
		});
		handOverIfReleased(lease, step);
	}

	/**
	 * Passes a lock from one node to the next before the delete has committed. Where a
	 * client releases its lease at this replica, the node stops counting here as soon as
	 * its delete has been given to the store: who comes next and waits at this replica is
	 * granted at once, and the rate of a contended lock is not bound by one commit for
	 * each handover.
	 * <p>
	 * Why that is safe: let a node X be granted. All nodes in front of it were made
	 * before it, so the queues, which have reached X's creation, had shown each of them.
	 * One that is not counted is gone, or its client has said that it is done, and a
	 * client that has sent its release acts on the lease no more, and may only repeat the
	 * release. So whoever is still at work in front of X was counted, at this replica as
	 * at any other; and nothing new comes in front of X. Each replica leaves out its own
	 * releases alone: a replica that does not know of one counts more nodes than there
	 * are clients at work, and grants later, not wrongly. This holds whether the delete
	 * ever arrives or not:
	 * <ul>
	 * <li>X releases at another replica before the delete has committed: that replica
	 * still sees the released node in front of whoever comes third.
	 * <li>This replica dies, and the delete with it: others see X behind the released
	 * node until its client repeats the release, or the node expires. A renewal of X with
	 * its token is answered as held wherever it stands; one without may be told to wait
	 * that long.
	 * <li>A renewal of the released node overtakes the delete: so the delete takes any
	 * version.
	 * <li>The delete is refused, or its reply lost: the node counts again at once, and
	 * keeps out the nodes behind it, until another delete is sent.
	 * </ul>
	 * A release alone does this. An expiry may find that its node was renewed, and what
	 * an operator forces, or what this replica deletes after a refusal, nobody has
	 * promised to be done with. Without a good connection nothing is handed over.
	 * <p>
	 * The client of X may have sent the same acquire to another replica before. That
	 * replica still sees the released node in front of X. It answers that X waits, and
	 * cannot delete X: a call deletes only a node that no other call has written to.
	 * <p>
	 * Only a lease that this replica has granted is handed over. Another replica may have
	 * granted the lease after a raise of the floor that this replica has not seen yet,
	 * and then X would get a lower token.
	 */
	private void handOverIfReleased(TrackedLease lease, Step.StoreStep step) {
		if (step instanceof Step.Delete delete && delete.reason() == Step.Reason.RELEASED && this.options.handToHand()
				&& this.replica.isInSync() && this.replica.store.connected()
				&& delete.nodes().stream().allMatch(lease::wasGrantedHere)) {
			this.state.handOver(delete.nodes());
		}
	}

	private void sleep(TrackedLease lease, @Nullable Long until) {
		if (lease.isIdle()) {
			this.state.forget(lease);
			cancelAlarm(lease);
			return;
		}
		SerialExecutor.Timer alarm = this.alarms.get(lease);
		// One that wakes the lease too early costs less than a new one.
		if (until != null && (alarm == null || !alarm.isDueBy(until))) {
			cancelAlarm(lease);
			this.alarms.put(lease, this.executor.at(until, () -> {
				this.alarms.remove(lease);
				this.state.wake(lease);
			}));
		}
	}

	private void cancelAlarm(TrackedLease lease) {
		SerialExecutor.Timer alarm = this.alarms.remove(lease);
		if (alarm != null) {
			alarm.cancel();
		}
	}

	/** Chooses the next step for a lease: {@link LeaseProtocol#next}. */
	@FunctionalInterface
	interface Protocol {

		Step next(TrackedLease lease, Queues queues, LeaseProtocol.Conditions now);

	}

}
