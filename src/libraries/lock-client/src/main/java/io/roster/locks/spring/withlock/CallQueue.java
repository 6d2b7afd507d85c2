package io.roster.locks.spring.withlock;

import java.util.concurrent.CompletableFuture;

/**
 * Lets the calls inside of one call or transaction use its lock, one after another. They
 * could overlap otherwise, because futures and publishers go on after their methods.
 */
final class CallQueue {

	/**
	 * A call takes its turns at all its locks in one step, so no two wait for each other.
	 */
	static final Object ORDER = new Object();

	final CountedLock hold;

	private CompletableFuture<?> last;

	/**
	 * Shares a lock.
	 * @param first the first call may begin when this has completed
	 */
	CallQueue(CountedLock hold, CompletableFuture<?> first) {
		this.hold = hold;
		this.last = first;
	}

	/**
	 * Joins the queue. Call it under {@link #ORDER}.
	 * @param ended completes when the call has ended, or has given up
	 * @return completes when it is the call's turn
	 */
	CompletableFuture<?> take(CompletableFuture<?> ended) {
		CompletableFuture<?> before = this.last;
		this.last = CompletableFuture.allOf(before, ended);
		return before;
	}

}
