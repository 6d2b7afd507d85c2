package io.roster.coordination.thread;

import java.util.concurrent.ThreadFactory;

/**
 * A factory for daemon threads, which do not keep the process alive.
 *
 * @param name the name of each thread. No number is appended
 */
public record DaemonThreads(String name) implements ThreadFactory {

	@Override
	public Thread newThread(Runnable task) {
		Thread thread = new Thread(task, this.name);
		thread.setDaemon(true);
		return thread;
	}

}
