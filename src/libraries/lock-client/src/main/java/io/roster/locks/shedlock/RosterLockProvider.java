package io.roster.locks.shedlock;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskRun;
import io.roster.locks.client.TaskTurn;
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
 * holds the name itself. While a task of another application holds that name, the task
 * waits, for a third of {@code lockAtMostFor} at most.
 * <li>The lock service keeps the start and the duration of each run. ShedLock does not
 * pass on the result.
 * <li>The clocks of different machines are never compared.
 * <li>{@code extend} can increase the TTL. If the new {@code lockAtMostFor} is shorter,
 * the TTL is unchanged.
 * </ul>
 * The locks are not reentrant. This class is thread-safe.
 */
public final class RosterLockProvider implements ExtensibleLockProvider {

	/**
	 * The wait must end well before half of {@code lockAtMostFor}. ShedLock's
	 * {@code KeepAliveLockProvider} first renews a lock that long after the grant, and
	 * stops if {@code lockAtMostFor} has passed since the request.
	 */
	private static final int WAIT_DIVISOR = 3;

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
	 * Acquires the lock of a task if it is currently free, or after the task of another
	 * application. Blocks until a replica responds, and retries for the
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
		this.client.taskScope().requireApplication(configuration.getName());
		try {
			TaskRun run = TaskRun.withoutResult(this.client, configuration.getName());
			return acquire(configuration, run).map((leases) -> {
				run.begin(Objects.requireNonNullElse(this.options.owner(), this.client.owner()), leases);
				return new TaskLock(leases, run, configuration);
			});
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new LockException("interrupted while lock " + configuration.getName() + " was being acquired", ex);
		}
	}

	private Optional<List<HeldLock>> acquire(LockConfiguration configuration, TaskRun run) throws InterruptedException {
		AcquireOptions options = this.options.withTtl(configuration.getLockAtMostFor());
		String name = configuration.getName();
		String ownName = this.client.taskScope().lockName(name);
		Optional<HeldLock> own = this.client.tryAcquire(ownName, run.announce(options));
		own.ifPresent((lease) -> lease.keepAtLeast(configuration.getLockAtLeastFor()));
		if (own.isEmpty() || ownName.equals(name)) {
			return own.map(List::of);
		}
		// ShedLock has no claims. The application's lock stays held during the wait, or
		// all its instances would wait, and then run one after another.
		Optional<HeldLock> written = Optional.empty();
		boolean runs = false;
		try {
			written = TaskTurn.await(this.client, name, options, options.ttl().dividedBy(WAIT_DIVISOR));
			if (written.isPresent()) {
				// The wait must not shorten the time of the run.
				own.get().renew();
				runs = true;
			}
			return written.map((lease) -> List.of(own.get(), lease));
		}
		finally {
			if (!runs) {
				written.ifPresent((lease) -> lease.closeAsync().join());
				own.get().keepAtLeast(Duration.ZERO);
				own.get().closeAsync().join();
			}
		}
	}

}
