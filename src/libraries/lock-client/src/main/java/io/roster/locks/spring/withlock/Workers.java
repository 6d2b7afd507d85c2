package io.roster.locks.spring.withlock;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Daemon threads that end when they are idle. Unlike in the common pool, a task never
 * waits for the tasks of the application.
 */
final class Workers {

	static final Executor POOL = Executors.newCachedThreadPool((task) -> {
		Thread thread = new Thread(task, "roster-locks-worker");
		thread.setDaemon(true);
		return thread;
	});

	private Workers() {
	}

}
