package io.roster.locks.spring.withlock;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.roster.locks.Mode;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockRefusedException;
import io.roster.locks.client.LockTimeoutException;
import io.roster.locks.client.LockUnavailableException;
import io.roster.locks.spring.withlock.SkippedOccurrences.Reason;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * One call of a {@code LockedMethod}, from the wait for its locks to their release. It
 * shares the locks that its callers hold, and acquires the others.
 */
public final class LockedCall {

	private static final String WAIT_OBSERVATION = "roster.locks.client.wait";

	private static final String HOLD_OBSERVATION = "roster.locks.client.hold";

	private static final ThreadLocal<@Nullable LockedCall> CURRENT = new ThreadLocal<>();

	private static final AtomicLong OWNERS = new AtomicLong();

	final LockedMethod method;

	private final List<String> names;

	/** The occurrence, if the scheduler has called this method. */
	private final @Nullable Occurrence occurrence;

	/** Whether this call is the first attempt to run a task. */
	private final boolean isDue;

	private final RunningCalls running;

	private final ObservationRegistry observations;

	/** By the name of the lock. Complete before the method runs. */
	private final Map<String, CallQueue> locks = new ConcurrentHashMap<>();

	/** Completes when the work has ended, or the call has given up. */
	private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

	private @Nullable LockedCall outer;

	/** A chain of calls or a transaction is one owner, for the search for deadlocks. */
	private String owner;

	private volatile long grant;

	private CompletableFuture<Optional<HeldLock>> acquisition = CompletableFuture.completedFuture(Optional.empty());

	private CompletableFuture<Boolean> granted = CompletableFuture.completedFuture(false);

	LockedCall(LockedMethod method, List<String> names, @Nullable Occurrence occurrence, boolean isDue,
			RunningCalls running, ObservationRegistry observations) {
		this.method = method;
		this.names = names;
		this.occurrence = occurrence;
		this.isDue = isDue;
		this.running = running;
		this.observations = observations;
		this.owner = running.client.owner() + "/" + method.method().getName() + "#" + OWNERS.incrementAndGet();
	}

	static @Nullable LockedCall onThisThread() {
		return CURRENT.get();
	}

	/** The locks of the current call and of its callers. */
	static Stream<CallQueue> locksOfThisThread() {
		return Stream.iterate(CURRENT.get(), Objects::nonNull, (call) -> call.outer)
			.filter((call) -> !call.ended.isDone())
			.flatMap((call) -> call.locks.values().stream());
	}

	public static LockedCall current() {
		LockedCall call = CURRENT.get();
		if (call == null) {
			throw new IllegalStateException(
					"no method with @WithLock runs on this thread. A call from the same bean takes no lock. "
							+ "In an operator or a coroutine, take the HeldLock from Reactor's context");
		}
		return call;
	}

	/**
	 * Begins to acquire the locks. Call {@link #end()} in every case.
	 * @param caller the call in which this one runs
	 * @param ofTransactions the locks that the open transactions of the caller keep
	 * @return whether the method may run; {@code false} if it is skipped
	 */
	synchronized CompletableFuture<Boolean> begin(@Nullable LockedCall caller, Map<String, CallQueue> ofTransactions) {
		// A subscriber may have cancelled already.
		if (this.ended.isDone()) {
			return this.granted;
		}
		this.outer = caller;
		this.owner = (caller != null) ? caller.owner
				: ofTransactions.values()
					.stream()
					.findAny()
					.map((kept) -> kept.hold.options.owner())
					.orElse(this.owner);
		AcquireOptions options = this.method.options(this.running.client.defaults(), this.owner);
		List<String> missing = new ArrayList<>();
		List<CallQueue> shared = new ArrayList<>();
		for (String name : this.names) {
			if (!share(name, (caller != null) ? caller.find(name) : null, shared)
					&& !share(name, ofTransactions.get(name), shared)) {
				missing.add(name);
			}
		}
		this.granted = missing.isEmpty() ? CompletableFuture.completedFuture(true) : acquire(missing, options);
		return this.granted.thenCompose(
				(isHeld) -> isHeld ? awaitTurn(shared, options.maxWait()) : CompletableFuture.completedFuture(false))
			.handle((mayRun, failure) -> {
				if (failure != null) {
					onFailure(Objects.requireNonNullElse(failure.getCause(), failure));
					return false;
				}
				if (!mayRun) {
					onNotGranted(options.maxWait());
				}
				return mayRun;
			});
	}

