package io.roster.lockservice.tasks;

import java.time.Instant;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * One run of a scheduled task, as the HTTP API returns it.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(name = "TaskRun", description = "One run of a scheduled task.")
public record Run(@Schema(description = "The id of the run, a UUID") String id,
		@Schema(description = "ENDED means that the result is unknown, as with ShedLock") Result result,
		@Schema(description = "When the run was due") @Nullable Instant due,
		@Schema(description = "When the run began, or was skipped") Instant start,
		@Schema(description = "How long the run took, if its end is known") @Nullable Long durationMs,
		@Schema(description = "The name of the application") @Nullable String application,
		@Schema(description = "The owner of the run's lease") @Nullable String owner,
		@Schema(description = "The service of the instance, if it is registered") @Nullable String service,
		@Schema(description = "The host and port of the instance, if it is registered") @Nullable String endpoint,
		@Schema(description = "The class of the exception") @Nullable String exception,
		@Schema(description = "Why the run was skipped, has failed or was lost") @Nullable Reason reason,
		@Schema(description = "Who held the lock when the run was skipped") @Nullable String holder,
		@Schema(description = "Who asked for the run, if it was not scheduled") @Nullable String requestedBy) {

	/** Returns the start if the duration is unknown. */
	Instant end() {
		return (this.durationMs != null) ? this.start.plusMillis(this.durationMs) : this.start;
	}

	Run startedAt(Instant time) {
		return new Run(this.id, this.result, this.due, time, this.durationMs, this.application, this.owner,
				this.service, this.endpoint, this.exception, this.reason, this.holder, this.requestedBy);
	}

	/** The result of a run. */
	public enum Result {

		RUNNING, SUCCEEDED, FAILED, SKIPPED, LOST, ENDED

	}

	/** The reason why a run was skipped, has failed or was lost. */
	public enum Reason {

		BUSY, FAILED, LATE, STOPPED, PAUSED, KEPT, ROLLED_BACK, MAX_HOLD, REVOKED

	}

}
