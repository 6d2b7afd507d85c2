package io.roster.locks.shedlock;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.roster.locks.Mode;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/**
 * A ShedLock {@code LockProvider} backed by the lock service. The lock of a task is a
 * lease whose TTL is {@code lockAtMostFor}. The client does not renew the lease.
 * <ul>
 * <li>{@code lockAtMostFor} must be between 1 s and 24 h, unless the lock service is
 * configured with other limits. If the process dies, the lock expires at most two seconds
 * after this time.
 * <li>If the task finishes before {@code lockAtLeastFor} has elapsed, the lock remains
 * held until then, even if the process has stopped.
 * <li>If the client's {@linkplain LockClient#taskScope() scope} gives its application its
 * own tasks, that lock is {@code <application>:<name>}. During the run, the task also
 * holds the name itself, in the mode {@code SHARED}. This excludes other code that takes
 * the name exclusively, but not the task of another application, which ShedLock would
 * skip.
 * <li>The clocks of different machines are never compared.
 * <li>{@code extend} can increase the TTL. If the new {@code lockAtMostFor} is shorter,
 * the TTL is unchanged.
 * </ul>
 * The locks are not reentrant. This class is thread-safe.
 */
public final class RosterLockProvider implements ExtensibleLockProvider {

	private final LockClient client;

	private final AcquireOptions options;

	/**
	 * Creates a provider. The lock service reports the client's owner as the holder of
	 * the locks.
	 * @param client the client used to call the lock service; never closed by the
	 * provider
	 */
	public RosterLockProvider(LockClient client) {
		this.client = client;
		this.options = client.taskScope().describe(client.defaults().withoutRenewal().withMaxWait(Duration.ZERO));
	}

	/**
	 * Acquires the lock of a task if it is currently free. Blocks until a replica
	 * responds, and retries for the
	 * {@linkplain io.roster.locks.client.LockClientBuilder#patience patience} of the
	 * client.
	 * @param configuration the name of the lock, {@code lockAtMostFor} and
	 * {@code lockAtLeastFor}
	 * @return the lock, or empty if the lock is busy or the client is in
	 * {@linkplain LockClient#standBy() standby mode}
	 * @throws io.roster.locks.client.LockException if the lock service rejects the
	 * request or cannot be reached, in which case ShedLock does not run the task
	 * @throws IllegalStateException if the task should belong to an application that has
	 * no name
	 * @throws LockException if the thread is interrupted. The interrupt flag remains set
	 */
	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		if (this.client.isStandingBy()) {
			return Optional.empty();
		}
		String name = configuration.getName();
		this.client.taskScope().requireApplication(name);
		try {
			return acquire(name, this.options.withTtl(configuration.getLockAtMostFor()))
				.map((leases) -> new TaskLock(leases, configuration));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new LockException("interrupted while lock " + configuration.getName() + " was being acquired", ex);
		}
	}

	private Optional<List<HeldLock>> acquire(String name, AcquireOptions options) throws InterruptedException {
		String ownName = this.client.taskScope().lockName(name);
		Optional<HeldLock> own = this.client.tryAcquire(ownName, options);
		if (own.isEmpty() || ownName.equals(name)) {
			return own.map(List::of);
		}
		Optional<HeldLock> written = Optional.empty();
		try {
			written = this.client.tryAcquire(name, options.withMode(Mode.SHARED));
			return written.map((lease) -> List.of(own.get(), lease));
		}
		finally {
			if (written.isEmpty()) {
				own.get().closeAsync().join();
			}
		}
	}

}
