package io.roster.lockservice.api;

import io.roster.http.access.Caller;
import io.roster.locks.api.LockApiResponse;
import io.roster.lockservice.tasks.RunRequests;
import io.roster.lockservice.tasks.ScheduledTasks;
import io.roster.lockservice.tasks.Task;
import io.roster.lockservice.tasks.TaskActions;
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
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller with which operators run, pause, resume, stop and forget scheduled tasks.
 */
@Tag(name = "tasks", description = "Scheduled tasks and their runs.")
@RestController
@RequestMapping("/api/v1/tasks/{id}")
@RequiredArgsConstructor
class TaskActionController {

	private static final String RUN_ID = "9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12";

	private static final String RUNNING = """
			{"id":"9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12","result":"RUNNING","start":"2026-11-22T04:00:00.021Z"}""";

	private static final String OR_GRANT = " Credentials for the task's application may also do this.";

	private static final String HAS_RUN = """
			{"type":"urn:roster:problem:task-has-run","title":"The task has run again","status":412,\
			"detail":"lastRun is not the newest run. Nothing was changed. Look at the task again before you forget it."}""";

	private static final String NOT_STARTED = """
			{"type":"urn:roster:problem:task-not-started","title":"The task was not started","status":409,\
			"detail":"No running instance reports this task. The request has ended, and will not run later."}""";

	private static final String NOT_RUNNING = """
			{"type":"urn:roster:problem:task-not-running","title":"The task is not running","status":409,\
			"detail":"No run holds the task's lock. Nothing was changed."}""";

	private static final String NO_REASON = """
			{"type":"urn:roster:problem:invalid-request","title":"The request is not valid","status":400,\
			"detail":"The field reason is required. Correct the field and send the request again; nothing was changed.",\
			"field":"reason"}""";

	private final ScheduledTasks tasks;

	private final AsyncAnswers answers;

	/**
	 * Spring's proxy for the current request.
	 */
	private final HttpServletRequest http;

	@Operation(summary = "Run a task now",
			description = "Waits for up to 30 seconds until one instance accepts the request. Then read the task until the run has a result. The run ignores a pause and keepAtLeast."
					+ OR_GRANT)
	@ApiResponse(responseCode = "202", description = "An instance has accepted the request.",
			content = @Content(mediaType = "application/json",
					schema = @Schema(implementation = RunRequests.Accepted.class),
					examples = @ExampleObject("{\"run\":\"" + RUN_ID + "\",\"owner\":\"billing@host:12\"}")))
	@ApiResponse(responseCode = "409",
			description = "No instance has accepted the request, or another request is waiting.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(NOT_STARTED)))
	@ApiResponse(responseCode = "404", description = "No task has this id.",
			content = @Content(mediaType = "application/problem+json",
					examples = @ExampleObject(TaskController.UNKNOWN)))
	@SharedResponses.Unavailable
	@PostMapping("/runs")
	Object run(@Parameter(description = "The id of the task.", example = TaskController.ID) @PathVariable String id,
			@Parameter(description = "The reason. The audit trail records it.",
					example = "the database is back") @RequestParam(required = false) @Nullable String reason) {
		return this.answers.respond(this.tasks.actions().run(id, actor(reason)), LeaseResponses::of,
				RunRequests.PATIENCE);
	}

	@Operation(summary = "Pause a task",
			description = "Its occurrences are skipped until it is resumed. A run that has started continues."
					+ OR_GRANT)
	@ApiResponse(responseCode = "200", description = "The paused task.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = Task.class),
					examples = @ExampleObject("{" + TaskController.TASK_FIELDS
							+ ",\"pause\":{\"by\":\"ann\",\"reason\":\"migration\",\"at\":\"2026-11-22T09:00:00Z\"}}")))
	@ApiResponse(responseCode = "400", description = "The reason is missing.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(NO_REASON)))
	@ApiResponse(responseCode = "404", description = "No task has this id.",
			content = @Content(mediaType = "application/problem+json",
					examples = @ExampleObject(TaskController.UNKNOWN)))
	@SharedResponses.Unavailable
	@PutMapping("/pause")
	Object pause(@Parameter(description = "The id of the task.", example = TaskController.ID) @PathVariable String id,
			@RequestBody PauseBody body) {
		return this.answers.respond(this.tasks.actions().pause(id, actor(body.reason())), LeaseResponses::of);
	}

	@Operation(summary = "Resume a task",
			description = "Skipped occurrences are not run later. Nothing changes if the task is not paused."
					+ OR_GRANT)
	@ApiResponse(responseCode = "200", description = "The task.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = Task.class),
					examples = @ExampleObject("{" + TaskController.TASK_FIELDS + "}")))
	@ApiResponse(responseCode = "404", description = "No task has this id.",
			content = @Content(mediaType = "application/problem+json",
					examples = @ExampleObject(TaskController.UNKNOWN)))
	@SharedResponses.Unavailable
	@DeleteMapping("/pause")
	Object resume(@Parameter(description = "The id of the task.", example = TaskController.ID) @PathVariable String id,
			@Parameter(description = "The reason. The audit trail records it.",
					example = "the migration is done") @RequestParam(required = false) @Nullable String reason) {
		return this.answers.respond(this.tasks.actions().resume(id, actor(reason)), LeaseResponses::of);
	}

