package io.roster.lockservice.api;

import io.roster.locks.Lease;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.ExampleObject;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The OpenAPI description of the operations of {@link LeaseController}. Each method
 * returns a {@code ResponseEntity}, either directly or in a {@code DeferredResult}.
 */
@Tag(name = "leases", description = "Acquire, renew and release locks. Every call can be repeated, at any replica.")
@SharedResponses.LeaseRefused
@SharedResponses.Unavailable
interface LeaseApi {

	/**
	 * Example response for a lease that has ended.
	 */
	String GONE = """
			{"type":"urn:roster:problem:lease-gone","title":"The lease is gone","status":410,\
			"detail":"The lease has expired, or was released or removed. Another owner may hold the lock now. Stop \
			the protected work, and acquire the lock again with a new lease."}""";

	/**
	 * Example response for a lease that an operator has revoked.
	 */
	String REVOKED = """
			{"type":"urn:roster:problem:lease-revoked","title":"The lease was revoked","status":410,\
			"detail":"An operator has revoked the lease: the host of billing-1 is replaced. Stop the protected work, then \
			release the lease and acquire the lock again with a new lease.",\
			"reason":"the host of billing-1 is replaced"}""";

	/**
	 * Example response for a lease that belongs to another principal.
	 */
	String NOT_YOURS = """
			{"type":"urn:roster:problem:not-your-lease","title":"The lease is another principal's","status":403,\
			"detail":"The lease was created by another principal. Use it with the credentials that created it, \
			or use a new lease id. An operator may revoke or remove the lease. Nothing was changed."}""";

	/**
	 * Example response for a lock whose queue is full.
	 */
	String FULL = """
			{"type":"urn:roster:problem:queue-full","title":"Too many wait for the lock","status":429,\
			"detail":"10000 waiters are already in the queue. Ask again later; roster.locks.max-waiters is the limit, \
			and nothing was changed.","limit":10000}""";

	/**
	 * Example response of a replica that cannot reach ZooKeeper.
	 */
	String UNAVAILABLE = """
			{"type":"urn:roster:problem:ensemble-unreachable","title":"The ensemble cannot be reached","status":503,\
			"detail":"the ensemble cannot be reached; ask again after 1s. Repeat the same call after the time in the \
			header Retry-After, here or at another replica."}""";

	/**
	 * Example response for a lease that holds its lock.
	 */
	String HELD = """
			{"lock":"invoice-42","lease":"5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11","owner":"billing-1",\
			"mode":"EXCLUSIVE","state":"HELD","position":0,"fencingToken":"134639120126312459","ttl":"30s",\
			"expiresInMs":29990}""";

	/**
	 * Example response for a lease that is still waiting.
	 */
	String WAITING = """
			{"lock":"invoice-42","lease":"0b5ff6b4-3f0a-4f0e-8d0b-2b8a6a7f9a20","owner":"billing-2",\
			"mode":"EXCLUSIVE","state":"WAITING","position":1,"ttl":"30s","expiresInMs":30000}""";

	/**
	 * Example response for a lock that is not free.
	 */
	String CONFLICT = """
			{"type":"urn:roster:problem:lock-held","title":"The lock is held by somebody else","status":409,\
			"detail":"The lock was not free and the request did not ask to wait. The request left nothing in the queue. \
			Try again later, or set a wait time.","holders":[{"lock":"invoice-42",\
			"lease":"5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11","owner":"billing-1","mode":"EXCLUSIVE","state":"HELD",\
			"position":0,"fencingToken":"134639120126312459","ttl":"30s","expiresInMs":21000,\
			"node":"_c_5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11-lock-0000000007","client":"rest","sinceMs":9000}],\
			"holderCount":1}""";

	/**
	 * Example response for a wait that would cause a deadlock.
	 */
	String DEADLOCK = """
			{"type":"urn:roster:problem:deadlock","title":"Waiting would be a deadlock","status":409,\
			"detail":"The owner would wait for itself: billing-2 waits for lock invoice-42 behind billing-1, billing-1 waits for \
			lock invoice-43 behind billing-2. Release the owner's locks. Also release this lease if an earlier call was \
			answered 202, because it is still queued. Then start again with a new lease.","cycle":{"owners":["billing-2","billing-1"],"locks":["invoice-42","invoice-43"],\
			"waits":[{"owner":"billing-2","lock":"invoice-42","for":["billing-1"]},\
			{"owner":"billing-1","lock":"invoice-43","for":["billing-2"]}]}}""";

	/**
	 * Example response for a request with an invalid field.
	 */
	String INVALID = """
			{"type":"urn:roster:problem:invalid-request","title":"The request is not valid","status":400,\
			"detail":"wait is a duration with a unit, such as 30s, 500ms, 5m or PT30S, and not '10'. \
			Correct the field and send the request again; nothing was changed.","field":"wait"}""";

