package io.roster.locks.spring.withlock.task;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.roster.locks.AcquireRequest;
import io.roster.locks.Holder;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.ClientAccess;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LastHolder;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockHolders;
import io.roster.locks.client.task.KeepLease;
import io.roster.locks.client.task.RunRecord;
import io.roster.locks.client.thread.Timeouts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acquires the locks of a scheduled method, for one occurrence or one direct call. The
 * method holds only the names in its annotation. Its {@code keepAtLeast} is a
 * {@link KeepLease}, so that it stops neither requests nor other applications. If
 * applications share their tasks, the lock itself is kept. This class is thread-safe.
 */
public final class TaskLocks {

	private static final Logger log = LoggerFactory.getLogger(TaskLocks.class);

	/**
	 * The maximum time for which a granted lock waits for a thread of the scheduler. The
	 * task that occupies the thread may run for long, and may need the same lock.
	 */
	private static final Duration HANDOVER_WAIT = Duration.ofSeconds(1);

	/**
	 * How often a task asks who holds a lock. Neither the end of a wait describes the
	 * holder, nor a refusal during which the holder came or went.
	 */
	private static final int MAX_QUESTIONS = 3;

	private final ClientAccess access;

	private final String task;

	private final List<String> names;

	/** The names {@code <application>:<name>}, or none if the lock itself is kept. */
	private final List<String> keepNames;

	private final Duration declaredKeep;

	private final boolean respectsKeep;

	private final KeepLease keep;

	private final LastHolder lastHolder = new LastHolder();

	/** The lock that was granted after a wait, until the resumed call takes it. */
	private final AtomicReference<@Nullable HeldLock> grant = new AtomicReference<>();

	private volatile Refusal refusal = new Refusal(new LockHolders(List.of(), null, null), false);

	/** The lock that a call has received, until that call ends. */
	private volatile @Nullable HeldLock given;

	TaskLocks(LockClient client, String task, List<String> names, Duration declaredKeep, boolean respectsKeep) {
		this.access = ClientAccess.of(client);
		this.task = task;
		this.names = names;
		this.keepNames = names.stream()
			.map(client.taskScope()::lockName)
			.filter((own) -> !names.contains(own))
			.toList();
		this.declaredKeep = declaredKeep;
		this.respectsKeep = respectsKeep;
		this.keep = new KeepLease(client);
	}

	/**
	 * Returns the name of the task, which the owner of its leases must contain as
	 * {@code /<task>#}. Other instances recognize a run of the same task by it.
	 */
	public String task() {
		return this.task;
	}

	/** Returns the holder that has last kept this call from a lock. */
	public LastHolder lastHolder() {
		return this.lastHolder;
	}

	/** If the application of a run is unknown, waiting is safer than skipping. */
	boolean isBehindOtherApplication() {
		Refusal last = this.refusal;
		if (this.keepNames.isEmpty() || last.isByKeepLease()) {
			return false;
		}
		String application = last.holders().application();
		return (application != null) ? !application.equals(this.access.application()) : isBehindSameTask();
	}

	/**
	 * Returns whether this application's run of the task, or its keep, was in the way.
	 */
	boolean isBehindOwnTask() {
		return isBehindSameTask() && !isBehindOtherApplication();
	}

	private boolean isBehindSameTask() {
		return this.refusal.holders().owners().stream().anyMatch((owner) -> owner.contains("/" + this.task + "#"));
	}

	/** Returns whether the last refusal fell into the task's own {@code keepAtLeast}. */
	boolean isKept() {
		Refusal last = this.refusal;
		Holder holder = last.holders().first();
		boolean isWithinDeclaredKeep = holder != null && holder.sinceMs() < this.declaredKeep.toMillis();
		return isBehindOwnTask() && (last.isByKeepLease() || isWithinDeclaredKeep);
	}

