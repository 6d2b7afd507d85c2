package io.roster.command.tasks;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

import com.grack.nanojson.JsonObject;
import io.roster.command.terminal.Terminal;

/**
 * One run of a task, with the texts that describe it. The texts are not escaped, and are
 * empty for what is unknown.
 *
 * @param json the run, as the lock service sends it
 * @param now the server's time, up to which a running task has run
 */
public record ListedRun(JsonObject json, Instant now) {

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

	boolean isFailedOrLost() {
		return result().equals("failed") || result().equals("lost");
	}

	public String application() {
		return this.json.getString("application", "");
	}

	/** Returns the start if the duration is unknown. */
	public Instant end() {
		return Instant.parse(this.json.getString("start")).plusMillis(this.json.getLong("durationMs"));
	}

	/** Returns the due time, or who asked for a run that had none. */
	String due() {
		return requester().orElseGet(() -> Terminal.formatTime(this.json.getString("due")));
	}

	/** Returns a phrase such as "requested by ann". */
	Optional<String> requester() {
		return Optional.ofNullable(this.json.getString("requestedBy")).map((name) -> "requested by " + name);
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

	/** Returns the process, followed by its registered address if it has one. */
	public String instance() {
		String process = processOf(this.json.getString("owner", ""));
		String endpoint = this.json.getString("endpoint", "");
		if (process.isEmpty() || endpoint.isEmpty()) {
			return process + endpoint;
		}
		return "%s (%s)".formatted(process, endpoint);
	}

	/** Removes the call from an owner such as {@code billing@host:12/Billing.close#3}. */
	static String processOf(String owner) {
		return owner.replaceFirst("/[^/]*#\\d+$", "");
	}

	/** Returns the result with its cause, such as "failed: java.io.IOException". */
	public String outcome() {
		return detail().isEmpty() ? result() : result() + ": " + detail();
	}

	/** Returns the cause of a result other than a success. */
	private String detail() {
		if (this.json.isString("reason")) {
			return describe(this.json.getString("reason"));
		}
		return switch (result()) {
			case "failed" -> this.json.getString("exception", "");
			case "lost" -> "the lease ended without a result";
			case "ended" -> "ShedLock reports no result";
			default -> "";
		};
	}

	private String describe(String reason) {
		return switch (reason) {
			case "BUSY" -> "the lock was held by " + processOf(this.json.getString("holder", "another owner"));
			case "FAILED" -> "the request for the lock failed";
			case "LATE" -> "it was too late to start";
			case "STOPPED" -> "the task was cancelled, or the application stopped";
			case "PAUSED" -> "the task was paused";
			case "KEPT" -> "the keepAtLeast of an earlier run had not passed";
			case "ROLLED_BACK" -> "its transaction was rolled back";
			case "MAX_HOLD" -> "the method was still running after its maxHold";
			case "REVOKED" -> "an operator stopped the run or revoked its lease";
			default -> reason;
		};
	}

	/** Returns a phrase such as "failed 04:00:00 (java.io.IOException)". */
	String phrase() {
		String phrase = result() + (isRunning() ? " since " : " ") + start();
		return detail().isEmpty() ? phrase : "%s (%s)".formatted(phrase.strip(), detail());
	}

}