	private void onFailure(Throwable failure) {
		boolean isUnanswered = failure instanceof LockUnavailableException || failure instanceof TimeoutException;
		if (this.occurrence != null && this.isDue && isUnanswered) {
			this.occurrence.postpone(failure);
			return;
		}
		reportSkip(Reason.FAILED, failure.toString());
		throw new CompletionException(failure);
	}

	private void onNotGranted(Duration maxWait) {
		if (this.ended.isDone()) {
			reportSkip(Reason.STOPPED, "the wait for its lock was cancelled");
			return;
		}
		String message = "lock %s of %s was not free within %s".formatted(String.join(", ", this.names), this.method,
				maxWait);
		reportSkip(Reason.BUSY, message);
		if (!this.method.skips(this.isDue)) {
			throw new LockTimeoutException(message);
		}
	}

	private void reportSkip(Reason reason, String detail) {
		if (this.occurrence != null && this.isDue) {
			this.occurrence.skip(reason, detail);
		}
	}

	/**
	 * Waits for the result of {@link #begin}. A task stops waiting when the lock service
	 * is unreachable, and is postponed.
	 */
	boolean await(CompletableFuture<Boolean> mayRun) throws InterruptedException, ExecutionException {
		if (this.occurrence != null && this.isDue && !this.occurrence.await(mayRun, Instant.MAX)) {
			abandonAcquisition();
		}
		return mayRun.get();
	}

	private synchronized void abandonAcquisition() {
		this.acquisition.completeExceptionally(new TimeoutException("the lock service does not answer"));
	}

	private @Nullable CallQueue find(String name) {
		CallQueue own = this.ended.isDone() ? null : this.locks.get(name);
		return (own != null || this.outer == null) ? own : this.outer.find(name);
	}

	private boolean share(String name, @Nullable CallQueue queue, List<CallQueue> shared) {
		if (queue == null || !queue.hold.client.equals(this.running.client) || !queue.hold.retain()) {
			return false;
		}
		use(name, queue.hold);
		if (queue.hold.options.mode() == Mode.SHARED && this.method.mode() == Mode.EXCLUSIVE) {
			throw new IllegalStateException(
					"%s needs lock %s exclusively, and its caller holds it shared".formatted(this.method, name));
		}
		queue.hold.requireHeld(this.method + " does not run");
		if (queue.hold.options.mode() == Mode.EXCLUSIVE) {
			shared.add(queue);
		}
		return true;
	}

	private void use(String name, CountedLock hold) {
		this.locks.put(name, new CallQueue(hold, CompletableFuture.completedFuture(true)));
	}

	private CompletableFuture<Boolean> awaitTurn(List<CallQueue> shared, Duration maxWait) {
		if (shared.isEmpty()) {
			return CompletableFuture.completedFuture(true);
		}
		CompletableFuture<?> turn;
		synchronized (CallQueue.ORDER) {
			turn = CompletableFuture
				.allOf(shared.stream().map((queue) -> queue.take(this.ended)).toArray(CompletableFuture<?>[]::new));
		}
		// On another thread: a long queue would otherwise run on one stack.
		return turn.isDone() ? CompletableFuture.completedFuture(true)
				: turn.orTimeout(maxWait.toNanos(), TimeUnit.NANOSECONDS).handleAsync((done, late) -> late == null);
	}

