package io.roster.locks.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An {@link Executor} that runs tasks one at a time, each to completion, on the thread
 * that submits them. Requests arrive on the web server's threads, events and replies on
 * the event thread of the ZooKeeper client, and timers on their own threads. Tasks do no
 * I/O and never block, so the event thread is only held up for microseconds.
 * <p>
 * A task that is submitted from within another task runs after that task. This matters
 * because the ZooKeeper client invokes callbacks on the calling thread when its handle is
 * closed. Work that must not run under the lock, such as completing a future, is passed
 * to {@link #afterUnlock(Runnable)}.
 * <p>
 * The executor also manages timers, based on a monotonic clock that its owner reads. The
 * {@link TimerThreads} run the due timers through {@link Replica#tick}.
 */
final class SerialExecutor implements Executor {

	private static final Logger log = LoggerFactory.getLogger(SerialExecutor.class);

	private final ReentrantLock lock = new ReentrantLock();

	private final Queue<Runnable> tasks = new ArrayDeque<>();

	private final Runnable afterEachTask;

	private List<Runnable> deferredActions = new ArrayList<>();

	private final TreeSet<Timer> timers = new TreeSet<>();

	private long nextTimerNumber;

	/**
	 * Creates an executor.
	 * @param afterEachTask a callback that runs after each task, while the lock is still
	 * held
	 */
	SerialExecutor(Runnable afterEachTask) {
		this.afterEachTask = afterEachTask;
	}

	/**
	 * Waits for the lock, and runs the task and all tasks that it submits on the calling
	 * thread, each followed by the {@code afterEachTask} callback. Then releases the lock
	 * and runs the deferred actions. Failures are logged and not thrown. A call from
	 * within a task only queues the new task.
	 */
	@Override
	public void execute(Runnable task) {
		if (this.lock.isHeldByCurrentThread()) {
			this.tasks.add(task);
			return;
		}
		List<Runnable> deferred;
		this.lock.lock();
		try {
			for (Runnable next = task; next != null; next = this.tasks.poll()) {
				runLoggingFailure(next);
				runLoggingFailure(this.afterEachTask);
			}
			deferred = this.deferredActions;
			this.deferredActions = new ArrayList<>();
		}
		finally {
			this.lock.unlock();
		}
		deferred.forEach(SerialExecutor::runLoggingFailure);
	}

	/**
	 * Defers an action until the current tasks have finished. The action runs on the same
	 * thread, outside of the lock. Must be called from within a task.
	 * @param action the action to run
	 */
	void afterUnlock(Runnable action) {
		this.deferredActions.add(action);
	}

	/**
	 * Runs a task and logs anything that it throws, so that a failure does not affect the
	 * subsequent tasks of other callers.
	 */
	static void runLoggingFailure(Runnable task) {
		try {
			task.run();
		}
		catch (Throwable ex) {
			log.error("A task of the lock queues failed", ex);
		}
	}

	/**
	 * Schedules an action. Must be called from within a task.
	 * @param time the due time on the owner's monotonic clock, in nanoseconds
	 * @param action the action to run
	 * @return a timer that can be cancelled
	 */
	Timer scheduleAt(long time, Runnable action) {
		Timer timer = new Timer(this, time, this.nextTimerNumber++, action);
		this.timers.add(timer);
		return timer;
	}

	/**
	 * Runs and removes the timers that are due, earliest first. An exception from an
	 * action propagates, and leaves the remaining timers for the next call. Must be
	 * called from within a task.
	 * @param now the current time on the owner's monotonic clock
	 */
	void runDueTimers(long now) {
		while (hasTimerDueBy(now)) {
			Timer due = this.timers.first();
			this.timers.remove(due);
			due.action.run();
		}
	}

	boolean hasTimerDueBy(long time) {
		return !this.timers.isEmpty() && this.timers.first().isDueBy(time);
	}

	/**
	 * A scheduled action. Timers are ordered by due time, and then by order of creation.
	 */
	record Timer(SerialExecutor executor, long time, long number, Runnable action) implements Comparable<Timer> {

		/**
		 * Returns whether the action is due at or before the given time.
		 */
		boolean isDueBy(long moment) {
			return this.time - moment <= 0;
		}

		/**
		 * Cancels the action. Does nothing if it has already run.
		 */
		void cancel() {
			this.executor.timers.remove(this);
		}

		@Override
		public int compareTo(Timer other) {
			// Compare by difference, because a monotonic clock may overflow.
			int byTime = Long.signum(this.time - other.time);
			return (byTime != 0) ? byTime : Long.compare(this.number, other.number);
		}

	}

}
