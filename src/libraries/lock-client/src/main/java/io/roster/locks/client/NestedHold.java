package io.roster.locks.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.client.thread.Timeouts;

/**
 * Applies the longest hold to work that runs under its caller's lock. Intended for
 * internal use by Roster.
 */
public final class NestedHold {

	private NestedHold() {
	}

	/**
	 * Lets a lock be lost unless the work ends in time. Does not block.
	 * @param lock the caller's lock
	 * @param maxHold the limit, counted from now
	 * @param work a future that completes normally at the end of the work
	 */
	public static void limit(HeldLock lock, Duration maxHold, CompletableFuture<?> work) {
		var _ = Timeouts.failAfter(maxHold, work.copy()).whenComplete((_, timeout) -> {
			if (timeout != null) {
				lock.endHold(maxHold);
			}
		});
	}

}
