package io.roster.lockservice.tasks;

import java.util.EnumSet;
import java.util.Set;

import io.roster.locks.InvalidLockRequestException;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import org.jspecify.annotations.Nullable;

/**
 * The unchecked fields of a run that has ended, from a client or from a znode.
 */
@Schema(name = "TaskRunReport", description = "A run that has ended. Texts are cut to 200 characters.")
public record RunReport(
		@Schema(description = "The id of the task: up to 200 letters, digits and ._~-",
				example = "Billing.close-5f0c7c2e", requiredMode = RequiredMode.REQUIRED) @Nullable String task,
		@Schema(description = "The name of the task", example = "Billing.close",
				requiredMode = RequiredMode.REQUIRED) @Nullable String name,
		@Schema(description = "When the task is due next", format = "date-time") @Nullable String nextDue,
		@Schema(description = "For a fixed rate, the end of the period in which the task is due next",
				format = "date-time") @Nullable String nextDueBy,
		@Schema(description = "The id of the run, a UUID", example = "9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12",
				requiredMode = RequiredMode.REQUIRED) @Nullable String id,
		@Schema(description = "ENDED means that the result is unknown", allowableValues = {
				"SUCCEEDED", "FAILED", "SKIPPED", "LOST", "ENDED" },
				requiredMode = RequiredMode.REQUIRED) @Nullable String result,
		@Schema(description = "When the run was due", format = "date-time") @Nullable String due,
		@Schema(description = "When the run began, or was skipped", format = "date-time",
				requiredMode = RequiredMode.REQUIRED) @Nullable String start,
		@Schema(description = "How long the run took") @Nullable Long durationMs,
		@Schema(description = "The name of the application", example = "billing") @Nullable String application,
		@Schema(description = "The owner of the run's lease", example = "billing-1") @Nullable String owner,
		@Schema(description = "The service of the instance", example = "billing") @Nullable String service,
		@Schema(description = "The host and port of the instance", example = "10.0.0.7:8080") @Nullable String endpoint,
		@Schema(description = "The class of the exception, without its message",
				example = "java.net.ConnectException") @Nullable String exception,
		@Schema(description = "Why the run was skipped, has failed or was lost",
				allowableValues = { "BUSY", "FAILED", "LATE", "STOPPED", "PAUSED", "KEPT", "ROLLED_BACK", "MAX_HOLD",
						"REVOKED" }) @Nullable String reason,
		@Schema(description = "Who held the lock when the run was skipped",
				example = "billing-2") @Nullable String holder,
		@Schema(description = "Who asked for the run, if it was not scheduled",
				example = "ann") @Nullable String requestedBy){

	private static final Set<Run.Result> ENDS = EnumSet.complementOf(EnumSet.of(Run.Result.RUNNING));

	/**
	 * Checks the fields, and cuts long texts.
	 * @throws InvalidLockRequestException if a field is missing or invalid
	 */
	StoredRun check() {
		return check(Fields.constant("result", Fields.required("result", this.result), ENDS));
	}

	/** Checks the fields like {@link #check()}, but uses the given result. */
	StoredRun check(Run.Result result) {
		String task = Fields.taskId(this.task);
		String id = Fields.uuid("id", this.id);
		var _ = Fields.optionalMillis("durationMs", this.durationMs);
		Run.Reason reason = (this.reason != null)
				? Fields.constant("reason", this.reason, EnumSet.allOf(Run.Reason.class)) : null;
		Run run = new Run(id, result, Fields.optionalTime("due", this.due),
				Fields.time("start", Fields.required("start", this.start)), this.durationMs,
				Fields.optionalText(this.application), Fields.optionalText(this.owner),
				Fields.optionalText(this.service), Fields.optionalText(this.endpoint),
				Fields.optionalText(this.exception), reason, Fields.optionalText(this.holder),
				Fields.optionalText(this.requestedBy));
		return new StoredRun(task, Fields.text(Fields.required("name", this.name)),
				Fields.optionalTime("nextDue", this.nextDue), Fields.optionalTime("nextDueBy", this.nextDueBy), run);
	}

}
