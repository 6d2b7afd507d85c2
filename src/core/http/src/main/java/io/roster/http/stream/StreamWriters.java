package io.roster.http.stream;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An {@link Executor} that limits how many streams write concurrently. Otherwise, an
 * event for thousands of clients would wake thousands of threads, and all other requests
 * would have to wait for the CPU. A stream whose client is not reading does not delay
 * other streams.
 */
final class StreamWriters implements Executor {

	private static final Logger log = LoggerFactory.getLogger(StreamWriters.class);

	private final Executor threads;

	private final int max;

	private final Queue<Runnable> queue = new ArrayDeque<>();

	/**
	 * The number of worker threads, excluding those that are waiting for a client.
	 */
	private int activeWorkers;

	/**
	 * Creates an executor with the given concurrency limit.
	 * @param threads the underlying executor, which must start each task immediately and
	 * allow it to block
	 * @param max the maximum number of streams that write concurrently
	 */
	StreamWriters(Executor threads, int max) {
		this.threads = threads;
		this.max = max;
	}

	/**
	 * Queues the task of a stream, and starts a worker if the limit allows it.
	 */
	@Override
	public void execute(Runnable task) {
		synchronized (this) {
			this.queue.add(task);
		}
		startWorkerIfNeeded();
	}

	/**
	 * Runs a blocking write without counting the calling thread against the limit, so
	 * another stream can write in the meantime. Must be called from a task of this
	 * executor.
	 * @param write the write, which blocks until the client has read the data
	 */
	void runBlocking(BlockingWrite write) throws IOException {
		adjustActiveWorkers(-1);
		try {
			startWorkerIfNeeded();
			write.run();
		}
		finally {
			adjustActiveWorkers(1);
		}
	}

	/**
	 * Starts a worker if tasks are queued and the limit has not been reached.
	 */
	private void startWorkerIfNeeded() {
		synchronized (this) {
			if (this.queue.isEmpty() || this.activeWorkers >= this.max) {
				return;
			}
			this.activeWorkers++;
		}
		try {
			this.threads.execute(this::runTasks);
		}
		catch (RuntimeException | Error ex) {
			adjustActiveWorkers(-1);
			throw ex;
		}
	}

	/**
	 * Runs queued tasks and logs their failures, until the queue is empty or there are
	 * too many workers.
	 */
	// Thread.yield() only improves fairness. Correctness does not depend on it.
	@SuppressWarnings("ThreadPriorityCheck")
	private void runTasks() {
		for (Runnable task = pollTask(); task != null; task = pollTask()) {
			try {
				task.run();
			}
			catch (RuntimeException | Error ex) {
				log.error("A stream could not be written", ex);
			}
			// A virtual thread that never blocks would monopolize its carrier thread.
			Thread.yield();
		}
	}

	/**
	 * Adds the given number, which may be negative, to the worker count without starting
	 * or stopping a worker.
	 */
	private synchronized void adjustActiveWorkers(int count) {
		this.activeWorkers += count;
	}

	/**
	 * Removes and returns the next task. If the queue is empty or there are too many
	 * workers, stops counting the calling worker and returns {@code null}.
	 */
	private synchronized @Nullable Runnable pollTask() {
		// The limit can be exceeded when a worker returns from a blocking write.
		Runnable task = null;
		if (this.activeWorkers <= this.max) {
			task = this.queue.poll();
		}
		if (task == null) {
			this.activeWorkers--;
		}
		return task;
	}

	/** A write that may block. */
	interface BlockingWrite {

		void run() throws IOException;

	}

}
