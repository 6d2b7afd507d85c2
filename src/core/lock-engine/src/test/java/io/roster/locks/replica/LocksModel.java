package io.roster.locks.replica;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Claim;
import io.roster.locks.DeadlockList;
import io.roster.locks.DeclareResult;
import io.roster.locks.EndResult;
import io.roster.locks.FindResult;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LockKind;
import io.roster.locks.LockList;
import io.roster.locks.LockView;
import io.roster.locks.Locks;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import io.roster.locks.queue.FencingTokenCalculator;
import io.roster.locks.queue.LeaseData;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the locks in their plainest form: one process, no ensemble, nothing that
 * lags. Does not look for deadlocks. Its tokens grow over all locks.
 */
final class LocksModel implements Locks {

	private static final Duration TICK = Duration.ofMillis(10);

	private final LockLimits limits;

	private final LongSupplier ticker;

	private final SerialExecutor executor = new SerialExecutor(() -> {
	});

	private final ModelQueues queues;

	private final ScheduledThreadPoolExecutor timer;

	private boolean closed;

	/**
	 * Locks by the default limits and this machine's clock.
	 */
	LocksModel() {
		this(LockLimits.defaults(), System::nanoTime);
	}

	/**
	 * Locks by a given clock, which a test may move.
	 * @param limits what requests may ask for
	 * @param ticker a monotonic clock in nanoseconds
	 */
	LocksModel(LockLimits limits, LongSupplier ticker) {
		this.limits = limits;
		this.ticker = ticker;
		this.queues = new ModelQueues(limits, ticker, this.executor);
		this.timer = new ScheduledThreadPoolExecutor(1, (task) -> {
			Thread thread = new Thread(task, "in-memory-locks");
			thread.setDaemon(true);
			return thread;
		});
		ScheduledFuture<?> unused = this.timer.scheduleWithFixedDelay(
				() -> this.executor.execute(() -> this.executor.runDueTimers(ticker.getAsLong())), TICK.toMillis(),
				TICK.toMillis(), TimeUnit.MILLISECONDS);
	}

	@Override
	public CompletableFuture<AcquireResult> acquire(AcquireRequest request) {
		this.limits.check(request);
		if (request.fencingToken() != null) {
			return on(request.claim(), new AcquireResult.Gone(), new AcquireResult.NotYours(),
					(place, arrival) -> AcquireResult.of(renew(place, arrival,
							FencingTokenCalculator.parse(request.fencingToken()), LeaseData.of(request)),
							request.mode()));
		}
		ModelCall call = new ModelCall(now(), request);
		run(call.future(), () -> {
			this.queues.acquire(call, LeaseData.of(request));
			CompletableFuture<AcquireResult> unused = call.future().whenComplete((result, failure) -> {
				if (call.future().isCancelled()) {
					this.executor.execute(() -> this.queues.abandon(call));
				}
			});
		});
		return call.future();
	}

	@Override
	public CompletableFuture<RenewResult> renew(Claim claim, @Nullable String fencingToken) {
		Long token = FencingTokenCalculator.parse(fencingToken);
		return on(claim, new RenewResult.Gone(), new RenewResult.NotYours(),
				(place, arrival) -> renew(place, arrival, token, place.data()));
	}

	private RenewResult renew(ModelPlace place, long arrival, @Nullable Long token, LeaseData wanted) {
		if (token != null && !place.token().equals(Long.toString(token))) {
			return new RenewResult.Gone();
		}
		if (wanted.mode() == place.mode()) {
			String revoked = place.revoked();
			if (revoked != null) {
				return new RenewResult.Revoked(revoked);
			}
			this.queues.write(place, wanted.mergedInto(place.data()));
			place.vouch(arrival);
		}
		return new RenewResult.Renewed(place.asLease(arrival, now()));
	}

	@Override
	public CompletableFuture<ReleaseResult> release(Claim claim) {
		return on(claim, ReleaseResult.GONE, ReleaseResult.NOT_YOURS, (place, arrival) -> {
			this.queues.remove(place);
			return ReleaseResult.RELEASED;
		});
	}

	@Override
	public CompletableFuture<EndResult> revoke(String lock, UUID lease, String reason) {
		this.limits.checkReason(reason);
		return on(lock, lease, EndResult.GONE, (place, arrival) -> {
			place.revoke(reason);
			ModelQueues.take(place).forEach((call) -> call.end(this.executor, new AcquireResult.Revoked(reason)));
			return EndResult.DONE;
		});
	}

