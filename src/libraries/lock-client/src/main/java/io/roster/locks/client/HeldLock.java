package io.roster.locks.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.roster.locks.client.LostLock.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A lock that this process has acquired. {@link #close()} releases the lock.
 * <p>
 * The client renews the lock in the background, unless it was acquired
 * {@linkplain AcquireOptions#withoutRenewal() without renewal}. So a lock that nobody
 * closes stays held for as long as the process lives.
 * <p>
 * The lock counts as held until 99% of the TTL has passed since the last answered call
 * was sent. This is the deadline of the lock. The client checks it by the monotonic clock
 * of this machine, without a call to the lock service. So the lock ends here before it
 * can expire in the lock service.
 * <p>
 * A process can be paused between {@link #isHeld()} and the write that follows. Meanwhile
 * another process may get the lock. To prevent a late write, send the
 * {@link #fencingToken()} with each write, and let the resource reject old tokens.
 * <p>
 * All methods may be called by several threads at the same time. A lock that has ended is
 * never held again.
 */
public final class HeldLock implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(HeldLock.class);

	private static final String UNANSWERED = "no renewal was answered before the deadline";

	private final LeaseCalls calls;

	private final long fencingToken;

	// Everything below is guarded by this.

	private final LossListeners listeners;

	private final List<Runnable> whenOver = new ArrayList<>();

	private long deadline;

	/** Until when the lease stays in the queue, also if this is closed before. */
	private long keptUntil;

	private boolean closed;

	private @Nullable LostLock loss;

	private String doubt = UNANSWERED;

	private @Nullable CompletableFuture<?> release;

	HeldLock(LeaseCalls calls, long fencingToken, long deadline, LossListeners listeners) {
		this.calls = calls;
		this.fencingToken = fencingToken;
		this.deadline = deadline;
		this.keptUntil = calls.now();
		this.listeners = listeners;
	}

	/**
	 * Returns the name of the lock. For several locks at once, returns all names,
	 * separated by commas, for messages.
	 * @return the name
	 */
	public String lock() {
		return this.calls.lock();
	}

	/**
	 * Returns the names of all locks that the lease holds.
	 * @return one name, or several after {@link LockClient#acquireAll acquireAll}
	 */
	public List<String> locks() {
		return this.calls.locks();
	}

	/**
	 * Returns the id of the lease. The lock service shows this id in the queue of the
	 * lock.
	 * @return the id; each acquisition has a new one
	 */
	public UUID lease() {
		return this.calls.lease();
	}

	/**
	 * Returns the TTL: how long the lease lasts after each renewal.
	 * @return the TTL from the options, or a longer one after {@link #extend}
	 */
	public Duration ttl() {
		return this.calls.ttl();
	}

	/**
	 * Returns the fencing token. Each exclusive holder of a lock gets a greater token
	 * than the holder before. Send the token with every write to what the lock protects.
	 * The resource must reject a token that is lower than the greatest token it has seen.
	 * <p>
	 * The tokens of shared locks and of semaphores do not protect a resource.
	 * @return the token
	 */
	public long fencingToken() {
		return this.fencingToken;
	}

	/**
	 * Whether this process still holds the lock. Does not call the lock service.
	 * @return {@code false} after the deadline, after {@link #close()}, after the client
	 * was closed, and after the lock service has reported that the lease is gone or
	 * revoked
	 */
	public boolean isHeld() {
		return !remaining().isZero();
	}

	/**
	 * Returns the time until the deadline. Each renewal moves the deadline.
	 * @return the time, or zero if the lock is not held
	 */
	public synchronized Duration remaining() {
		if (this.closed || this.loss != null) {
			return Duration.ZERO;
		}
		Duration remaining = this.calls.until(this.deadline);
		if (remaining.isZero()) {
			lose(Reason.EXPIRED, this.doubt);
		}
		return remaining;
	}

	/**
	 * Registers a listener for the loss of the lock. The client calls the listener once:
	 * at the deadline, or earlier if the lock service reports that the lease is gone or
	 * revoked, or if the client is closed. If the lock is already lost, the client calls
	 * the listener at once. It does not call the listener after {@link #close()}, unless
	 * the lock was lost before.
	 * <p>
	 * The client calls all listeners on one thread, one after another. A listener may
	 * block: this delays other listeners, but no renewals. If the process was paused, the
	 * call comes late. So a listener does not replace the fencing token. A listener that
	 * is added after the client was closed is not called.
	 * @param listener gets the lost lock and the reason
	 */
	public synchronized void onLost(Consumer<LostLock> listener) {
		if (this.loss != null) {
			this.listeners.tell(listener, this.loss);
		}
		else if (!this.closed) {
			this.listeners.add(listener);
		}
	}

	/**
	 * Renews the lease for a full TTL from now. Blocks until a replica answers, and tries
	 * until the deadline.
	 * <p>
	 * The client renews locks in the background. Call this method only for a lock
	 * {@linkplain AcquireOptions#withoutRenewal() without renewal}, or to have a full TTL
	 * before a long step.
	 * @throws LeaseLostException if the lease is gone, or the deadline has passed
	 * @throws LockRefusedException if the lock service rejected the renewal. The lock
	 * stays held until its deadline
	 * @throws LockAccessDeniedException if the lock service rejected the credentials. The
	 * lock stays held until its deadline
	 * @throws LockUnavailableException if no replica answered before the deadline
	 * @throws InterruptedException if the thread is interrupted. The lease may have been
	 * renewed or not
	 * @throws IllegalStateException if this lock was closed
	 */
	public void renew() throws InterruptedException {
		Answer answer = LockClient.await(this.calls.renew(this.fencingToken, deadlineToRenew()));
		if (!renewed(answer)) {
			throw notRenewed(answer);
		}
	}

	/**
	 * Renews the lease in the background: the answer says whether it is gone, and why.
	 */
	void check() {
		var unused = this.calls.renewOnce(this.fencingToken).thenAccept(this::renewed);
	}

	/** The same, unless the TTL of the lease must not begin anew. */
	void checkIfRenewed() {
		if (this.calls.options().renewed()) {
			check();
		}
	}

	private LockException notRenewed(Answer answer) {
		return (answer.status() == Answer.OK || answer.status() == Answer.GONE) ? this.calls.lost(answer)
				: answer.refused();
	}

	/**
	 * Renews the lease with a longer TTL. All later renewals use this TTL too. If the
	 * lease already has this TTL or a longer one, the method only renews the lease.
	 * Blocks like {@link #renew()}.
	 * @param newTtl the new TTL
	 * @throws LeaseLostException if the lease is gone, or the deadline has passed
	 * @throws LockRefusedException if the lock service rejected the TTL. The lock stays
	 * held until its deadline
	 * @throws LockAccessDeniedException if the lock service rejected the credentials. The
	 * lock stays held until its deadline
	 * @throws LockUnavailableException if no replica answered before the deadline
	 * @throws InterruptedException if the thread is interrupted. The lease may have been
	 * extended or not
	 * @throws IllegalStateException if this lock was closed
	 */
	public void extend(Duration newTtl) throws InterruptedException {
		if (newTtl.compareTo(ttl()) <= 0) {
			renew();
			return;
		}
		Answer answer = LockClient.await(this.calls.extend(newTtl, this.fencingToken, deadlineToRenew()));
		if (!extended(newTtl, answer)) {
			throw notRenewed(answer);
		}
	}

	private synchronized boolean extended(Duration newTtl, Answer answer) {
		boolean anew = answer.status() == Answer.OK && answer.fencingToken() != this.fencingToken;
		if (anew || (answer.status() == Answer.CONFLICT && answer.problem(Answer.LOCK_HELD))) {
			if (isHeld()) {
				lose(Reason.GONE, "the lease was already gone when a longer TTL was requested");
			}
			// The call may have taken a new place, also after a close.
			forget();
			var unused = this.calls.release();
			throw new LeaseLostException("lease %s of lock %s is gone".formatted(lease(), lock()));
		}
		if (answer.status() == Answer.OK && isHeld()) {
			this.calls.extendedTo(newTtl);
		}
		return renewed(answer);
	}

	/**
	 * Keeps the lock from all others for at least a time from now, even if this process
	 * closes the lock earlier. After {@link #close()}, this process does not hold the
	 * lock either. The lock service ends the lease when the time has passed, even if this
	 * process has ended since.
	 * <p>
	 * If the process dies before it closes the lock, the lease ends by its TTL.
	 * @param time the time from now; at most the TTL
	 * @throws IllegalArgumentException if the time is longer than the TTL
	 */
	public synchronized void keepAtLeast(Duration time) {
		if (time.compareTo(ttl()) > 0) {
			throw new IllegalArgumentException(
					"lock %s cannot be kept for %s, its TTL is %s".formatted(lock(), time, ttl()));
		}
		this.keptUntil = this.calls.now() + time.toNanos();
	}

	private synchronized long deadlineToRenew() {
		if (this.closed) {
			throw new IllegalStateException("lease %s of lock %s was already released".formatted(lease(), lock()));
		}
		if (remaining().isZero() && this.loss != null) {
			throw new LeaseLostException(
					"lease %s of lock %s is lost: %s".formatted(lease(), lock(), this.loss.detail()));
		}
		return this.deadline;
	}

	/**
	 * Takes in the answer to a renewal.
	 * @return whether the lock is held for another TTL
	 */
	synchronized boolean renewed(Answer answer) {
		if (remaining().isZero()) {
			// Closed, or somebody may have been told that it is lost: it stays so.
			return false;
		}
		if (answer.status() == Answer.GONE) {
			boolean revoked = answer.problem(Answer.REVOKED);
			lose(revoked ? Reason.REVOKED : Reason.GONE, answer.explanation());
		}
		if (answer.status() != Answer.OK) {
			// Credentials may be corrected before the deadline.
			this.doubt = "no renewal was accepted before the deadline; " + answer.refused().getMessage();
			return false;
		}
		this.doubt = UNANSWERED;
		long candidate = this.calls.deadline(answer);
		// Answers may overtake each other.
		if (candidate - this.deadline > 0) {
			this.deadline = candidate;
		}
		return true;
	}

	/** How it was lost, {@code null} if it was not. */
	synchronized @Nullable LostLock loss() {
		return this.loss;
	}

	/** Runs something once the lock is not held any more, for whatever reason. */
	synchronized void whenOver(Runnable task) {
		if (this.closed || this.loss != null) {
			task.run();
		}
		else {
			this.whenOver.add(task);
		}
	}

	private void lose(Reason reason, String detail) {
		LostLock lost = new LostLock(lock(), lease(), this.fencingToken, reason, detail);
		this.loss = lost;
		if (reason != Reason.CLIENT_CLOSED) {
			log.warn("Lock {} (lease {}, token {}) was lost: {}, {}", lock(), lease(), this.fencingToken, reason,
					detail);
		}
		this.listeners.tellAll(lost);
		over();
	}

	private void over() {
		this.listeners.clear();
		this.whenOver.forEach(Runnable::run);
		this.whenOver.clear();
	}

	/**
	 * Releases the lock. {@link #isHeld()} returns {@code false} as soon as this method
	 * is called. Blocks until the lock service has answered, for 5 s at most. Without an
	 * answer, the client repeats the release in the background until the lease has ended.
	 * If the thread is interrupted, this method returns early and keeps the interrupt
	 * flag. Closing twice does nothing.
	 */
	@Override
	public void close() {
		LeaseCalls.await(giveBack(), "lease " + lease() + " of lock " + lock());
	}

	/**
	 * Releases the lock like {@link #close()}, and does not block.
	 * @return completes on a thread of the client when the lock service has answered, or
	 * after 5 s. It never fails, and cancelling it does not stop the release
	 */
	public CompletableFuture<Void> closeAsync() {
		return this.calls.awaitAsync(giveBack());
	}

	/** Gives the lock back and does not wait for the answer. */
	void closeInBackground() {
		var unused = giveBack();
	}

	private synchronized CompletableFuture<?> giveBack() {
		this.closed = true;
		if (this.release == null) {
			boolean isKept = this.keptUntil - this.calls.now() > 0;
			// In this order, so that a client that is closed now knows of it. A renewal
			// that comes in between finds this closed.
			this.release = isKept ? this.calls.endAt(this.fencingToken, this.keptUntil) : this.calls.release();
			over();
		}
		return this.release;
	}

	/** Ends what is being given back already. */
	synchronized void forget() {
		this.closed = true;
		this.release = CompletableFuture.completedFuture(null);
		over();
	}

	/**
	 * Gives the lock back because the client is closed, and tells the holder so. A lock
	 * that nobody renews is for a work of a known length, which may still go on.
	 */
	synchronized CompletableFuture<?> closeWithClient() {
		if (isHeld()) {
			lose(Reason.CLIENT_CLOSED, "the client was closed");
		}
		return this.calls.options().renewed() ? giveBack() : CompletableFuture.completedFuture(null);
	}

	@Override
	public String toString() {
		return "HeldLock[lock=%s, lease=%s, fencingToken=%d, remaining=%s]".formatted(lock(), lease(),
				this.fencingToken, remaining());
	}

}
