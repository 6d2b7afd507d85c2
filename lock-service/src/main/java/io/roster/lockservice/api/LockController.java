package io.roster.lockservice.api;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.roster.locks.DeclareResult;
import io.roster.locks.LockList;
import io.roster.locks.LockView;
import io.roster.locks.api.RequestText;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.LockServiceProperties;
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
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller that lists the locks, shows their queues, and declares their kinds.
 */
@Tag(name = "locks",
		description = "See who holds a lock and who waits for it: clients of this API, of Curator "
				+ "and of other ZooKeeper libraries.")
@SharedResponses.Unavailable
@RestController
@RequestMapping("/api/v1/locks")
@RequiredArgsConstructor
class LockController {

	private static final String LOCKS = """
			{"revision":"4294967330","locks":[{"name":"invoice-42","kind":"MUTEX","holders":1,"waiters":2,\
			"holder":"billing-1","heldMs":9000,"waitingMs":3000},\
			{"name":"price-list","kind":"READ_WRITE","holders":3,"waiters":0,"holder":"web-1","heldMs":120000}]}""";

	private static final String QUEUE = """
			{"name":"invoice-42","kind":"MUTEX","permits":1,"revision":"4294967330","holders":[{"lock":"invoice-42",\
			"lease":"5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11","owner":"billing-1","mode":"EXCLUSIVE","state":"HELD",\
			"position":0,"fencingToken":"134639120126312459","ttl":"30s","expiresInMs":21000,\
			"node":"_c_5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11-lock-0000000007","client":"rest","sinceMs":9000}],\
			"waiters":[{"lock":"invoice-42","mode":"EXCLUSIVE","state":"WAITING","position":1,\
			"node":"_c_9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12-lock-0000000008","client":"curator","sinceMs":3000}]}""";

	private static final String DECLARED = """
			{"name":"printers","kind":"SEMAPHORE","permits":3,"revision":"4294967330","holders":[],"waiters":[]}""";

	private static final String IN_USE = """
			{"type":"urn:roster:problem:lock-in-use","title":"The lock is in use","status":409,\
			"detail":"The lock is a MUTEX. The kind can be changed, and the permits decreased, only while the lock \
			has no holders or waiters. Try again then.","kind":"MUTEX","permits":1}""";

	private static final String STALE = "The header Roster-Stale marks the answer of a replica without ZooKeeper.";

	private static final int MAX_LIMIT = 100_000;

	private final ZooKeeperLocks locks;

	private final AsyncAnswers answers;

	private final LockServiceProperties properties;

	/**
	 * Spring's proxy for the current request.
	 */
	private final HttpServletRequest http;

