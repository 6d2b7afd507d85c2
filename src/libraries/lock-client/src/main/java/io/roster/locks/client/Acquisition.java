package io.roster.locks.client;

import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * An asynchronous attempt to acquire a lock. Repeats the acquire request with the same
 * lease until the lock is granted or the maximum wait has elapsed. No thread is blocked
 * while waiting.
 */
final class Acquisition {

	private final LockClient client;

	private final LeaseCalls calls;

	/**
	 * The ticker value at which the maximum wait ends.
	 */
	private final long waitUntil;

	/**
	 * The ticker value after which a failed request is no longer retried.
	 */
	private final long giveUpAt;

	private final CompletableFuture<Optional<HeldLock>> result = new CompletableFuture<>();

	/**
	 * The request in flight, which is cancelled if the acquisition is abandoned.
	 */
	private volatile CompletableFuture<?> call = CompletableFuture.completedFuture(null);

	/**
	 * Whether the service has confirmed that the lease is waiting in the queue.
	 */
	private volatile boolean isQueued;

	Acquisition(LockClient client, LeaseCalls calls) {
		this.client = client;
		this.calls = calls;
		long wait = calls.options().maxWait().toNanos();
		long now = calls.now();
		this.waitUntil = now + wait;
		this.giveUpAt = now + Math.max(wait, client.patience().toNanos());
	}

	/**
	 * Sends the first acquire request.
	 * @return a future that completes with the lock, or with empty if the lock was not
	 * free within the maximum wait. Cancelling the future releases the lease
	 */
	CompletableFuture<Optional<HeldLock>> start() {
		var unused = this.result.whenComplete((held, failure) -> {
			if (failure instanceof CancellationException) {
				var unusedRelease = giveUp();
			}
		});
		next();
		return this.result;
	}

	/**
	 * Cancels the request in flight and releases the lease, so that no place remains in
	 * the queue.
	 * @return a future that completes when the release has finished
	 */
	private CompletableFuture<?> giveUp() {
		this.call.cancel(true);
		return this.calls.release();
	}

	/**
	 * Fails this acquisition with the given exception and releases its lease. Does
	 * nothing if the acquisition has already completed.
	 * @return a future that completes when the release has finished
	 */
	CompletableFuture<?> abort(RuntimeException reason) {
		boolean aborted = this.result.completeExceptionally(reason);
		if (!aborted) {
			return CompletableFuture.completedFuture(null);
		}
		return giveUp();
	}

	/**
	 * Sends the next acquire request, unless this acquisition has completed.
	 */
	private void next() {
		if (!this.result.isDone()) {
			CompletableFuture<Answer> sent = this.calls.acquire(this.waitUntil, this.giveUpAt);
			follow(sent, this::settle);
			if (this.result.isDone()) {
				// The acquisition was abandoned before this request was registered for
				// cancellation.
				sent.cancel(true);
			}
		}
	}

	/**
	 * Registers a request as the request in flight, and passes its response to the given
	 * handler. If the request or the handler fails, the acquisition fails. The lease is
	 * then released, unless the handler reported a refusal or a lost lease.
	 */
	private void follow(CompletableFuture<Answer> sent, Consumer<Answer> settlement) {
		this.call = sent;
		var unused = sent.whenComplete((answer, failure) -> {
			try {
				if (answer != null) {
					settlement.accept(answer);
				}
				else if (!this.result.isDone()) {
					var unusedRelease = abort(LockClient.known(failure));
				}
			}
			catch (LockUnavailableException | Error ex) {
				var unusedRelease = abort(LockClient.known(ex));
			}
			catch (RuntimeException ex) {
				// No release is needed: a refused request changes nothing, and a lost
				// lease no longer exists.
				this.result.completeExceptionally(ex);
			}
		});
	}

	/**
	 * Handles the response to an acquire request according to its status: granted, still
	 * waiting or refused.
	 * @throws LeaseLostException if the lease no longer exists
	 */
	private void settle(Answer answer) {
		switch (answer.status()) {
			case Answer.OK -> granted(answer);
			case Answer.WAITING -> queued();
			case Answer.GONE -> throw this.calls.lost(answer);
			default -> refused(answer);
		}
	}

	/**
	 * Handles a refused request. Releases the lease if an earlier request may have left a
	 * place in the queue. Then completes with an empty result if the lock is held by
	 * another lease, and throws the corresponding {@link LockException} for any other
	 * refusal.
	 */
	private void refused(Answer answer) {
		boolean isConflict = answer.status() == Answer.CONFLICT;
		boolean mayBeQueued = (isConflict || answer.isLater()) && this.calls.mayHavePlace();
		if (this.isQueued || mayBeQueued) {
			var unused = this.calls.release();
		}
		boolean isHeldByOther = isConflict && answer.problem(Answer.LOCK_HELD);
		if (!isHeldByOther) {
			throw answer.refused();
		}
		this.result.complete(Optional.empty());
	}

	/**
	 * Handles a response that reports the lease as waiting. If the maximum wait has
	 * elapsed, releases the lease and then completes with an empty result. Otherwise
	 * repeats the request.
	 */
	private void queued() {
		if (this.calls.now() - this.waitUntil >= 0) {
			var unused = this.calls.awaitAsync(this.calls.release())
				.whenComplete((done, failure) -> this.result.complete(Optional.empty()));
		}
		else {
			this.isQueued = true;
			next();
		}
	}

	/**
	 * Handles a grant. Completes with the lock right away if the replica guarantees that
	 * the lease is valid and at least half of the TTL remains. Otherwise renews the lease
	 * first, and fails if that renewal is refused.
	 */
	private void granted(Answer answer) {
		long token = answer.fencingToken();
		long remaining = this.calls.deadline(answer) - this.calls.now();
		if (answer.vouched() && remaining >= this.calls.ttl().toNanos() / 2) {
			hold(token, answer);
			return;
		}
		// The request may have waited in the queue for a long time, and the deadline is
		// counted from when it was sent.
		follow(this.calls.renew(token, this.calls.now() + this.calls.ttl().toNanos()), (renewed) -> {
			if (renewed.status() == Answer.GONE) {
				throw this.calls.lost(renewed);
			}
			if (renewed.status() != Answer.OK) {
				var unused = this.calls.release();
				throw renewed.refused();
			}
			hold(token, renewed);
		});
	}

	/**
	 * Registers the granted lock with the client and completes this acquisition with it.
	 * Discards the lock if the acquisition was abandoned in the meantime.
	 * @throws LockUnavailableException if the deadline of the lock has already passed
	 */
	private void hold(long token, Answer answer) {
		if (this.calls.deadline(answer) - this.calls.now() <= 0) {
			throw new LockUnavailableException("lock %s was granted in an answer that took longer than its TTL of %s"
				.formatted(this.calls.lock(), this.calls.ttl()), null);
		}
		HeldLock held = this.client.hold(this.calls, token, answer);
		if (!this.result.complete(Optional.of(held))) {
			// The acquisition was abandoned, and its lease is already being released.
			held.forget();
		}
	}

}
