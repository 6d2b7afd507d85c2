package io.roster.locks.shedlock;

import java.util.Optional;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LeaseLostException;
import io.roster.locks.client.task.RunRecord;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/**
 * Adapts the lease of a task to ShedLock's {@link SimpleLock}, and keeps the lock for at
 * least {@code lockAtLeastFor}. An instance is valid until ShedLock release or extends
 * the lock.
 */
final class TaskLock extends AbstractSimpleLock {

	private final HeldLock lease;

	private final RunRecord run;

	TaskLock(HeldLock lease, RunRecord run, LockConfiguration configuration) {
		super(configuration);
		this.lease = lease;
		this.run = run;
	}

	/**
	 * Closes the lock. If {@code lockAtLeastFor} has not elapsed yet, the lock service
	 * keeps the lease until then.
	 */
	@Override
	protected void doUnlock() {
		this.run.ended();
		try {
			this.lease.close();
		}
		catch (LeaseLostException _) {
			// ShedLock lets a task outlast lockAtMostFor, and unlocks in a finally block,
			// where this would replace the task's exception. The client has logged the
			// loss.
		}
	}

	/**
	 * Renews the lease, and raises its TTL to the new {@code lockAtMostFor} if that is
	 * longer. The new {@code lockAtLeastFor} replaces the old one, and counts from now.
	 * @return a new lock for the same lease, or empty if it has been lost
	 * @throws LockException if the thread is interrupted. The interrupt flag remains set
	 */
	@Override
	protected Optional<SimpleLock> doExtend(LockConfiguration configuration) {
		try {
			this.lease.extend(configuration.getLockAtMostFor());
			this.lease.keepAtLeast(configuration.getLockAtLeastFor());
			return Optional.of(new TaskLock(this.lease, this.run, configuration));
		}
		catch (LeaseLostException _) {
			return Optional.empty();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new LockException("interrupted while lock " + configuration.getName() + " was being extended", ex);
		}
	}

}
