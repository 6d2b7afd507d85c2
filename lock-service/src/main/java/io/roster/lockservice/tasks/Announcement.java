package io.roster.lockservice.tasks;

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
 */
record Announcement(@Nullable String task, @Nullable String name, @Nullable String application, @Nullable String run,
		@Nullable String due, @Nullable String nextDue, @Nullable String nextDueBy, @Nullable String start,
		@Nullable String service, @Nullable String endpoint, @Nullable Boolean announced) {

	/** Returns the run of a lease that is held now. */
	static Optional<TaskRun> running(RunLease lease, Instant now) {
		return parse(lease).flatMap((announcement) -> announcement.toRun(lease, Run.Result.RUNNING, now));
	}

	/** Returns the run of a lease that has ended now, if it had announced a result. */
	static Optional<TaskRun> lost(RunLease lease, Instant now) {
		return parse(lease).filter((announcement) -> Boolean.TRUE.equals(announcement.announced))
			.flatMap((announcement) -> announcement.toRun(lease, Run.Result.LOST, now));
	}

	private static Optional<Announcement> parse(RunLease lease) {
		try {
			return Optional.ofNullable(JsonMapper.shared().readValue(lease.announcement(), Announcement.class));
		}
		catch (JacksonException _) {
			return Optional.empty();
		}
	}

	/**
	 * The start is the grant. A replica that was started later has not seen the grant, so
	 * the client's time counts if it is earlier.
	 */
	private Optional<TaskRun> toRun(RunLease lease, Run.Result result, Instant now) {
		Instant seenHeld = now.minus(lease.held());
		String requested = Objects.requireNonNullElseGet(this.start, seenHeld::toString);
		try {
			TaskRun checked = new RunReport(this.task, this.name, this.nextDue, this.nextDueBy, this.run, null,
					this.due, requested, null, this.application, lease.owner(), this.service, this.endpoint, null, null,
					null)
				.check(result);
			Instant granted = checked.run().start().plus(lease.waited());
			return Optional.of(checked.startedAt(granted.isBefore(seenHeld) ? granted : seenHeld));
		}
		catch (InvalidLockRequestException _) {
			return Optional.empty();
		}
	}

}
