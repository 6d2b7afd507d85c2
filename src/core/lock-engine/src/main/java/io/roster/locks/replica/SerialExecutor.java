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
 * Runs tasks one at a time, each to its end. It has no thread of its own: the thread that
 * brings a task runs it. Requests come from the web server's threads, events and replies
 * from the event thread of the ensemble's client, timers from their own. Tasks do no I/O
 * and wait for nothing, so that the event thread is held up for microseconds.
 * <p>
 * A task that is brought from within another one runs after it: ZooKeeper's client calls
 * back on the calling thread when its handle is closed. What must not run inside, such as
 * the completion of a future, is handed to {@link #afterUnlock}.
 * <p>
 * It also has timers, on a monotonic clock that its owner reads. The {@link TimerThreads}
 * run what is due every 20 ms, through {@link Replica#tick}.
 */
final class SerialExecutor implements Executor {

	private static final Logger log = LoggerFactory.getLogger(SerialExecutor.class);

	private final ReentrantLock lock = new ReentrantLock();

	private final Queue<Runnable> tasks = new ArrayDeque<>();

	private final Runnable afterEachTask;

	private List<Runnable> afterUnlock = new ArrayList<>();

	private final TreeSet<Timer> timers = new TreeSet<>();

	private long timersMade;

	/**
	 * An executor.
	 * @param afterEachTask runs after each task, as a part of it
	 */
	SerialExecutor(Runnable afterEachTask) {
		this.afterEachTask = afterEachTask;
	}

	@Override
	public void execute(Runnable task) {
		if (this.lock.isHeldByCurrentThread()) {
			this.tasks.add(task);
			return;
		}
		List<Runnable> after;
		this.lock.lock();
		try {
			for (Runnable next = task; next != null; next = this.tasks.poll()) {
				isolated(next);
				isolated(this.afterEachTask);
			}
			after = this.afterUnlock;
			this.afterUnlock = new ArrayList<>();
		}
		finally {
			this.lock.unlock();
		}
		after.forEach(SerialExecutor::isolated);
	}

	/**
	 * Runs something after the tasks, outside of the lock and on the same thread. To be
	 * called inside a task.
	 * @param action what to run
	 */
	void afterUnlock(Runnable action) {
		this.afterUnlock.add(action);
	}

	/** The tasks behind one that fails are somebody else's. */
	static void isolated(Runnable task) {
		try {
			task.run();
		}
		catch (Throwable ex) {
			log.error("A task of the lock queues failed", ex);
		}
	}

	/**
	 * Plans an action. To be called inside a task.
	 * @param time when, in the nanoseconds of the owner's ticker
	 * @param action what
	 * @return cancels it
	 */
	Timer at(long time, Runnable action) {
		Timer timer = new Timer(this, time, this.timersMade++, action);
		this.timers.add(timer);
		return timer;
	}

	/**
	 * Runs the timers that are due, in the order of their times. To be called inside a
	 * task.
	 * @param now the ticker's time
	 */
	void runDue(long now) {
		while (!this.timers.isEmpty() && this.timers.first().isDueBy(now)) {
			Timer due = this.timers.first();
			this.timers.remove(due);
			due.action.run();
		}
	}

	int timers() {
		return this.timers.size();
	}

	/**
	 * One planned action.
	 */
	record Timer(SerialExecutor executor, long time, long number, Runnable action) implements Comparable<Timer> {

		/** Whether the action runs at a time, or before. */
		boolean isDueBy(long moment) {
			return this.time - moment <= 0;
		}

		/** Forgets the action. Does nothing if it has run. */
		void cancel() {
			this.executor.timers.remove(this);
		}

		@Override
		public int compareTo(Timer other) {
			// Differences, not values: a monotonic clock may run over.
			int byTime = Long.signum(this.time - other.time);
			return (byTime != 0) ? byTime : Long.compare(this.number, other.number);
		}

	}

}
