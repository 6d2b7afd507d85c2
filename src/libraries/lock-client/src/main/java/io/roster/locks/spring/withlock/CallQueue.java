package io.roster.locks.spring.withlock;

import java.util.concurrent.CompletableFuture;

/**
 * A queue of nested calls that reuse the lock of an enclosing call or transaction, one
 * after another. Without the queue, such calls could overlap, because futures and
 * publishers keep running after their methods have returned.
 */
final class CallQueue {

	/**
	 * The monitor under which a call joins the queues of all its locks in one step, so
	 * that no two calls wait for each other.
	 */
	static final Object ORDER = new Object();

	final CountedLock hold;

	/**
	 * A future that completes when all calls queued so far have ended.
	 */
	private CompletableFuture<?> last;

	/**
	 * Creates an empty queue for the given lock.
	 * @param first a future that must complete before the first queued call may begin
	 */
	CallQueue(CountedLock hold, CompletableFuture<?> first) {
		this.hold = hold;
		this.last = first;
	}

	/**
	 * Adds a call to the end of the queue. The caller must synchronize on {@link #ORDER}.
	 * @param ended a future that completes when the call has ended or has stopped waiting
	 * @return a future that completes when all earlier calls have ended
	 */
	CompletableFuture<?> take(CompletableFuture<?> ended) {
		CompletableFuture<?> before = this.last;
		this.last = CompletableFuture.allOf(before, ended);
		return before;
	}

}
