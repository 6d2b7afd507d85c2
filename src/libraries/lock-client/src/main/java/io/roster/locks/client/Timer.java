package io.roster.locks.client;

import java.time.Duration;

/**
 * Schedules tasks to run after a delay.
 */
@FunctionalInterface
interface Timer {

	/**
	 * Schedules a task to run once after the given delay.
	 * @return an action that cancels the task if it has not run yet
	 */
	Runnable schedule(Duration delay, Runnable task);

}
