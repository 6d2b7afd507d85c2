package io.roster.locks.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a task that does not wait for other code take its turn after the tasks of other
 * applications. Intended for internal use by Roster.
 * <p>
 * The task asks repeatedly instead of joining the queue. So it sees each new holder, and
 * the lock that it already holds is part of no deadlock.
 */
public final class TaskTurn {

	private static final Logger log = LoggerFactory.getLogger(TaskTurn.class);

	private static final long FIRST_PAUSE_MILLIS = 10;

	private static final long MAX_PAUSE_MILLIS = 250;

	private TaskTurn() {
	}

	/**
	 * Acquires a lock. Blocks for as long as a task of another application holds it.
	 * @param client the lock client to use
	 * @param lock the name of the lock
	 * @param options the options of the task, without a wait
	 * @param limit the maximum wait
	 * @return the lock, or empty if other code holds it or the limit has passed
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static Optional<HeldLock> await(LockClient client, String lock, AcquireOptions options, Duration limit)
			throws InterruptedException {
		long waitUntil = client.now() + limit.toNanos();
		long pause = FIRST_PAUSE_MILLIS;
		int questions = 0;
		while (true) {
			AtomicBoolean isOtherTask = new AtomicBoolean();
			Optional<HeldLock> granted = client.tryAcquire(lock, options,
					(holders) -> isOtherTask.set(holders.application() != null && !holders.isSameApplication(options)));
			questions = isOtherTask.get() ? 0 : questions + 1;
			if (granted.isPresent() || questions == LockHolders.MAX_QUESTIONS) {
				return granted;
			}
			if (isOtherTask.get()) {
				if (client.now() - waitUntil >= 0) {
					log.warn("The task with the lock {} is skipped, because a task of another application has held "
							+ "that lock for {}. Raise lockAtMostFor, or rename the lock", lock, limit);
					return Optional.empty();
				}
				Thread.sleep(pause);
				pause = Math.min(pause * 2, MAX_PAUSE_MILLIS);
			}
		}
	}

}
