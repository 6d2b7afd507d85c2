package io.roster.locks.spring;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.TimeUnit;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.support.locks.DistributedLock;

/**
 * A reentrant lock obtained from a {@link RosterLockRegistry}. The lock is owned by a
 * thread, and the client renews it in the background while it is held.
 * <p>
 * Threads of the same process wait for the lock in arrival order. Only the first of them
 * has a place in the queue of the lock service.
 * <p>
 * The methods that acquire the lock throw a {@link CannotAcquireLockException} if the
 * lock service rejects the request. They also do so if no replica responds within the
 * wait time, or within the {@linkplain io.roster.locks.client.LockClientBuilder#patience
 * patience} of the client if that is longer. {@link #lock()} waits until the lock service
 * is available again.
 * <p>
 * If the lock has been lost, the thread must call {@link #unlock()} before it can acquire
 * the lock again.
 * <p>
 * Reentering the lock never waits, and an interrupt does not end the wait of
 * {@link #lock()}. Without a connection, {@link #unlock()} waits up to 5 s. The
 * registry's {@code renewLock} can lengthen the TTL, but never shortens it.
 */
public interface RosterLock extends DistributedLock {

	/**
	 * Returns whether the current thread holds the lock. Does not call the lock service.
	 * @return {@code true} if the current thread has acquired the lock and has not
	 * released or lost it
	 */
	boolean isHeldByCurrentThread();

	/**
	 * Returns the fencing token. Each holder receives a greater token than the previous
	 * holder. Send the token with every write, and have the protected resource reject any
	 * token that is lower than the greatest it has seen.
	 * @return the fencing token
	 * @throws IllegalMonitorStateException if the current thread does not hold the lock
	 */
	long fencingToken();

	/**
	 * Releases the lock. If the thread has acquired the lock several times, only the last
	 * matching call releases it.
	 * @throws IllegalMonitorStateException if the current thread does not hold the lock
	 * @throws ConcurrentModificationException if the lock had already been lost, so that
	 * another process may have held it in the meantime. The thread no longer holds the
	 * lock afterwards
	 */
	@Override
	void unlock();

	/**
	 * Acquires the lock if it is currently free. Blocks until a replica responds.
	 * @return {@code true} if the lock was acquired, or {@code false} if another thread
	 * or process holds it
	 */
	@Override
	boolean tryLock();

	/**
	 * Acquires the lock if it becomes free within the given time.
	 * @param time the maximum time to wait
	 * @param unit the unit of {@code time}
	 * @return {@code true} if the lock was acquired, or {@code false} if the wait timed
	 * out
	 * @throws InterruptedException if the thread is interrupted, in which case it leaves
	 * the queue
	 */
	@Override
	boolean tryLock(long time, TimeUnit unit) throws InterruptedException;

	/**
	 * Acquires the lock with the given TTL instead of the client's default, waiting until
	 * the lock is free. The client renews the lock in the background.
	 * @param ttl the time after which the lock expires if this process dies
	 */
	@Override
	void lock(Duration ttl);

}
