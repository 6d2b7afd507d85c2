package io.roster.registry.console.locks;

import java.time.Duration;
import java.time.Instant;

import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.Finding.Level;
import io.roster.registry.shared.findings.PartReport;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Lists the scheduled tasks that have failed, are overdue, or still run when they are due
 * again.
 */
final class TaskFindings {

	/**
	 * A task with a short period often overlaps its next due time, and that is no fault.
	 */
	private static final Duration LONG_RUN = Duration.ofMinutes(1);

	private TaskFindings() {
	}

	static void add(PartReport report, JsonNode tasks, Instant now) {
		for (JsonNode task : tasks) {
			if (task.has("failure")) {
				report.add(failure(task, task.path("failure")));
			}
			if (task.path("overdue").asBoolean(false)) {
				report.add(finding("task-overdue", Level.NOTICE, task, time(task, "nextDue"),
						"was due at %s, and no instance has started it."));
			}
			if (hasOverrun(task, now)) {
				report.add(finding("task-long", Level.NOTICE, task, time(task, "runningSince"),
						"has been running since %s, and its next due time has passed."));
			}
		}
	}

	private static Finding failure(JsonNode task, JsonNode run) {
		boolean isLost = run.path("result").asString().equals("LOST");
		Instant start = time(run, "start");
		String instance = run.path("endpoint").asString(run.path("owner").asString("an unknown instance"));
		String exception = run.path("exception").asString(null);
		String predicate = isLost ? "has lost its lease in its run of %s." : "has failed in its run of %s.";
		String detail = (exception != null) ? exception + " on " + instance : "It ran on " + instance;
		return finding("task-failed", Level.WARNING, task, start, predicate).with("lost", isLost)
			.with("instance", instance)
			.with("exception", exception)
			.withDetail(detail + ".");
	}

	private static boolean hasOverrun(JsonNode task, Instant now) {
		Instant start = time(task, "runningSince");
		if (start == null || start.plus(LONG_RUN).isAfter(now)) {
			return false;
		}
		Instant nextDue = time(task, "nextDue");
		boolean hasSkipped = task.at("/lastRun/reason").asString("").equals("BUSY");
		return hasSkipped || (nextDue != null && nextDue.isBefore(now));
	}

	/**
	 * Creates a finding about a task.
	 * @param predicate the end of the sentence, with {@code %s} for the time
	 */
	private static Finding finding(String kind, Level level, JsonNode task, @Nullable Instant since, String predicate) {
		String name = task.path("name").asString();
		String application = task.path("application").asString(null);
		String title = (application != null) ? name + " of " + application : name;
		String text = "The task " + title + " " + predicate.formatted((since != null) ? since : "an unknown time");
		return Finding.of(kind, level, name, text)
			.with("id", task.path("id").asString())
			.with("application", application)
			.with("since", since);
	}

	private static @Nullable Instant time(JsonNode parent, String field) {
		return parent.hasNonNull(field) ? Instant.parse(parent.path(field).asString()) : null;
	}

}
