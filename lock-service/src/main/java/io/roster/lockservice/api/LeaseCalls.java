package io.roster.lockservice.api;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemException;
import io.roster.http.stream.GracefulLifecycle;
import io.roster.http.stream.OpenRequestLimit;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Claim;
import io.roster.locks.FindResult;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LockNames;
import io.roster.locks.api.Answer;
import io.roster.locks.api.LeaseAnswers;
import io.roster.locks.api.LeaseRoute;
import io.roster.locks.api.MultiAcquireFields;
import io.roster.locks.api.MultiLease;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.LockServiceProperties;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * Passes each acquire, renewal and release to the locks, and answers it. No thread waits.
 * <p>
 * When the replica stops, all calls that wait for a lock are answered that they still
 * wait. Their nodes are kept, and the clients repeat the calls at another replica. If a
 * client closes its connection, its call ends in the same way. The nodes of a call that
 * does not want to wait are deleted in both cases.
 */
@Component
@RequiredArgsConstructor
class LeaseCalls extends GracefulLifecycle {

	/** How much later than the locks this class ends a call that they do not answer. */
	private static final Duration GRACE = Duration.ofSeconds(10);

	private final ZooKeeperLocks locks;

	private final OpenRequestLimit openRequests;

	private final LockProblems problems;

	private final LockServiceProperties properties;

	private final JsonMapper json;

	/** The acquires that have no answer yet. */
	private final Set<Pending> waiting = ConcurrentHashMap.newKeySet();

	/**
	 * A new timeout wakes the timer's thread only if no other one is due earlier. This
	 * one is due earlier than those of the calls.
	 */
	private volatile CompletableFuture<Boolean> tick = CompletableFuture.completedFuture(true);

	/**
	 * Begins the call of a request.
	 * @param body reads the body, and returns {@code null} if there is none
	 */
	Pending begin(LeaseRoute route, Supplier<@Nullable JsonNode> body, Requester requester) {
		try {
			JsonNode tree = body.get();
			return switch (route.type()) {
				case ACQUIRE -> acquire(read(tree, AcquireBody.class), Objects.requireNonNull(route.name()),
						LockNames.parseLease(route.lease()), requester);
				case ACQUIRE_SEVERAL -> acquireSeveral(read(tree, MultiAcquireBody.class), requester);
				case RENEW, RENEW_SEVERAL ->
					renew(read(tree, RenewBody.class), requester.claim(route.name(), route.lease()));
				case RELEASE, RELEASE_SEVERAL -> release(requester.claim(route.name(), route.lease()));
			};
		}
		catch (RuntimeException ex) {
			return refuse(ex);
		}
	}

	private <T> @Nullable T read(@Nullable JsonNode body, Class<T> type) {
		return (body != null) ? this.json.treeToValue(body, type) : null;
	}

	/** Answers a call that never reaches the locks. */
	Pending refuse(RuntimeException cause) {
		return new Pending(null, CompletableFuture.completedFuture(this.problems.toResponse(cause)), null);
	}

	/** The claim has no lock if the call has come to {@code /multi-locks}. */
	Pending renew(@Nullable RenewBody optional, Claim claim) {
		RenewBody body = Objects.requireNonNullElse(optional, RenewBody.EMPTY);
		return new Pending(claim.lease(), answer(this.locks.renew(claim, body.fencingToken(), body.parseEndAfter()),
				(result) -> LeaseResponses.of(MultiLease.ifSeveral(claim.lock() == null, LeaseAnswers.renewed(result))),
				Duration.ZERO), null);
	}

	Pending release(Claim claim) {
		return new Pending(null, answer(this.locks.release(claim), LeaseResponses::released, Duration.ZERO), null);
	}

