package io.roster.command.tasks;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

import com.grack.nanojson.JsonObject;
import io.roster.command.terminal.Terminal;

/**
 * One run of a task, with the texts that describe it. The texts are not escaped, and are
 * empty for what is unknown.
 *
 * @param json the run, as the lock service sends it
 * @param now the server's time, up to which a running task has run
 */
record TaskRun(JsonObject json, Instant now) {

	String id() {
		return this.json.getString("id");
	}

	/** Returns the result in lower case, such as "failed". */
	String result() {
		return this.json.getString("result").toLowerCase(Locale.ROOT);
	}

	boolean isRunning() {
		return result().equals("running");
	}

	String due() {
		return Terminal.formatTime(this.json.getString("due"));
	}

	String start() {
		return Terminal.formatTime(this.json.getString("start"));
	}

	String duration() {
		if (isRunning() && this.json.has("start")) {
			return Terminal.formatDuration(Duration.between(Instant.parse(this.json.getString("start")), this.now));
		}
		if (!this.json.has("durationMs")) {
			return "";
		}
		Duration duration = Duration.ofMillis(this.json.getLong("durationMs"));
		return (duration.toSeconds() > 0) ? Terminal.formatDuration(duration) : duration.toMillis() + "ms";
	}

	/** Returns the address under which the instance is registered, or else its owner. */
	String instance() {
		return this.json.getString("endpoint", this.json.getString("owner", ""));
	}

	/** Returns the cause of a result other than a success. */
	String detail() {
		return switch (result()) {
			case "failed" -> this.json.getString("exception", "");
			case "lost" -> "the lease ended without a result";
			case "ended" -> "ShedLock reports no result";
			case "skipped" -> skipReason();
			default -> "";
		};
	}

	private String skipReason() {
		String reason = this.json.getString("reason", "");
		return switch (reason) {
			case "BUSY" -> "the lock was held by " + this.json.getString("holder", "another owner");
			case "FAILED" -> "the request for the lock failed";
			case "LATE" -> "it was too late to start";
			case "STOPPED" -> "the task was cancelled, or the application stopped";
			default -> reason;
		};
	}

	/** Returns a phrase such as "failed 04:00:00 (java.io.IOException)". */
	String phrase() {
		String phrase = result() + (isRunning() ? " since " : " ") + start();
		return detail().isEmpty() ? phrase : "%s (%s)".formatted(phrase.strip(), detail());
	}

}