	private CompletableFuture<Boolean> acquire(List<String> missing, AcquireOptions options) {
		LockClient client = this.running.client;
		this.acquisition = (missing.size() == 1) ? client.tryAcquireAsync(missing.get(0), options)
				: client.tryAcquireAllAsync(missing, options);
		Observation wait = observation(WAIT_OBSERVATION, "failed").start();
		// Made here: the thread that starts it does not know its parent.
		Observation hold = observation(HOLD_OBSERVATION, "released");
		return this.acquisition.exceptionallyCompose((failure) -> joinMutex(missing.get(0), options, failure))
			.handle((lock, failure) -> {
				if (failure != null) {
					Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
					wait.error(cause).stop();
					if (cause instanceof CancellationException) {
						return false;
					}
					throw new CompletionException(cause);
				}
				lock.ifPresent((held) -> keep(missing, new CountedLock(client, held, options, hold.start())));
				wait.lowCardinalityKeyValue("outcome", lock.isPresent() ? "granted" : "busy").stop();
				return lock.isPresent();
			});
	}

	/**
	 * An undeclared lock is a mutex while a writer uses it, and a mutex refuses readers.
	 * The reader then waits in that queue, and holds the lock alone.
	 */
	private synchronized CompletableFuture<Optional<HeldLock>> joinMutex(String name, AcquireOptions options,
			Throwable failure) {
		if (options.mode() == Mode.SHARED && !this.ended.isDone() && failure instanceof LockRefusedException refusal
				&& refusal.status() == HttpURLConnection.HTTP_CONFLICT) {
			this.acquisition = this.running.client.tryAcquireAsync(name, options.withMode(Mode.EXCLUSIVE));
		}
		return this.acquisition;
	}

	private Observation observation(String name, String outcome) {
		return Observation.createNotStarted(name, this.observations)
			.lowCardinalityKeyValue("lock", this.method.tag())
			.lowCardinalityKeyValue("outcome", outcome);
	}

	/** Each name counts as a user of the hold. */
	private void keep(List<String> acquired, CountedLock hold) {
		acquired.forEach((name) -> use(name, hold));
		this.grant = hold.grant;
		this.running.add(hold);
		acquired.stream().skip(1).forEach((name) -> hold.retain());
		hold.lock.keepAtLeast((this.occurrence != null) ? this.occurrence.keepAtLeast() : this.method.keepAtLeast());
	}

	/** Runs the method, as the current call of this thread. */
	@Nullable Object proceed(MethodInvocation invocation) throws Throwable {
		LockedCall before = CURRENT.get();
		CURRENT.set(this);
		try {
			return invocation.proceed();
		}
		finally {
			CURRENT.set(before);
		}
	}

	/** The number of this call's grant, or 0 if its callers held all its locks. */
	long grant() {
		return this.grant;
	}

	public HeldLock firstLock() {
		return Objects.requireNonNull(this.locks.get(this.names.get(0))).hold.lock;
	}

	/** Ordered by name, so that two transactions lock their rows in the same order. */
	Map<String, CountedLock> holds() {
		Map<String, CountedLock> holds = new TreeMap<>();
		this.locks.forEach((name, queue) -> holds.put(name, queue.hold));
		return holds;
	}

	/**
	 * Keeps a lock of this call for a transaction, whose next call comes after this one.
	 */
	CallQueue keepForTransaction(CountedLock hold) {
		hold.retain();
		return new CallQueue(hold, this.ended);
	}

	/**
	 * Leaves the queue, or gives up the locks, also those that are granted just now. Call
	 * it once. Does not block.
	 * @return completes when the lock service has answered, or after a few seconds
	 */
	synchronized CompletableFuture<?> end() {
		this.ended.complete(true);
		if (!this.acquisition.isDone()) {
			this.acquisition.cancel(true);
		}
		return this.granted.handle((mayRun, failure) -> this.locks.values()).thenCompose(CountedLock::releaseAll);
	}

}
