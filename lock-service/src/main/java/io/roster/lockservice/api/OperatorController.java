package io.roster.lockservice.api;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Predicate;

import io.roster.http.problem.InvalidRequestException;
import io.roster.locks.AuditPage;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.api.RequestText;
import io.roster.locks.replica.ZooKeeperLocks;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.ExampleObject;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller with which operators remove nodes from the queue of a lock and read the
 * audit trail.
 */
@Tag(name = "operators", description = "Remove holders and waiters, and read the audit trail.")
@SharedResponses.Unavailable
@RestController
@RequestMapping("/api/v1")
@RequiredArgsConstructor
class OperatorController {

	private static final int MAX_RECORDS = 1000;

	private static final String PAGE = """
			{"records":[{"revision":"4294967311","at":"2026-11-22T03:00:00Z","change":"GRANTED","lock":"invoice-42",\
			"lease":"5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11","owner":"billing-1","fencingToken":"134639120126312459"},\
			{"revision":"4294967340","at":"2026-11-22T03:10:00Z","change":"FORCED","lock":"invoice-42",\
			"node":"_c_5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11-lock-0000000007",\
			"lease":"5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11","owner":"billing-1","reason":"billing-1 hangs","by":"ann",\
			"state":"HELD"}],\
			"more":false}""";

	private static final String NO_REASON = """
			{"type":"urn:roster:problem:invalid-request","title":"The request is not valid","status":400,\
			"detail":"A reason is needed: the holder receives it, and the audit trail records it. Correct the field and \
			send the request again; nothing was changed.","field":"reason"}""";

	private static final String NOT_WAITING = """
			{"type":"urn:roster:problem:not-waiting","title":"The waiter has got the lock","status":412,\
			"detail":"It no longer waits, but holds the lock. Nothing was changed. Revoke the lease, or release it \
			by force, if the holder must lose the lock."}""";

	private static final String WRONG_LIMIT = """
			{"type":"urn:roster:problem:invalid-request","title":"The request is not valid","status":400,\
			"detail":"limit is a number from 1 to 1000, and not '0'. Correct the field and send the request again; \
			nothing was changed.","field":"limit"}""";

	private final ZooKeeperLocks locks;

	private final AsyncAnswers answers;

	/**
	 * Spring's proxy for the current request.
	 */
	private final HttpServletRequest http;

	@Operation(summary = "Remove a holder or waiter that has no lease",
			description = "For clients of Curator and of other ZooKeeper libraries. The queue of the lock shows "
					+ "the name of their znode. The client is not informed. The audit trail records the reason.")
	@ApiResponse(responseCode = "200", description = "The place has ended, by this call (RELEASED) or before (GONE).",
			content = @Content(mediaType = "application/json",
					schema = @Schema(implementation = LeaseResponses.Released.class),
					examples = @ExampleObject("{\"state\":\"RELEASED\"}")))
	@ApiResponse(responseCode = "400", description = "The reason is missing, or force is not true.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(NO_REASON)))
	@DeleteMapping("/locks/{lock}/places/{node}")
	Object force(@LockName @PathVariable String lock,
			@Parameter(description = "The name of the znode of the holder or waiter.",
					example = "_c_9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12-lock-0000000008") @PathVariable String node,
			@Parameter(description = "Must be true.",
					schema = @Schema(type = "boolean")) @RequestParam(required = false) @Nullable String force,
			@Parameter(description = "The reason. The audit trail records it.",
					example = "the host of billing-2 is gone") @RequestParam(
							required = false) @Nullable String reason) {
		if (!RevokeBody.isForced(force, reason)) {
			throw new InvalidRequestException("force",
					"Removing a holder or waiter requires force=true. To release a lease, use /leases/{lease}.");
		}
		return this.answers.respond(this.locks.forcePlace(lock, node, RevokeBody.requireReason(reason),
				Requester.of(this.http).principal()), LeaseResponses::forced);
	}

	/**
	 * Removes a waiter. The condition is a path and not a parameter, because a server
	 * that does not know a parameter ignores it, and would remove a holder.
	 */
	@Operation(summary = "Remove a waiter, unless it has got the lock",
			description = "For waiters with and without a lease. The queue of the lock shows the name of their "
					+ "znode. A holder stays, and the answer is 412. The audit trail records the reason.")
	@ApiResponse(responseCode = "200", description = "The place has ended, by this call (RELEASED) or before (GONE).",
			content = @Content(mediaType = "application/json",
					schema = @Schema(implementation = LeaseResponses.Released.class),
					examples = @ExampleObject("{\"state\":\"RELEASED\"}")))
	@ApiResponse(responseCode = "400", description = "The reason is missing.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(NO_REASON)))
	@ApiResponse(responseCode = "412", description = "It holds the lock now. Nothing was changed.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(NOT_WAITING)))
	@DeleteMapping("/locks/{lock}/waiters/{node}")
	Object removeWaiter(@LockName @PathVariable String lock,
			@Parameter(description = "The name of the znode of the waiter.",
					example = "_c_9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12-lock-0000000008") @PathVariable String node,
			@Parameter(description = "The reason. The audit trail records it.",
					example = "deadlock") @RequestParam(required = false) @Nullable String reason) {
		return this.answers.respond(this.locks.removeWaiter(lock, node, RevokeBody.requireReason(reason),
				Requester.of(this.http).principal()), LeaseResponses::forced);
	}

	@Operation(summary = "Read the audit trail",
			description = "Returns the last 1,000 revocations, forced releases and actions on tasks of all replicas, and the last "
					+ "1,000 grants and expiries of the replica that answers. by is the operator, if the service "
					+ "has credentials. The log of each replica (logger "
					+ "io.roster.locks.audit) contains all records of that replica.")
	@ApiResponse(responseCode = "200", description = "The records, the oldest first.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = AuditPage.class),
					examples = @ExampleObject(PAGE)))
	@ApiResponse(responseCode = "400", description = "A parameter is invalid.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(WRONG_LIMIT)))
	@GetMapping("/audit")
	Object audit(
			@Parameter(description = "Return only the records of this lock.",
					example = "invoice-42") @RequestParam(required = false) @Nullable String lock,
			@Parameter(description = "Return only the records that are at most this old.",
					example = "1h") @RequestParam(required = false) @Nullable String within,
			@Parameter(
					description = "Return only the records after this revision. Use the revision of the last "
							+ "record that you have read.",
					example = "4294967311") @RequestParam(required = false) @Nullable String after,
			@Parameter(
					description = "The maximum number of records, from 1 to 1000. Records with the same revision "
							+ "are returned together, so there may be a few more.",
					schema = @Schema(type = "integer", defaultValue = "100")) @RequestParam(
							required = false) @Nullable String limit) {
		long revision = RequestText.parseNumber("after", after, -1, -1, Long.MAX_VALUE);
		int maxResults = (int) RequestText.parseNumber("limit", limit, 100, 1, MAX_RECORDS);
		Duration maxAge = RequestText.parseDuration("within", within, ChronoUnit.FOREVER.getDuration());
		if (maxAge.isNegative()) {
			throw new InvalidLockRequestException("within", "within must not be negative, but is '" + within + "'.");
		}
		Instant now = Instant.now();
		Predicate<Instant> isRecent = (at) -> Duration.between(at, now).compareTo(maxAge) <= 0;
		return this.answers.respond(this.locks.audit(lock, isRecent, revision, maxResults), ResponseEntity::<Object>ok);
	}

}
