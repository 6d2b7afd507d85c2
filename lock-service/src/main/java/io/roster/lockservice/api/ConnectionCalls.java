package io.roster.lockservice.api;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.http.Outcome;
import io.roster.http.access.AuditLog;
import io.roster.http.access.Caller;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemCatalog;
import io.roster.http.problem.ProblemException;
import io.roster.http.stream.OpenRequestLimit;
import io.roster.locks.AcquireRequest;
import io.roster.locks.Claim;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LockNames;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.RenewResult;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.LockServiceProperties;
import io.roster.lockservice.problem.Problem;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.KeeperException.QuotaExceededException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.util.UriUtils;

/**
 * What a client may call on a {@link CallConnection}: the requests of the
 * {@link LeaseController} and the {@link MultiLockController} that acquire, renew and
 * release, with the same answers.
 */
@Slf4j
@Component
@RequiredArgsConstructor
class ConnectionCalls {

	/** Bytes of an answer that names a hundred holders. */
	private static final int LARGE_ANSWER = 32 * 1024;

	/** How many calls of all connections should be unanswered at once. */
	private static final int MAX_UNANSWERED = OpenRequestLimit.inHalfOfTheHeap(LARGE_ANSWER);

	private final ZooKeeperLocks locks;

	private final AsyncAnswers answers;

	private final LockServiceProperties properties;

	private final LockProblems problems;

	private final ProblemCatalog catalog;

	private final JsonMapper json;

	private final MeterRegistry meters;

	/** The calls that were begun and not reported, of all connections. */
	private final AtomicInteger unanswered = new AtomicInteger();

	/** Whether this replica can serve calls. Behind one address, another one may. */
	boolean available() {
		return this.locks.available();
	}

	/**
	 * Whether a connection takes more than its share of the memory.
	 * @param own the number of its calls without an answer, and of its answers that the
	 * client has not read
	 * @param connections the number of open connections
	 * @return never {@code true} while there is memory left
	 */
	boolean isTooMany(int own, int connections) {
		return this.unanswered.get() >= MAX_UNANSWERED && own >= MAX_UNANSWERED / Math.max(1, connections);
	}

	/**
	 * Begins a call, which must be {@linkplain #report reported} when it is over.
	 * @param call the call
	 * @param requester who makes it
	 * @return the call on its way
	 * @throws RuntimeException if it is refused
	 */
	Begun<?> begin(ConnectionCall call, Requester requester) {
		this.unanswered.incrementAndGet();
		String[] path = call.path().split("/", -1);
		return switch (call.method() + " " + call.template()) {
			case "PUT " + ConnectionCall.LEASE -> acquire(call, name(path[4]), lease(path[6]), requester);
			case "POST " + ConnectionCall.LEASE + "/renew" ->
				renew(call, requester.claim(name(path[4]), lease(path[6])), LeaseResponses::renewed);
			case "DELETE " + ConnectionCall.LEASE -> release(requester.claim(name(path[4]), lease(path[6])));
			case "POST " + ConnectionCall.MULTI_LOCKS -> acquireSeveral(call, requester);
			case "POST " + ConnectionCall.MULTI_LOCKS + "/{lease}/renew" ->
				renew(call, requester.claim(null, lease(path[4])),
						(result) -> MultiLockController.several(LeaseResponses.renewed(result)));
			case "DELETE " + ConnectionCall.MULTI_LOCKS + "/{lease}" -> release(requester.claim(null, lease(path[4])));
			default -> throw Problem.NOT_FOUND
				.exception("A connection does not have the call %s %s.".formatted(call.method(), call.path()));
		};
	}

	private static UUID lease(String text) {
		return LockNames.parseLease(text);
	}

