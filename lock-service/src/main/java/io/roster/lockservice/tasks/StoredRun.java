package io.roster.lockservice.tasks;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

import io.roster.locks.InvalidLockRequestException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A run together with what it says about its task. This is the content of one znode.
 *
 * @param task the id of the task
 * @param name the name of the task
 * @param nextDue the next due time of the task, as the run's instance knew it
 * @param nextDueBy for a fixed rate, the end of the period of {@code nextDue}. Another
 * instance, or the same one after a restart, may run the task as late as that
 * @param run the run
 */
record StoredRun(String task, String name, @Nullable Instant nextDue, @Nullable Instant nextDueBy, Run run) {

	/** By default, Jackson ignores the fields that a later version adds. */
	private static final JsonMapper JSON = JsonMapper.shared();

	private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

	/**
	 * Parses the data of a znode, whose path has the ids of the task and the run.
	 * @return the run, or empty if the data is none
	 */
	static Optional<StoredRun> parse(String task, String id, byte @Nullable [] data) {
		try {
			if (data != null && JSON.readTree(data) instanceof ObjectNode fields) {
				return Optional.of(JSON.treeToValue(fields.put("task", task).put("id", id), RunReport.class).check());
			}
			return Optional.empty();
		}
		catch (JacksonException | InvalidLockRequestException _) {
			return Optional.empty();
		}
	}

	byte[] bytes() {
		ObjectNode fields = JSON.createObjectNode().put("name", this.name);
		fields.setAll(JSON.<ObjectNode>valueToTree(this.run)).remove("id");
		if (this.nextDue != null) {
			fields.put("nextDue", this.nextDue.toString());
		}
		if (this.nextDueBy != null) {
			fields.put("nextDueBy", this.nextDueBy.toString());
		}
		return JSON.writeValueAsBytes(fields);
	}

	/**
	 * Moves a start in the future to the present. Otherwise the run of an instance with a
	 * wrong clock would stay the newest, and its success would hide later failures.
	 */
	StoredRun notAfter(Instant now) {
		return this.run.start().isAfter(now.plus(CLOCK_TOLERANCE)) ? startedAt(now) : this;
	}

	StoredRun startedAt(Instant time) {
		return new StoredRun(this.task, this.name, this.nextDue, this.nextDueBy,
				this.run.startedAt(time.truncatedTo(ChronoUnit.MILLIS)));
	}

	/**
	 * Returns whether this run replaces a stored one with the same id. Only a loss is
	 * replaced, by a report that knows the end of the run.
	 */
	boolean replaces(StoredRun stored) {
		if (stored.run.result() != Run.Result.LOST) {
			return false;
		}
		return this.run.result() != Run.Result.LOST
				|| (stored.run.durationMs() == null && this.run.durationMs() != null);
	}

}
