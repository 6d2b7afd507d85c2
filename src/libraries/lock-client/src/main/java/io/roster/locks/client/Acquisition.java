package io.roster.locks.client;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.roster.locks.AcquireRequest;
import io.roster.locks.Mode;
import io.roster.locks.RunLease;
import org.jspecify.annotations.Nullable;

/**
 * An asynchronous attempt to acquire a lock. Repeats the acquire request with the same
 * lease until the lock is granted or the maximum wait has elapsed. No thread is blocked
 * while waiting.
 */
final class Acquisition {

	private final LockClient client;

	private volatile LeaseCalls requests;

	private final Consumer<LockHolders> holdersListener;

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
	private volatile CompletableFuture<?> currentRequest = CompletableFuture.completedFuture(null);

	/**
	 * Whether the service has confirmed that the lease is waiting in the queue.
	 */
	private volatile boolean isQueued;

	/**
	 * Creates an acquisition whose maximum wait starts now. Failed requests are retried
	 * for the maximum wait or the client's patience, whichever is longer. Nothing is sent
	 * until {@link #start()} is called.
	 * @param holdersListener gets the holders of the lock, if it is not free in time.
	 * Must not block
	 */
	Acquisition(LockClient client, LeaseCalls requests, Consumer<LockHolders> holdersListener) {
		this.holdersListener = holdersListener;
		this.client = client;
		this.requests = requests;
		long wait = requests.options().maxWait().toNanos();
		long now = requests.now();
		this.waitUntil = now + wait;
		this.giveUpAt = now + Math.max(wait, client.patience().toNanos());
	}

	/**
	 * Sends the first acquire request.
	 * @return a future that completes with the lock, or with empty if the lock was not
	 * free within the maximum wait. Cancelling the future releases the lease
	 */
	CompletableFuture<Optional<HeldLock>> start() {
		var _ = this.result.whenComplete((_, failure) -> {
			if (failure instanceof CancellationException) {
				var unusedRelease = cancelAndRelease(this.requests.caller());
			}
		});
		String problem = findUnsendableName();
		if (problem != null) {
			this.result.completeExceptionally(new LockRefusedException(ServiceResponse.INVALID, problem));
			return this.result;
		}
		sendAcquireRequest(this.requests.caller());
		return this.result;
	}

