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
 * The threads that build and write the responses of open requests, which keeps that work
 * off ZooKeeper's event thread. This class does not implement {@link Executor}, because
 * Spring MVC would use a bean of that type for its own tasks.
 */
public final class WriterThreads {

	private static final String PREFIX = "stream-";

	private final Executor executor;

	WriterThreads(Environment environment) {
		this.executor = createExecutor(environment);
	}

	/**
	 * The number of threads is unbounded, because a write to a stalled client blocks
	 * until the web server's timeout and must not delay other writes.
	 */
	private static Executor createExecutor(Environment environment) {
		if (Threading.VIRTUAL.isActive(environment)) {
			return new VirtualThreadTaskExecutor(PREFIX);
		}
		CustomizableThreadFactory threads = new CustomizableThreadFactory(PREFIX);
		threads.setDaemon(true);
		return new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
	}

	/**
	 * Runs a task asynchronously on another thread.
	 * @param task the task, which may block
	 */
	public void execute(Runnable task) {
		this.executor.execute(task);
	}

}
