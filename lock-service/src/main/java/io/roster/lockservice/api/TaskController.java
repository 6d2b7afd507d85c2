package io.roster.lockservice.api;

import java.util.List;

import io.roster.http.problem.InvalidRequestException;
import io.roster.locks.api.LockProblem;
import io.roster.lockservice.tasks.ScheduledTasks;
import io.roster.lockservice.tasks.Task;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.ExampleObject;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller that lists scheduled tasks with their runs.
 */
@Tag(name = "tasks", description = "Scheduled tasks and their runs.")
@RestController
@RequestMapping("/api/v1")
@RequiredArgsConstructor
class TaskController {

	static final String ID = "Billing.close-5f0c7c2e";

	static final String RUN = """
			{"id":"9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12","result":"SUCCEEDED","due":"2026-11-22T04:00:00Z",\
			"start":"2026-11-22T04:00:00.021Z","durationMs":5120,"application":"billing","owner":"billing-1"}""";

	static final String TASK_FIELDS = """
			"id":"Billing.close-5f0c7c2e","name":"Billing.close","application":"billing",\
			"nextDue":"2026-11-23T04:00:00Z","overdue":false,"reported":true,"lastRun":""" + RUN + ",\"lastSuccess\":"
			+ RUN;

	static final String UNKNOWN = """
			{"type":"urn:roster:problem:not-found","title":"There is nothing at this path","status":404,\
			"detail":"No task has this id. Check the path: /swagger-ui.html describes this API."}""";

	private final ScheduledTasks tasks;

	@Operation(summary = "List scheduled tasks",
			description = "Each task has its last run, its last success, its failure and its next due time.")
	@ApiResponse(responseCode = "200", description = "The tasks, ordered by application and name.",
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = TaskList.class),
					examples = @ExampleObject("{\"tasks\":[{" + TASK_FIELDS + "}]}")))
	@SharedResponses.NotReadYet
	@GetMapping("/tasks")
	TaskList list(
			@Parameter(description = "Return only the tasks of this application.",
					example = "billing") @RequestParam(required = false) @Nullable String application,
			@Parameter(description = "Return only the tasks with this name or id.",
					example = "Billing.close") @RequestParam(required = false) @Nullable String name,
			@Parameter(description = "Whether each task has its last 20 runs.",
					schema = @Schema(type = "boolean")) @RequestParam(required = false) @Nullable String runs,
			@Parameter(
					description = "Whether to include reported and paused tasks that have no run, and so no lastRun.",
					schema = @Schema(type = "boolean")) @RequestParam(required = false) @Nullable String reported) {
		boolean withRuns = isTrue("runs", runs);
		boolean withReported = isTrue("reported", reported);
		return new TaskList(this.tasks.list((name == null || name.isEmpty()) ? null : name)
			.stream()
			.filter((task) -> withReported || task.lastRun() != null)
			.filter((task) -> application == null || application.isEmpty() || task.applications().contains(application))
			.map((task) -> withRuns ? task : task.withoutRuns())
			.toList());
	}

	private static boolean isTrue(String parameter, @Nullable String value) {
		if (value != null && !value.equals("true") && !value.equals("false")) {
			throw new InvalidRequestException(parameter,
					"%s is true or false, and not '%s'.".formatted(parameter, value));
		}
		return "true".equals(value);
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

	private static ResponseEntity<Object> unknownTask() {
		return LeaseResponses.of(LockProblem.NOT_FOUND.because("No task has this id."));
	}

	@Schema(description = "Scheduled tasks.")
	record TaskList(@Schema(description = "The tasks, ordered by application and name") List<Task> tasks) {
	}

}
