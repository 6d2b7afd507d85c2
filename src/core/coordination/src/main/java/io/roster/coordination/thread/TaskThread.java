package io.roster.coordination.thread;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks one at a time, in their order, on a thread of its own: for what must not run
 * on ZooKeeper's event thread. A task that fails is logged, and the next one runs.
 */
public final class TaskThread implements Executor, AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(TaskThread.class);

	private final ScheduledThreadPoolExecutor thread;

	/** Whether the last task has failed. Used by the thread alone. */
	private boolean failing;

	/**
	 * A thread that does not keep the process alive. It starts at once: later the process
	 * may have reached its limit of threads, and the tasks would not run.
	 * @param name the name of the thread
	 */
	public TaskThread(String name) {
		this.thread = new ScheduledThreadPoolExecutor(1, new DaemonThreads(name),
				new ThreadPoolExecutor.DiscardPolicy());
		this.thread.prestartCoreThread();
	}

	/** Runs a task, unless this is closed. */
	@Override
	public void execute(Runnable task) {
		this.thread.execute(() -> run(task));
	}

	/**
	 * Runs a task again and again, from now on.
	 * @param task the task
	 * @param pause the time from the end of the task to its next beginning
	 */
	public void repeat(Runnable task, Duration pause) {
		ScheduledFuture<?> unused = this.thread.scheduleWithFixedDelay(() -> run(task), 0, pause.toNanos(),
				TimeUnit.NANOSECONDS);
	}

	/**
	 * Runs a task once, later.
	 * @param delay how much later
	 * @param task the task
	 */
	public void runAfter(Duration delay, Runnable task) {
		ScheduledFuture<?> unused = this.thread.schedule(() -> run(task), delay.toNanos(), TimeUnit.NANOSECONDS);
	}

	private void run(Runnable task) {
		try {
			task.run();
			this.failing = false;
		}
		catch (RuntimeException | Error ex) {
			if (!this.failing) {
				log.error("A task of the thread {} has failed. The next failure is logged after a success",
						Thread.currentThread().getName(), ex);
			}
			this.failing = true;
		}
	}

	/**
	 * Runs the tasks that it has been given, and no others.
	 * @param bound the longest time to wait for their end
	 * @return whether they have ended
	 */
	public boolean finish(Duration bound) {
		this.thread.shutdown();
		try {
			return this.thread.awaitTermination(bound.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	/** Interrupts the task that runs, and starts no other. */
	@Override
	public void close() {
		this.thread.shutdownNow();
	}

}
