package io.roster.locks.spring;

import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

import org.jspecify.annotations.Nullable;

/**
 * A {@link Lock} decorator that registers itself in a shared map of held locks for as
 * long as a thread holds it.
 */
final class HoldingLock implements Lock {

	private final String name;

	private final Lock delegate;

	private final ConcurrentMap<String, Hold> heldLocks;

	// Written only by the thread that holds the delegate.
	private volatile @Nullable Thread holder;

	private int holdCount;

	HoldingLock(String name, Lock delegate, ConcurrentMap<String, Hold> heldLocks) {
		this.name = name;
		this.delegate = delegate;
		this.heldLocks = heldLocks;
	}

	@Override
	public void lock() {
		this.delegate.lock();
		recordIfAcquired(true);
	}

	@Override
	public void lockInterruptibly() throws InterruptedException {
		this.delegate.lockInterruptibly();
		recordIfAcquired(true);
	}

	@Override
	public boolean tryLock() {
		return recordIfAcquired(this.delegate.tryLock());
	}

	@Override
	public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
		return recordIfAcquired(this.delegate.tryLock(time, unit));
	}

	/**
	 * Records a successful acquisition: marks the current thread as the holder, and
	 * increments the hold counts of this object and of the shared map.
	 * @param locked whether the delegate was acquired; nothing is recorded if
	 * {@code false}
	 * @return the given flag
	 */
	private boolean recordIfAcquired(boolean locked) {
		if (locked) {
			this.holder = Thread.currentThread();
			this.holdCount++;
			this.heldLocks.merge(this.name, new Hold(this, 1), (hold, added) -> new Hold(hold.lock, hold.count + 1));
		}
		return locked;
	}

	/**
	 * Decrements the hold counts and releases the delegate. The last release removes the
	 * lock from the shared map.
	 * @throws IllegalMonitorStateException if the current thread does not hold the lock
	 */
	@Override
	public void unlock() {
		if (this.holder != Thread.currentThread()) {
			throw new IllegalMonitorStateException(
					"lock " + this.name + " is not held by thread " + Thread.currentThread().getName());
		}
		// Update the counts first, because another thread may hold the lock after the
		// release.
		this.holdCount--;
		if (this.holdCount == 0) {
			this.holder = null;
		}
		this.heldLocks.computeIfPresent(this.name, (key, hold) -> {
			if (hold.count > 1) {
				return new Hold(hold.lock, hold.count - 1);
			}
			return null;
		});
		this.delegate.unlock();
	}

	/**
	 * Returns a new condition of the delegate, if the delegate supports conditions.
	 */
	@Override
	public Condition newCondition() {
		return this.delegate.newCondition();
	}

	/**
	 * Returns the class name and the name of the lock, such as
	 * {@code HoldingLock[invoice-42]}.
	 */
	@Override
	public String toString() {
		return "HoldingLock[" + this.name + "]";
	}

	/**
	 * A held lock and its total hold count. A thread can acquire the same lock several
	 * times, through different {@link HoldingLock} objects.
	 */
	record Hold(HoldingLock lock, int count) {
	}

}