	/**
	 * Starts to acquire the locks that the caller does not hold yet. {@link #settle} must
	 * precede their release.
	 * @param keepAtLeast returns the time to keep a lock that is granted now
	 * @return a future that completes with the lock, or with empty if it is busy or kept.
	 * Cancelling or failing it leaves the queue
	 */
	public CompletableFuture<Optional<HeldLock>> acquire(List<String> missingNames, AcquireOptions options,
			Supplier<Duration> keepAtLeast) {
		Request request = new Request(missingNames, options, keepAtLeast, false);
		HeldLock granted = this.grant.getAndSet(null);
		if (granted != null) {
			request.onGranted(granted);
		}
		else {
			request.send(options.maxWait());
		}
		return request.result;
	}

	/**
	 * Waits for the locks, and holds them briefly for the next {@link #acquire}. The wait
	 * is intended, so it does not count for the alert on long waits.
	 * @return a future that completes with whether the locks were granted. Cancelling it
	 * leaves the queue
	 */
	CompletableFuture<Boolean> awaitGrant(AcquireOptions options) {
		Map<String, String> metadata = new HashMap<>(options.metadata());
		metadata.put(AcquireRequest.STANDBY, "true");
		Request request = new Request(this.names, options.withMetadata(metadata), () -> Duration.ZERO, true);
		CompletableFuture<Boolean> isGranted = new CompletableFuture<>();
		var _ = isGranted.whenComplete((_, _) -> request.result.cancel(true));
		var _ = request.result.whenComplete((granted, failure) -> {
			if (failure != null) {
				isGranted.completeExceptionally(failure);
				return;
			}
			granted.ifPresent(this::holdForHandover);
			if (!isGranted.complete(granted.isPresent())) {
				releaseGrant();
			}
		});
		request.send(options.maxWait());
		return isGranted;
	}

	/** A call that comes later finds no grant, and requests the locks again. */
	private void holdForHandover(HeldLock lock) {
		this.grant.set(lock);
		Timeouts.delayed(HANDOVER_WAIT, this.access.workers()).execute(() -> {
			if (this.grant.compareAndSet(lock, null)) {
				var _ = lock.closeAsync();
			}
		});
	}

	void releaseGrant() {
		HeldLock lock = this.grant.getAndSet(null);
		if (lock != null) {
			var _ = lock.closeAsync();
		}
	}

	/**
	 * Completes the record of {@code keepAtLeast} at the end of a call.
	 * @param hasRun whether the method was invoked. If not, nothing is kept
	 * @return a future that completes when the lock may be released
	 */
	public CompletableFuture<?> settle(boolean hasRun) {
		HeldLock lock = this.given;
		if (lock != null && !hasRun) {
			lock.keepAtLeast(Duration.ZERO);
		}
		return this.keep.settled();
	}

	private record Refusal(LockHolders holders, boolean isByKeepLease) {

		boolean describesHolder() {
			return this.holders.application() != null && !this.holders.owners().isEmpty()
					&& !this.holders.owners().contains("");
		}

	}

	/**
	 * Takes the lock, and then looks at the {@link KeepLease}. Never waits for that lease
	 * while it holds the lock.
	 */
	private final class Request {

		final CompletableFuture<Optional<HeldLock>> result = new CompletableFuture<>();

		private final List<String> locks;

		private final AcquireOptions options;

		private final Supplier<Duration> keepAtLeast;

		/** Whether this is the wait of a deferred occurrence, which runs nothing. */
		private final boolean isWait;

		private final long waitUntil;

		private final AtomicInteger questions = new AtomicInteger();

		Request(List<String> locks, AcquireOptions options, Supplier<Duration> keepAtLeast, boolean isWait) {
			this.locks = locks;
			boolean isKeptItself = TaskLocks.this.keepNames.isEmpty();
			Duration keptTtl = Collections.max(List.of(options.ttl(), TaskLocks.this.declaredKeep));
			this.options = isKeptItself ? options.withTtl(keptTtl) : options;
			this.keepAtLeast = keepAtLeast;
			this.isWait = isWait;
			this.waitUntil = TaskLocks.this.access.now() + options.maxWait().toNanos();
		}

