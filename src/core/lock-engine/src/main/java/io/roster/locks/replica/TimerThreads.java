package io.roster.locks.replica;

import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.coordination.thread.DaemonThreads;
import io.roster.locks.deadlock.DeadlockSearch;

/**
 * The threads that run the periodic work of a replica: its timers, the deadlock search
 * and the cleanup of idle locks. There are two threads, because the deadlock search may
 * take long and must not delay the expiry of leases.
 */
final class TimerThreads implements AutoCloseable {

	/**
	 * The interval at which timers are checked while one is due within
	 * {@link #LOOKAHEAD}, and thus how late a timer may fire.
	 */
	private static final Duration TICK = Duration.ofMillis(20);

	/**
	 * The interval of the ticks that run even without work, for {@link #isRunning()}.
	 */
	private static final Duration IDLE_TICK = Duration.ofSeconds(1);

	/**
	 * How long before a timer is due the frequent ticks begin. At least one idle tick
	 * falls into this time, and starts them. Most timers are canceled earlier.
	 */
	static final Duration LOOKAHEAD = IDLE_TICK.multipliedBy(2);

	/**
	 * The time without a tick after which the timers are considered to have stopped.
	 */
	private static final Duration STALL_TIMEOUT = Duration.ofSeconds(5);

	private final ScheduledThreadPoolExecutor threads;

	private final Replica replica;

	private final AtomicBoolean isTickScheduled = new AtomicBoolean();

	private final AtomicBoolean isTicking = new AtomicBoolean();

	/**
	 * The time of the last tick, from {@link System#nanoTime()} rather than the replica's
	 * clock.
	 */
	private volatile long lastTick = System.nanoTime();

	/**
	 * Starts two daemon threads, and schedules the replica's ticks, deadlock scans and
	 * cleanups of idle locks.
	 */
	TimerThreads(Replica replica) {
		this.replica = replica;
		// The replica may still ask for a tick after close().
		this.threads = new ScheduledThreadPoolExecutor(2, new DaemonThreads("roster-locks-timer"), new DiscardPolicy());
		IdleLockCleaner idleLocks = new IdleLockCleaner(replica);
		schedulePeriodically(IDLE_TICK, this::tick);
		schedulePeriodically(DeadlockSearch.SCAN_INTERVAL, replica.deadlocks::scan);
		schedulePeriodically(IdleLockCleaner.INTERVAL, () -> replica.executor.execute(idleLocks::cleanUp));
		replica.onTickNeeded(this::scheduleTick);
	}

	private void scheduleTick() {
		if (this.isTickScheduled.compareAndSet(false, true)) {
			var _ = this.threads.schedule(() -> {
				this.isTickScheduled.set(false);
				SerialExecutor.runLoggingFailure(this::tick);
			}, TICK.toMillis(), TimeUnit.MILLISECONDS);
		}
	}

	private void tick() {
		if (!this.isTicking.compareAndSet(false, true)) {
			// A tick on the second thread would hide that the first tick is stuck.
			scheduleTick();
			return;
		}
		try {
			this.replica.tick();
			this.lastTick = System.nanoTime();
		}
		finally {
			this.isTicking.set(false);
		}
	}

	/**
	 * Exceptions are caught and logged, because the executor would otherwise never run
	 * the task again.
	 */
	private void schedulePeriodically(Duration delay, Runnable task) {
		var _ = this.threads.scheduleWithFixedDelay(() -> SerialExecutor.runLoggingFailure(task), delay.toMillis(),
				delay.toMillis(), TimeUnit.MILLISECONDS);
	}

	/**
	 * Returns whether a tick has completed, or the threads were started, within
	 * {@link #STALL_TIMEOUT}.
	 */
	boolean isRunning() {
		return System.nanoTime() - this.lastTick < STALL_TIMEOUT.toNanos();
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
	}

}
