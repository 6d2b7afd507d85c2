package io.roster.lockservice.api;

import java.util.List;
import java.util.Set;

import io.roster.http.access.Caller;
import io.roster.locks.api.LockProblem;
import io.roster.lockservice.tasks.RunReport;
import io.roster.lockservice.tasks.RunRequests;
import io.roster.lockservice.tasks.ScheduledTasks;
import io.roster.lockservice.tasks.TaskPoll;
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
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller for the calls of instances that have scheduled tasks.
 */
@Tag(name = "tasks", description = "Scheduled tasks and their runs.")
@RestController
@RequestMapping("/api/v1")
@RequiredArgsConstructor
class TaskReportController {

	private static final String INVALID = """
			{"type":"urn:roster:problem:invalid-request","title":"The request is not valid","status":400,\
			"detail":"The field start is required. Correct the field and send the request again; \
			nothing was changed.","field":"runs[0].start"}""";

	private static final String TOO_MANY = """
			{"type":"urn:roster:problem:too-many-tasks","title":"There are too many tasks","status":429,\
			"detail":"There is no room for the runs of Billing.close-5f0c7c2e. Forget tasks that no longer run, or raise \
			roster.locks.max-tasks. The runs of known tasks were stored."}""";

	private static final String NO_INSTANCE = """
			{"type":"urn:roster:problem:invalid-request","title":"The request is not valid","status":400,\
			"detail":"The field instance is required. Correct the field and send the request again; nothing was changed.",\
			"field":"instance"}""";

	private static final String GONE = """
			{"type":"urn:roster:problem:task-request-gone","title":"The request for the run is gone","status":409,\
			"detail":"It has expired, or another instance has accepted it. Do not run the task."}""";

	private static final String REQUESTS = """
			{"requests":[{"task":"Billing.close-5f0c7c2e","run":"9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12","requestedBy":"ann"}]}""";

	private final ScheduledTasks tasks;

	private final AsyncAnswers answers;

	/**
	 * Spring's proxy for the current request.
	 */
	private final HttpServletRequest http;

	@Operation(summary = "Report runs that have ended",
			description = "The Java client does this by itself. A repeated report changes nothing, "
					+ "but a result replaces LOST.")
	@ApiResponse(responseCode = "204", description = "The runs are stored.", content = @Content)
	@ApiResponse(responseCode = "400", description = "A field is invalid. Nothing was changed.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(INVALID)))
	@ApiResponse(responseCode = "429", description = "There is no room for a new task, or the ZooKeeper quota is full.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(TOO_MANY)))
	@SharedResponses.Unavailable
	@PostMapping("/task-runs")
	Object report(@RequestBody RunReports body) {
		return this.answers.respond(this.tasks.report(body.runs()), (refused) -> {
			if (refused.isEmpty()) {
				return ResponseEntity.noContent().build();
			}
			return LeaseResponses.of(LockProblem.TOO_MANY_TASKS
				.because("There is no room for the runs of %s.".formatted(String.join(", ", refused))));
		});
	}

	@Operation(summary = "Report the tasks of an instance, and ask for work",
			description = "The Java client does this every ten seconds. A task counts as reported for 35 seconds.")
	@ApiResponse(responseCode = "200", description = "The open requests to run these tasks.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = Requests.class),
					examples = @ExampleObject(REQUESTS)))
	@ApiResponse(responseCode = "400", description = "A field is invalid. Nothing was changed.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(NO_INSTANCE)))
	@PostMapping("/task-polls")
	Requests poll(@RequestBody TaskPoll body) {
		requireOwnApplication(Caller.of(this.http).orElseThrow(), body.application());
		return new Requests(this.tasks.poll(body));
	}

	@Operation(summary = "Accept a request to run a task",
			description = "Exactly one instance succeeds. That instance may repeat the call.")
	@ApiResponse(responseCode = "204", description = "This instance must run the task.", content = @Content)
	@ApiResponse(responseCode = "400", description = "A field is invalid. Nothing was changed.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(NO_INSTANCE)))
	@ApiResponse(responseCode = "409", description = "The request has expired, or another instance has accepted it.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(GONE)))
	@SharedResponses.Unavailable
	@PostMapping("/task-requests/{run}/acceptance")
	Object accept(
			@Parameter(description = "The id of the requested run.",
					example = "9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12") @PathVariable String run,
			@RequestBody RunRequests.Acceptance body) {
		Caller caller = Caller.of(this.http).orElseThrow();
		return this.answers.respond(
				this.tasks.requests().accept(run, body, (application) -> requireOwnApplication(caller, application)),
				(isAccepted) -> {
					if (isAccepted) {
						return ResponseEntity.noContent().build();
					}
					return LeaseResponses.of(LockProblem.TASK_REQUEST_GONE
						.because("It has expired, or another instance has accepted it."));
				});
	}

	/** Credentials that name no application may be those of any application. */
	private static void requireOwnApplication(Caller caller, @Nullable String application) {
		if (!caller.grant().isEmpty()) {
			TaskAccess.require(caller, (application != null) ? Set.of(application) : Set.of());
		}
	}

	@Schema(name = "TaskRequests", description = "The requests that are offered to an instance.")
	record Requests(@Schema(
			description = "The instance accepts each of them just before it runs the task") List<RunRequests.Offer> requests) {
	}

	@Schema(name = "TaskRunReports", description = "Runs that have ended.")
	record RunReports(@Schema(description = "At most 100 runs",
			requiredMode = Schema.RequiredMode.REQUIRED) @Nullable List<@Nullable RunReport> runs) {
	}

}
