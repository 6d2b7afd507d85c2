package io.roster.locks.spring.withlock;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import io.roster.locks.RunLease;
import io.roster.locks.client.ClientAccess;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.thread.DaemonThreads;
import io.roster.locks.client.thread.Timeouts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the locks that {@code @WithLock} methods currently hold, so that a shutdown can
 * wait for their work. This bean is closed before the client, which would otherwise
 * release the locks while the work is still running.
 */
public final class RunningCalls implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(RunningCalls.class);

	private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

	final LockClient client;

	/** Unlike in the common pool, a task never waits for the tasks of the application. */
	final Executor workers = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 10, TimeUnit.SECONDS,
			new SynchronousQueue<>(), new DaemonThreads("roster-locks-worker"));

	private final Set<CountedLock> heldLocks = ConcurrentHashMap.newKeySet();

	private final Duration timeout;

	private final LongSupplier ticker;

	private volatile long waitedNanos;

	public RunningCalls(LockClient client) {
		this(client, SHUTDOWN_TIMEOUT, System::nanoTime);
	}

	RunningCalls(LockClient client, Duration timeout, LongSupplier ticker) {
		this.client = client;
		this.timeout = timeout;
		this.ticker = ticker;
	}

	/**
	 * Tracks the given lock until it is released.
	 */
	void track(CountedLock countedLock) {
		this.heldLocks.add(countedLock);
		var _ = countedLock.ended.thenRun(() -> this.heldLocks.remove(countedLock));
	}

	/**
	 * Waits for the runs of scheduled tasks, which nobody repeats. Spring does this only
	 * for a scheduler with platform threads.
	 */
	public void awaitTasks(Duration limit) {
		awaitReleases(limit, this.heldLocks.stream().filter(RunningCalls::belongsToRun));
	}

	private static boolean belongsToRun(CountedLock countedLock) {
		return countedLock.options.metadata().containsKey(RunLease.METADATA_KEY);
	}

	/**
	 * Waits up to five of the shutdown's ten seconds for the tracked locks to be
	 * released. The rest remains for work that ends only when it is interrupted, or when
	 * a bean is destroyed.
	 */
	public void awaitBeforeDestruction() {
		long start = this.ticker.getAsLong();
		awaitReleases(this.timeout.dividedBy(2), this.heldLocks.stream());
		this.waitedNanos = this.ticker.getAsLong() - start;
	}

	private static void awaitReleases(Duration limit, Stream<CountedLock> locks) {
		CompletableFuture<?>[] releases = locks.map((countedLock) -> countedLock.ended)
			.toArray(CompletableFuture<?>[]::new);
		Timeouts.completeAfter(limit, CompletableFuture.allOf(releases), null).join();
	}

	/**
	 * Waits for the tracked locks during the rest of the ten seconds. For each remaining
	 * lock, logs a warning and keeps the lock for its TTL, so that closing the client
	 * does not free it.
	 */
	@Override
	public void close() {
		awaitReleases(this.timeout.minusNanos(this.waitedNanos), this.heldLocks.stream());
		// The wait can end before the callback that removes a released lock has run.
		this.heldLocks.removeIf((countedLock) -> countedLock.ended.isDone());
		for (CountedLock countedLock : this.heldLocks) {
			log.warn("The application is stopping while work under lock {} is still running. The lock is kept for {}",
					countedLock.lock.lock(), countedLock.lock.ttl());
			ClientAccess.redirectKeepAtLeast(countedLock.lock, null);
			countedLock.lock.keepAtLeast(countedLock.lock.ttl());
		}
	}

}
