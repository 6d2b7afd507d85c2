package io.roster.lockservice.api;

import io.roster.locks.api.MultiLease;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.ExampleObject;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;

/**
 * The OpenAPI description of the operations of {@link MultiLockController}.
 */
@Tag(name = "multi-locks",
		description = "Acquire several locks together: all of them or none. Every call can be repeated, at any "
				+ "replica. If an operator revokes or removes the lease at one of its locks, the whole lease "
				+ "ends.")
@SharedResponses.LeaseRefused
@SharedResponses.Unavailable
interface MultiLockApi {

	/**
	 * Example response for a lease that holds all of its locks.
	 */
	String HELD = """
			{"lease":"5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11","owner":"billing-1","locks":["account-1","account-2"],\
			"state":"HELD","fencingToken":"134639120126312459","ttl":"30s","expiresInMs":29990}""";

	/**
	 * Example response for a lease that is still waiting.
	 */
	String WAITING = """
			{"lease":"5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11","owner":"billing-1","locks":["account-1","account-2"],\
			"state":"WAITING","ttl":"30s","expiresInMs":30000}""";

	@Operation(summary = "Acquire several locks together, or continue to wait for them",
			description = "One transaction adds the lease to all queues. So all queues have such leases in the "
					+ "same order, and these leases never wait for each other in a cycle. The state is HELD "
					+ "when the lease is at the head of every queue. Until then, the locks whose head it has "
					+ "reached are blocked for others. All locks share one fencing token.")
	@ApiResponse(responseCode = "200", description = "The lease holds all locks.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = MultiLease.class),
					examples = @ExampleObject(HELD)))
	@ApiResponse(responseCode = "202",
			description = "The wait has passed, and the lease still waits. Its places are kept for the TTL. The "
					+ "same call continues to wait.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = MultiLease.class),
					examples = @ExampleObject(WAITING)))
	@ApiResponse(responseCode = "409",
			description = "One of the locks is not free and the wait is 0s, "
					+ "a Curator semaphore uses a lock's path, or the call would close a deadlock "
					+ "and onDeadlock is REFUSE. Nothing was changed: a lease that waits since an earlier call "
					+ "keeps its places until a DELETE or its TTL.",
			content = @Content(mediaType = "application/problem+json",
					examples = { @ExampleObject(name = "held", value = LeaseApi.CONFLICT),
							@ExampleObject(name = "deadlock", value = LeaseApi.DEADLOCK) }))
	@ApiResponse(responseCode = "410",
			description = "The lease was released, revoked or removed. Do not use its id again.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(LeaseApi.GONE)))
	Object acquire(@RequestBody MultiAcquireBody body);

	@Operation(summary = "Renew a lease of several locks", description = "Keeps all locks for another TTL.")
	@ApiResponse(responseCode = "200", description = "The lease is valid for another TTL.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = MultiLease.class),
					examples = @ExampleObject(HELD)))
	@ApiResponse(responseCode = "410",
			description = "The lease has ended or was revoked. The holder must stop "
					+ "the work that the locks protect.",
			content = @Content(mediaType = "application/problem+json",
					examples = { @ExampleObject(name = "gone", value = LeaseApi.GONE),
							@ExampleObject(name = "revoked", value = LeaseApi.REVOKED) }))
	Object renew(@MultiLeaseId @PathVariable String lease, @RequestBody(required = false) @Nullable RenewBody body);

	@Operation(summary = "Get a lease of several locks", description = "Does not renew the lease.")
	@ApiResponse(responseCode = "200", description = "The lease.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = MultiLease.class),
					examples = @ExampleObject(HELD)))
	@ApiResponse(responseCode = "410", description = "The lease has ended, or it never existed.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(LeaseApi.GONE)))
	Object find(@MultiLeaseId @PathVariable String lease);

	@Operation(summary = "Release several locks, or leave their queues",
			description = "Releases all locks together. Repeat the call until it is answered.")
	@SharedResponses.Released
	Object release(@MultiLeaseId @PathVariable String lease);

}
