package io.roster.http.stream;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * The threads that build and write the responses of open requests, which keeps that work
 * off ZooKeeper's event thread. This class does not implement {@link Executor}, because
 * Spring MVC would use a bean of that type for its own tasks.
 */
public final class WriterThreads {

	/**
	 * Each task gets a virtual thread, because a write to a stalled client blocks until
	 * the web server's timeout and must not delay other writes.
	 */
	private final ThreadFactory threads = Thread.ofVirtual().name("stream-", 1).factory();

	WriterThreads() {
	}

	/**
	 * Runs a task asynchronously on another thread.
	 * @param task the task, which may block
	 */
	public void execute(Runnable task) {
		this.threads.newThread(task).start();
	}

}
