package io.roster.locks.client;

import java.lang.ref.WeakReference;

import org.jspecify.annotations.Nullable;

/**
 * A client's reference to a held lock, which starts out strong and can be made weak. A
 * caller that cancels its future just after the grant may or may not have received the
 * lock. In that case, the client keeps the lock only for as long as the application still
 * refers to it.
 */
final class LockReference extends WeakReference<HeldLock> {

	private volatile @Nullable HeldLock strong;

	LockReference(HeldLock lock) {
		super(lock);
		this.strong = lock;
	}

	/**
	 * Drops the strong reference, which allows the lock to be garbage collected.
	 */
	void weaken() {
		this.strong = null;
	}

	/**
	 * Returns the lock, or {@code null} if it has been garbage collected and the
	 * application can therefore no longer close it.
	 */
	@Nullable HeldLock lock() {
		HeldLock lock = this.strong;
		return (lock != null) ? lock : get();
	}

}
