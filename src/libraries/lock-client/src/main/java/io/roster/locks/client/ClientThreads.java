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
 * The two threads of a client, however many locks it holds: one for renewals and
 * deadlines, on which nothing blocks, and one for listeners, on which they may. Both are
 * daemons and end by themselves while there is nothing to do. Calls run on the
 * {@link #workers() workers}.
 */
final class ClientThreads implements Timer, Executor {

	private static final Logger log = LoggerFactory.getLogger(ClientThreads.class);

	private static final long IDLE_S = 10;

	private static final long RETRY_MS = 500;

	/** Shorter than the time until the first renewal of a lease of one second. */
	private static final long TICK_MS = 200;

	/**
	 * Whether the timer has a tick to wait for. A new task wakes the timer's thread only
	 * if no task is due earlier. Without the tick, each short hold would wake the thread.
	 */
	private final AtomicBoolean ticking = new AtomicBoolean();

	private final ScheduledThreadPoolExecutor timer;

	private final ThreadPoolExecutor listeners;

	private final Executor workers;

	ClientThreads() {
		this(ClientThreads::daemon);
	}

	/**
	 * The same with other threads.
	 * @param factories makes a factory of threads with a name
	 */
	ClientThreads(Function<String, ThreadFactory> factories) {
		this.timer = new ScheduledThreadPoolExecutor(1, factories.apply("roster-locks-timer"),
				new ThreadPoolExecutor.DiscardPolicy());
		this.listeners = new ThreadPoolExecutor(1, 1, IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
				factories.apply("roster-locks-listener"),
				(task, executor) -> log.debug("A listener was not called, the client is closed"));
		Executor pool = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_S, TimeUnit.SECONDS, new SynchronousQueue<>(),
				factories.apply("roster-locks-http"));
		this.workers = (task) -> nowOrLater(() -> pool.execute(task));
		this.timer.setKeepAliveTime(IDLE_S, TimeUnit.SECONDS);
		this.timer.allowCoreThreadTimeOut(true);
		this.timer.setRemoveOnCancelPolicy(true);
		this.timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
		this.listeners.allowCoreThreadTimeOut(true);
	}

	/**
	 * Threads for the HTTP client, as many as it needs. They outlive the client, for
	 * releases in the background.
	 */
	Executor workers() {
		return this.workers;
	}

	private static ThreadFactory daemon(String name) {
		return (task) -> {
			Thread thread = new Thread(task, name);
			thread.setDaemon(true);
			return thread;
		};
	}

	/**
	 * Does what may need a new thread, later if the process may not have another one now.
	 * Otherwise, a call would never end, or a lock would not be renewed. The threads
	 * cannot do so themselves: in Java 25, an executor does not call their
	 * {@link Thread#start()}.
	 */
	private static void nowOrLater(Runnable action) {
		try {
			action.run();
		}
		catch (OutOfMemoryError ex) {
			CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS, Runnable::run)
				.execute(() -> nowOrLater(action));
		}
	}

	@Override
	public Runnable after(Duration delay, Runnable task) {
		try {
			var scheduled = this.timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
			if (!this.ticking.getAndSet(true)) {
				var unused = this.timer.schedule(() -> this.ticking.set(false), TICK_MS, TimeUnit.MILLISECONDS);
			}
			return () -> scheduled.cancel(false);
		}
		catch (OutOfMemoryError ex) {
			// The timer has the task, and no thread yet. A task whose lock is closed does
			// nothing.
			nowOrLater(this.timer::prestartCoreThread);
			return () -> {
			};
		}
	}

	@Override
	public void execute(Runnable listener) {
		nowOrLater(() -> this.listeners.execute(listener));
	}

	boolean areListening() {
		return this.listeners.getActiveCount() > 0;
	}

	/** Runs no further timer; listeners that are due are still called. */
	void close() {
		this.timer.shutdown();
		this.listeners.shutdown();
	}

}
