package io.roster.locks.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.roster.locks.client.LostLock.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A lock that this process has acquired. {@link #close()} releases the lock, and throws
 * {@link LeaseLostException} if the lock was lost without the holder having seen it.
 * <p>
 * The client renews the lock in the background, unless it was acquired
 * {@linkplain AcquireOptions#withoutRenewal() without renewal}. So a lock that nobody
 * closes stays held for as long as the process lives, or until its
 * {@linkplain AcquireOptions#maxHold() longest hold} has passed.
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
public sealed class HeldLock implements AutoCloseable permits BorrowedLock {

	private static final Logger log = LoggerFactory.getLogger(HeldLock.class);

	private static final String UNANSWERED = "no renewal was answered before the deadline";

	private final LeaseCalls requests;

	private final long fencingToken;

	/** The ticker value at which the longest hold ends. The deadline never exceeds it. */
	private final long holdUntil;

	/** Receives the time of {@link #keepAtLeast}, if this is the lock of a task. */
	volatile @Nullable Consumer<Duration> keeper;

	// Everything below is guarded by this.

	private final LossListeners listeners;

	private final List<Runnable> endCallbacks = new ArrayList<>();

	/**
	 * The ticker value at which the lock expires in this process unless it is renewed.
	 */
	private long deadline;

	/**
	 * The ticker value until which the lease stays in the queue, even if this lock is
	 * closed earlier.
	 */
	private long keptUntil;

	private boolean closed;

	private @Nullable LostLock loss;

	/**
	 * Whether a public method has reported the loss to its caller. The client's own
	 * checks therefore use {@link #timeLeft()} and {@link #isValid()}.
	 */
	private boolean isLossSeen;

	/**
	 * The explanation to report if the deadline passes.
	 */
	private String expiryDetail = UNANSWERED;

	/**
	 * The future of the release, or {@code null} if the release has not started.
	 */
	private @Nullable CompletableFuture<?> release;

	HeldLock(LeaseCalls requests, long fencingToken, long deadline, LossListeners listeners) {
		this.requests = requests;
		this.fencingToken = fencingToken;
		this.keptUntil = requests.now();
		this.holdUntil = this.keptUntil + requests.options().maxHold().toNanos();
		this.deadline = limitToHold(deadline);
		this.listeners = listeners;
	}

	/** Creates a lock with the id and the token of the given lease. */
	HeldLock(HeldLock lease) {
		this(lease.requests, lease.fencingToken, 0, lease.listeners);
	}

	private long limitToHold(long time) {
		return (time - this.holdUntil > 0) ? this.holdUntil : time;
	}

	/**
	 * Returns the name of the lock. For several locks at once, returns all names,
	 * separated by commas, for messages.
	 * @return the name
	 */
	public String lock() {
		return this.requests.lock();
	}

	/**
	 * Returns the names of all locks that the lease holds.
	 * @return one name, or several after {@link LockClient#acquireAll acquireAll}
	 */
	public List<String> locks() {
		return this.requests.locks();
	}

	/**
	 * Returns the id of the lease. The lock service shows this id in the queue of the
	 * lock.
	 * @return the id; each acquisition has a new one
	 */
	public UUID lease() {
		return this.requests.lease();
	}

	/**
	 * Returns the TTL: how long the lease lasts after each renewal.
	 * @return the TTL from the options, or a longer one after {@link #extend}
	 */
	public Duration ttl() {
		return this.requests.ttl();
	}

	/**
	 * Returns the fencing token. Each exclusive holder of a lock gets a greater token
	 * than the holder before. Send the token with every write to what the lock protects.
	 * The resource must reject a token that is lower than the greatest token it has seen.
	 * <p>
	 * The tokens of shared locks and of semaphores do not protect a resource.
	 * @return the token
	 * @throws IllegalStateException if the locks are from {@link LockClient#acquireAll
	 * acquireAll}, and have different leases because the transaction already held some of
	 * them
	 */
	public long fencingToken() {
		return this.fencingToken;
	}

	/**
	 * Returns whether this process still holds the lock. Does not call the lock service.
	 * If the deadline has passed, marks the lock as lost. After {@code false}, the caller
	 * must handle the loss: {@link #close()} and {@code @WithLock} do not report it
	 * again.
	 * @return {@code false} after the deadline, after {@link #close()}, after the client
	 * was closed, and after the lock service has reported that the lease is gone or
	 * revoked
	 */
	public boolean isHeld() {
		return !remaining().isZero();
	}

	/**
	 * Returns the time until the deadline, which each renewal extends, up to the end of
	 * the longest hold. A result of zero has the same effects as {@code false} from
	 * {@link #isHeld()}.
	 * @return the remaining time, or zero if the lock is not held
	 */
	public synchronized Duration remaining() {
		Duration remaining = timeLeft();
		this.isLossSeen = this.loss != null;
		return remaining;
	}

	boolean isValid() {
		return !timeLeft().isZero();
	}

	synchronized Duration timeLeft() {
		if (this.closed || this.loss != null) {
			return Duration.ZERO;
		}
		Duration remaining = this.requests.timeUntil(this.deadline);
		if (remaining.isZero() && this.deadline == this.holdUntil) {
			endHold(this.requests.options().maxHold());
		}
		else if (remaining.isZero()) {
			markLost(Reason.EXPIRED, this.expiryDetail);
		}
		return remaining;
	}

	/**
	 * Marks the lock as lost, and releases it, because a holder that hangs does not close
	 * it. Does not block.
	 */
	synchronized void endHold(Duration maxHold) {
		if (!this.closed && this.loss == null) {
			this.release = sendRelease(this.requests.background());
			markLost(Reason.HELD_TOO_LONG, "it was held for longer than its maxHold of " + maxHold);
		}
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
			this.listeners.notifyListener(listener, this.loss);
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
		try {
			ServiceResponse response = LockClient
				.await(this.requests.renew(this.fencingToken, deadlineToRenew(), this.requests.caller()));
			if (!applyRenewal(response)) {
				throw toRenewalException(response);
			}
		}
		catch (LockException ex) {
			markLossAsSeen();
			throw ex;
		}
	}

	synchronized void markLossAsSeen() {
		this.isLossSeen = !isValid() && this.loss != null;
	}

	/** Checks the deadline, and returns the loss unless the holder has seen it. */
	synchronized @Nullable LostLock unseenLoss() {
		return (isValid() || this.isLossSeen || hasOutlivedClient()) ? null : this.loss;
	}

	/**
	 * Returns whether {@link #closeWithClient()} has left the lease in place, and its
	 * holder is still in time or has already closed the lock.
	 */
	private synchronized boolean hasOutlivedClient() {
		if (this.loss == null || this.loss.reason() != Reason.CLIENT_CLOSED || this.requests.options().renewed()) {
			return false;
		}
		return this.closed || !this.requests.timeUntil(this.deadline).isZero();
	}

	/**
	 * Verifies the lease by renewing it in the background, even if background renewal is
	 * disabled. A success extends the deadline. If the response reports that the lease
	 * has ended, the lock is marked as lost with the reported reason.
	 */
	void verifyLease() {
		var _ = this.requests.tryRenew(this.fencingToken, this.requests.background()).thenAccept(this::applyRenewal);
	}

	/**
	 * Verifies the lease like {@link #verifyLease()}, but only if background renewal is
	 * enabled. The TTL of any other lease must not be restarted.
	 */
	void verifyLeaseIfAutoRenewed() {
		if (this.requests.options().renewed()) {
			verifyLease();
		}
	}

	private LockException toRenewalException(ServiceResponse response) {
		if (response.status() == ServiceResponse.OK || response.status() == ServiceResponse.GONE) {
			return this.requests.leaseLostException(response);
		}
		return response.toException();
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
		try {
			ServiceResponse response = LockClient
				.await(this.requests.extend(newTtl, this.fencingToken, deadlineToRenew()));
			if (!applyExtension(newTtl, response)) {
				throw toRenewalException(response);
			}
		}
		catch (LockException ex) {
			markLossAsSeen();
			throw ex;
		}
	}

	/**
	 * Returns whether the lock is held for the new TTL. A different fencing token or
	 * another holder means that the original lease had already ended.
	 */
	private boolean applyExtension(Duration newTtl, ServiceResponse response) {
		boolean grantedAgain = response.status() == ServiceResponse.OK && response.fencingToken() != this.fencingToken;
		boolean heldByOther = response.status() == ServiceResponse.CONFLICT
				&& response.hasProblemType(ServiceResponse.LOCK_HELD);
		if (grantedAgain || heldByOther) {
			synchronized (this) {
				if (isValid()) {
					markLost(Reason.GONE, "the lease was already gone when a longer TTL was requested");
				}
				closeWithoutRelease();
			}
			// The request may have created a new place, even if this lock was closed in
			// the meantime.
			var _ = this.requests.release(this.requests.caller());
			throw new LeaseLostException("lease %s of lock %s is gone".formatted(lease(), lock()));
		}
		synchronized (this) {
			if (response.status() == ServiceResponse.OK && isValid()) {
				this.requests.updateTtl(newTtl);
			}
			return applyRenewal(response);
		}
	}

	/**
	 * Prevents other clients from acquiring the lock for at least the given time, even if
	 * this process closes the lock earlier. After {@link #close()}, this process does not
	 * hold the lock either. The lock service ends the lease when the time has elapsed,
	 * even if this process has exited by then.
	 * <p>
	 * This method only records the time for {@code close()}, and replaces that of an
	 * earlier call. If the process dies before it closes the lock, the lease expires
	 * after its TTL.
	 * <p>
	 * In a scheduled {@code @WithLock} method, the time replaces the annotation's
	 * {@code keepAtLeast} instead. It then holds back only the application's tasks, and
	 * may exceed the TTL, unless applications share their tasks.
	 * @param time the minimum time to keep the lock, counted from now; at most the TTL
	 * @throws IllegalArgumentException if the time is longer than the TTL
	 */
	public synchronized void keepAtLeast(Duration time) {
		Consumer<Duration> redirected = this.keeper;
		if (redirected != null) {
			redirected.accept(time);
			return;
		}
		if (time.compareTo(ttl()) > 0) {
			throw new IllegalArgumentException(
					"lock %s cannot be kept for %s, its TTL is %s".formatted(lock(), time, ttl()));
		}
		this.keptUntil = this.requests.now() + time.toNanos();
	}

	/** Returns a future that completes after the answer, or after 5 s. */
	CompletableFuture<?> releaseKept() {
		return this.requests.awaitReleaseAsync(this.requests.releaseInBackground());
	}

	private synchronized long deadlineToRenew() {
		if (this.closed) {
			throw new IllegalStateException("lease %s of lock %s was already released".formatted(lease(), lock()));
		}
		if (!isValid() && this.loss != null) {
			throw new LeaseLostException(
					"lease %s of lock %s is lost: %s".formatted(lease(), lock(), this.loss.detail()));
		}
		return this.deadline;
	}

	/**
	 * Processes the response to a renewal. Extends the deadline on success, and marks the
	 * lock as lost if the lease is gone or revoked. Any other refusal is recorded as the
	 * explanation for a later expiration. The response is ignored if the lock has already
	 * ended.
	 * @return whether the lock is held for another TTL
	 */
	synchronized boolean applyRenewal(ServiceResponse response) {
		if (!isValid()) {
			// The lock is closed, or its loss may already have been reported, so it must
			// not become held again.
			return false;
		}
		if (response.status() == ServiceResponse.GONE) {
			Reason reason = response.hasProblemType(ServiceResponse.REVOKED) ? Reason.REVOKED : Reason.GONE;
			markLost(reason, response.explanation());
		}
		if (response.status() != ServiceResponse.OK) {
			// Credentials may be corrected before the deadline.
			this.expiryDetail = "no renewal was accepted before the deadline; " + response.toException().getMessage();
			return false;
		}
		this.expiryDetail = UNANSWERED;
		long candidate = limitToHold(this.requests.deadline(response));
		// Responses may arrive out of order.
		if (candidate - this.deadline > 0) {
			this.deadline = candidate;
		}
		return true;
	}

	/**
	 * Returns the details of the loss, or {@code null} if no loss has been recorded. Does
	 * not check the deadline.
	 */
	synchronized @Nullable LostLock loss() {
		return this.loss;
	}

	/**
	 * Registers a callback to run when the lock is closed or lost. Runs the callback
	 * immediately if that has already happened.
	 */
	synchronized void onEnd(Runnable task) {
		if (this.closed || this.loss != null) {
			task.run();
		}
		else {
			this.endCallbacks.add(task);
		}
	}

	private void markLost(Reason reason, String detail) {
		LostLock lost = new LostLock(lock(), lease(), this.fencingToken, reason, detail);
		this.loss = lost;
		if (reason != Reason.CLIENT_CLOSED) {
			log.warn("Lock {} (lease {}, token {}) was lost: {}, {}", lock(), lease(), this.fencingToken, reason,
					detail);
		}
		this.listeners.notifyListeners(lost);
		runEndCallbacks();
	}

	private void runEndCallbacks() {
		this.listeners.clear();
		this.endCallbacks.forEach(Runnable::run);
		this.endCallbacks.clear();
	}

	/**
	 * Releases the lock, or arranges for the lease to end when the time given to
	 * {@link #keepAtLeast} has elapsed. {@link #isHeld()} returns {@code false} as soon
	 * as this method is called. Blocks until the lock service has answered, for 5 s at
	 * most. Without an answer, the client repeats the release in the background until the
	 * lease has ended. If the thread is interrupted, this method returns early and keeps
	 * the interrupt flag. A second call only waits for the same release.
	 * <p>
	 * In a Spring transaction, the release {@linkplain LockClient may be deferred} until
	 * the transaction ends.
	 * <p>
	 * Call this method by {@code try}-with-resources. In a {@code finally} block, its
	 * exception would replace that of the work.
	 * @throws LeaseLostException after the release, if the client knows that the lock was
	 * lost before this call. Not thrown if {@link #isHeld()}, {@link #remaining()},
	 * {@link #renew()}, {@link #extend} or an earlier call has reported the loss, nor
	 * because the release fails
	 */
	@Override
	public void close() {
		LostLock unseen;
		synchronized (this) {
			unseen = unseenLoss();
			this.isLossSeen |= unseen != null;
		}
		closeQuietly();
		if (unseen != null) {
			throw UnseenLoss.toException(unseen, "it was closed");
		}
	}

	/** Closes the lock like {@link #close()}, but reports no loss. */
	void closeQuietly() {
		LeaseCalls.awaitRelease(startRelease(), "lease " + lease() + " of lock " + lock());
	}

	/**
	 * Releases the lock like {@link #close()}, but without blocking, and without
	 * reporting a loss.
	 * @return a future that completes on a thread of the client when the lock service has
	 * responded, or after 5 s. The future never fails, and cancelling it does not stop
	 * the release
	 */
	public CompletableFuture<Void> closeAsync() {
		return this.requests.awaitReleaseAsync(startRelease());
	}

	/**
	 * Closes the lock like {@link #close()}, but does not wait for the response.
	 */
	void closeInBackground() {
		var _ = startRelease();
	}

	/** Only the first call starts the release, and all calls return the same future. */
	private CompletableFuture<?> startRelease() {
		// The token supplier must run outside the monitor, which the timer needs.
		List<Runnable> deferred = new ArrayList<>(1);
		CompletableFuture<?> prepared = prepareRelease(deferred::add);
		deferred.forEach(this.requests.caller()::execute);
		return prepared;
	}

	private synchronized CompletableFuture<?> prepareRelease(Executor starter) {
		this.closed = true;
		if (this.release == null) {
			// Track the release before the callbacks unregister this lock, so that a
			// client that is closed concurrently waits for the release. A renewal that
			// runs in between finds this lock closed.
			this.release = sendRelease(starter);
			runEndCallbacks();
		}
		return this.release;
	}

	private CompletableFuture<?> sendRelease(Executor starter) {
		boolean isKept = this.keptUntil - this.requests.now() > 0;
		if (isKept) {
			return this.requests.endAt(this.fencingToken, this.keptUntil, starter);
		}
		return this.requests.release(starter);
	}

	/**
	 * Marks the lock as closed and runs the end callbacks without sending a release. Used
	 * when the lease is released by other means.
	 */
	synchronized void closeWithoutRelease() {
		this.closed = true;
		this.release = CompletableFuture.completedFuture(null);
		runEndCallbacks();
	}

	/**
	 * Reports a held lock as lost because the client is closing, and releases it. A lock
	 * without background renewal is not released, because it protects work of a known
	 * duration that may still be running.
	 * @return a future that completes when the release, if any, has finished
	 */
	CompletableFuture<?> closeWithClient() {
		synchronized (this) {
			if (isValid()) {
				markLost(Reason.CLIENT_CLOSED, "the client was closed");
			}
		}
		if (!this.requests.options().renewed()) {
			return CompletableFuture.completedFuture(null);
		}
		return startRelease();
	}

	/**
	 * Describes the lock by its name, lease id, fencing token and remaining time. Marks
	 * the lock as lost if the deadline has passed.
	 */
	@Override
	public String toString() {
		return "HeldLock[lock=%s, lease=%s, fencingToken=%d, remaining=%s]".formatted(lock(), lease(),
				this.fencingToken, timeLeft());
	}

}
