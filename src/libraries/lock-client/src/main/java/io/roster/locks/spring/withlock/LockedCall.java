package io.roster.locks.spring.withlock;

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
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.roster.locks.Mode;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LastHolder;
import io.roster.locks.client.LeaseLostException;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockTimeoutException;
import io.roster.locks.client.LockUnavailableException;
import io.roster.locks.client.NestedHold;
import io.roster.locks.client.UnseenLoss;
import io.roster.locks.client.task.RunRecord;
import io.roster.locks.client.thread.Timeouts;
import io.roster.locks.spring.withlock.method.LockedMethod;
import io.roster.locks.spring.withlock.task.BoundOccurrence;
import io.roster.locks.spring.withlock.task.SkippedOccurrences.Reason;
import io.roster.locks.spring.withlock.task.TaskLocks;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.interceptor.ExposeInvocationInterceptor;

/**
 * A single call of a {@code @WithLock} method, from the wait for its locks until their
 * release. The call reuses the locks that enclosing calls and transactions already hold,
 * and acquires the remaining locks from the lock service.
 */
public final class LockedCall {

	private static final String WAIT_OBSERVATION = "roster.locks.client.wait";

	private static final String HOLD_OBSERVATION = "roster.locks.client.hold";

	/**
	 * Not a scoped value, which the subtasks of a {@code StructuredTaskScope} inherit. A
	 * subtask would reuse the call's locks while the call itself is still running.
	 */
	private static final ThreadLocal<@Nullable LockedCall> CURRENT = new ThreadLocal<>();

	private static final AtomicLong OWNER_COUNTER = new AtomicLong();

	final LockedMethod method;

	final RunningWork work = new RunningWork();

	final RunRecorder run;

	private final List<String> names;

	/** The locks of the task, if the method is scheduled. */
	private final @Nullable TaskLocks taskLocks;

	/** The occurrence, if the scheduler has called this method. */
	private final @Nullable BoundOccurrence binding;

	/** Whether this call is the first attempt to run a task. */
	private final boolean isFirstTaskAttempt;

	private final LastHolder lastHolder;

	private final RunningCalls runningCalls;

	private final ObservationRegistry observations;

	/**
	 * The locks of this call by name, each with its queue of nested calls. Fully
	 * populated before the method runs.
	 */
	private final Map<String, CallQueue> locks = new ConcurrentHashMap<>();

	/**
	 * A future that completes when the work has ended or the call has stopped waiting.
	 */
	final CompletableFuture<Boolean> ended = new CompletableFuture<>();

	private @Nullable LockedCall enclosingCall;

	/**
	 * The owner name sent to the lock service. Nested calls and the calls of one
	 * transaction share an owner, for the purpose of deadlock detection.
	 */
	private String owner;

	private volatile long grantNumber;

	private volatile boolean hasProceeded;

	/** Whether the work is in a transaction that checks the locks before it commits. */
	private volatile boolean isCheckedAtCommit;

	private CompletableFuture<?> acquisition = CompletableFuture.completedFuture(null);

	/**
	 * A future that completes with whether this call holds all its locks.
	 */
	private CompletableFuture<Boolean> granted = CompletableFuture.completedFuture(false);

	/**
	 * Creates a call with a unique owner name, made of the client's owner, the name of
	 * the method or task, and a sequence number. Does not acquire any lock yet.
	 */
	LockedCall(LockedMethod method, List<String> names, @Nullable TaskLocks taskLocks,
			@Nullable BoundOccurrence binding, boolean isFirstTaskAttempt, RunningCalls runningCalls,
			ObservationRegistry observations) {
		this.method = method;
		this.names = names;
		this.taskLocks = taskLocks;
		this.binding = binding;
		this.run = new RunRecorder(binding);
		this.isFirstTaskAttempt = isFirstTaskAttempt;
		this.lastHolder = (taskLocks != null) ? taskLocks.lastHolder() : new LastHolder();
		this.runningCalls = runningCalls;
		this.observations = observations;
		String caller = (taskLocks != null) ? taskLocks.task() : method.method().getName();
		String newOwner = runningCalls.client.owner() + "/" + caller + "#" + OWNER_COUNTER.incrementAndGet();
		this.owner = (binding != null) ? binding.agreeOnOwner(newOwner) : newOwner;
	}

