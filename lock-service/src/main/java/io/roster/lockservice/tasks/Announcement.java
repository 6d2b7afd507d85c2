package io.roster.lockservice.tasks;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.RunLease;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON with which a lease announces the run of a task. Any client can write it, so an
 * invalid text is ignored.
 *
 * @param run the id of the run
 * @param start when the client asked for the lease
 * @param announced whether the client will report a result. Only such a run can be lost
 * @param requestedBy who asked for the run, if it is not scheduled
 */
record Announcement(@Nullable String task, @Nullable String name, @Nullable String application, @Nullable String run,
		@Nullable String due, @Nullable String nextDue, @Nullable String nextDueBy, @Nullable String start,
		@Nullable String service, @Nullable String endpoint, @Nullable Boolean announced,
		@Nullable String requestedBy) {

	/** Returns the run of a lease that exists now. */
	static Optional<LeasedRun> current(RunLease lease, Instant now) {
		return parse(lease.announcement())
			.flatMap((announcement) -> announcement.toRun(lease, Run.Result.RUNNING, null, now)
				.map((run) -> new LeasedRun(run, lease, announcement.promisesResult())));
	}

	/** Returns the run of a lease that has ended now, if it had announced a result. */
	static Optional<StoredRun> lost(RunLease lease, boolean isForced, Instant now) {
		String reason = (isForced || lease.revoked()) ? Run.Reason.REVOKED.name() : null;
		return parse(lease.announcement()).filter(Announcement::promisesResult)
			.flatMap((announcement) -> announcement.toRun(lease, Run.Result.LOST, reason, now));
	}

	private boolean promisesResult() {
		return Boolean.TRUE.equals(this.announced);
	}

	static Optional<Announcement> parse(String text) {
		try {
			return Optional.ofNullable(JsonMapper.shared().readValue(text, Announcement.class));
		}
		catch (JacksonException _) {
			return Optional.empty();
		}
	}

	/**
	 * The start is the grant. A replica that was started later has not seen the grant, so
	 * the client's time counts if it is earlier.
	 */
	private Optional<StoredRun> toRun(RunLease lease, Run.Result result, @Nullable String reason, Instant now) {
		Instant seenHeld = now.minus(Objects.requireNonNullElse(lease.held(), Duration.ZERO));
		String requested = Objects.requireNonNullElseGet(this.start, seenHeld::toString);
		try {
			StoredRun checked = new RunReport(this.task, this.name, this.nextDue, this.nextDueBy, this.run, null,
					this.due, requested, null, this.application, lease.owner(), this.service, this.endpoint, null,
					reason, null, this.requestedBy)
				.check(result);
			Instant granted = checked.run().start().plus(lease.waited());
			return Optional.of(checked.startedAt(granted.isBefore(seenHeld) ? granted : seenHeld));
		}
		catch (InvalidLockRequestException _) {
			return Optional.empty();
		}
	}

}
