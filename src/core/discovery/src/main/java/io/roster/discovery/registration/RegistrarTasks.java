package io.roster.discovery.registration;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

import io.roster.coordination.thread.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks of a registrar one at a time, so that the state of the registrar needs
 * no other lock. Each task sees what the tasks before it did. The tasks of one caller run
 * in the order of its calls. Tasks that come after the end are dropped.
 * <p>
 * The tasks run on a thread of their own. If that thread is idle, the caller may run a
 * task itself, see {@link #runHereIfIdle}.
 */
final class RegistrarTasks implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(RegistrarTasks.class);

	private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1,
			new DaemonThreads("roster-registrar"), new ThreadPoolExecutor.DiscardPolicy());

	/** Held by whoever runs a task. */
	private final ReentrantLock turn = new ReentrantLock();

	/** The tasks that were given to the thread and have not ended. */
	private final AtomicInteger unfinished = new AtomicInteger();

	RegistrarTasks() {
		this.executor.setRemoveOnCancelPolicy(true);
	}

	void run(Runnable task) {
		this.unfinished.incrementAndGet();
		this.executor.execute(() -> {
			try {
				inTurn(task);
			}
			finally {
				this.unfinished.decrementAndGet();
			}
		});
	}

	/**
	 * Runs a task on the calling thread, if the registrar's thread is idle: to wake that
	 * thread takes longer than to send a request. The task must not block. Tasks that it
	 * adds run after it.
	 */
	void runHereIfIdle(Runnable task) {
		if (this.unfinished.get() > 0 || this.turn.isHeldByCurrentThread() || !this.turn.tryLock()) {
			run(task);
			return;
		}
		try {
			if (!this.executor.isShutdown()) {
				inTurn(task);
			}
		}
		finally {
			this.turn.unlock();
		}
	}

	/**
	 * Runs a task on the thread when some time has passed.
	 * @return cancels it, if that has not happened yet
	 */
	Runnable runAfter(Duration delay, Runnable task) {
		Future<?> waiting = this.executor.schedule(() -> inTurn(task), delay.toNanos(), TimeUnit.NANOSECONDS);
		return () -> waiting.cancel(false);
	}

	private void inTurn(Runnable task) {
		this.turn.lock();
		try {
			task.run();
		}
		catch (RuntimeException | Error ex) {
			log.error("the registrar failed", ex);
		}
		finally {
			this.turn.unlock();
		}
	}

	@Override
	public void close() {
		this.executor.shutdownNow();
	}

}