	/**
	 * Returns the innermost call that is running on the current thread, or {@code null}
	 * if there is none.
	 */
	static @Nullable LockedCall findCurrent() {
		return CURRENT.get();
	}

	/**
	 * Returns the locks of the current thread's call and of its enclosing calls, omitting
	 * calls that have ended.
	 */
	static Stream<CallQueue> locksOfThisThread() {
		return Stream.iterate(CURRENT.get(), Objects::nonNull, (call) -> call.enclosingCall)
			.filter((call) -> !call.ended.isDone())
			.flatMap((call) -> call.locks.values().stream());
	}

	/**
	 * Returns the innermost call that is running on the current thread.
	 * @throws IllegalStateException if there is no such call
	 */
	public static LockedCall current() {
		LockedCall call = CURRENT.get();
		if (call == null) {
			throw new IllegalStateException(
					"no method with @WithLock runs on this thread. Other threads do not inherit the lock: "
							+ "call CurrentLock.get() in the locked method, and pass the HeldLock to them. "
							+ "A call from the same bean takes no lock. "
							+ "In an operator or a coroutine, take the HeldLock from Reactor's context");
		}
		return call;
	}

	/**
	 * Starts to acquire the locks, without blocking. Reuses the locks that are already
	 * held, requests the others, and then waits for earlier calls that reuse the same
	 * locks. Acquires nothing if the call has already ended, and throws an exception
	 * directly if {@link #tryReuseLock} rejects a held lock. {@link #end()} must be
	 * called whatever the outcome.
	 * @param caller the enclosing call, or {@code null} if there is none
	 * @param transactionLocks the locks retained by the caller's open transactions, by
	 * name
	 * @return a future that completes with {@code true} if the method may run, with
	 * {@code false} if it is skipped, postponed or cancelled, or exceptionally if the
	 * call fails
	 */
	synchronized CompletableFuture<Boolean> begin(@Nullable LockedCall caller,
			Map<String, CallQueue> transactionLocks) {
		// A subscriber may have cancelled already.
		if (this.ended.isDone()) {
			return this.granted;
		}
		this.enclosingCall = caller;
		this.owner = resolveOwner(caller, transactionLocks);
		AcquireOptions options = this.run.announce(this.method.createOptions(defaultOptions(), this.owner));
		List<String> missingNames = new ArrayList<>();
		List<CallQueue> queuesToJoin = new ArrayList<>();
		for (String name : this.names) {
			CallQueue callerLock = (caller != null) ? caller.findHeldLock(name) : null;
			boolean isReused = tryReuseLock(name, callerLock, queuesToJoin);
			if (!isReused) {
				isReused = tryReuseRetainedLock(name, transactionLocks.get(name), queuesToJoin);
			}
			if (!isReused) {
				missingNames.add(name);
			}
		}
		if (missingNames.isEmpty()) {
			this.granted = CompletableFuture.completedFuture(true);
		}
		else {
			this.granted = acquire(missingNames, options);
		}
		CompletableFuture<Boolean> ready = this.granted.thenCompose((isHeld) -> {
			if (!isHeld) {
				return CompletableFuture.completedFuture(false);
			}
			return awaitTurn(queuesToJoin, options.maxWait());
		});
		return ready.thenCompose((isReady) -> {
			if (!isReady) {
				return CompletableFuture.completedFuture(Admission.BUSY);
			}
			return startOccurrence();
		}).handle((admission, failure) -> {
			if (failure != null) {
				onFailure(Objects.requireNonNullElse(failure.getCause(), failure));
				return false;
			}
			if (admission == Admission.BUSY) {
				onNotGranted(options);
			}
			if (admission != Admission.GRANTED) {
				return false;
			}
			// A lock may have been lost while earlier calls had their turn.
			queuesToJoin.forEach((queue) -> queue.countedLock.requireHeld(this.method + " does not run"));
			limitReusedLocks(missingNames);
			return true;
		});
	}

