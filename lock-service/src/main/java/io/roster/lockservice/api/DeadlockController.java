package io.roster.lockservice.api;

import io.roster.locks.DeadlockList;
import io.roster.locks.replica.ZooKeeperLocks;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.ExampleObject;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller that lists the deadlocks between lock owners.
 */
@Tag(name = "locks")
@RestController
@RequestMapping("/api/v1/deadlocks")
@RequiredArgsConstructor
class DeadlockController {

	private static final String DEADLOCKS = """
			{"revision":"4294967330","deadlocks":[{"owners":["billing-1","billing-2"],\
			"locks":["invoice-42","invoice-43"],"waits":[{"owner":"billing-1","lock":"invoice-43","for":["billing-2"]},\
			{"owner":"billing-2","lock":"invoice-42","for":["billing-1"]}]}]}""";

	private final ZooKeeperLocks locks;

	private final AsyncAnswers answers;

	@Operation(summary = "List deadlocks",
			description = "A deadlock is a cycle of owners who wait for each other. It is reported within a "
					+ "second, after its calls have waited for 250 ms. To end a deadlock, revoke one of its "
					+ "leases.\n\nGive each thread that takes locks an owner of its own. Otherwise two threads "
					+ "of one program can look like a deadlock. Owners of different principals are different "
					+ "owners. Clients of Curator and of other ZooKeeper libraries have no owner, so their "
					+ "deadlocks are not found.")
	@ApiResponse(responseCode = "200", description = "The deadlocks. The list is empty if there are none.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = DeadlockList.class),
					examples = @ExampleObject(DEADLOCKS)))
	@SharedResponses.NotReadYet
	@GetMapping
	Object deadlocks() {
		return this.answers.respond(this.locks.deadlocks(), ResponseEntity::<Object>ok);
	}

}
