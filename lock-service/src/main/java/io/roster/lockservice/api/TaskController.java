package io.roster.lockservice.api;

import java.util.List;

import io.roster.http.problem.InvalidRequestException;
import io.roster.locks.api.LockProblem;
import io.roster.lockservice.tasks.RunReport;
import io.roster.lockservice.tasks.ScheduledTasks;
import io.roster.lockservice.tasks.Task;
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
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller that receives and lists the runs of scheduled tasks.
 */
@Tag(name = "tasks", description = "The runs of scheduled tasks.")
@RestController
@RequestMapping("/api/v1")
@RequiredArgsConstructor
class TaskController {

	private static final String ID = "Billing.close-5f0c7c2e";

	private static final String RUN = """
			{"id":"9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12","result":"SUCCEEDED","due":"2026-11-22T04:00:00Z",\
			"start":"2026-11-22T04:00:00.021Z","durationMs":5120,"application":"billing","owner":"billing-1"}""";

	private static final String TASK_FIELDS = """
			"id":"Billing.close-5f0c7c2e","name":"Billing.close","application":"billing",\
			"nextDue":"2026-11-23T04:00:00Z","overdue":false,"lastRun":""" + RUN + ",\"lastSuccess\":" + RUN;

	private static final String INVALID = """
			{"type":"urn:roster:problem:invalid-request","title":"The request is not valid","status":400,\
			"detail":"A run needs the field start. Correct the field and send the request again; \
			nothing was changed.","field":"runs[0].start"}""";

	private static final String UNKNOWN = """
			{"type":"urn:roster:problem:not-found","title":"There is nothing at this path","status":404,\
			"detail":"No task with runs has this id. Check the path: /swagger-ui.html describes this API."}""";

	private static final String HAS_RUN = """
			{"type":"urn:roster:problem:task-has-run","title":"The task has run again","status":412,\
			"detail":"lastRun is not the newest run. Nothing was changed. Look at the task again before you forget it."}""";

	private static final String TOO_MANY = """
			{"type":"urn:roster:problem:too-many-tasks","title":"There are too many tasks","status":429,\
			"detail":"There is no room for the runs of Billing.close-5f0c7c2e. Forget tasks that no longer run, or raise \
			roster.locks.max-tasks. The runs of known tasks were stored."}""";

	private final ScheduledTasks tasks;

	private final AsyncAnswers answers;

	/**
	 * Spring's proxy for the current request.
	 */
	private final HttpServletRequest http;

	@Operation(summary = "List scheduled tasks",
			description = "Each task has its last run, its last success, its failure and its next due time.")
	@ApiResponse(responseCode = "200", description = "The tasks, ordered by application and name.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = TaskList.class),
					examples = @ExampleObject("{\"tasks\":[{" + TASK_FIELDS + "}]}")))
	@SharedResponses.NotReadYet
	@GetMapping("/tasks")
	TaskList list(
			@Parameter(description = "Return only the tasks that this application has run.",
					example = "billing") @RequestParam(required = false) @Nullable String application,
			@Parameter(description = "Return only the tasks with this name or id.",
					example = "Billing.close") @RequestParam(required = false) @Nullable String name,
			@Parameter(description = "Whether each task has its last 20 runs.",
					schema = @Schema(type = "boolean")) @RequestParam(required = false) @Nullable String runs) {
		if (runs != null && !runs.equals("true") && !runs.equals("false")) {
			throw new InvalidRequestException("runs", "runs is true or false, and not '%s'.".formatted(runs));
		}
		return new TaskList(this.tasks.list()
			.stream()
			.filter((task) -> application == null || application.isEmpty() || task.wasRunBy(application))
			.filter((task) -> name == null || name.isEmpty() || name.equals(task.name()) || name.equals(task.id()))
			.map((task) -> "true".equals(runs) ? task : task.withoutRuns())
			.toList());
	}

	@Operation(summary = "Read a task with its last 20 runs")
	@ApiResponse(responseCode = "200", description = "The task.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = Task.class),
					examples = @ExampleObject("{" + TASK_FIELDS + ",\"runs\":[" + RUN + "]}")))
	@ApiResponse(responseCode = "404", description = "No task has this id.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(UNKNOWN)))
	@SharedResponses.NotReadYet
	@GetMapping("/tasks/{id}")
	ResponseEntity<Object> find(@Parameter(description = "The id of the task.", example = ID) @PathVariable String id) {
		return this.tasks.find(id).map(ResponseEntity::<Object>ok).orElseGet(TaskController::unknownTask);
	}

	@Operation(summary = "Forget a task",
			description = "Deletes the runs that have ended. The task is listed again with its next run.")
	@ApiResponse(responseCode = "204", description = "The runs are deleted.", content = @Content)
	@ApiResponse(responseCode = "404", description = "No task has this id.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(UNKNOWN)))
	@ApiResponse(responseCode = "412", description = "The task has a newer run. Nothing was changed.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(HAS_RUN)))
	@SharedResponses.Unavailable
	@DeleteMapping("/tasks/{id}")
	Object forget(@Parameter(description = "The id of the task.", example = ID) @PathVariable String id,
			@Parameter(description = "Forget the task only if its newest run has this id.",
					example = "9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12") @RequestParam(
							required = false) @Nullable String lastRun,
			@Parameter(description = "The reason, for the log.",
					example = "the task was removed") @RequestParam(required = false) @Nullable String reason) {
		return this.answers.respond(this.tasks.forget(id, lastRun, reason, Requester.of(this.http).principal()),
				(outcome) -> switch (outcome) {
					case DONE -> ResponseEntity.noContent().build();
					case UNKNOWN_TASK -> unknownTask();
					case HAS_RUN_AGAIN ->
						LeaseResponses.of(LockProblem.TASK_HAS_RUN.because("lastRun is not the newest run."));
				});
	}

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

	private static ResponseEntity<Object> unknownTask() {
		return LeaseResponses.of(LockProblem.NOT_FOUND.because("No task with runs has this id."));
	}

	@Schema(description = "The scheduled tasks that have runs.")
	record TaskList(@Schema(description = "The tasks, ordered by application and name") List<Task> tasks) {
	}

	@Schema(name = "TaskRunReports", description = "Runs that have ended.")
	record RunReports(@Schema(description = "At most 100 runs",
			requiredMode = Schema.RequiredMode.REQUIRED) @Nullable List<@Nullable RunReport> runs) {
	}

}
