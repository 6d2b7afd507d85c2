package io.roster.lockservice.api;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.roster.coordination.thread.Timeouts;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.stream.GracefulLifecycle;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Claim;
import io.roster.locks.FindResult;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LockNames;
import io.roster.locks.api.LockApiResponse;
import io.roster.locks.api.LeaseResultMapper;
import io.roster.locks.api.LeaseRoute;
import io.roster.locks.api.MultiAcquireFields;
import io.roster.locks.api.MultiLease;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.LockServiceProperties;
import io.roster.lockservice.admission.AcquireAdmission;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * Executes acquire, renew and release calls on the lock engine, and converts the results
 * to HTTP responses without blocking a thread.
 * <p>
 * When this replica stops, each call that is waiting for a lock receives the response
 * that its lease is still waiting. Its queue nodes are kept, and the client retries the
 * call at another replica. A call ends in the same way if its client closes the
 * connection. In both cases, the nodes of a call that did not ask to wait are deleted.
 */
@Component
@RequiredArgsConstructor
class LeaseCallHandler extends GracefulLifecycle {

	/**
	 * The time beyond the lock engine's own timeout after which this class ends an
	 * unanswered call.
	 */
	private static final Duration GRACE = Duration.ofSeconds(10);

	private final ZooKeeperLocks locks;

	private final AcquireAdmission admission;

	private final LockProblems problems;

	private final LockServiceProperties properties;

	private final JsonMapper json;

	private final RoutineCalls routineCalls;

	private final Set<PendingCall> pendingAcquires = ConcurrentHashMap.newKeySet();

	/**
	 * A dummy timeout that is due before the timeouts of the calls. A new timeout only
	 * wakes the timer thread if no other timeout is due earlier, so this saves a wake-up
	 * per call.
	 */
	private volatile CompletableFuture<Boolean> earliestTimeout = CompletableFuture.completedFuture(true);

	/**
	 * Starts the acquire, renew or release call that the route selects. An exception,
	 * such as for an invalid body, becomes an error response.
	 * @param body a supplier that reads the body, and returns {@code null} if there is
	 * none
	 */
	PendingCall begin(LeaseRoute route, Supplier<@Nullable JsonNode> body, Requester requester) {
		try {
			JsonNode tree = body.get();
			return switch (route.type()) {
				case ACQUIRE -> acquire(convertBody(tree, AcquireBody.class),
						Objects.requireNonNull(route.decodeLockName()), LockNames.parseLease(route.lease()), requester);
				case ACQUIRE_SEVERAL -> acquireSeveral(convertBody(tree, MultiAcquireBody.class), requester);
				case RENEW, RENEW_SEVERAL -> renew(convertBody(tree, RenewBody.class),
						requester.createClaim(route.decodeLockName(), route.lease()));
				case RELEASE, RELEASE_SEVERAL -> release(requester.createClaim(route.decodeLockName(), route.lease()));
			};
		}
		catch (RuntimeException ex) {
			return refuse(ex);
		}
	}

	private <T> @Nullable T convertBody(@Nullable JsonNode body, Class<T> type) {
		return (body != null) ? this.json.treeToValue(body, type) : null;
	}

	/**
	 * Returns a completed call with the error response for the exception, without
	 * involving the lock engine.
	 */
	PendingCall refuse(RuntimeException cause) {
		return new PendingCall(null, CompletableFuture.completedFuture(this.problems.toResponse(cause)), null);
	}

	/**
	 * Starts to renew a lease. A claim without a lock name denotes a call to
	 * {@code /multi-locks}, which is answered in the format of that endpoint.
	 * @param optionalBody the fencing token of the lease and, for a final renewal, the
	 * time after which the lease ends, or {@code null} to renew the lease for its TTL
	 */
	PendingCall renew(@Nullable RenewBody optionalBody, Claim claim) {
		RenewBody body = Objects.requireNonNullElse(optionalBody, RenewBody.EMPTY);
		boolean multiLock = claim.lock() == null;
		CompletableFuture<ResponseEntity<Object>> response = toResponseWithTimeout(
				this.locks.renew(claim, body.fencingToken(), body.parseEndAfter()), (result) -> LeaseResponses
					.of(MultiLease.convertIfMultiLock(multiLock, LeaseResultMapper.forRenew(result))),
				Duration.ZERO);
		return new PendingCall(claim.lease(), response, null);
	}

	/**
	 * Starts to release a lease. The call cannot be interrupted.
	 */
	PendingCall release(Claim claim) {
		return new PendingCall(null,
				toResponseWithTimeout(this.locks.release(claim), LeaseResponses::released, Duration.ZERO), null);
	}