		void send(Duration wait) {
			request(this.locks, wait, false, this::onGranted, () -> {
				boolean needsHolder = !this.isWait && !TaskLocks.this.refusal.describesHolder();
				if (needsHolder && this.questions.incrementAndGet() < MAX_QUESTIONS) {
					send(Duration.ZERO);
				}
				else {
					this.result.complete(Optional.empty());
				}
			});
		}

		private void request(List<String> lockNames, Duration wait, boolean isKeepLease, Consumer<HeldLock> onGranted,
				Runnable onBusy) {
			CompletableFuture<Optional<HeldLock>> sent;
			try {
				sent = TaskLocks.this.access.tryAcquireAsync(lockNames, this.options.withMaxWait(wait),
						(holders) -> remember(holders, isKeepLease));
			}
			catch (RuntimeException ex) {
				fail(ex);
				return;
			}
			var _ = this.result.exceptionally((_) -> {
				sent.cancel(true);
				return Optional.empty();
			});
			var _ = sent.thenAccept((granted) -> granted.ifPresentOrElse(onGranted, onBusy))
				.whenComplete((_, failure) -> Optional.ofNullable(failure).ifPresent(this::fail));
		}

		private void remember(LockHolders holders, boolean isKeepLease) {
			TaskLocks.this.lastHolder.remember(holders);
			TaskLocks.this.refusal = new Refusal(holders, isKeepLease);
		}

		private void fail(Throwable failure) {
			boolean isWrapped = failure instanceof CompletionException;
			this.result
				.completeExceptionally(isWrapped ? Objects.requireNonNullElse(failure.getCause(), failure) : failure);
		}

		void onGranted(HeldLock lock) {
			if (TaskLocks.this.keepNames.isEmpty()) {
				lock.keepAtLeast(this.keepAtLeast.get());
				complete(lock);
				return;
			}
			ClientAccess.redirectKeepAtLeast(lock, this::changeKeep);
			if (!TaskLocks.this.respectsKeep) {
				complete(lock);
				return;
			}
			var _ = setKeep(this.keepAtLeast.get(), (holders) -> remember(holders, true))
				.whenComplete((isSet, failure) -> {
					if (failure == null && isSet) {
						complete(lock);
					}
					else {
						var _ = lock.closeAsync()
							.thenRun((failure != null) ? () -> fail(failure) : this::awaitEndOfKeep);
					}
				});
		}

		private CompletableFuture<Boolean> setKeep(Duration time, Consumer<LockHolders> holdersListener) {
			return TaskLocks.this.keep.set(TaskLocks.this.keepNames, RunRecord.withoutAnnouncement(this.options), time,
					holdersListener);
		}

		private void changeKeep(Duration time) {
			var _ = setKeep(time, (_) -> {
			}).whenComplete((_, failure) -> {
				if (failure != null) {
					log.warn("The keepAtLeast of task {} could not be changed to {}: {}", TaskLocks.this.task, time,
							failure.getMessage());
				}
			});
		}

		private void awaitEndOfKeep() {
			if (remainingWait().isZero() || (this.isWait && isBehindOwnTask())) {
				this.result.complete(Optional.empty());
				return;
			}
			request(TaskLocks.this.keepNames, remainingWait(), true, (lease) -> {
				var _ = lease.closeAsync().thenRun(() -> send(remainingWait()));
			}, () -> this.result.complete(Optional.empty()));
		}

		private Duration remainingWait() {
			return Duration.ofNanos(Math.max(0, this.waitUntil - TaskLocks.this.access.now()));
		}

		private void complete(HeldLock lock) {
			TaskLocks.this.given = lock;
			if (!this.result.complete(Optional.of(lock))) {
				lock.keepAtLeast(Duration.ZERO);
				var _ = TaskLocks.this.keep.settled().thenCompose((_) -> lock.closeAsync());
			}
		}

	}

}
