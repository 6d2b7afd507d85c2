package io.roster.locks.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.roster.locks.Mode;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockTimeoutException;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * One call of a {@link LockedMethod}, from the wait for its locks to their release. It
 * shares the locks that its callers hold, and acquires the others.
 */
final class LockedCall {

	private static final String WAIT_OBSERVATION = "roster.locks.client.wait";

	private static final String HOLD_OBSERVATION = "roster.locks.client.hold";

	private static final ThreadLocal<LockedCall> CURRENT = new ThreadLocal<>();

	private static final AtomicLong OWNERS = new AtomicLong();

	final LockedMethod method;

	private final List<String> names;

	private final LockClient client;

	private final ObservationRegistry observations;

	/** By the name of the lock. Complete before the method runs. */
	private final Map<String, Hold> holds = new ConcurrentHashMap<>();

	private @Nullable LockedCall outer;

	/** Each chain of calls is an owner, for the search for deadlocks. */
	private String owner;

	private CompletableFuture<Optional<HeldLock>> acquisition = CompletableFuture.completedFuture(Optional.empty());

	/** A subscriber may cancel before the call has begun. */
	private boolean ended;

	private CompletableFuture<Boolean> granted = CompletableFuture.completedFuture(false);

	LockedCall(LockedMethod method, List<String> names, LockClient client, ObservationRegistry observations) {
		this.method = method;
		this.names = names;
		this.client = client;
		this.observations = observations;
		this.owner = client.owner() + "/" + method.method().getName() + "#" + OWNERS.incrementAndGet();
	}

	static @Nullable LockedCall onThisThread() {
		return CURRENT.get();
	}

	static LockedCall current() {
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
	 * @param ofTransactions finds a lock that an open transaction of the caller keeps
	 * @return whether the method may run; {@code false} if it is skipped
	 */
	synchronized CompletableFuture<Boolean> begin(@Nullable LockedCall caller,
			Function<String, @Nullable Hold> ofTransactions) {
		if (this.ended) {
			return this.granted;
		}
		this.outer = caller;
		this.owner = (caller != null) ? caller.owner : this.owner;
		List<String> missing = new ArrayList<>();
		for (String name : this.names) {
			Hold known = (caller != null) ? caller.find(name) : null;
			if (!share(name, known) && !share(name, ofTransactions.apply(name))) {
				missing.add(name);
			}
		}
		this.granted = missing.isEmpty() ? CompletableFuture.completedFuture(true) : acquire(missing);
		return this.granted;
	}

	private @Nullable Hold find(String name) {
		Hold own = this.holds.get(name);
		return (own != null || this.outer == null) ? own : this.outer.find(name);
	}

	private boolean share(String name, @Nullable Hold hold) {
		if (hold == null || !hold.client.equals(this.client) || !hold.retain()) {
			return false;
		}
		this.holds.put(name, hold);
		if (hold.options.mode() == Mode.SHARED && this.method.mode() == Mode.EXCLUSIVE) {
			throw new IllegalStateException(
					"%s needs lock %s exclusively, and its caller holds it shared".formatted(this.method, name));
		}
		hold.requireHeld(this.method + " does not run");
		return true;
	}

	private CompletableFuture<Boolean> acquire(List<String> missing) {
		AcquireOptions options = this.method.options(this.client.defaults(), this.owner);
		this.acquisition = (missing.size() == 1) ? this.client.tryAcquireAsync(missing.get(0), options)
				: this.client.tryAcquireAllAsync(missing, options);
		Observation wait = observation(WAIT_OBSERVATION, "failed").start();
		// Made here: the thread that starts it does not know its parent.
		Observation hold = observation(HOLD_OBSERVATION, "released");
		return this.acquisition.whenComplete((lock, failure) -> {
			if (failure != null) {
				wait.error(failure).stop();
			}
			else {
				wait.lowCardinalityKeyValue("outcome", lock.isPresent() ? "granted" : "busy").stop();
			}
		}).thenApply((lock) -> {
			lock.ifPresent((held) -> keep(missing, new Hold(this.client, held, options, hold.start())));
			if (lock.isEmpty() && !this.method.skips()) {
				throw new LockTimeoutException("lock %s of %s was not free within %s"
					.formatted(String.join(", ", missing), this.method, options.maxWait()));
			}
			return lock.isPresent();
		});
	}

	private Observation observation(String name, String outcome) {
		return Observation.createNotStarted(name, this.observations)
			.lowCardinalityKeyValue("lock", this.method.tag())
			.lowCardinalityKeyValue("outcome", outcome);
	}

	/** Each name counts as a user of the hold. */
	private void keep(List<String> acquired, Hold hold) {
		acquired.forEach((name) -> this.holds.put(name, hold));
		acquired.stream().skip(1).forEach((name) -> hold.retain());
		hold.lock.keepAtLeast(this.method.keepAtLeast(hold.options.ttl()));
	}

	/** Runs the method, as the current call of this thread. */
	@Nullable Object proceed(MethodInvocation invocation) throws Throwable {
		LockedCall before = CURRENT.get();
		CURRENT.set(this);
		try {
			return invocation.proceed();
		}
		finally {
			if (before != null) {
				CURRENT.set(before);
			}
			else {
				CURRENT.remove();
			}
		}
	}

	HeldLock firstLock() {
		return Objects.requireNonNull(this.holds.get(this.names.get(0))).lock;
	}

	/** Ordered by name, so that two transactions lock their rows in the same order. */
	Map<String, Hold> holds() {
		return new TreeMap<>(this.holds);
	}

	/**
	 * Leaves the queue, or gives up the locks, also those that are granted just now. Call
	 * it once. Does not block.
	 * @return completes when the lock service has answered, or after a few seconds
	 */
	synchronized CompletableFuture<?> end() {
		this.ended = true;
		if (!this.acquisition.isDone()) {
			this.acquisition.cancel(true);
		}
		return this.granted.handle((mayRun, failure) -> this.holds.values()).thenCompose(Hold::releaseAll);
	}

}
