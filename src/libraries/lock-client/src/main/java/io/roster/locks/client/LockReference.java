package io.roster.locks.client;

import java.lang.ref.WeakReference;

import org.jspecify.annotations.Nullable;

/**
 * How a client refers to a lock that it renews. A caller that cancels its future just
 * after the grant may have got the lock or not. So the client then keeps the lock only as
 * long as somebody else refers to it.
 */
final class LockReference extends WeakReference<HeldLock> {

	private volatile @Nullable HeldLock strong;

	LockReference(HeldLock lock) {
		super(lock);
		this.strong = lock;
	}

	void weaken() {
		this.strong = null;
	}

	/** Returns {@code null} if nobody can close the lock any more. */
	@Nullable HeldLock lock() {
		HeldLock lock = this.strong;
		return (lock != null) ? lock : get();
	}

}