	private CompletableFuture<Admission> startOccurrence() {
		if (this.binding == null) {
			return CompletableFuture.completedFuture(Admission.GRANTED);
		}
		return this.binding.occurrence().start().thenApply((starts) -> starts ? Admission.GRANTED : Admission.TOO_LATE);
	}

	/** The options of a reused lock are those of the call that has acquired it. */
	private void limitReusedLocks(List<String> acquiredNames) {
		Duration maxHold = this.method.maxHold();
		if (maxHold == null) {
			return;
		}
		this.locks.forEach((name, queue) -> {
			if (!acquiredNames.contains(name)) {
				NestedHold.limit(queue.countedLock.lock, maxHold, this.ended);
			}
		});
	}

	private AcquireOptions defaultOptions() {
		LockClient client = this.runningCalls.client;
		return this.method.isScheduled() ? client.taskScope().describe(client.defaults()) : client.defaults();
	}

	private String resolveOwner(@Nullable LockedCall caller, Map<String, CallQueue> transactionLocks) {
		if (caller != null) {
			return caller.owner;
		}
		if (transactionLocks.isEmpty()) {
			return this.owner;
		}
		CallQueue retained = transactionLocks.values().iterator().next();
		return Objects.requireNonNullElse(retained.countedLock.options.owner(), this.owner);
	}

	private void onFailure(Throwable failure) {
		if (this.binding != null && RunRecord.isPaused(failure)) {
			this.binding.occurrence().skip(Reason.PAUSED, "it is paused");
			return;
		}
		boolean isUnanswered = failure instanceof LockUnavailableException || failure instanceof TimeoutException;
		if (isUnanswered && this.binding != null && this.isFirstTaskAttempt
				&& this.binding.occurrence().postpone(failure)) {
			return;
		}
		reportSkip(Reason.FAILED, failure.toString());
		throw new CompletionException(failure);
	}

	private void onNotGranted(AcquireOptions options) {
		if (this.ended.isDone()) {
			reportSkip(Reason.STOPPED, "the wait for its lock was cancelled");
			return;
		}
		if (this.binding != null && this.isFirstTaskAttempt && this.binding.waitForLocks(options)) {
			return;
		}
		String message = this.lastHolder.addTo("lock %s of %s was not free within %s"
			.formatted(String.join(", ", this.names), this.method, options.maxWait()));
		reportSkip(Reason.BUSY, message);
		if (this.method.skipsIfBusy(this.isFirstTaskAttempt)) {
			return;
		}
		if (this.taskLocks != null && this.binding == null) {
			message += ". Only the scheduler's calls of a task are skipped. To skip other calls too, "
					+ "such as that of an event listener, set ifBusy = SKIP";
		}
		throw new LockTimeoutException(message);
	}

	private void reportSkip(Reason reason, String detail) {
		if (this.binding != null && this.isFirstTaskAttempt) {
			this.binding.occurrence().skip(reason, detail);
		}
	}

	/**
	 * Waits for the result of {@link #begin}, and returns whether the method may run. The
	 * first attempt of a scheduled task stops waiting and is postponed if the lock
	 * service becomes unreachable.
	 */
	boolean await(CompletableFuture<Boolean> mayRun) throws InterruptedException, ExecutionException {
		if (this.binding != null && this.isFirstTaskAttempt && this.binding.occurrence().canBeDeferred()) {
			boolean isCompleted = this.binding.awaitWhileReachable(mayRun, Instant.MAX);
			if (!isCompleted) {
				abandonAcquisition();
			}
		}
		return mayRun.get();
	}

	private synchronized void abandonAcquisition() {
		this.acquisition.completeExceptionally(new TimeoutException("the lock service does not answer"));
	}

	private @Nullable CallQueue findHeldLock(String name) {
		if (!this.ended.isDone()) {
			CallQueue queue = this.locks.get(name);
			if (queue != null) {
				return queue;
			}
		}
		if (this.enclosingCall == null) {
			return null;
		}
		return this.enclosingCall.findHeldLock(name);
	}

