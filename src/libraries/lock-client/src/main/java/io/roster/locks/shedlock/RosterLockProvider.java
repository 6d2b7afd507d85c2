package io.roster.locks.shedlock;

import java.time.Duration;
import java.util.Optional;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/**
 * A ShedLock {@code LockProvider} that uses the lock service. The lock of a task is a
 * lease with the TTL {@code lockAtMostFor}. The client does not renew the lease.
 * <ul>
 * <li>{@code lockAtMostFor} must be from 1 s to 24 h, unless the lock service has other
 * limits. If the process dies, the lock ends after this time and two seconds at most.
 * <li>If the task ends before {@code lockAtLeastFor}, the lock stays until then, even if
 * the process has stopped.
 * <li>The clocks of the machines are not compared with each other.
 * <li>{@code extend} can make the TTL longer. If the new {@code lockAtMostFor} is
 * shorter, the TTL stays.
 * </ul>
 * The locks are not reentrant. All methods may be called by several threads at the same
 * time.
 */
public final class RosterLockProvider implements ExtensibleLockProvider {

	private final LockClient client;

	private final AcquireOptions options;

	/**
	 * Creates a provider. The lock service shows the owner of the client as the holder.
	 * @param client calls the lock service. The provider never closes the client
	 */
	public RosterLockProvider(LockClient client) {
		this.client = client;
		this.options = client.defaults().withoutRenewal().withMaxWait(Duration.ZERO);
	}

	/**
	 * Acquires the lock of a task if it is free now. Blocks until a replica answers, at
	 * most for the {@linkplain io.roster.locks.client.LockClientBuilder#patience
	 * patience} of the client.
	 * @param configuration the name of the lock, {@code lockAtMostFor} and
	 * {@code lockAtLeastFor}
	 * @return the lock, or empty if it is not free, or if the client
	 * {@linkplain LockClient#standBy() stands by}
	 * @throws io.roster.locks.client.LockException if the lock service rejects the
	 * request or cannot be reached. ShedLock then does not run the task
	 * @throws LockException if the thread is interrupted. The interrupt flag stays set
	 */
	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		if (this.client.isStandingBy()) {
			return Optional.empty();
		}
		try {
			Optional<HeldLock> held = this.client.tryAcquire(configuration.getName(),
					this.options.withTtl(configuration.getLockAtMostFor()));
			return held.map((lock) -> new TaskLock(lock, configuration));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new LockException("interrupted while lock " + configuration.getName() + " was acquired", ex);
		}
	}

}