	/**
	 * Lists the locks, filtered by {@code search} or, in its absence, by {@code owner}.
	 * Marks the response as stale while ZooKeeper is unreachable, and responds with 400
	 * to an invalid limit.
	 */
	@Operation(summary = "List all locks with the number of holders and waiters",
			description = "Ordered by name. holder is the owner of the first holder. If a lock stores the claims "
					+ "of a scheduled task, task has the name and the last due time of the task. "
					+ "application names the application with the last claim, if the claim says so. "
					+ "onlyStandbys is true if all waiters have the metadata roster.standby=true. "
					+ "Otherwise, waitingMs leaves them out. " + STALE)
	@ApiResponse(responseCode = "200", description = "The locks.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = LockList.class),
					examples = @ExampleObject(LOCKS)))
	@GetMapping
	Object locks(
			@Parameter(description = "Return only the locks that this owner holds or waits for. A part of the name "
					+ "of the owner or of its principal is enough. The field match has the owner's position in the "
					+ "queue: position 0 is a holder.",
					example = "billing-1") @RequestParam(required = false) @Nullable String owner,
			@Parameter(
					description = "Like owner, but with words. Each word must be in the name of the lock, or of one of its "
							+ "holders or waiters.",
					example = "billing") @RequestParam(required = false) @Nullable String search,
			@Parameter(
					description = "The maximum number of locks, from 1 to 100000. By default all. If there are "
							+ "more, the answer has those with the longest waits, and all has the numbers of "
							+ "locks in use, holders and waiters. Scheduled tasks count only in all.tasks.",
					schema = @Schema(type = "integer"),
					example = "100") @RequestParam(required = false) @Nullable String limit) {
		int maxResults = (int) RequestText.parseNumber("limit", limit, Integer.MAX_VALUE, 1, MAX_LIMIT);
		ResponseEntity.BodyBuilder ok = createOkResponse();
		boolean matchLockNames = search != null;
		String filter = matchLockNames ? search : owner;
		return this.answers.respond(this.locks.locks(filter, matchLockNames, maxResults),
				(list) -> ok.<Object>body(list));
	}

	private ResponseEntity.BodyBuilder createOkResponse() {
		if (this.locks.isAvailable()) {
			return ResponseEntity.ok();
		}
		return ResponseEntity.ok().header("Roster-Stale", "true");
	}

	/**
	 * Returns the queue of a lock, without the details that the caller may not see. Marks
	 * the response as stale while ZooKeeper is unreachable, and responds with 400 to an
	 * invalid limit.
	 */
	@Operation(summary = "Get the queue of a lock",
			description = "Returns the holders and the waiters in their order. A lock that nobody uses has an "
					+ "empty queue. Do not use this call to find out whether you hold a lock: use the answers "
					+ "about your lease.\n\nThe fields lease, node and fencingToken of a place are visible "
					+ "only to its principal and to operators. The field task is as in the list of all locks. " + STALE)
	@ApiResponse(responseCode = "200", description = "The queue.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = LockView.class),
					examples = @ExampleObject(QUEUE)))
	@GetMapping("/{lock}")
	Object lock(@LockName @PathVariable String lock,
			@Parameter(
					description = "The maximum number of holders and the maximum number of waiters, from 1 to "
							+ "100000. By default all.",
					schema = @Schema(type = "integer"),
					example = "100") @RequestParam(required = false) @Nullable String limit) {
		Requester requester = Requester.of(this.http);
		int maxResults = (int) RequestText.parseNumber("limit", limit, Integer.MAX_VALUE, 1, MAX_LIMIT);
		ResponseEntity.BodyBuilder ok = createOkResponse();
		return this.answers.respond(this.locks.view(lock, maxResults),
				(view) -> ok.<Object>body(requester.conceal(view)));
	}

	/**
	 * Declares the kind and permits of a lock, and returns its queue. Responds with 400
	 * to an invalid body, and with 409 if the change is not possible while the lock is in
	 * use.
	 */
	@Operation(summary = "Declare the kind of a lock",
			description = "The kinds are MUTEX, READ_WRITE and SEMAPHORE. A declared lock keeps its kind, and "
					+ "its znode stays when nobody uses the lock.\n\nAn undeclared lock gets its kind from its "
					+ "first lease: EXCLUSIVE makes a MUTEX, SHARED a READ_WRITE lock. The kind is forgotten "
					+ "when the queue is empty.\n\nDeclare a lock that Curator's InterProcessReadWriteLock "
					+ "uses too. Otherwise both sides may hold the lock at the same time. A semaphore must "
					+ "always be declared.\n\nThe permits of a semaphore can be increased at any time. They "
					+ "can be decreased, and the kind can be changed, only while nobody holds the lock or "
					+ "waits for it.")
	@ApiResponse(responseCode = "200", description = "The lock has this kind.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = LockView.class),
					examples = @ExampleObject(DECLARED)))
	@ApiResponse(responseCode = "409", description = "The lock is in use, and the change needs an unused lock.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(IN_USE)))
	@PutMapping("/{lock}")
	Object declare(@LockName @PathVariable String lock, @RequestBody DeclareBody body) {
		Requester requester = Requester.of(this.http);
		CompletableFuture<ResponseEntity<Object>> answer = this.locks
			.declare(lock, body.parseKind(), body.parsePermits())
			.thenCompose((result) -> toDeclareResponse(lock, result, requester));
		return this.answers.respond(answer, Function.identity(), this.properties.answerWithin());
	}

	private CompletableFuture<ResponseEntity<Object>> toDeclareResponse(String lock, DeclareResult result,
			Requester requester) {
		if (result instanceof DeclareResult.InUse inUse) {
			return CompletableFuture.completedFuture(LeaseResponses.inUse(inUse));
		}
		return this.locks.view(lock).thenApply((view) -> ResponseEntity.<Object>ok(requester.conceal(view)));
	}

}
