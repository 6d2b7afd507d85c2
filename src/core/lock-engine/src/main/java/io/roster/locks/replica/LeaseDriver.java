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
import io.roster.locks.lease.HandOverRules;
import io.roster.locks.lease.LeaseEvents;
import io.roster.locks.lease.LockQuota;
import io.roster.locks.lease.TrackedLease;
import io.roster.locks.lease.LeaseProtocol;
import io.roster.locks.lease.PendingRequest;
import io.roster.locks.lease.ReplicaState;
import io.roster.locks.lease.StoreReplyHandler;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.StoreRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts requests for leases, and executes the steps that the {@link LeaseProtocol}
 * chooses until the lease sleeps. The steps send requests to the ensemble and complete
 * the futures of the clients.
 * <p>
 * Requests, events, replies and timers are tasks of the serial executor, which runs one
 * at a time. A task wakes the leases that it affects, and {@link #driveAllAwake} is
 * called right after it. Clients receive their answers once all tasks have finished.
 * <p>
 * Confined to the serial executor, except for {@link #submit}.
 */
final class LeaseDriver {

	private static final Logger log = LoggerFactory.getLogger(LeaseDriver.class);

	private static final long RETRY_DELAY_NANOS = 1_000_000_000;

	private final Replica replica;

	private final SerialExecutor executor;

	private final ReplicaState state;

	private final LockOptions options;

	private final AuditRecords auditRecords;

	private final Protocol protocol;

	final LockQuota quota;

	private final StoreReplyHandler replyHandler;

	private final Map<TrackedLease, SerialExecutor.Timer> wakeTimers = new HashMap<>();

	/**
	 * When the last confirmed write was sent. Each grant follows a write, so the value is
	 * set before the first handover.
	 */
	private long lastWriteSentAt;

	LeaseDriver(Replica replica, StoreReplyHandler replyHandler, LockOptions options, AuditRecords auditRecords,
			Protocol protocol) {
		this.replica = replica;
		this.executor = replica.executor;
		this.state = replica.state;
		this.options = options;
		this.auditRecords = auditRecords;
		this.protocol = protocol;
		this.quota = new LockQuota(options.limits().maxLocks(), options.limits().maxWaiters());
		this.replyHandler = replyHandler;
	}

	/**
	 * Sets the deadline of a request for a lease, submits it, and returns the future of
	 * its answer. The future fails if this replica is unavailable, and cancelling it
	 * abandons the request. Thread-safe.
	 */
	<R> CompletableFuture<R> submit(UUID lease, PendingRequest<R> request) {
		request.recordArrival(this.replica.now(), this.options.answerWithin());
		return enqueue(lease, request);
	}

	/**
	 * Submits an operator's request to end a node, together with its lease if it has one.
	 * The result is {@code GONE} if the node does not exist. Thread-safe.
	 */
	CompletableFuture<EndResult> submit(NodeKey key, PendingRequest.End request) {
		request.recordArrival(this.replica.now(), this.options.answerWithin());
		return this.replica.reader.locate(key).thenCompose((node) -> {
			UUID lease = node.map(QueueNode::lease).orElse(null);
			if (lease != null) {
				return enqueue(lease, request);
			}
			if (node.isEmpty()) {
				return CompletableFuture.completedFuture(EndResult.GONE);
			}
			this.executor.execute(() -> this.state.add(key, request));
			return request.future();
		});
	}

	private <R> CompletableFuture<R> enqueue(UUID lease, PendingRequest<R> request) {
		this.executor.execute(() -> this.replica.delayedRequests.runOrDelay(() -> acceptOrReject(lease, request)));
		var _ = request.future().whenComplete((_, _) -> {
			if (request.future().isCancelled()) {
				this.executor.execute(() -> abandon(lease, request));
			}
		});
		return request.future();
	}

	private void acceptOrReject(UUID lease, PendingRequest<?> request) {
		RuntimeException reason = this.replica.unavailableException();
		if (reason != null) {
			this.executor.afterUnlock(() -> request.future().completeExceptionally(reason));
		}
		else if (!request.future().isCancelled()) {
			this.state.add(lease, request);
		}
	}

	/**
	 * The nodes of a waiting request are kept. An acquire that does not want to wait and
	 * owns its nodes stays pending until they have been deleted.
	 */
	private void abandon(UUID id, PendingRequest<?> request) {
		TrackedLease lease = this.state.find(id);
		if (lease == null) {
			return;
		}
		boolean staysPending = lease.keepForCleanup(request);
		if (staysPending) {
			this.state.wake(lease);
			return;
		}
		boolean wasPending = this.state.remove(lease, request);
		if (wasPending) {
			publishEvents(LeaseEvents.forAcquireOutcome(request, LockEvent.Outcome.ABANDONED, this.replica.now()));
		}
	}

	/**
	 * Executes the steps of all leases that are awake. If a step throws an exception, the
	 * requests of that lease fail, and the lease is retried later. The {@link Replica}
	 * calls this method after each task of the serial executor.
	 */
	void driveAllAwake() {
		for (TrackedLease lease = this.state.pollAwake(); lease != null; lease = this.state.pollAwake()) {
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
				sleep(lease, this.replica.now() + RETRY_DELAY_NANOS);
			}
		}
	}

	private void drive(TrackedLease lease) {
		Step step;
		do {
			step = chooseNextStep(lease);
			executeStep(lease, step);
		}
		while (!(step instanceof Step.Sleep));
	}

	private Step chooseNextStep(TrackedLease lease) {
		return this.protocol.next(lease, this.state.queues(),
				new LeaseProtocol.Conditions(this.replica.now(), this.replica.isInSync(), this.replica.resyncCount(),
						this.quota, this.replica.tokens(), this.replica.floorRaisedAt(), this.state::isRefused));
	}

	private void executeStep(TrackedLease lease, Step step) {
		switch (step) {
			case Step.Sleep sleep -> sleep(lease, sleep.until());
			case Step.Answer<?> answer -> answer(lease, answer);
			case Step.Fail(PendingRequest<?> request, RuntimeException failure) -> {
				if (lease.keepForCleanup(request)) {
					this.executor.afterUnlock(() -> request.future().completeExceptionally(failure));
				}
				else {
					fail(lease, request, failure);
				}
			}
			case Step.Refuse refuse -> refuse.request().refuse(refuse.refusal());
			case Step.BeginWait wait -> beginWait(lease, wait);
			case Step.StoreStep request -> send(lease, request);
		}
	}

	/**
	 * Completes the future outside of the serial executor. A release is remembered, so
	 * that nodes that appear for the lease later are released as well.
	 */
	private <R> void answer(TrackedLease lease, Step.Answer<R> step) {
		PendingRequest<R> request = step.request();
		publishEvents(LeaseEvents.forAnswer(lease, request, step.result(), this.state.queues(), this.replica.now()));
		this.state.remove(lease, request);
		if (request instanceof PendingRequest.Release release && step.result() != ReleaseResult.NOT_YOURS) {
			this.state.recordRelease(release.claim());
		}
		this.executor.afterUnlock(() -> request.future().complete(step.result()));
	}

	private void fail(TrackedLease lease, PendingRequest<?> request, RuntimeException failure) {
		publishEvents(LeaseEvents.forAcquireOutcome(request, LockEvent.Outcome.UNAVAILABLE, this.replica.now()));
		this.state.remove(lease, request);
		this.executor.afterUnlock(() -> request.future().completeExceptionally(failure));
	}

	/**
	 * Fails the pending requests of all leases.
	 */
	void failAll(RuntimeException failure) {
		this.state.trackedLeases().forEach((lease) -> failAll(lease, failure));
	}

	private void failAll(TrackedLease lease, RuntimeException failure) {
		lease.requests().forEach((request) -> fail(lease, request, failure));
	}

	private void publishEvents(List<LockEvent> events) {
		events.forEach(this.replica::publishEvent);
	}

	private void beginWait(TrackedLease lease, Step.BeginWait step) {
		PendingRequest.Acquire request = step.request();
		request.beginWait(this.replica.resyncCount());
		if (request.request().onDeadlock() == OnDeadlock.REFUSE) {
			QueueNode own = step.blocked().getFirst();
			this.replica.deadlocks.check(step.blocked(), (other) -> request.beganWaitingAfter(own, other), (cycle) -> {
				request.completeDeadlockSearch(cycle);
				this.state.wake(lease);
			});
		}
	}

	private void send(TrackedLease lease, Step.StoreStep step) {
		StoreRequest request = createStoreRequest(step);
		if (step instanceof Step.Create create) {
			this.quota.beginCreate(this.state.queues(), create);
		}
		int resyncs = this.replica.resyncCount();
		this.replyHandler.beforeSend(lease, step, resyncs);
		long sentAt = this.replica.now();
		this.replica.store.send(request, (reply) -> {
			if (step instanceof Step.Create create) {
				this.quota.endCreate(create);
			}
			boolean wasDisconnected = !this.replica.isInSync() || this.replica.resyncCount() != resyncs;
			if (reply.isDone() && isWrite(step)) {
				this.lastWriteSentAt = sentAt;
			}
			RuntimeException failure = this.replyHandler.handle(lease, reply, wasDisconnected);
			if (failure != null) {
				failAll(lease, failure);
			}
			if (step instanceof Step.EndByOperator && reply.isDone()) {
				this.auditRecords.trim();
			}
		});
		handOverIfReleased(lease, step);
	}

	private static boolean isWrite(Step step) {
		return step instanceof Step.Create || step instanceof Step.Renew || step instanceof Step.Delete;
	}

	private StoreRequest createStoreRequest(Step.StoreStep step) {
		Queues queues = this.state.queues();
		if (step instanceof Step.EndByOperator end) {
			StoreRequest.Commit commit = end.toStoreRequest(queues);
			LockEvent event = LeaseEvents.forOperatorRequest(end, queues, this.replica.now(), 0);
			return commit.with(this.auditRecords.toChange(event));
		}
		return step.toStoreRequest(queues);
	}

	/**
	 * Passes a released lock on before the delete has committed, which is safe for the
	 * reasons in "The hand-over" in {@code src/maintainers/architecture.md}.
	 */
	private void handOverIfReleased(TrackedLease lease, Step.StoreStep step) {
		if (!(step instanceof Step.Delete delete) || delete.reason() != Step.Reason.RELEASED) {
			return;
		}
		boolean mayHandOver = this.options.handToHand() && this.replica.isInSync() && this.replica.store.isConnected();
		boolean knowsFloor = this.protocol.knowsFloor(this.replica.now() - this.lastWriteSentAt);
		if (mayHandOver && knowsFloor && delete.nodes().stream().allMatch(lease::wasGrantedHere)) {
			this.state.handOver(delete.nodes());
		}
	}

	private void sleep(TrackedLease lease, @Nullable Long until) {
		if (lease.isIdle()) {
			this.state.stopTracking(lease);
			cancelWakeTimer(lease);
			return;
		}
		SerialExecutor.Timer timer = this.wakeTimers.get(lease);
		// Keep an earlier timer: waking the lease too early is cheaper than a new timer.
		if (until != null && (timer == null || !timer.isDueBy(until))) {
			cancelWakeTimer(lease);
			this.wakeTimers.put(lease, this.executor.scheduleAt(until, () -> {
				this.wakeTimers.remove(lease);
				this.state.wake(lease);
			}));
		}
	}

	private void cancelWakeTimer(TrackedLease lease) {
		SerialExecutor.Timer timer = this.wakeTimers.remove(lease);
		if (timer != null) {
			timer.cancel();
		}
	}

	/**
	 * Strategy for choosing the next step of a lease, normally
	 * {@link LeaseProtocol#next}.
	 */
	@FunctionalInterface
	interface Protocol {

		Step next(TrackedLease lease, Queues queues, LeaseProtocol.Conditions conditions);

		default boolean knowsFloor(long nanosSinceWrite) {
			return HandOverRules.knowsFloor(nanosSinceWrite);
		}

	}

}
