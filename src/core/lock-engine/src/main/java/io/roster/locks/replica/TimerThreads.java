package io.roster.locks.replica;

import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.thread.DaemonThreads;
import io.roster.locks.deadlock.DeadlockSearch;

/**
 * The threads that run what a replica does by the time. There are two, because the search
 * for deadlocks may take long, and must not delay the expiry of leases.
 */
final class TimerThreads implements AutoCloseable {

	/** How late a timer may be. */
	private static final Duration TICK = Duration.ofMillis(20);

	/** Timers that have not run for so long have stopped. */
	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

	private final ScheduledThreadPoolExecutor threads;

	/** By the real clock. */
	private volatile long lastTick = System.nanoTime();

	TimerThreads(Replica replica) {
		this.threads = new ScheduledThreadPoolExecutor(2, new DaemonThreads("roster-locks-timer"));
		IdleLocks idleLocks = new IdleLocks(replica);
		every(TICK, () -> {
			replica.tick();
			this.lastTick = System.nanoTime();
		});
		every(DeadlockSearch.EVERY, replica.deadlocks::look);
		every(IdleLocks.EVERY, () -> replica.executor.execute(idleLocks::remove));
	}

	/** The executor never runs a task again that has thrown. */
	private void every(Duration pause, Runnable task) {
		ScheduledFuture<?> unused = this.threads.scheduleWithFixedDelay(() -> SerialExecutor.isolated(task),
				pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
	}

	/** Whether the timers run. */
	boolean runs() {
		return System.nanoTime() - this.lastTick < LONGEST_PAUSE.toNanos();
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
	}

}