	/**
	 * The queue is {@code null} unless an enclosing call or a transaction holds the lock.
	 */
	private boolean tryReuseLock(String name, @Nullable CallQueue queue, List<CallQueue> queuesToJoin) {
		if (queue == null || !queue.countedLock.client.equals(this.runningCalls.client)
				|| !queue.countedLock.retain()) {
			return false;
		}
		addLock(name, queue.countedLock);
		if (queue.countedLock.options.mode() == Mode.SHARED && this.method.mode() == Mode.EXCLUSIVE) {
			throw new IllegalStateException(
					"%s needs lock %s exclusively, and its caller holds it shared".formatted(this.method, name));
		}
		queue.countedLock.requireHeld(this.method + " does not run");
		if (queue.countedLock.options.mode() == Mode.EXCLUSIVE) {
			queuesToJoin.add(queue);
		}
		return true;
	}

	/**
	 * A lock from the {@code LockClient} counts as a new grant, because nothing has
	 * checked what the transaction had read before it.
	 */
	private boolean tryReuseRetainedLock(String name, @Nullable CallQueue queue, List<CallQueue> queuesToJoin) {
		if (queue == null || !tryReuseLock(name, queue, queuesToJoin)) {
			return false;
		}
		CountedLock hold = queue.countedLock;
		if (hold.isFromClient) {
			this.grantNumber = Math.max(this.grantNumber, hold.grantNumber);
		}
		return true;
	}

	private void addLock(String name, CountedLock hold) {
		this.locks.put(name, new CallQueue(hold, CompletableFuture.completedFuture(true)));
	}

	/** Does not block. Completes with {@code false} if the wait times out. */
	private CompletableFuture<Boolean> awaitTurn(List<CallQueue> queuesToJoin, Duration maxWait) {
		if (queuesToJoin.isEmpty()) {
			return CompletableFuture.completedFuture(true);
		}
		CompletableFuture<?> turn;
		synchronized (CallQueue.ENQUEUE_MONITOR) {
			List<CompletableFuture<?>> turns = new ArrayList<>();
			for (CallQueue queue : queuesToJoin) {
				turns.add(queue.enqueue(this.ended));
			}
			turn = CompletableFuture.allOf(turns.toArray(CompletableFuture<?>[]::new));
		}
		if (turn.isDone()) {
			return CompletableFuture.completedFuture(true);
		}
		// Continue on another thread, or all calls of a long queue would run on one
		// stack.
		return Timeouts.failAfter(maxWait, turn)
			.handleAsync((_, timeout) -> timeout == null, this.runningCalls.workers);
	}

	/**
	 * Completes with {@code false} if the locks are busy or the request is cancelled.
	 */
	private CompletableFuture<Boolean> acquire(List<String> missingNames, AcquireOptions options) {
		CompletableFuture<Optional<HeldLock>> request;
		if (this.taskLocks != null) {
			Supplier<Duration> keepAtLeast = (this.binding != null) ? this.binding::keepAtLeast
					: this.method::keepAtLeast;
			request = this.taskLocks.acquire(missingNames, options, keepAtLeast);
		}
		else {
			request = this.lastHolder.tryAcquireAsync(this.runningCalls.client, missingNames, options);
		}
		this.acquisition = request;
		Observation waitObservation = createObservation(WAIT_OBSERVATION, missingNames, "failed").start();
		// Create the observation here, because the thread that starts it has no access to
		// the parent observation.
		Observation holdObservation = createObservation(HOLD_OBSERVATION, missingNames, "released");
		return request.handle((lock, failure) -> {
			if (failure != null) {
				waitObservation.error(failure).stop();
				if (failure instanceof CancellationException) {
					return false;
				}
				throw new CompletionException(failure);
			}
			if (lock.isEmpty()) {
				waitObservation.lowCardinalityKeyValue("outcome", "busy").stop();
				return false;
			}
			recordGrant(new CountedLock(this.runningCalls.client, lock.get(), options, holdObservation.start()));
			waitObservation.lowCardinalityKeyValue("outcome", "granted").stop();
			return true;
		});
	}

	private Observation createObservation(String name, List<String> lockNames, String outcome) {
		return Observation.createNotStarted(name, this.observations)
			.lowCardinalityKeyValue("lock", this.method.getMetricTag())
			.lowCardinalityKeyValue("outcome", outcome)
			.highCardinalityKeyValue("lock.name", String.join(",", lockNames));
	}

