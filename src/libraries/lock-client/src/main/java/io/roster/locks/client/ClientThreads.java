package io.roster.locks.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of a lock client. Regardless of the number of held locks, there is one
 * timer thread for renewals and deadlines, which must not block, and one thread for
 * listeners, which may block. Both are daemon threads and terminate when idle. Calls to
 * the lock service run on the {@link #workers() workers}.
 */
final class ClientThreads implements Timer, Executor {

	private static final Logger log = LoggerFactory.getLogger(ClientThreads.class);

	private static final long KEEP_ALIVE_SECONDS = 10;

	private static final long RETRY_MS = 500;

	/**
	 * The delay of a tick, which is shorter than the time until the first renewal of a
	 * one-second lease.
	 */
	private static final long TICK_MS = 200;

	/**
	 * Whether a tick is scheduled. A tick is a placeholder task that avoids wake-ups: a
	 * new task wakes the timer thread only if no other task is due earlier. Without the
	 * tick, every briefly held lock would wake the thread.
	 */
	private final AtomicBoolean tickScheduled = new AtomicBoolean();

	private final ScheduledThreadPoolExecutor timer;

	private final ThreadPoolExecutor listeners;

	private final Executor workers;

	ClientThreads() {
		this(ClientThreads::daemonThreadFactory);
	}

	/**
	 * Creates the executors with custom thread factories.
	 * @param factories returns the thread factory for a given thread name
	 */
	ClientThreads(Function<String, ThreadFactory> factories) {
		this.timer = new ScheduledThreadPoolExecutor(1, factories.apply("roster-locks-timer"),
				new ThreadPoolExecutor.DiscardPolicy());
		this.listeners = new ThreadPoolExecutor(1, 1, KEEP_ALIVE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
				factories.apply("roster-locks-listener"),
				(task, executor) -> log.debug("A listener was not called, the client is closed"));
		Executor pool = new ThreadPoolExecutor(0, Integer.MAX_VALUE, KEEP_ALIVE_SECONDS, TimeUnit.SECONDS,
				new SynchronousQueue<>(), factories.apply("roster-locks-http"));
		this.workers = (task) -> runWithRetry(() -> pool.execute(task));
		this.timer.setKeepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
		this.timer.allowCoreThreadTimeOut(true);
		this.timer.setRemoveOnCancelPolicy(true);
		this.timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
		this.listeners.allowCoreThreadTimeOut(true);
	}

	/**
	 * Returns the unbounded thread pool for the HTTP client. The pool remains usable
	 * after the lock client is closed, so that releases can finish in the background.
	 */
	Executor workers() {
		return this.workers;
	}

	private static ThreadFactory daemonThreadFactory(String name) {
		return (task) -> {
			Thread thread = new Thread(task, name);
			thread.setDaemon(true);
			return thread;
		};
	}

	/**
	 * Runs an action that may start a thread. For as long as the process cannot create
	 * threads ({@link OutOfMemoryError}), the action is retried in the background after a
	 * delay, without blocking the caller. Otherwise, a call would never complete or a
	 * lock would not be renewed. The retry cannot be implemented in
	 * {@link Thread#start()}, because executors do not call that method in Java 25.
	 */
	private static void runWithRetry(Runnable action) {
		try {
			action.run();
		}
		catch (OutOfMemoryError ex) {
			CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS, Runnable::run)
				.execute(() -> runWithRetry(action));
		}
	}

	/**
	 * Schedules a task on the timer thread, together with a tick unless one is pending,
	 * and returns an action that cancels the task. If the timer thread cannot be started,
	 * keeps trying to start it and returns an action that does nothing. The task is
	 * discarded after {@link #close()}.
	 */
	@Override
	public Runnable schedule(Duration delay, Runnable task) {
		try {
			var scheduled = this.timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
			if (!this.tickScheduled.getAndSet(true)) {
				var unused = this.timer.schedule(() -> this.tickScheduled.set(false), TICK_MS, TimeUnit.MILLISECONDS);
			}
			return () -> scheduled.cancel(false);
		}
		catch (OutOfMemoryError ex) {
			// The task is queued, but the timer thread could not be started. The task
			// need not be cancellable, because it does nothing once its lock is closed.
			runWithRetry(this.timer::prestartCoreThread);
			return () -> {
			};
		}
	}

	/**
	 * Runs a task on the listener thread. If that thread cannot be started, keeps trying
	 * in the background. The task is discarded after {@link #close()}.
	 */
	@Override
	public void execute(Runnable listener) {
		runWithRetry(() -> this.listeners.execute(listener));
	}

	/**
	 * Returns whether a listener is currently running.
	 */
	boolean isListenerRunning() {
		return this.listeners.getActiveCount() > 0;
	}

	/**
	 * Shuts down the timer and listener threads. Delayed tasks are discarded, but
	 * listeners that are already queued are still called.
	 */
	void close() {
		this.timer.shutdown();
		this.listeners.shutdown();
	}

}
