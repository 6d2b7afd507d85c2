package io.roster.locks.spring;

import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

import org.jspecify.annotations.Nullable;

/**
 * A lock that is in the map of held locks while a thread holds it.
 */
final class HoldingLock implements Lock {

	private final String name;

	private final Lock delegate;

	private final ConcurrentMap<String, Hold> held;

	// Written only by the thread that holds the delegate.
	private volatile @Nullable Thread holder;

	private int count;

	HoldingLock(String name, Lock delegate, ConcurrentMap<String, Hold> held) {
		this.name = name;
		this.delegate = delegate;
		this.held = held;
	}

	@Override
	public void lock() {
		this.delegate.lock();
		countIf(true);
	}

	@Override
	public void lockInterruptibly() throws InterruptedException {
		this.delegate.lockInterruptibly();
		countIf(true);
	}

	@Override
	public boolean tryLock() {
		return countIf(this.delegate.tryLock());
	}

	@Override
	public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
		return countIf(this.delegate.tryLock(time, unit));
	}

	private boolean countIf(boolean locked) {
		if (locked) {
			this.holder = Thread.currentThread();
			this.count++;
			this.held.merge(this.name, new Hold(this, 1), (hold, added) -> new Hold(hold.lock, hold.count + 1));
		}
		return locked;
	}

	/**
	 * Releases the lock.
	 * @throws IllegalMonitorStateException if this thread does not hold it
	 */
	@Override
	public void unlock() {
		if (this.holder != Thread.currentThread()) {
			throw new IllegalMonitorStateException(
					"lock " + this.name + " is not held by thread " + Thread.currentThread().getName());
		}
		// Before the release: afterwards, another thread may hold the lock.
		this.count--;
		if (this.count == 0) {
			this.holder = null;
		}
		this.held.computeIfPresent(this.name,
				(key, hold) -> (hold.count > 1) ? new Hold(hold.lock, hold.count - 1) : null);
		this.delegate.unlock();
	}

	@Override
	public Condition newCondition() {
		return this.delegate.newCondition();
	}

	@Override
	public String toString() {
		return "HoldingLock[" + this.name + "]";
	}

	/**
	 * A held lock. A thread can hold it several times, by several objects.
	 */
	record Hold(HoldingLock lock, int count) {
	}

}