	/**
	 * Starts to acquire several locks with one lease. Rejects a missing body, and reports
	 * an invalid field under its name in the multi-lock request.
	 */
	PendingCall acquireSeveral(@Nullable MultiAcquireBody body, Requester requester) {
		if (body == null) {
			throw new InvalidRequestException("body", "The body is missing.");
		}
		try {
			return acquire(body.toRequest(requester, this.properties.defaultTtl()), true, requester);
		}
		catch (InvalidLockRequestException ex) {
			throw MultiAcquireFields.renameField(ex);
		}
	}

	/**
	 * Starts to acquire a single lock, using the defaults if the body is missing.
	 */
	PendingCall acquire(@Nullable AcquireBody optionalBody, String lock, UUID lease, Requester requester) {
		AcquireBody body = Objects.requireNonNullElse(optionalBody, AcquireBody.EMPTY);
		return acquire(body.toRequest(List.of(lock), lease, requester, this.properties.defaultTtl()), false, requester);
	}

	private PendingCall acquire(AcquireRequest request, boolean multiLock, Requester requester) {
		this.routineCalls.observe(request);
		CompletableFuture<AcquireResult> outcome = this.admission.acquire(request);
		CompletableFuture<LockApiResponse> answered = outcome
			.thenApply((result) -> LeaseResultMapper.forAcquire(result, requester::conceal, this.locks::applicationOf))
			.exceptionallyCompose((failure) -> {
				if (outcome.isCancelled()) {
					return answerInterruptedCall(request);
				}
				return CompletableFuture.failedFuture(failure);
			});
		CompletableFuture<ResponseEntity<Object>> response = toResponseWithTimeout(answered,
				(result) -> LeaseResponses.of(MultiLease.convertIfMultiLock(multiLock, result)), request.maxWait());
		PendingCall pending = new PendingCall(request.lease(), response, outcome);
		this.pendingAcquires.add(pending);
		var _ = pending.response().thenRun(() -> {
			this.pendingAcquires.remove(pending);
			// If the response reports a timeout, the acquisition is still in progress.
			pending.interrupt();
		});
		if (isStopping()) {
			pending.interrupt();
		}
		return pending;
	}

	private CompletableFuture<LockApiResponse> answerInterruptedCall(AcquireRequest request) {
		return this.locks.find(request.claim())
			.exceptionally((_) -> new FindResult.Gone())
			.thenApply(LeaseResultMapper::forInterruptedWait);
	}

	/**
	 * Converts the outcome of any operation of the lock engine to an HTTP response. A
	 * failure or a timeout becomes an error response. Restarts {@link #earliestTimeout}
	 * if it has elapsed.
	 * @param extraTime the time to add to the usual timeout
	 * @return a future that never fails
	 */
	<T> CompletableFuture<ResponseEntity<Object>> toResponseWithTimeout(CompletableFuture<T> outcome,
			Function<T, ResponseEntity<Object>> toResponse, Duration extraTime) {
		if (this.earliestTimeout.isDone()) {
			this.earliestTimeout = Timeouts.completeAfter(Duration.ofSeconds(1), new CompletableFuture<>(), true);
		}
		Duration timeout = this.properties.answerWithin().plus(extraTime).plus(GRACE);
		// Not orTimeout, whose thread wakes up for each new and each canceled timeout.
		return Timeouts.failAfter(timeout, outcome.thenApply(toResponse)).exceptionally(this.problems::toResponse);
	}

	/**
	 * Returns whether clients should send their calls to this replica: it is not
	 * stopping, and its lock engine is available.
	 */
	boolean isAvailable() {
		return !isStopping() && this.locks.isAvailable();
	}

	@Override
	protected Stream<CompletableFuture<?>> endAll() {
		List<PendingCall> interrupted = List.copyOf(this.pendingAcquires);
		interrupted.forEach(PendingCall::interrupt);
		return interrupted.stream().map(PendingCall::response);
	}

	/**
	 * A call in progress.
	 *
	 * @param lease the lease that the call acquires or renews, or {@code null} for other
	 * calls
	 * @param response the future response, which never fails. It usually completes on
	 * ZooKeeper's event thread, so callbacks must not block
	 * @param acquire the outcome of an acquire call, or {@code null} for other calls
	 */
	record PendingCall(@Nullable UUID lease, CompletableFuture<ResponseEntity<Object>> response,
			@Nullable CompletableFuture<AcquireResult> acquire) {

		/**
		 * Cancels the wait of an acquire call. Has no effect on a release or a renewal.
		 */
		void interrupt() {
			// Check first, because each cancellation creates an exception with a stack
			// trace.
			if (this.acquire != null && !this.acquire.isDone()) {
				this.acquire.cancel(false);
			}
		}

	}

}
