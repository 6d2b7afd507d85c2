package io.roster.locks.client.thread;

import java.util.concurrent.ThreadFactory;

/**
 * A factory for daemon threads with the application's class loader.
 * <p>
 * A new thread would otherwise inherit the loader of whichever thread makes a pool grow.
 * The JDK's shared threads lack the loader of an executable jar or a WAR.
 */
public final class DaemonThreads implements ThreadFactory {

	private final String name;

	private final ClassLoader classLoader = applicationClassLoader();

	/**
	 * Creates a factory for the application that runs on the current thread.
	 * @param name the name of each thread. No number is appended
	 */
	public DaemonThreads(String name) {
		this.name = name;
	}

	/**
	 * An ancestor of Roster's loader, as the JDK's threads have, lacks the application.
	 */
	@SuppressWarnings("ReferenceEquality") // the same class loader
	private static ClassLoader applicationClassLoader() {
		ClassLoader own = DaemonThreads.class.getClassLoader();
		ClassLoader context = Thread.currentThread().getContextClassLoader();
		for (ClassLoader ancestor = own; ancestor != null; ancestor = ancestor.getParent()) {
			if (ancestor == context) {
				return own;
			}
		}
		return (context != null) ? context : own;
	}

	@Override
	public Thread newThread(Runnable task) {
		Thread thread = new Thread(task, this.name);
		thread.setDaemon(true);
		thread.setContextClassLoader(this.classLoader);
		return thread;
	}

}
