package io.roster.lockservice.tasks;

import java.time.Instant;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled task, as the HTTP API returns it.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(description = "A scheduled task. lastRun is its newest run, also a running or a skipped one. "
		+ "failure is its last failed or lost run, unless a success has followed.")
public record Task(@Schema(description = "The id of the task") String id,
		@Schema(description = "The class and method, or the name of ShedLock's lock") String name,
		@Schema(description = "The application of the newest run") @Nullable String application, Run lastRun,
		@Schema(description = "The start of the oldest run that still runs") @Nullable Instant runningSince,
		@Nullable Run lastSuccess, @Nullable Run failure,
		@Schema(description = "When the task is due next, if that is known") @Nullable Instant nextDue,
		@Schema(description = "Whether nextDue has passed by over a minute, without a run or a claim") boolean overdue,
		@Schema(description = "The last 20 runs, the newest first") @Nullable List<Run> runs) {

	/**
	 * Returns whether an application has one of the listed runs. Several applications can
	 * share a task.
	 * @param name the name of the application
	 * @return whether it has a run
	 */
	public boolean wasRunBy(String name) {
		return this.runs != null && this.runs.stream().anyMatch((run) -> name.equals(run.application()));
	}

	/**
	 * Returns this task without the list of its runs.
	 * @return the task
	 */
	public Task withoutRuns() {
		return new Task(this.id, this.name, this.application, this.lastRun, this.runningSince, this.lastSuccess,
				this.failure, this.nextDue, this.overdue, null);
	}

}
