package io.roster.lockservice.tasks;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled task, as the HTTP API returns it.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(description = "A scheduled task. lastRun is its newest run, also a running or a skipped one, and is absent before the first run. "
		+ "failure is its last failed or lost run, unless a success has followed.")
public record Task(@Schema(description = "The id of the task") String id,
		@Schema(description = "The class and method, or the name of ShedLock's lock") String name,
		@Schema(description = "The application of the newest run") @Nullable String application, @Nullable Run lastRun,
		@Schema(description = "The start of the oldest run that still runs") @Nullable Instant runningSince,
		@Nullable Run lastSuccess, @Nullable Run failure,
		@Schema(description = "When the task is due next, if that is known") @Nullable Instant nextDue,
		@Schema(description = "Whether nextDue has passed by over a minute, and no run has started or waits for its lock") boolean overdue,
		@Schema(description = "Whether a running instance reports the task, so that it can be run on request") boolean reported,
		@Nullable Pause pause, @Nullable Missed missed,
		@Schema(description = "The last 20 runs, the newest first. Running runs and the failure are always among them") @Nullable List<Run> runs) {

	/**
	 * Returns the application of the task and those of the listed runs. Several
	 * applications can share a task.
	 * @return the names
	 */
	public Set<String> applications() {
		Set<String> names = new TreeSet<>();
		Stream<Run> listed = (this.runs != null) ? this.runs.stream() : Stream.empty();
		Stream.concat(Stream.ofNullable(this.application), listed.map(Run::application))
			.filter(Objects::nonNull)
			.forEach(names::add);
		return names;
	}

	/**
	 * Returns this task without the list of its runs.
	 * @return the task
	 */
	public Task withoutRuns() {
		return new Task(this.id, this.name, this.application, this.lastRun, this.runningSince, this.lastSuccess,
				this.failure, this.nextDue, this.overdue, this.reported, this.pause, this.missed, null);
	}

	/** The pause of a task. */
	@Schema(name = "TaskPause", description = "While a task is paused, its occurrences are skipped.")
	public record Pause(@Schema(description = "Who paused the task") String by,
			@Schema(description = "Why the task was paused") String reason,
			@Schema(description = "When the task was paused") Instant at) {
	}

	/** The finding that a task is not getting done. */
	@Schema(name = "TaskMissed",
			description = "An occurrence was missed, and nothing has succeeded for one period plus a minute.")
	public record Missed(@Schema(description = "The end of the last success, or when reporting began") Instant since,
			@Schema(description = "Why the task is not getting done") Cause cause) {

		/** Why a task is not getting done. */
		public enum Cause {

			HANGING, SKIPPED, NOT_STARTED

		}

	}

}