	@Operation(summary = "Stop the current run of a task",
			description = "Ends the lease of the run, so that the next occurrence can run. The method is not interrupted, and still occupies its scheduler thread."
					+ OR_GRANT)
	@ApiResponse(responseCode = "200", description = "The leases are ended.",
			content = @Content(mediaType = "application/json",
					schema = @Schema(implementation = TaskActions.Stopped.class),
					examples = @ExampleObject("{\"stopped\":[" + RUNNING + "],\"freeWithinMs\":30000}")))
	@ApiResponse(responseCode = "409", description = "The task is not running.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(NOT_RUNNING)))
	@ApiResponse(responseCode = "404", description = "No task has this id.",
			content = @Content(mediaType = "application/problem+json",
					examples = @ExampleObject(TaskController.UNKNOWN)))
	@SharedResponses.Unavailable
	@PostMapping("/stop")
	Object stop(@Parameter(description = "The id of the task.", example = TaskController.ID) @PathVariable String id,
			@Parameter(description = "Stop only the run with this id.",
					example = RUN_ID) @RequestParam(required = false) @Nullable String run,
			@Parameter(description = "The reason. The audit trail records it.",
					example = "it hangs") @RequestParam(required = false) @Nullable String reason) {
		return this.answers.respond(this.tasks.actions().stop(id, run, actor(reason)), LeaseResponses::of);
	}

	@Operation(summary = "Forget a task",
			description = "Deletes the runs that have ended, but not a pause. The task is listed again with its next run."
					+ OR_GRANT)
	@ApiResponse(responseCode = "204", description = "The runs are deleted.", content = @Content)
	@ApiResponse(responseCode = "412", description = "The task has a newer run. Nothing was changed.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(HAS_RUN)))
	@ApiResponse(responseCode = "404", description = "No task has this id.",
			content = @Content(mediaType = "application/problem+json",
					examples = @ExampleObject(TaskController.UNKNOWN)))
	@SharedResponses.Unavailable
	@DeleteMapping
	Object forget(@Parameter(description = "The id of the task.", example = TaskController.ID) @PathVariable String id,
			@Parameter(description = "Forget the task only if its newest run has this id.",
					example = RUN_ID) @RequestParam(required = false) @Nullable String lastRun,
			@Parameter(description = "The reason. The audit trail records it.",
					example = "the task was removed") @RequestParam(required = false) @Nullable String reason) {
		return this.answers.respond(this.tasks.actions().forget(id, lastRun, actor(reason)),
				(answer) -> (answer instanceof LockApiResponse.Success) ? ResponseEntity.noContent().build()
						: LeaseResponses.of(answer));
	}

	private TaskActions.Actor actor(@Nullable String reason) {
		Caller caller = Caller.of(this.http).orElseThrow();
		return new TaskActions.Actor(caller.principal().orElse(null), reason,
				(task) -> TaskAccess.require(caller, task.applications()));
	}

	@Schema(name = "PauseTask", description = "The reason for a pause.")
	record PauseBody(
			@Schema(description = "The reason, which is cut to 200 characters. The task and the audit trail show it.",
					example = "migration", requiredMode = Schema.RequiredMode.REQUIRED) @Nullable String reason) {
	}

}