	private static String name(String encoded) {
		try {
			return UriUtils.decode(encoded, StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidRequestException("lock", "The name of the lock is not percent-encoded: " + encoded + ".");
		}
	}

	private Begun<?> acquire(ConnectionCall call, String lock, UUID lease, Requester requester) {
		AcquireBody body = read(call, AcquireBody.class);
		AcquireRequest request = ((body != null) ? body : AcquireBody.EMPTY).toRequest(List.of(lock), lease, requester,
				this.properties.defaultTtl());
		return new Begun<>(this.answers.acquireWithinLimit(request),
				(result) -> LeaseResponses.acquired(result, requester), lease, true);
	}

	private Begun<?> acquireSeveral(ConnectionCall call, Requester requester) {
		MultiAcquireBody body = read(call, MultiAcquireBody.class);
		if (body == null) {
			throw new InvalidRequestException("body", "The body is missing.");
		}
		AcquireRequest request = body.toRequest(requester, this.properties.defaultTtl());
		return new Begun<>(MultiLockController.checked(() -> this.answers.acquireWithinLimit(request)),
				(result) -> MultiLockController.several(LeaseResponses.acquired(result, requester)), request.lease(),
				true);
	}

	private Begun<?> renew(ConnectionCall call, Claim claim, Function<RenewResult, ResponseEntity<Object>> toResponse) {
		return new Begun<>(RenewBody.renew(read(call, RenewBody.class), this.locks, claim), toResponse, claim.lease(),
				false);
	}

	private Begun<?> release(Claim claim) {
		this.locks.forget(claim.lease());
		return new Begun<>(this.locks.release(claim), LeaseResponses::released, null, false);
	}

	private <T> @Nullable T read(ConnectionCall call, Class<T> type) {
		return (call.body() != null) ? this.json.treeToValue(call.body(), type) : null;
	}

	/**
	 * Tells a client when a lease that it holds ends without it.
	 * @param lease the id of the lease
	 * @param listener takes the id
	 */
	void onEnd(UUID lease, Consumer<UUID> listener) {
		this.locks.onEnd(lease, listener);
	}

	/** The client of a listener has gone. */
	void forget(Consumer<UUID> listener) {
		this.locks.forget(listener);
	}

	/**
	 * The answer to a call that failed, as the REST API gives it.
	 * @param failure why it failed
	 * @return the answer
	 */
	ResponseEntity<Object> refused(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		if (cause instanceof CancellationException) {
			// Its client has left, and its place is kept for the TTL.
			return ResponseEntity.accepted().build();
		}
		if (cause instanceof InvalidRequestException invalid) {
			return this.problems.onInvalid(invalid);
		}
		if (cause instanceof InvalidLockRequestException invalid) {
			return this.problems.onInvalid(invalid);
		}
		if (cause instanceof LocksUnavailableException unavailable) {
			return this.problems.onUnavailable(unavailable);
		}
		if (cause.getCause() instanceof QuotaExceededException full) {
			return this.problems.onFullQuota(full);
		}
		if (cause instanceof ProblemException problem) {
			return ResponseEntity.status(problem.getStatusCode()).headers(problem.getHeaders()).body(problem.getBody());
		}
		if (cause instanceof JacksonException unreadable) {
			return LeaseResponses.problem(this.catalog.unreadableBody(unreadable));
		}
		log.error("A call failed", cause);
		return LeaseResponses.problem(this.catalog.ofStatus(HttpStatus.INTERNAL_SERVER_ERROR.value()));
	}

	/**
	 * Writes a call to the audit log, and counts it, as if it were a request of its own.
	 * @param call the call
	 * @param caller who made it
	 * @param remote from where
	 * @param status how it was answered
	 * @param time how long that took
	 */
	void report(ConnectionCall call, Caller caller, String remote, int status, Duration time) {
		this.unanswered.decrementAndGet();
		String template = call.template();
		report(new AuditLog.Call(call.method(), call.path(), remote, template.endsWith("/renew")), template, caller,
				status, time);
	}

	/** Likewise for any call that has passed no filter. */
	void report(AuditLog.Call call, String template, Caller caller, int status, Duration time) {
		AuditLog.write(call, caller, status);
		this.meters
			.timer("http.server.requests", "error", "none", "exception", "none", "method", call.method(), "outcome",
					Outcome.forStatus(status).name(), "status", Integer.toString(status), "uri", template)
			.record(time);
	}

	/**
	 * A call on its way.
	 *
	 * @param outcome how it ends
	 * @param toResponse what the outcome looks like over HTTP
	 * @param lease the lease that the client holds if the answer has status 200;
	 * {@code null} for a release
	 * @param acquires whether it is for a lock, and of no use without its client
	 */
	record Begun<T>(CompletableFuture<T> outcome, Function<T, ResponseEntity<Object>> toResponse, @Nullable UUID lease,
			boolean acquires) {

		/** The client has left. A release or a renewal goes on. */
		void clientLeft() {
			if (this.acquires) {
				this.outcome.cancel(false);
			}
		}

	}

}
