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
 * A Spring Integration {@code LockRegistry} backed by the lock service. The key of a lock
 * is its name and must be a {@code String}. The client renews held locks in the
 * background, so the registry needs no scheduler.
 * <p>
 * A lock that is neither held nor referenced is dropped from the registry's cache. This
 * class is thread-safe.
 */
public final class RosterLockRegistry implements ExpirableLockRegistry<RosterLock>, RenewableLockRegistry<RosterLock> {

	private final LockClient client;

	private final ConcurrentMap<String, CacheEntry> locks = new ConcurrentHashMap<>();

	private final ReferenceQueue<ClientLock> collectedLocks = new ReferenceQueue<>();

	/**
	 * Strong references to the held locks. A holder need not keep a reference to its
	 * lock, because it may obtain the lock again in order to unlock it.
	 */
	private final Set<ClientLock> heldLocks = ConcurrentHashMap.newKeySet();

	/**
	 * Creates a registry.
	 * @param client the client used to call the lock service; never closed by the
	 * registry
	 */
	public RosterLockRegistry(LockClient client) {
		this.client = client;
	}

	/**
	 * Returns the lock with the given name, creating and caching it if necessary. Does
	 * not acquire the lock.
	 * @param lockKey the name of the lock
	 * @return the lock
	 * @throws IllegalArgumentException if the key is not a non-empty {@code String}
	 */
	@Override
	public RosterLock obtain(Object lockKey) {
		return getOrCreateLock(lockKey);
	}

	private ClientLock getOrCreateLock(Object lockKey) {
		if (!(lockKey instanceof String name) || name.isEmpty()) {
			throw new IllegalArgumentException("the key of a lock must be its name as a String, not '" + lockKey + "'");
		}
		removeCollectedLocks();
		while (true) {
			CacheEntry entry = this.locks.compute(name, (key, existing) -> {
				if (existing == null || existing.refersTo(null)) {
					return new CacheEntry(key, new ClientLock(this.client, key, this.heldLocks), this.collectedLocks);
				}
				return existing;
			});
			ClientLock lock = entry.get();
			if (lock != null) {
				return lock;
			}
		}
	}

	/**
	 * Renews a lock that the current thread holds, with its current TTL.
	 * @param lockKey the name of the lock
	 * @throws IllegalMonitorStateException if the current thread has not acquired the
	 * lock
	 */
	@Override
	public void renewLock(Object lockKey) {
		getOrCreateLock(lockKey).renew(null);
	}

	/**
	 * Renews a lock that the current thread holds. The TTL of a lock can grow, but never
	 * shrinks.
	 * @param lockKey the name of the lock
	 * @param ttl the TTL for this and all later renewals. A shorter TTL or {@code null}
	 * keeps the current TTL
	 * @throws IllegalMonitorStateException if the current thread has not acquired the
	 * lock
	 */
	@Override
	public void renewLock(Object lockKey, @Nullable Duration ttl) {
		getOrCreateLock(lockKey).renew(ttl);
	}

	/**
	 * Removes from the cache the locks that are neither held nor referenced. A referenced
	 * lock stays, because {@link #obtain} must find it once a thread acquires it.
	 * @param age ignored
	 */
	@Override
	public void expireUnusedOlderThan(long age) {
		removeCollectedLocks();
	}

	private void removeCollectedLocks() {
		while (this.collectedLocks.poll() instanceof CacheEntry collected) {
			this.locks.remove(collected.name, collected);
		}
	}

	/**
	 * A cache entry that references a lock weakly.
	 */
	private static final class CacheEntry extends WeakReference<ClientLock> {

		private final String name;

		CacheEntry(String name, ClientLock lock, ReferenceQueue<ClientLock> collectedLocks) {
			super(lock, collectedLocks);
			this.name = name;
		}

	}

}
