package io.roster.locks.shedlock;

import java.util.Optional;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LeaseLostException;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/**
 * Adapts a {@link HeldLock} to ShedLock's {@link SimpleLock}, and keeps the lock for at
 * least {@code lockAtLeastFor}. An instance is valid until ShedLock releases or extends
 * the lock.
 */
final class TaskLock extends AbstractSimpleLock {

	private final HeldLock held;

	/**
	 * Wraps the lock, and arranges for it to be kept for at least {@code lockAtLeastFor}
	 * from now.
	 */
	TaskLock(HeldLock held, LockConfiguration configuration) {
		super(configuration);
		this.held = held;
		held.keepAtLeast(configuration.getLockAtLeastFor());
	}

	/**
	 * Closes the lock. If {@code lockAtLeastFor} has not elapsed yet, the lock service
	 * keeps the lease until then.
	 */
	@Override
	protected void doUnlock() {
		try {
			this.held.close();
		}
		catch (LeaseLostException ex) {
			// ShedLock lets a task outlast lockAtMostFor, and unlocks in a finally block,
			// where this would replace the task's exception. The client has logged the
			// loss.
		}
	}

	/**
	 * Renews the lease, and raises its TTL to the new {@code lockAtMostFor} if that is
	 * longer. The new {@code lockAtLeastFor} replaces the old one, and counts from now.
	 * @return a new lock for the same lease, or empty if the lease has been lost
	 * @throws LockException if the thread is interrupted. The interrupt flag remains set
	 */
	@Override
	protected Optional<SimpleLock> doExtend(LockConfiguration configuration) {
		try {
			this.held.extend(configuration.getLockAtMostFor());
			return Optional.of(new TaskLock(this.held, configuration));
		}
		catch (LeaseLostException ex) {
			return Optional.empty();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new LockException("interrupted while lock " + configuration.getName() + " was being extended", ex);
		}
	}

}