	Pending acquireSeveral(@Nullable MultiAcquireBody body, Requester requester) {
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

	Pending acquire(@Nullable AcquireBody optional, String lock, UUID lease, Requester requester) {
		AcquireBody body = Objects.requireNonNullElse(optional, AcquireBody.EMPTY);
		return acquire(body.toRequest(List.of(lock), lease, requester, this.properties.defaultTtl()), false, requester);
	}

	private Pending acquire(AcquireRequest request, boolean several, Requester requester) {
		CompletableFuture<AcquireResult> outcome = acquireWithinLimit(request);
		CompletableFuture<Answer> answered = outcome
			.thenApply((result) -> LeaseAnswers.acquired(result, requester::see))
			.exceptionallyCompose((failure) -> outcome.isCancelled() ? interrupted(request)
					: CompletableFuture.failedFuture(failure));
		Pending pending = new Pending(
				request.lease(), answer(answered,
						(response) -> LeaseResponses.of(MultiLease.ifSeveral(several, response)), request.maxWait()),
				outcome);
		this.waiting.add(pending);
		CompletableFuture<?> unused = pending.response().thenRun(() -> {
			this.waiting.remove(pending);
			// It has not ended if the answer is that there was none in time.
			pending.interrupt();
		});
		if (isStopping()) {
			pending.interrupt();
		}
		return pending;
	}

	private CompletableFuture<Answer> interrupted(AcquireRequest request) {
		return this.locks.find(request.claim())
			.exceptionally((failure) -> new FindResult.Gone())
			.thenApply(LeaseAnswers::interrupted);
	}

	/**
	 * A call that wants to wait counts for the limit of calls that wait. At the limit, it
	 * still gets locks that are free.
	 */
	private CompletableFuture<AcquireResult> acquireWithinLimit(AcquireRequest request) {
		if (request.maxWait().isZero()) {
			return this.locks.acquire(request);
		}
		try {
			return this.openRequests.admit(request.principal(), () -> this.locks.acquire(request));
		}
		catch (ProblemException tooMany) {
			return acquireIfFree(request, tooMany);
		}
	}

	private CompletableFuture<AcquireResult> acquireIfFree(AcquireRequest request, ProblemException tooMany) {
		CompletableFuture<AcquireResult> tried = this.locks.acquireIfFree(request);
		CompletableFuture<AcquireResult> outcome = tried.thenApply((result) -> {
			if (result instanceof AcquireResult.Refused || result instanceof AcquireResult.Waiting) {
				throw tooMany;
			}
			return result;
		});
		// If the client has gone, nobody needs the locks.
		CompletableFuture<?> unused = outcome.whenComplete((result, failure) -> tried.cancel(false));
		return outcome;
	}

	/**
	 * Answers any call of the locks.
	 * @param extraTime how much longer than other calls it may take
	 * @return a future that never fails
	 */
	<T> CompletableFuture<ResponseEntity<Object>> answer(CompletableFuture<T> outcome,
			Function<T, ResponseEntity<Object>> toResponse, Duration extraTime) {
		if (this.tick.isDone()) {
			this.tick = new CompletableFuture<Boolean>().completeOnTimeout(true, 1, TimeUnit.SECONDS);
		}
		return outcome.thenApply(toResponse)
			.orTimeout(this.properties.answerWithin().plus(extraTime).plus(GRACE).toMillis(), TimeUnit.MILLISECONDS)
			.exceptionally(this.problems::toResponse);
	}

	/** Whether a client should send its calls to this replica. */
	boolean available() {
		return !isStopping() && this.locks.available();
	}

	@Override
	protected Stream<CompletableFuture<?>> endAll() {
		List<Pending> interrupted = List.copyOf(this.waiting);
		interrupted.forEach(Pending::interrupt);
		return interrupted.stream().map(Pending::response);
	}

	/**
	 * A call on its way.
	 *
	 * @param lease the lease that the call acquires or renews; otherwise {@code null}
	 * @param response never fails. Mostly completes on ZooKeeper's event thread: do not
	 * block it
	 * @param acquire the outcome of an acquire
	 */
	record Pending(@Nullable UUID lease, CompletableFuture<ResponseEntity<Object>> response,
			@Nullable CompletableFuture<AcquireResult> acquire) {

		/** Ends the wait of an acquire. A release or a renewal goes on. */
		void interrupt() {
			// Each cancel makes an exception with a stack trace.
			if (this.acquire != null && !this.acquire.isDone()) {
				this.acquire.cancel(false);
			}
		}

	}

}
