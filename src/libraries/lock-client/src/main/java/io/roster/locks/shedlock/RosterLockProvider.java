package io.roster.locks.shedlock;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockRefusedException;
import io.roster.locks.client.task.RunRecord;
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
 * own tasks, the lock is {@code <application>:<name>}. It excludes neither other
 * applications nor {@code @WithLock} methods with the same name.
 * <li>While an operator has paused the task, its lock is not granted.
 * <li>The lock service keeps the start and the duration of each run. ShedLock does not
 * pass on the result.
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
	 * @return the lock, or empty if the lock is busy, the task is paused, or the client
	 * is in {@linkplain LockClient#standBy() standby mode}
	 * @throws io.roster.locks.client.LockException if the lock service rejects the
	 * request or cannot be reached, in which case ShedLock does not run the task
	 * @throws IllegalStateException if the task should belong to an application that has
	 * no name
	 * @throws LockException if the thread is interrupted. The interrupt flag remains set
	 */
	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		if (this.client.isStandingByForCaller()) {
			return Optional.empty();
		}
		this.client.taskScope().requireApplication(configuration.getName());
		String owner = Objects.requireNonNullElse(this.options.owner(), this.client.owner());
		RunRecord run = RunRecord.withoutResult(this.client, configuration.getName());
		try {
			String name = this.client.taskScope().lockName(configuration.getName());
			AcquireOptions announced = run.announce(this.options.withTtl(configuration.getLockAtMostFor()));
			return this.client.tryAcquire(name, announced).map((lease) -> {
				lease.keepAtLeast(configuration.getLockAtLeastFor());
				run.begin(owner, List.of(lease));
				return new TaskLock(lease, run, configuration);
			});
		}
		catch (LockRefusedException ex) {
			if (!RunRecord.isPaused(ex)) {
				throw ex;
			}
			run.skipped(owner, "PAUSED", null);
			return Optional.empty();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new LockException("interrupted while lock " + configuration.getName() + " was being acquired", ex);
		}
	}

}
