package io.roster.locks.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Acquires locks of the lock service.
 *
 * <pre>{@code
 * LockClient locks = LockClient.builder().url(URI.create("http://127.0.0.1:8770")).owner("billing-1").build();
 *
 * void pay(String invoice) throws InterruptedException {
 *     try (HeldLock lock = locks.acquire(invoice)) {
 *         write(invoice, lock.fencingToken());
 *     }
 * }
 * }</pre>
 *
 * Locks are not reentrant: a thread that acquires a lock again before closing it waits
 * for itself.
 * <p>
 * If the client is a Spring bean, a writing transaction keeps a lock until it ends, and
 * can take that lock again. This applies to an exclusive, renewed lock without
 * {@code maxHold} or {@code keepAtLeast} that is taken by a blocking method and closed on
 * the same thread, both inside that transaction.
 * {@link AcquireOptions#withReleaseOnClose()} opts out. While a transaction keeps a lock:
 * <ul>
 * <li>The closed {@link HeldLock} is no longer held, and its {@code onLost} listeners are
 * not called. The lease still appears in {@link #heldLocks()} and in the metrics, and
 * losing it publishes a {@link LostLock} event. Closing that lease rolls the transaction
 * back.
 * <li>Asynchronous requests and requests without renewal cannot reuse the lock, and wait
 * until the transaction ends. A {@code LockRegistry} throws
 * {@code CannotAcquireLockException} if another thread is already waiting for the lock in
 * that registry.
 * <li>A {@code @WithLock} method reuses the lock and ignores its {@code keepAtLeast},
 * like any reentrant call.
 * <li>{@link #acquireAll} reuses kept locks and requests only the others. If that results
 * in several leases, {@link HeldLock#fencingToken()} throws an
 * {@link IllegalStateException}, because they have no common token. To avoid that, take
 * all the locks in the first call, or take each one separately.
 * </ul>
 * <p>
 * All methods may be called by several threads at the same time, so one client per
 * process is enough. Close the client when the process stops: {@link #close()} releases
 * the locks.
 * <p>
 * If a replica does not answer, the client sends the same call to the next replica. A
 * repeated call never takes a second place in the queue.
 * <p>
 * All calls share one WebSocket connection to a replica. The first call opens the
 * connection. If that fails or takes long, each call is an HTTP request. Besides the
 * threads for HTTP, the client has one thread for deadlines, one for listeners, and up to
 * four for renewals and retries. All are daemon threads, and end after 10 s without work.
 * One more daemon thread for each URL reads the answers of its connection. It ends with a
 * garbage collection after the close.
 */
public final class LockClient implements AutoCloseable {

	private final Replicas replicas;

	private final String owner;

	private final LongSupplier ticker;

	private final Duration patience;

	private final Duration answerTimeout;

	private final AcquireOptions defaults;

	private final TaskScope taskScope;

	private final List<Consumer<LostLock>> lossListeners;

	private final ClientThreads threads;

	private final Timer timer;

	private final Timer renewalTimer;

	/**
	 * The held locks, by lease id.
	 */
	private final Map<String, LockReference> held = new ConcurrentHashMap<>();

	private final Set<Acquisition> acquisitions = ConcurrentHashMap.newKeySet();

	/**
	 * The releases in progress, including those started by other threads.
	 */
	private final Map<Object, CompletableFuture<?>> releases = new ConcurrentHashMap<>();

	private final ClientAccess access = new ClientAccess(this);

	private final AtomicBoolean closed = new AtomicBoolean();

	/** Tests whether standby mode applies to the current call. */
	private volatile @Nullable BooleanSupplier standby;

	volatile @Nullable AcquireInterceptor interceptor;

	/**
	 * Creates a client with one endpoint for each of the builder's URLs, without
	 * connecting. Uses the default owner and its own timer unless the builder specifies
	 * them.
	 * @throws IllegalArgumentException if the builder has no URL
	 */
	LockClient(LockClientBuilder builder) {
		if (builder.urls.isEmpty()) {
			throw new IllegalArgumentException("no url of a lock service was given");
		}
		this.ticker = builder.ticker;
		this.patience = builder.patience;
		this.answerTimeout = builder.answerTimeout;
		this.defaults = builder.defaults;
		this.taskScope = builder.taskScope;
		this.lossListeners = List.copyOf(builder.lossListeners);
		this.threads = new ClientThreads();
		this.timer = (builder.timer != null) ? builder.timer : this.threads;
		this.renewalTimer = (builder.timer != null) ? builder.timer : this.threads.senders();
		this.owner = (builder.owner != null) ? builder.owner : defaultOwner();
		Function<Executor, HttpClient.Builder> httpClientBuilder = (executor) -> HttpClient.newBuilder()
			.version(HttpClient.Version.HTTP_1_1)
			.connectTimeout(builder.connectTimeout)
			.executor(executor)
			.sslContext(LazyTls.of(builder.sslContexts))
			.sslParameters(builder.sslParameters);
		HttpPool http = new HttpPool(httpClientBuilder.apply(workers())::build);
		ReplicaEndpoint.Context context = new ReplicaEndpoint.Context(http, workers(),
				new BearerToken(builder.bearerToken), builder.connectTimeout, this.ticker, this::verifyLease,
				this::announceHeldLocks);
		List<ReplicaEndpoint> endpoints = builder.urls.stream()
			.map((url) -> new ReplicaEndpoint(url, httpClientBuilder.apply(Runnable::run).build(), context))
			.toList();
		this.replicas = new Replicas(endpoints, this.ticker, this.threads.senders());
	}

	private static String defaultOwner() {
		long id = ProcessHandle.current().pid();
		try {
			return id + "@" + InetAddress.getLocalHost().getHostName();
		}
		catch (UnknownHostException _) {
			return id + "@localhost";
		}
	}

	/**
	 * Creates a builder for a client.
	 * @return the builder
	 */
	public static LockClientBuilder builder() {
		return new LockClientBuilder();
	}

	/**
	 * Puts this client into standby mode, which leaves leadership and scheduled tasks to
	 * other processes. Elections that are started from now on remain inactive, and locked
	 * tasks are skipped. All other locks work as usual.
	 */
	public void standBy() {
		standBy(() -> true);
	}

	/**
	 * Puts this client into {@linkplain #standBy() standby mode}, but lets some direct
	 * calls of locked tasks run.
	 * @param skipsCall returns {@code false} if the current call of a task may run;
	 * invoked on the thread that calls the task
	 */
	public void standBy(BooleanSupplier skipsCall) {
		this.standby = skipsCall;
	}

	/**
	 * Returns whether {@linkplain #standBy(BooleanSupplier) standby mode} applies to a
	 * task that the current thread calls.
	 * @return {@code true} if the task must not run
	 */
	public boolean isStandingByForCaller() {
		BooleanSupplier skipsCall = this.standby;
		return skipsCall != null && skipsCall.getAsBoolean();
	}

	/**
	 * Returns whether this client is in {@linkplain #standBy() standby mode}.
	 * @return {@code true} if this client leaves leadership and scheduled tasks to other
	 * processes
	 */
	public boolean isStandingBy() {
		return this.standby != null;
	}

	/**
	 * Acquires a lock with the {@linkplain #defaults() default options} of this client.
	 * Blocks like {@link #acquire(String, AcquireOptions)}.
	 * @param lock the name of the lock
	 * @return the lock; close it to release it
	 * @throws LockTimeoutException if the lock was not free within the wait
	 * @throws LockRefusedException if the lock service rejected the request
	 * @throws LockAccessDeniedException if the lock service rejected the credentials
	 * @throws LeaseLostException if the lease ended before the lock was granted: an
	 * operator removed the lease, or this process was paused
	 * @throws DeadlockException if the wait would be a deadlock, and the default options
	 * say {@link io.roster.locks.OnDeadlock#REFUSE REFUSE}
	 * @throws LockUnavailableException if no replica answered in time
	 * @throws IllegalStateException if the client is closed, also while this method waits
	 * @throws InterruptedException if the thread is interrupted. The lease then leaves
	 * the queue
	 */
	public HeldLock acquire(String lock) throws InterruptedException {
		return acquire(lock, this.defaults);
	}

	/**
	 * Acquires a lock. Blocks until the lock is granted or the
	 * {@linkplain AcquireOptions#maxWait() wait} has passed. If no replica answers, tries
	 * for at least the {@linkplain LockClientBuilder#patience(Duration) patience} of this
	 * client. After a wait without success, the method leaves the queue before it
	 * returns. With a slow lock service, this takes up to 5 s more.
	 * @param lock the name of the lock
	 * @param options the TTL, the wait, the mode and the metadata
	 * @return the lock; close it to release it
	 * @throws LockTimeoutException if the lock was not free within the wait
	 * @throws LockRefusedException if the lock service rejected the request
	 * @throws LockAccessDeniedException if the lock service rejected the credentials
	 * @throws LeaseLostException if the lease ended before the lock was granted: an
	 * operator removed the lease, or this process was paused
	 * @throws DeadlockException if the wait would be a deadlock, and the options say
	 * {@link io.roster.locks.OnDeadlock#REFUSE REFUSE}
	 * @throws LockUnavailableException if no replica answered in time
	 * @throws IllegalStateException if the client is closed, also while this method waits
	 * @throws InterruptedException if the thread is interrupted. The lease then leaves
	 * the queue
	 */
	public HeldLock acquire(String lock, AcquireOptions options) throws InterruptedException {
		LastHolder holder = new LastHolder();
		return tryAcquire(lock, options, holder::remember).orElseThrow(() -> new LockTimeoutException(
				holder.addTo("lock %s was not free within %s".formatted(lock, options.maxWait()))));
	}

	/**
	 * Acquires a lock if the lock is free now. Does not wait in the queue, but blocks
	 * until a replica answers. If no replica answers, tries for the
	 * {@linkplain LockClientBuilder#patience(Duration) patience} of this client.
	 * @param lock the name of the lock
	 * @return the lock, or empty if the lock is not free
	 * @throws LockRefusedException if the lock service rejected the request
	 * @throws LockAccessDeniedException if the lock service rejected the credentials
	 * @throws LeaseLostException if the lease ended before this method could return the
	 * lock
	 * @throws LockUnavailableException if no replica answered in time
	 * @throws IllegalStateException if the client is closed
	 * @throws InterruptedException if the thread is interrupted. A lock that was granted
	 * is then released
	 */
	public Optional<HeldLock> tryAcquire(String lock) throws InterruptedException {
		return tryAcquire(lock, Duration.ZERO);
	}

	/**
	 * Acquires a lock if the lock becomes free within a time. Blocks like
	 * {@link #acquire(String, AcquireOptions)}.
	 * @param lock the name of the lock
	 * @param maxWait the maximum time in the queue; replaces the wait of the default
	 * options
	 * @return the lock, or empty if the wait has passed
	 * @throws LockRefusedException if the lock service rejected the request
	 * @throws LockAccessDeniedException if the lock service rejected the credentials
	 * @throws LeaseLostException if the lease ended before the lock was granted: an
	 * operator removed the lease, or this process was paused
	 * @throws DeadlockException if the wait would be a deadlock, and the default options
	 * say {@link io.roster.locks.OnDeadlock#REFUSE REFUSE}
	 * @throws LockUnavailableException if no replica answered in time
	 * @throws IllegalStateException if the client is closed, also while this method waits
	 * @throws InterruptedException if the thread is interrupted. The lease then leaves
	 * the queue
	 */
	public Optional<HeldLock> tryAcquire(String lock, Duration maxWait) throws InterruptedException {
		return tryAcquire(lock, this.defaults.withMaxWait(maxWait));
	}

	/**
	 * Acquires a lock if the lock becomes free within the wait of the options. Blocks
	 * like {@link #acquire(String, AcquireOptions)}.
	 * @param lock the name of the lock
	 * @param options the TTL, the wait, the mode and the metadata
	 * @return the lock, or empty if the wait has passed
	 * @throws LockRefusedException if the lock service rejected the request
	 * @throws LockAccessDeniedException if the lock service rejected the credentials
	 * @throws LeaseLostException if the lease ended before the lock was granted: an
	 * operator removed the lease, or this process was paused
	 * @throws DeadlockException if the wait would be a deadlock, and the options say
	 * {@link io.roster.locks.OnDeadlock#REFUSE REFUSE}
	 * @throws LockUnavailableException if no replica answered in time
	 * @throws IllegalStateException if the client is closed, also while this method waits
	 * @throws InterruptedException if the thread is interrupted. The lease then leaves
	 * the queue
	 */
	public Optional<HeldLock> tryAcquire(String lock, AcquireOptions options) throws InterruptedException {
		return intercept(List.of(lock), options,
				(_) -> awaitAcquisition(startAcquisition(singleLockCalls(lock, options))));
	}

	/** Acquires a lock, and passes the holders of a busy lock to the listener. */
	private Optional<HeldLock> tryAcquire(String lock, AcquireOptions options, Consumer<LockHolders> holdersListener)
			throws InterruptedException {
		return intercept(List.of(lock), options,
				(_) -> awaitAcquisition(startAcquisition(singleLockCalls(lock, options), holdersListener)));
	}

	Optional<HeldLock> intercept(List<String> locks, AcquireOptions options, AcquireInterceptor.Request request)
			throws InterruptedException {
		AcquireInterceptor installed = this.interceptor;
		if (installed == null) {
			return request.send(locks);
		}
		return installed.acquire(this, locks, options, request);
	}

	private LeaseCalls singleLockCalls(String lock, AcquireOptions options) {
		return new LeaseCalls(this, List.of(lock), false, options);
	}

	private static Optional<HeldLock> awaitAcquisition(CompletableFuture<Optional<HeldLock>> acquisition)
			throws InterruptedException {
		try {
			return await(acquisition);
		}
		catch (InterruptedException ex) {
			if (!acquisition.cancel(true)) {
				// The lock may have been granted just as the thread was interrupted.
				var _ = acquisition.thenAccept((granted) -> granted.ifPresent(HeldLock::closeInBackground));
			}
			throw ex;
		}
	}

	/**
	 * Acquires a lock if the lock becomes free within the wait of the options. Returns at
	 * once, and needs no thread while it waits.
	 * <p>
	 * The future completes on a thread of the client. A callback that blocks does not
	 * delay other calls or renewals.
	 * <p>
	 * To leave the queue, cancel the future, or let it end by {@code orTimeout}. If the
	 * future has already completed with a lock, close the lock. If a cancelled caller has
	 * dropped it, the client releases it after the next garbage collection.
	 * @param lock the name of the lock
	 * @param options the TTL, the wait, the mode and the metadata
	 * @return a future that completes with the lock, or with empty if the wait has
	 * passed. It fails with the exceptions of
	 * {@link #tryAcquire(String, AcquireOptions)}, and with an
	 * {@link IllegalStateException} if the client is closed while it waits
	 * @throws IllegalStateException if the client is already closed
	 */
	public CompletableFuture<Optional<HeldLock>> tryAcquireAsync(String lock, AcquireOptions options) {
		return completeOnWorker(startAcquisition(singleLockCalls(lock, options)));
	}

	/**
	 * Acquires one lock or several without blocking, and passes the holders of a busy
	 * lock to the listener.
	 */
	CompletableFuture<Optional<HeldLock>> tryAcquireAsync(List<String> locks, AcquireOptions options,
			Consumer<LockHolders> holdersListener) {
		LeaseCalls requests = (locks.size() == 1) ? singleLockCalls(locks.getFirst(), options)
				: new LeaseCalls(this, locks, true, options);
		return completeOnWorker(startAcquisition(requests, holdersListener));
	}

	/**
	 * Keeps the caller's callbacks from blocking the thread that reads all responses.
	 */
	private CompletableFuture<Optional<HeldLock>> completeOnWorker(CompletableFuture<Optional<HeldLock>> acquisition) {
		CompletableFuture<Optional<HeldLock>> result = new CompletableFuture<>() {
			@Override
			public boolean cancel(boolean interrupt) {
				boolean cancelled = super.cancel(interrupt);
				if (!cancelled && !isCompletedExceptionally()) {
					join().ifPresent(LockClient.this::weakenReference);
				}
				return isCancelled();
			}
		};
		CompletableFuture<?> unused = acquisition.whenCompleteAsync((granted, failure) -> {
			if (failure != null) {
				result.completeExceptionally(failure);
			}
			else if (!result.complete(granted)) {
				granted.ifPresent(HeldLock::closeInBackground);
			}
		}, workers());
		// A caller that completes the future itself, for example with orTimeout, is no
		// longer waiting.
		unused = result.whenComplete((_, _) -> acquisition.cancel(true));
		return result;
	}

	/** Lets the lock be released if the application does not refer to it either. */
	private void weakenReference(HeldLock lock) {
		LockReference reference = this.held.get(lock.lease().toString());
		if (reference != null) {
			reference.weaken();
		}
	}

	private CompletableFuture<Optional<HeldLock>> startAcquisition(LeaseCalls requests) {
		return startAcquisition(requests, (_) -> {
		});
	}

	/** Tracks the acquisition, so that {@link #close()} can abort it. */
	private CompletableFuture<Optional<HeldLock>> startAcquisition(LeaseCalls requests,
			Consumer<LockHolders> holdersListener) {
		Acquisition acquisition = new Acquisition(this, requests, holdersListener);
		this.acquisitions.add(acquisition);
		if (this.closed.get()) {
			this.acquisitions.remove(acquisition);
			throw closedException();
		}
		CompletableFuture<Optional<HeldLock>> result = acquisition.start();
		var _ = result.whenComplete((_, _) -> this.acquisitions.remove(acquisition));
		return result;
	}

	/**
	 * Acquires several locks at once: all of them or none. The locks share one lease, so
	 * they have one fencing token, one deadline and one release. Callers that acquire
	 * several locks only by this method never wait for each other in a cycle.
	 * @param locks the names of 1 to 16 different locks
	 * @param options as for one lock, but the mode must be
	 * {@link io.roster.locks.Mode#EXCLUSIVE EXCLUSIVE}. Of a semaphore, the lease takes
	 * one permit
	 * @return the locks as one object; close it to release all of them
	 * @throws LockTimeoutException if the locks were not all free within the wait
	 * @throws IllegalArgumentException if the mode is not exclusive
	 * @throws InterruptedException if the thread is interrupted. The lease then leaves
	 * all queues
	 * @throws LockException otherwise as {@link #acquire(String, AcquireOptions)}
	 */
	public HeldLock acquireAll(List<String> locks, AcquireOptions options) throws InterruptedException {
		LastHolder holder = new LastHolder();
		return intercept(locks, options,
				(names) -> awaitAcquisition(
						startAcquisition(new LeaseCalls(this, names, true, options), holder::remember)))
			.orElseThrow(() -> new LockTimeoutException(
					holder.addTo("locks %s were not free within %s".formatted(locks, options.maxWait()))));
	}

	/**
	 * Acquires several locks at once if all of them become free within the wait of the
	 * options. Otherwise acquires none.
	 * @param locks the names of 1 to 16 different locks
	 * @param options as for {@link #acquireAll}
	 * @return the locks as one object, or empty if the wait has passed
	 * @throws IllegalArgumentException if the mode is not exclusive
	 * @throws InterruptedException if the thread is interrupted. The lease then leaves
	 * all queues
	 * @throws LockException as {@link #tryAcquire(String, AcquireOptions)}
	 */
	public Optional<HeldLock> tryAcquireAll(List<String> locks, AcquireOptions options) throws InterruptedException {
		return intercept(locks, options,
				(names) -> awaitAcquisition(startAcquisition(new LeaseCalls(this, names, true, options))));
	}

	/**
	 * Acquires several locks at once, as {@link #tryAcquireAsync} acquires one.
	 * @param locks the names of 1 to 16 different locks
	 * @param options as for {@link #acquireAll}
	 * @return a future that completes with the locks as one object, or with empty if the
	 * wait has passed
	 */
	public CompletableFuture<Optional<HeldLock>> tryAcquireAllAsync(List<String> locks, AcquireOptions options) {
		return completeOnWorker(startAcquisition(new LeaseCalls(this, locks, true, options)));
	}

	/**
	 * Returns the locks that this client holds now, including those that a transaction
	 * keeps. Does not call the lock service.
	 * @return an unmodifiable copy, in no particular order
	 */
	public List<HeldLock> heldLocks() {
		return registeredLocks().filter(HeldLock::isValid).toList();
	}

	private Stream<HeldLock> registeredLocks() {
		return this.held.values().stream().flatMap((reference) -> Stream.ofNullable(reference.lock()));
	}

	/**
	 * Returns the options for calls that do not specify options.
	 * @return the default options of this client
	 */
	public AcquireOptions defaults() {
		return this.defaults;
	}

	/**
	 * Returns whose scheduled tasks this client runs.
	 * @return the scope
	 */
	public TaskScope taskScope() {
		return this.taskScope;
	}

	/**
	 * Returns the name that the lock service shows as the holder of a lock, if the
	 * options do not specify an {@linkplain AcquireOptions#withOwner(String) owner}.
	 * @return the owner
	 */
	public String owner() {
		return this.owner;
	}

	/**
	 * Returns whether the lock service is reachable, based on the most recent calls of
	 * this client. Does not call the lock service.
	 * @return {@code false} after all replicas in turn have failed to respond or returned
	 * a server error; {@code true} before the first call, and again after the next
	 * response
	 */
	public boolean isReachable() {
		return this.replicas.isReachable();
	}

	/**
	 * Releases all held locks, and leaves all queues. Blocks until the lock service has
	 * answered, for 5 s at most. Without an answer, the client repeats the releases in
	 * the background. If the thread is interrupted, this method returns early and keeps
	 * the interrupt flag. Closing twice does nothing.
	 * <p>
	 * For each held lock, the {@linkplain HeldLock#onLost(Consumer) listeners} get the
	 * reason {@link LostLock.Reason#CLIENT_CLOSED CLIENT_CLOSED}. This method waits for
	 * them, too, for the same 5 s, unless a listener was running when it was called.
	 * Threads that wait for a lock get an {@link IllegalStateException}.
	 * <p>
	 * A lock {@linkplain AcquireOptions#withoutRenewal() without renewal} is not
	 * released, because its work may still run. The lock service keeps such a lock until
	 * its TTL ends or its holder closes it. In this process, {@link HeldLock#isHeld()}
	 * returns {@code false} at once.
	 */
	@Override
	public void close() {
		if (this.closed.getAndSet(true)) {
			return;
		}
		// A listener that is already running may be waiting for this method to return.
		boolean awaitListeners = !this.held.isEmpty() && !this.threads.isListenerRunning();
		List<CompletableFuture<?>> pending = new ArrayList<>();
		for (Acquisition acquisition : this.acquisitions) {
			pending.add(acquisition.abort(closedException(), this.threads.caller()));
		}
		for (LockReference reference : this.held.values()) {
			HeldLock lock = reference.lock();
			if (lock != null) {
				pending.add(lock.closeWithClient());
			}
		}
		if (awaitListeners) {
			pending.add(CompletableFuture.runAsync(() -> {
				// Listeners are called sequentially, so this task runs after all of them.
			}, this.threads));
		}
		pending.add(this.access.flushOutbox());
		this.threads.close();
		pending.addAll(this.releases.values());
		LeaseCalls.awaitRelease(CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new)), "all locks");
		this.replicas.close();
	}

	/**
	 * Tracks a release until it completes, so that {@link #close()} waits for it. The
	 * process may exit as soon as the client is closed.
	 */
	void trackRelease(CompletableFuture<?> release) {
		Object key = new Object();
		this.releases.put(key, release.handle((_, _) -> true));
		var _ = release.whenComplete((_, _) -> this.releases.remove(key));
	}

	private void verifyLease(String lease) {
		LockReference reference = this.held.get(lease);
		if (reference == null) {
			return;
		}
		HeldLock lock = reference.lock();
		if (lock != null) {
			lock.verifyLease();
		}
	}

	/**
	 * A replica reports the end of a lease only on a connection that has carried a call
	 * for that lease.
	 */
	private void announceHeldLocks() {
		registeredLocks().forEach(HeldLock::verifyLeaseIfAutoRenewed);
	}

	private static IllegalStateException closedException() {
		return new IllegalStateException("the lock client is closed");
	}

	Thread newThread(String name, Runnable task) {
		return this.threads.newThread(name, task);
	}

	boolean isClosed() {
		return this.closed.get();
	}

	Executor workers() {
		return this.threads.workers();
	}

	ClientThreads threads() {
		return this.threads;
	}

	Replicas replicas() {
		return this.replicas;
	}

	ClientAccess access() {
		return this.access;
	}

	Duration patience() {
		return this.patience;
	}

	Duration answerTimeout() {
		return this.answerTimeout;
	}

	/**
	 * Returns the current value of the monotonic ticker, in nanoseconds.
	 */
	long now() {
		return this.ticker.getAsLong();
	}

	/**
	 * Schedules a task to run after the given delay, unless the client is closed first.
	 */
	void schedule(Duration time, Runnable task) {
		var _ = this.timer.schedule(time, task);
	}

	/**
	 * Creates and registers the {@link HeldLock} for a grant, and starts its deadline
	 * checks and, if enabled, its background renewals. If the client was closed in the
	 * meantime, the lock is ended immediately.
	 */
	HeldLock registerLock(LeaseCalls requests, long fencingToken, ServiceResponse response) {
		HeldLock granted = new HeldLock(requests, fencingToken, requests.deadline(response),
				new LossListeners(this.threads, this.lossListeners));
		String lease = granted.lease().toString();
		LockReference reference = new LockReference(granted);
		Renewal renewal = new Renewal(reference, () -> this.held.remove(lease, reference), requests, this.timer,
				this.renewalTimer);
		renewal.start(response.sentAt());
		this.held.put(lease, reference);
		granted.onEnd(renewal::stop);
		if (this.closed.get()) {
			var _ = granted.closeWithClient();
		}
		return granted;
	}

	/**
	 * Blocks until a future completes, and returns its result. A failure is translated by
	 * {@link #translateFailure(Throwable)} and thrown. Its stack trace comes from the
	 * thread that read the response, so the caller's stack trace is appended.
	 */
	static <T> T await(CompletableFuture<T> response) throws InterruptedException {
		try {
			return response.get();
		}
		catch (ExecutionException ex) {
			RuntimeException failure = translateFailure(ex.getCause());
			failure.setStackTrace(Stream.of(failure.getStackTrace(), ex.getStackTrace())
				.flatMap(Stream::of)
				.toArray(StackTraceElement[]::new));
			throw failure;
		}
	}

	/**
	 * Translates the failure of a call into the exception for the caller. After
	 * unwrapping, a {@link LockException} or {@link IllegalStateException} is returned as
	 * is, and anything else is wrapped in a {@link LockUnavailableException}.
	 */
	static RuntimeException translateFailure(@Nullable Throwable failure) {
		Throwable cause = (failure != null) ? Replicas.unwrap(failure) : null;
		if (cause instanceof LockException || cause instanceof IllegalStateException) {
			return (RuntimeException) cause;
		}
		return new LockUnavailableException("the call to the lock service failed: " + cause, cause);
	}

}
