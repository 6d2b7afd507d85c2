package io.roster.lockservice.tasks;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import org.jspecify.annotations.Nullable;

/**
 * The unchecked fields with which an instance reports its tasks and asks for work.
 */
@Schema(description = "The scheduled tasks of one instance. Texts are cut to 200 characters.")
public record TaskPoll(
		@Schema(description = "The id of the instance, a UUID", example = "5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11",
				requiredMode = RequiredMode.REQUIRED) @Nullable String instance,
		@Schema(description = "The name of the process", example = "billing@host:12") @Nullable String owner,
		@Schema(description = "The name of the application", example = "billing") @Nullable String application,
		@Schema(description = "Whether the instance stands by. Its tasks then do not count") @Nullable Boolean standingBy,
		@Schema(description = "At most 100 tasks",
				requiredMode = RequiredMode.REQUIRED) @Nullable List<@Nullable Entry> tasks) {

	/** Checks the fields, and returns the tasks that count as reported. */
	List<TaskReport> check() {
		List<TaskReport> reports = Fields.<Entry, TaskReport>list("tasks", this.tasks,
				(task) -> task.check(Fields.optionalText(this.application)));
		return Boolean.TRUE.equals(this.standingBy) ? List.of() : reports;
	}

	/** One task of the instance. */
	@Schema(name = "PolledTask", description = "A task, with its due times since the instance scheduled it.")
	public record Entry(
			@Schema(description = "The id of the task", example = "Billing.close-5f0c7c2e",
					requiredMode = RequiredMode.REQUIRED) @Nullable String task,
			@Schema(description = "The name of the task", example = "Billing.close",
					requiredMode = RequiredMode.REQUIRED) @Nullable String name,
			@Schema(description = "A text that changes only with the schedule", example = "0 0 4 * * * UTC",
					requiredMode = RequiredMode.REQUIRED) @Nullable String schedule,
			@Schema(description = "The due time before lastDue", format = "date-time") @Nullable String missedDue,
			@Schema(description = "The newest due time that has passed", format = "date-time") @Nullable String lastDue,
			@Schema(description = "The next due time", format = "date-time") @Nullable String nextDue,
			@Schema(description = "The gap before lastDue, or else the gap after it") @Nullable Long periodMs,
			@Schema(description = "The delay of a fixedDelay task") @Nullable Long delayMs,
			@Schema(description = "The maxHold of the task, if it has one") @Nullable Long maxHoldMs) {

		private TaskReport check(@Nullable String application) {
			var _ = Fields.optionalTime("lastDue", this.lastDue);
			return new TaskReport(Fields.taskId(this.task), Fields.text(Fields.required("name", this.name)),
					application, Fields.text(Fields.required("schedule", this.schedule)),
					Fields.optionalTime("missedDue", this.missedDue), Fields.optionalTime("nextDue", this.nextDue),
					Fields.optionalMillis("periodMs", this.periodMs), Fields.optionalMillis("delayMs", this.delayMs),
					Fields.optionalMillis("maxHoldMs", this.maxHoldMs));
		}

	}

}
