package io.roster.http.stream;

import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import org.springframework.boot.thread.Threading;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * The threads that make and write the answers of open requests, so that ZooKeeper's event
 * thread does not. Not an {@link Executor}, because Spring MVC would use a bean of that
 * type for its own tasks.
 */
public final class WriterThreads {

	private static final String PREFIX = "stream-";

	private final Executor executor;

	WriterThreads(Environment environment) {
		this.executor = executor(environment);
	}

	/**
	 * A thread for each task at work. Their number has no other bound, because a write to
	 * a reader that does not read blocks for as long as the web server lets it, and must
	 * not hold up the others.
	 */
	private static Executor executor(Environment environment) {
		if (Threading.VIRTUAL.isActive(environment)) {
			return new VirtualThreadTaskExecutor(PREFIX);
		}
		CustomizableThreadFactory threads = new CustomizableThreadFactory(PREFIX);
		threads.setDaemon(true);
		return new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
	}

	/**
	 * Runs a task soon, on another thread.
	 * @param task the task, which may block
	 */
	public void execute(Runnable task) {
		this.executor.execute(task);
	}

}
