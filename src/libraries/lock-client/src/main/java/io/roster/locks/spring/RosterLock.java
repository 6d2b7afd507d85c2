package io.roster.locks.spring;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.TimeUnit;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.support.locks.DistributedLock;

/**
 * A lock of a {@link RosterLockRegistry}. A thread holds the lock, and can acquire it
 * several times. The client renews the lock in the background while it is held.
 * <p>
 * The threads of this process that want the lock wait in order. Only the first of them
 * has a place in the queue of the lock service.
 * <p>
 * The methods that acquire the lock throw a {@link CannotAcquireLockException} if the
 * lock service rejects the request. They also throw it if no replica answers within the
 * wait, or within the {@linkplain io.roster.locks.client.LockClientBuilder#patience
 * patience} of the client if that is longer. {@link #lock()} waits until the lock service
 * is back.
 * <p>
 * If the lock was lost, the thread must call {@link #unlock()} before it can acquire the
 * lock again.
 */
public interface RosterLock extends DistributedLock {

	/**
	 * Whether the current thread holds the lock. Does not call the lock service.
	 * @return {@code false} also if the lock was lost
	 */
	boolean isHeldByCurrentThread();

	/**
	 * Returns the fencing token. Each holder gets a greater token than the holder before.
	 * Send the token with every write, and let the resource reject lower tokens than the
	 * greatest it has seen.
	 * @return the token
	 * @throws IllegalMonitorStateException if this thread does not hold the lock
	 */
	long fencingToken();

	/**
	 * Releases the lock. If the thread has acquired the lock several times, the last call
	 * releases it.
	 * @throws IllegalMonitorStateException if this thread does not hold the lock
	 * @throws ConcurrentModificationException if the lock was lost before. Another
	 * process may have held the lock since. The thread does not hold the lock any more
	 */
	@Override
	void unlock();

	/**
	 * Acquires the lock if it is free now. Blocks until a replica answers.
	 * @return {@code false} if another thread or process holds the lock
	 */
	@Override
	boolean tryLock();

	/**
	 * Acquires the lock if it becomes free within a time.
	 * @param time the maximum time to wait
	 * @param unit the unit of the time
	 * @return {@code false} if the time has passed
	 * @throws InterruptedException if the thread is interrupted. It then leaves the queue
	 */
	@Override
	boolean tryLock(long time, TimeUnit unit) throws InterruptedException;

	/**
	 * Acquires the lock with a TTL of its own, in place of the client's default. Waits
	 * until the lock is free. The client renews the lock in the background.
	 * @param ttl the time after which the lock passes on if this process dies
	 */
	@Override
	void lock(Duration ttl);

}
