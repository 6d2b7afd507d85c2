package io.roster.registry.instances.check;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import lombok.extern.slf4j.Slf4j;

/**
 * A bounded number of threads for calls that take their time. A principal gets another
 * thread only while it has less than twice as many as are free. So one principal leaves a
 * third of the threads to others, and two principals leave a fifth. Thread-safe.
 */
@Slf4j
final class CallThreads implements AutoCloseable {

	private static final int THREADS = 150;

	private static final int SHARE = 2;

	private final ExecutorService threads;

	private final ScheduledExecutorService timer;

	/** By principal, the calls that wait. Guarded by this object. */
	private final Map<String, Queue<Runnable>> waiting = new LinkedHashMap<>();

	/** By principal, the number of calls that run. Guarded by this object. */
	private final Map<String, Integer> running = new HashMap<>();

	/** Guarded by this object. */
	private int free = THREADS;

	CallThreads(ThreadFactory factory, ScheduledExecutorService timer) {
		// A thread that has made its call is free a moment before its executor knows it.
		this.threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 10, TimeUnit.SECONDS, new SynchronousQueue<>(),
				factory);
		this.timer = timer;
	}

	/**
	 * Makes a call as soon as its principal may have a thread.
	 * @param principal for whom
	 * @param call what to do
	 */
	synchronized void execute(String principal, Runnable call) {
		this.waiting.computeIfAbsent(principal, (none) -> new ArrayDeque<>()).add(call);
		startCalls();
	}

	private synchronized void startCalls() {
		try {
			this.waiting.forEach(this::startCalls);
			this.waiting.values().removeIf(Queue::isEmpty);
		}
		catch (RejectedExecutionException ex) {
			log.debug("nothing is called here any more: this replica stops", ex);
		}
		catch (Error ex) {
			log.error("No thread could be started for the check of an instance", ex);
			ScheduledFuture<?> unused = this.timer.schedule(() -> startCalls(), 1, TimeUnit.SECONDS);
		}
	}

	private void startCalls(String principal, Queue<Runnable> calls) {
		while (!calls.isEmpty() && this.running.getOrDefault(principal, 0) < SHARE * this.free) {
			Runnable call = calls.element();
			this.threads.execute(() -> run(principal, call));
			calls.remove();
			this.running.merge(principal, 1, Integer::sum);
			this.free--;
		}
	}

	private void run(String principal, Runnable call) {
		try {
			call.run();
		}
		finally {
			ended(principal);
		}
	}

	private synchronized void ended(String principal) {
		this.free++;
		this.running.computeIfPresent(principal, (same, calls) -> (calls > 1) ? calls - 1 : null);
		startCalls();
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
	}

}
