package io.roster.locks.spring;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

import io.roster.locks.client.LockClient;
import org.jspecify.annotations.Nullable;

import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/**
 * A {@code LockRegistry} for Spring Integration, with locks of the lock service. The key
 * of a lock is its name, a {@code String}. The client renews held locks in the
 * background, so the registry needs no scheduler.
 * <p>
 * The registry forgets a lock that nobody holds or refers to. All methods may be called
 * by several threads at the same time.
 */
public final class RosterLockRegistry implements ExpirableLockRegistry<RosterLock>, RenewableLockRegistry<RosterLock> {

	private final LockClient client;

	private final ConcurrentMap<String, Known> locks = new ConcurrentHashMap<>();

	private final ReferenceQueue<ClientLock> forgotten = new ReferenceQueue<>();

	/** A holder need not refer to its lock: it may obtain it again to unlock it. */
	private final Set<ClientLock> held = ConcurrentHashMap.newKeySet();

	/**
	 * Creates a registry.
	 * @param client calls the lock service. The registry never closes the client
	 */
	public RosterLockRegistry(LockClient client) {
		this.client = client;
	}

	@Override
	public RosterLock obtain(Object lockKey) {
		return known(lockKey);
	}

	private ClientLock known(Object lockKey) {
		if (!(lockKey instanceof String name) || name.isEmpty()) {
			throw new IllegalArgumentException("the key of a lock is its name, a String, not '" + lockKey + "'");
		}
		while (this.forgotten.poll() instanceof Known gone) {
			this.locks.remove(gone.name, gone);
		}
		while (true) {
			Known known = this.locks.compute(name, (key, before) -> (before == null || before.refersTo(null))
					? new Known(key, new ClientLock(this.client, key, this.held), this.forgotten) : before.usedNow());
			ClientLock lock = known.get();
			if (lock != null) {
				return lock;
			}
		}
	}

	@Override
	public void renewLock(Object lockKey) {
		known(lockKey).renew(null);
	}

	/**
	 * Renews a lock that the current thread holds. The TTL of a lock cannot be changed.
	 * @param lockKey the name of the lock
	 * @param ttl the TTL with which the lock was acquired; {@code null} for any
	 * @throws UnsupportedOperationException if the lock has another TTL
	 */
	@Override
	public void renewLock(Object lockKey, @Nullable Duration ttl) {
		known(lockKey).renew(ttl);
	}

	/**
	 * Removes the locks that were not obtained for some time. Locks that a thread holds
	 * or waits for stay.
	 * @param age the time in milliseconds
	 */
	@Override
	public void expireUnusedOlderThan(long age) {
		long now = System.nanoTime();
		long nanos = Duration.ofMillis(age).toNanos();
		this.locks.values().removeIf((known) -> now - known.obtainedAt > nanos && !known.isUsed());
	}

	private static final class Known extends WeakReference<ClientLock> {

		private final String name;

		private volatile long obtainedAt = System.nanoTime();

		Known(String name, ClientLock lock, ReferenceQueue<ClientLock> forgotten) {
			super(lock, forgotten);
			this.name = name;
		}

		boolean isUsed() {
			ClientLock lock = get();
			return lock != null && lock.isUsed();
		}

		Known usedNow() {
			this.obtainedAt = System.nanoTime();
			return this;
		}

	}

}