	@Override
	public CompletableFuture<EndResult> force(String lock, UUID lease, String reason) {
		this.limits.checkReason(reason);
		return on(lock, lease, EndResult.GONE, (place, arrival) -> {
			this.queues.remove(place);
			return EndResult.DONE;
		});
	}

	@Override
	public CompletableFuture<FindResult> find(Claim claim) {
		return on(claim, new FindResult.Gone(), new FindResult.NotYours(),
				(place, arrival) -> new FindResult.Found(place.asFound(now())));
	}

	@Override
	public CompletableFuture<DeclareResult> declare(String lock, LockKind kind, int permits) {
		this.limits.checkNewLock(lock);
		LockKind.checkDeclared(kind, permits);
		return ask(() -> {
			ModelQueue queue = this.queues.queue(lock);
			if (!queue.declare(kind, permits)) {
				return new DeclareResult.InUse(queue.kind(), queue.permits());
			}
			this.queues.grant(queue);
			return new DeclareResult.Declared(kind, permits);
		});
	}

	@Override
	public CompletableFuture<LockView> view(String lock) {
		this.limits.checkLock(lock);
		return ask(() -> view(this.queues.find(lock), lock));
	}

	private LockView view(@Nullable ModelQueue queue, String lock) {
		return ((queue != null) ? queue : new ModelQueue(lock)).view(this.queues.sequence(), now());
	}

	@Override
	public CompletableFuture<LockList> locks() {
		return ask(() -> new LockList(Long.toString(this.queues.sequence()),
				this.queues.all().stream().map(ModelQueue::summary).toList()));
	}

	@Override
	public CompletableFuture<DeadlockList> deadlocks() {
		return CompletableFuture
			.failedFuture(new UnsupportedOperationException("the model does not look for deadlocks"));
	}

	private long now() {
		return this.ticker.getAsLong();
	}

	private <T> CompletableFuture<T> on(Claim claim, T absent, T refused, Deed<T> deed) {
		this.limits.check(claim);
		String lock = claim.lock();
		return on(() -> (lock != null) ? this.queues.find(lock, claim.lease()) : this.queues.find(claim.lease()),
				absent, (place, arrival) -> {
					if (lock != null && place.data().locks() != null) {
						throw new InvalidLockRequestException("lease", "it is one of " + place.data().locks());
					}
					return place.isClosedTo(claim.principal()) ? refused : deed.on(place, arrival);
				});
	}

	private <T> CompletableFuture<T> on(String lock, UUID lease, T absent, Deed<T> deed) {
		this.limits.checkLock(lock);
		return on(() -> this.queues.find(lock, lease), absent, deed);
	}

	private <T> CompletableFuture<T> on(Supplier<@Nullable ModelPlace> where, T absent, Deed<T> deed) {
		long arrival = now();
		return ask(() -> {
			ModelPlace place = where.get();
			return (place != null) ? deed.on(place.anchor(), arrival) : absent;
		});
	}

	private <T> CompletableFuture<T> ask(Supplier<T> answer) {
		CompletableFuture<T> call = new CompletableFuture<>();
		run(call, () -> {
			T result = answer.get();
			this.executor.afterUnlock(() -> call.complete(result));
		});
		return call;
	}

	private void run(CompletableFuture<?> call, Runnable body) {
		this.executor.execute(() -> {
			if (this.closed) {
				this.executor.afterUnlock(() -> call.completeExceptionally(closed()));
				return;
			}
			// What has expired is gone, also when the timer is late.
			this.executor.runDueTimers(now());
			try {
				body.run();
			}
			catch (InvalidLockRequestException ex) {
				this.executor.afterUnlock(() -> call.completeExceptionally(ex));
			}
		});
	}

	private static LocksUnavailableException closed() {
		return LocksUnavailableException.because("the locks are closed");
	}

	@Override
	public void close() {
		this.timer.shutdownNow();
		this.executor.execute(() -> {
			this.closed = true;
			this.queues.all()
				.forEach((queue) -> queue.places()
					.forEach((place) -> ModelQueues.take(place)
						.forEach((call) -> this.executor
							.afterUnlock(() -> call.future().completeExceptionally(closed())))));
		});
	}

	/**
	 * What is done to a place that is there.
	 *
	 * @param <T> the answer
	 */
	private interface Deed<T> {

		T on(ModelPlace place, long arrival);

	}

}
