package io.roster.coordination.thread;

import java.util.concurrent.ThreadFactory;

/**
 * A factory for daemon threads, which do not keep the process alive. They have the
 * {@linkplain ApplicationClassLoader application's class loader}, whichever thread makes
 * a pool grow.
 */
public final class DaemonThreads implements ThreadFactory {

	private final String name;

	private final ClassLoader classLoader = ApplicationClassLoader.find();

	/**
	 * Creates a factory for the application that runs on the current thread.
	 * @param name the name of each thread. No number is appended
	 */
	public DaemonThreads(String name) {
		this.name = name;
	}

	@Override
	public Thread newThread(Runnable task) {
		Thread thread = new Thread(task, this.name);
		thread.setDaemon(true);
		thread.setContextClassLoader(this.classLoader);
		return thread;
	}

}