	@Operation(summary = "Acquire a lock, or continue to wait for it",
			description = "Adds the lease to the queue of the lock. The call returns when the lease holds the "
					+ "lock, or when the wait has passed. Locks are granted in the order of arrival.\n\nThe "
					+ "client creates a new UUID for each acquisition. The same call with the same UUID "
					+ "continues with the same place in the queue, so repeat the call when its answer was "
					+ "lost. From then on, only the answer to the last call counts. After a DELETE of the "
					+ "lease, do not use its UUID for anything but another "
					+ "DELETE.\n\nThe holder must stop at 99% of the TTL, counted from the moment when it sent "
					+ "its last successful call. If expiresInMs is 0, renew the lease before you start. The "
					+ "resource that the lock protects must check the fencingToken: each exclusive holder gets "
					+ "a greater one than the holder before.\n\nIf the client closes its connection, its lease "
					+ "leaves the queue within the TTL. If the client's machine or network fails, the lease "
					+ "leaves the queue after the wait and one TTL. Use short waits, and repeat the call.")
	@ApiResponse(responseCode = "200", description = "The lease holds the lock.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = Lease.class),
					examples = @ExampleObject(HELD)))
	@ApiResponse(responseCode = "202",
			description = "The wait has passed, and the lease still waits. Its place is kept for the TTL. The "
					+ "same call continues to wait. DELETE leaves the queue. A call with the wait 0s gets this "
					+ "answer if another call has put the lease into the queue before. The field holder names "
					+ "the first holder, and how long it has held the lock.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = Lease.class),
					examples = @ExampleObject(WAITING)))
	@ApiResponse(responseCode = "409",
			description = "One of five reasons: the lock is not free and the wait is 0s; "
					+ "a Curator semaphore uses the lock's path; the lock does not "
					+ "support the mode; the lease was asked for in another mode before; or the call would "
					+ "close a deadlock and onDeadlock is REFUSE. Nothing was changed: a lease that waits "
					+ "since an earlier call keeps its place until a DELETE or its TTL. If the lock is not "
					+ "free, the answer contains up to 100 holders, and their number in holderCount.",
			content = @Content(mediaType = "application/problem+json",
					examples = { @ExampleObject(name = "held", value = CONFLICT),
							@ExampleObject(name = "deadlock", value = DEADLOCK) }))
	@ApiResponse(responseCode = "410",
			description = "The lease was released, removed or revoked while the call waited.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(GONE)))
	@ApiResponse(responseCode = "429",
			description = "A limit is reached: waiters or sequence numbers of this lock, waiting calls of this principal, or locks.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(FULL)))
	Object acquire(@LockName @PathVariable String lock, @LeaseId @PathVariable String lease,
			@RequestBody(required = false) @Nullable AcquireBody body);

	@Operation(summary = "Acquire a lock with a lease id that the server creates",
			description = "The same as PUT, for clients that cannot create a UUID. Prefer PUT: if the answer is "
					+ "lost, the client does not know the id, and the lock stays held until the TTL has passed.")
	@ApiResponse(responseCode = "201", description = "The lease holds the lock.",
			headers = @Header(name = "Location", description = "The URL of the lease.",
					schema = @Schema(type = "string")),
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = Lease.class),
					examples = @ExampleObject(HELD)))
	@ApiResponse(responseCode = "202",
			description = "The wait has passed, and the lease still waits. PUT to the "
					+ "URL in the header Location continues to wait.",
			headers = @Header(name = "Location", description = "The URL of the lease.",
					schema = @Schema(type = "string")),
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = Lease.class),
					examples = @ExampleObject(WAITING)))
	@ApiResponse(responseCode = "409", description = "The same as for PUT.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(CONFLICT)))
	Object acquireAnonymously(@LockName @PathVariable String lock,
			@RequestBody(required = false) @Nullable AcquireBody body);

	@Operation(summary = "Renew a lease for its TTL",
			description = "Keeps a held lock, or a place in the queue, for another TTL.")
	@ApiResponse(responseCode = "200", description = "The lease is valid for another TTL.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = Lease.class),
					examples = @ExampleObject(HELD)))
	@ApiResponse(responseCode = "410",
			description = "The lease has ended or was revoked. The holder must stop the work that the "
					+ "lock protects.",
			content = @Content(mediaType = "application/problem+json", examples = {
					@ExampleObject(name = "gone", value = GONE), @ExampleObject(name = "revoked", value = REVOKED) }))
	Object renew(@LockName @PathVariable String lock, @LeaseId @PathVariable String lease,
			@RequestBody(required = false) @Nullable RenewBody body);

	@Operation(summary = "Get a lease",
			description = "Does not renew the lease.\n\nFor a waiting lease, expiresInMs says how long this replica "
					+ "keeps the place in the queue. Another replica may delete the place earlier.")
	@ApiResponse(responseCode = "200", description = "The lease.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = Lease.class),
					examples = @ExampleObject(HELD)))
	@ApiResponse(responseCode = "410", description = "The lease has ended, or it never existed.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(GONE)))
	Object find(@LockName @PathVariable String lock, @LeaseId @PathVariable String lease);

	@Operation(summary = "Release a lock, or leave its queue",
			description = "Repeat the call until it is answered.\n\nWith force=true, an operator removes the "
					+ "lease of another principal. Its hold ends at once, while the old holder "
					+ "may still work: only the fencing token protects the resource. The audit trail records "
					+ "the reason. Prefer to revoke the lease.")
	@SharedResponses.Released
	Object release(@LockName @PathVariable String lock, @LeaseId @PathVariable String lease,
			@Parameter(description = "true to remove the lease of another principal. Needs the role operator.",
					schema = @Schema(type = "boolean")) @RequestParam(required = false) @Nullable String force,
			@Parameter(description = "The reason for force=true. The audit trail records it.",
					example = "billing-1 hangs") @RequestParam(required = false) @Nullable String reason);

	@Operation(summary = "Revoke a lease",
			description = "The next renewal is answered with 410 and the reason. The lock passes on when the "
					+ "holder releases it, or when its TTL has passed. The audit trail records the reason.")
	@ApiResponse(responseCode = "200",
			description = "The lease can no longer be renewed (REVOKED), or it had ended before (GONE).",
			content = @Content(mediaType = "application/json",
					schema = @Schema(implementation = LeaseResponses.Revoked.class),
					examples = @ExampleObject("{\"state\":\"REVOKED\"}")))
	Object revoke(@LockName @PathVariable String lock, @LeaseId @PathVariable String lease,
			@RequestBody RevokeBody body);

}
