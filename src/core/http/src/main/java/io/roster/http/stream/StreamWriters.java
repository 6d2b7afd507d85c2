package io.roster.http.stream;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a few streams write at the same time. An event for thousands of readers would
 * otherwise wake thousands of threads, and all other calls would wait for the processors
 * behind them. A stream whose reader does not read holds up no other stream.
 */
final class StreamWriters implements Executor {

	private static final Logger log = LoggerFactory.getLogger(StreamWriters.class);

	private final Executor threads;

	private final int max;

	private final Queue<Runnable> waiting = new ArrayDeque<>();

	/** The threads that write, without those that wait for a reader. */
	private int working;

	/**
	 * Writes nothing yet.
	 * @param threads runs tasks that may block, each at once
	 * @param max how many streams may write at the same time
	 */
	StreamWriters(Executor threads, int max) {
		this.threads = threads;
		this.max = max;
	}

	/** Runs a task of a stream when it is its turn. */
	@Override
	public void execute(Runnable task) {
		synchronized (this) {
			this.waiting.add(task);
		}
		startThread();
	}

	/**
	 * Waits for a reader. Meanwhile, another stream may write. To be called by a task.
	 * @param write blocks until the reader has read
	 */
	void await(BlockingWrite write) throws IOException {
		addWorking(-1);
		try {
			startThread();
			write.run();
		}
		finally {
			addWorking(1);
		}
	}

	private void startThread() {
		synchronized (this) {
			if (this.waiting.isEmpty() || this.working >= this.max) {
				return;
			}
			this.working++;
		}
		try {
			this.threads.execute(this::work);
		}
		catch (RuntimeException | Error ex) {
			addWorking(-1);
			throw ex;
		}
	}

	// Thread.yield() is for fairness; nothing relies on it.
	@SuppressWarnings("ThreadPriorityCheck")
	private void work() {
		for (Runnable task = next(); task != null; task = next()) {
			try {
				task.run();
			}
			catch (RuntimeException | Error ex) {
				log.error("A stream could not be written", ex);
			}
			// A virtual thread that never blocks would keep its processor.
			Thread.yield();
		}
	}

	private synchronized void addWorking(int count) {
		this.working += count;
	}

	private synchronized @Nullable Runnable next() {
		// More than allowed work after a reader that was waited for has read.
		Runnable task = (this.working <= this.max) ? this.waiting.poll() : null;
		if (task == null) {
			this.working--;
		}
		return task;
	}

	/** A write that may block. */
	interface BlockingWrite {

		void run() throws IOException;

	}

}