	private void recordGrant(CountedLock hold) {
		for (String name : hold.lock.locks()) {
			addLock(name, hold);
		}
		this.grantNumber = hold.grantNumber;
		this.runningCalls.track(hold);
		hold.retainForFurtherNames();
		if (this.taskLocks == null) {
			hold.lock.keepAtLeast(this.method.keepAtLeast());
		}
	}

	/**
	 * Proceeds with the invocation while this call is bound to the current thread. Also
	 * exposes the invocation again, which aspects need: a reactive method continues after
	 * its proxy has returned.
	 */
	@Nullable Object proceed(MethodInvocation invocation) throws Throwable {
		this.hasProceeded = true;
		this.run.begin(this.owner, this.locks.values());
		LockedCall previousCall = CURRENT.get();
		CURRENT.set(this);
		try {
			return ExposeInvocationInterceptor.INSTANCE.invoke(invocation);
		}
		finally {
			CURRENT.set(previousCall);
		}
	}

	/**
	 * Returns the sequence number of this call's grant, or 0 if all its locks were
	 * already held.
	 */
	long grantNumber() {
		return this.grantNumber;
	}

	/**
	 * Gives the method's code the held lock for the first name in the annotation.
	 */
	public HeldLock firstLock() {
		CountedLock first = Objects.requireNonNull(this.locks.get(this.names.getFirst())).countedLock;
		first.isGivenOut = true;
		return first.lock;
	}

	/**
	 * Returns the locks of this call sorted by name, so that all transactions lock their
	 * fencing rows in the same order.
	 */
	Map<String, CountedLock> getSortedLocks() {
		Map<String, CountedLock> holds = new TreeMap<>();
		this.locks.forEach((name, queue) -> holds.put(name, queue.countedLock));
		return holds;
	}

	void setCheckedAtCommit(boolean isCheckedAtCommit) {
		this.isCheckedAtCommit = isCheckedAtCommit;
	}

	/**
	 * Checks the locks after the work has succeeded, and before {@link #end()}. Work in a
	 * transaction is left to the commit, which may be past or still to come.
	 * @return the exception for a lost lock whose loss the work has not seen, if any
	 */
	@Nullable LeaseLostException findUnseenLoss() {
		if (this.isCheckedAtCommit) {
			return null;
		}
		for (CallQueue queue : this.locks.values()) {
			CountedLock held = queue.countedLock;
			LeaseLostException loss = held.isGivenOut ? UnseenLoss.find(held.lock, this.method)
					: UnseenLoss.findAny(held.lock, this.method);
			if (loss != null) {
				return loss;
			}
		}
		return null;
	}

	/** Records and throws the exception of {@link #findUnseenLoss()}, if any. */
	void requireNoUnseenLoss(Consumer<LeaseLostException> recorder) {
		LeaseLostException loss = findUnseenLoss();
		if (loss != null) {
			recorder.accept(loss);
			throw loss;
		}
	}

	/**
	 * Ends the call without blocking, which lets the calls queued behind it proceed.
	 * Cancels a pending request and releases the call's references to its locks,
	 * including locks that are being granted concurrently. Only a lock that loses its
	 * last reference is released in the lock service. Must be called exactly once.
	 * @return a future that completes when the lock service has responded to any such
	 * release, or after a few seconds
	 */
	synchronized CompletableFuture<?> end() {
		this.ended.complete(true);
		if (!this.acquisition.isDone()) {
			this.acquisition.cancel(true);
		}
		return this.granted.exceptionally((_) -> false)
			.thenCompose(this::settleKeepAtLeast)
			.thenCompose((_) -> CountedLock.releaseAll(this.locks.values()));
	}

	/** The next holder of a task's lock must find its final {@code keepAtLeast}. */
	private CompletableFuture<?> settleKeepAtLeast(boolean wasGranted) {
		if (this.taskLocks == null || !wasGranted) {
			return CompletableFuture.completedFuture(null);
		}
		return this.taskLocks.settle(this.hasProceeded);
	}

	private enum Admission {

		GRANTED, BUSY, TOO_LATE

	}

}