	/**
	 * The service cannot reject these names. A URL with an empty name matches no route,
	 * and UTF-8 replaces half of a surrogate pair with a question mark.
	 */
	private @Nullable String findUnsendableName() {
		for (String lock : this.requests.locks()) {
			if (lock.isEmpty()) {
				return "the name of a lock must not be empty";
			}
			String sent = new String(lock.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
			if (!sent.equals(lock)) {
				return "the name of the lock '" + sent
						+ "' has half of a surrogate pair. Do not cut a name within a character";
			}
		}
		return null;
	}

	private CompletableFuture<?> cancelAndRelease(Executor starter) {
		this.currentRequest.cancel(true);
		return this.requests.release(starter);
	}

	/**
	 * Fails this acquisition with the given exception and releases its lease. Does
	 * nothing if the acquisition has already completed.
	 * @return a future that completes when the release has finished
	 */
	CompletableFuture<?> abort(RuntimeException reason, Executor starter) {
		boolean aborted = this.result.completeExceptionally(reason);
		if (!aborted) {
			return CompletableFuture.completedFuture(null);
		}
		return cancelAndRelease(starter);
	}

	private void sendAcquireRequest(Executor starter) {
		if (!this.result.isDone()) {
			CompletableFuture<ServiceResponse> sent = this.requests.acquire(this.waitUntil, this.giveUpAt, starter);
			trackRequest(sent, this::handleResponse);
			if (this.result.isDone()) {
				// The acquisition was abandoned before this request was registered for
				// cancellation.
				sent.cancel(true);
			}
		}
	}

	private void trackRequest(CompletableFuture<ServiceResponse> sent, Consumer<ServiceResponse> responseHandler) {
		this.currentRequest = sent;
		var _ = sent.whenComplete((response, failure) -> {
			try {
				if (response != null) {
					responseHandler.accept(response);
				}
				else if (!this.result.isDone()) {
					var unusedRelease = abort(LockClient.translateFailure(failure), this.requests.background());
				}
			}
			catch (LockUnavailableException | Error ex) {
				var unusedRelease = abort(LockClient.translateFailure(ex), this.requests.background());
			}
			catch (RuntimeException ex) {
				// No release is needed: a refused request changes nothing, and a lost
				// lease no longer exists.
				this.result.completeExceptionally(ex);
			}
		});
	}

	private void handleResponse(ServiceResponse response) {
		switch (response.status()) {
			case ServiceResponse.OK -> handleGrant(response);
			case ServiceResponse.WAITING -> handleWaiting(response);
			case ServiceResponse.GONE -> throw this.requests.leaseLostException(response);
			default -> handleRefusal(response);
		}
	}

	private void handleRefusal(ServiceResponse response) {
		boolean isConflict = response.status() == ServiceResponse.CONFLICT;
		boolean mayBeQueued = (isConflict || response.isRetryable()) && this.requests.mayHavePlace();
		if (this.isQueued || mayBeQueued) {
			var _ = this.requests.releaseInBackground();
		}
		boolean isReader = this.requests.options().mode() == Mode.SHARED;
		if (isReader && response.hasProblemType(ServiceResponse.MODE_NOT_AVAILABLE)) {
			// An undeclared lock is a mutex while a writer uses it, and a mutex rejects
			// readers.
			retryWith(this.requests.options().withMode(Mode.EXCLUSIVE));
			return;
		}
		if (response.rejectsMetadata()
				&& (retryWithout(RunLease.METADATA_KEY) || retryWithout(AcquireRequest.APPLICATION))) {
			return;
		}
		boolean isHeldByOther = isConflict && response.hasProblemType(ServiceResponse.LOCK_HELD);
		if (!isHeldByOther) {
			throw response.toException();
		}
		this.holdersListener.accept(response.lockHolders());
		this.result.complete(Optional.empty());
	}

	/** Returns {@code false} if the metadata has no such entry. */
	private boolean retryWithout(String key) {
		Map<String, String> metadata = new HashMap<>(this.requests.options().metadata());
		if (metadata.remove(key) == null) {
			return false;
		}
		retryWith(this.requests.options().withMetadata(metadata));
		return true;
	}

	/**
	 * The lease is new, because the release of the rejected lease may still be in flight.
	 */
	private void retryWith(AcquireOptions options) {
		this.requests = this.requests.withOptions(options);
		this.isQueued = false;
		sendAcquireRequest(this.requests.background());
	}

	private void handleWaiting(ServiceResponse response) {
		if (this.requests.now() - this.waitUntil >= 0) {
			this.holdersListener.accept(response.lockHolders());
			var _ = this.requests.awaitReleaseAsync(this.requests.releaseInBackground())
				.whenComplete((_, _) -> this.result.complete(Optional.empty()));
		}
		else {
			this.isQueued = true;
			sendAcquireRequest(this.requests.background());
		}
	}

	private void handleGrant(ServiceResponse response) {
		long token = response.fencingToken();
		long remaining = this.requests.deadline(response) - this.requests.now();
		if (response.hasRemainingTtl() && remaining >= this.requests.ttl().toNanos() / 2) {
			completeWithLock(token, response);
			return;
		}
		// The request may have waited in the queue for a long time, and the deadline is
		// counted from when it was sent.
		long renewUntil = this.requests.now() + this.requests.ttl().toNanos();
		trackRequest(this.requests.renew(token, renewUntil, this.requests.background()), (renewed) -> {
			if (renewed.status() == ServiceResponse.GONE) {
				throw this.requests.leaseLostException(renewed);
			}
			if (renewed.status() != ServiceResponse.OK) {
				var _ = this.requests.releaseInBackground();
				throw renewed.toException();
			}
			completeWithLock(token, renewed);
		});
	}

	private void completeWithLock(long token, ServiceResponse response) {
		if (this.requests.deadline(response) - this.requests.now() <= 0) {
			throw new LockUnavailableException("lock %s was granted in an answer that took longer than its TTL of %s"
				.formatted(this.requests.lock(), this.requests.ttl()), null);
		}
		HeldLock held = this.client.registerLock(this.requests, token, response);
		if (!this.result.complete(Optional.of(held))) {
			// The acquisition was abandoned, and its lease is already being released.
			held.closeWithoutRelease();
		}
	}

}
