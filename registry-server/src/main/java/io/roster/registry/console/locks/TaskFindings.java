package io.roster.registry.console.locks;

import java.time.Duration;
import java.time.Instant;

import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.PartReport;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Lists the scheduled tasks that have failed, are not getting done or are paused. A task
 * that is merely overdue, or still runs when it is due again, is only a notice.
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
			if (task.has("pause")) {
				report.add(pause(task, task.path("pause")));
			}
			else {
				addFaults(report, task, now);
			}
		}
	}

	private static void addFaults(PartReport report, JsonNode task, Instant now) {
		if (task.has("failure")) {
			report.add(failure(task, task.path("failure")));
		}
		if (task.has("missed")) {
			report.add(miss(task, task.path("missed")));
		}
		else if (task.path("overdue").asBoolean(false)) {
			report.add(finding(Kind.TASK_OVERDUE, task, time(task, "nextDue"),
					"was due at %s, and no instance has started it."));
		}
		else if (hasOverrun(task, now)) {
			report.add(finding(Kind.TASK_LONG, task, time(task, "runningSince"),
					"has been running since %s, and its next due time has passed."));
		}
	}

	private static Finding pause(JsonNode task, JsonNode pause) {
		String by = pause.path("by").asString("anonymous");
		String reason = pause.path("reason").asString("");
		return finding(Kind.TASK_PAUSED, task, time(pause, "at"), "has been paused since %s.").with("by", by)
			.with("reason", reason)
			.withDetail("Paused by %s: %s".formatted(by, reason));
	}

	private static Finding failure(JsonNode task, JsonNode run) {
		boolean isLost = run.path("result").asString().equals("LOST");
		String reason = run.path("reason").asString("");
		String instance = instanceOf(run);
		String exception = run.path("exception").asString(null);
		String predicate = switch (reason) {
			case "MAX_HOLD" -> "has exceeded its maxHold in its run of %s.";
			case "REVOKED" -> "was stopped by an operator in its run of %s.";
			case "ROLLED_BACK" -> "has rolled back its transaction in its run of %s.";
			default -> isLost ? "has lost its lease in its run of %s." : "has failed in its run of %s.";
		};
		String detail = (exception != null) ? exception + " on " + instance + "." : "It ran on " + instance + ".";
		if (reason.equals("MAX_HOLD") || reason.equals("REVOKED")) {
			detail += " The method was not interrupted, so its work may continue without the lock.";
		}
		return finding(Kind.TASK_FAILED, task, time(run, "start"), predicate).with("lost", isLost)
			.with("reason", run.path("reason").asString(null))
			.with("instance", instance)
			.with("exception", exception)
			.withDetail(detail);
	}

	private static Finding miss(JsonNode task, JsonNode missed) {
		String cause = missed.path("cause").asString("");
		Instant since = time(missed, "since");
		Finding finding = switch (cause) {
			case "HANGING" -> hang(task);
			case "SKIPPED" -> skip(task, since);
			default -> finding(Kind.TASK_MISSED, task, since, "has had no successful run since %s.")
				.withDetail("No instance has started it. Another task may be blocking the scheduler's thread.");
		};
		return finding.with("cause", cause);
	}

	private static Finding hang(JsonNode task) {
		JsonNode lastRun = task.path("lastRun");
		// Behind a hanging run, the last run is a skip that names the lock's holder.
		boolean isRunning = lastRun.path("result").asString("").equals("RUNNING");
		String instance = isRunning ? instanceOf(lastRun) : processOf(lastRun.path("holder"));
		String place = (instance != null) ? "It runs on " + instance + ". " : "";
		String remedy = "If it hangs, free its lock: roster tasks stop " + task.path("id").asString();
		return finding(Kind.TASK_MISSED, task, time(task, "runningSince"),
				"has been running since %s, and is blocking its later runs.")
			.with("instance", instance)
			.withDetail(place + remedy);
	}

	private static Finding skip(JsonNode task, @Nullable Instant since) {
		String reason = task.at("/lastRun/reason").asString("");
		String holder = processOf(task.at("/lastRun/holder"));
		String why = switch (reason) {
			case "BUSY" -> ": the lock was held by " + ((holder != null) ? holder : "another owner");
			case "FAILED" -> ": the request for the lock failed";
			case "LATE" -> ": it was too late to start";
			case "STOPPED" -> ": the task was cancelled, or the application stopped";
			default -> "";
		};
		return finding(Kind.TASK_MISSED, task, since, "has had no successful run since %s.")
			.with("reason", why.isEmpty() ? null : reason)
			.with("holder", holder)
			.withDetail("It was skipped" + why + ".");
	}

	/** Names the process as a lock's holder does, and then its registered address. */
	private static String instanceOf(JsonNode run) {
		String process = processOf(run.path("owner"));
		String endpoint = run.path("endpoint").asString(null);
		if (process == null) {
			return (endpoint != null) ? endpoint : "an unknown instance";
		}
		return (endpoint != null) ? process + " (" + endpoint + ")" : process;
	}

	/** Removes the call from an owner such as {@code billing@host:12/Billing.close#3}. */
	private static @Nullable String processOf(JsonNode owner) {
		return owner.isString() ? owner.asString().replaceFirst("/[^/]*#\\d+$", "") : null;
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
	private static Finding finding(Kind kind, JsonNode task, @Nullable Instant since, String predicate) {
		String name = task.path("name").asString();
		String application = task.path("application").asString(null);
		String title = (application != null) ? name + " of " + application : name;
		String text = "The task " + title + " " + predicate.formatted((since != null) ? since : "an unknown time");
		return Finding.of(kind, name, text)
			.with("id", task.path("id").asString())
			.with("application", application)
			.with("since", since);
	}

	private static @Nullable Instant time(JsonNode parent, String field) {
		return parent.hasNonNull(field) ? Instant.parse(parent.path(field).asString()) : null;
	}

}
