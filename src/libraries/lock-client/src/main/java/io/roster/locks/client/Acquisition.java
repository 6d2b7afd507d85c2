package io.roster.locks.client;

import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One acquisition of one lock: the same call with the same lease, until the lock is held
 * or the wait has passed. Waits without a thread.
 */
final class Acquisition {

	private final LockClient client;

	private final LeaseCalls calls;

	private final long waitUntil;

	private final long giveUpAt;

	private final CompletableFuture<Optional<HeldLock>> result = new CompletableFuture<>();

	private volatile CompletableFuture<?> call = CompletableFuture.completedFuture(null);

	/** The service has put the lease into the queue. */
	private volatile boolean isQueued;

	Acquisition(LockClient client, LeaseCalls calls) {
		this.client = client;
		this.calls = calls;
		long wait = calls.options().maxWait().toNanos();
		long now = calls.now();
		this.waitUntil = now + wait;
		this.giveUpAt = now + Math.max(wait, client.patience().toNanos());
	}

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
	 * The caller goes away, or the client: whatever stands in the queue goes away too.
	 */
	private CompletableFuture<?> giveUp() {
		this.call.cancel(true);
		return this.calls.release();
	}

	/**
	 * Ends the acquisition with an error, and gives up its place.
	 * @return completes when the place is free
	 */
	CompletableFuture<?> abort(RuntimeException reason) {
		return this.result.completeExceptionally(reason) ? giveUp() : CompletableFuture.completedFuture(null);
	}

	private void next() {
		if (!this.result.isDone()) {
			CompletableFuture<Answer> sent = this.calls.acquire(this.waitUntil, this.giveUpAt);
			follow(sent, this::settle);
			if (this.result.isDone()) {
				// Given up before the call was known.
				sent.cancel(true);
			}
		}
	}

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
				// A request that is refused changes nothing, and a lease that is lost is
				// gone.
				this.result.completeExceptionally(ex);
			}
		});
	}

	private void settle(Answer answer) {
		switch (answer.status()) {
			case Answer.OK -> granted(answer);
			case Answer.WAITING -> queued();
			case Answer.GONE -> throw this.calls.lost(answer);
			default -> refused(answer);
		}
	}

	private void refused(Answer answer) {
		boolean isConflict = answer.status() == Answer.CONFLICT;
		if (this.isQueued || ((isConflict || answer.isLater()) && this.calls.mayHavePlace())) {
			var unused = this.calls.release();
		}
		if (!isConflict || !answer.problem(Answer.LOCK_HELD)) {
			throw answer.refused();
		}
		this.result.complete(Optional.empty());
	}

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

	private void granted(Answer answer) {
		long token = answer.fencingToken();
		long remaining = this.calls.deadline(answer) - this.calls.now();
		if (answer.vouched() && remaining >= this.calls.ttl().toNanos() / 2) {
			hold(token, answer);
			return;
		}
		// The call may have stood in the queue for long, and its lease counts from when
		// it was sent.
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

	private void hold(long token, Answer answer) {
		if (this.calls.deadline(answer) - this.calls.now() <= 0) {
			throw new LockUnavailableException("lock %s was granted in an answer that took longer than its TTL of %s"
				.formatted(this.calls.lock(), this.calls.ttl()), null);
		}
		HeldLock held = this.client.hold(this.calls, token, answer);
		if (!this.result.complete(Optional.of(held))) {
			// Nobody waits for it any more, and it is being given back.
			held.forget();
		}
	}

}
