package io.roster.command.tasks;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Terminal;

/**
 * A task whose runs the lock service records, with the texts that describe it. The texts
 * are not escaped.
 *
 * @param json the task, as the lock service sends it
 * @param now the server's time
 */
public record RecordedTask(JsonObject json, Instant now) {

	public static final String PATH = "/lock-service/tasks";

	/** Puts failed tasks first, then overdue ones, and then those that run. */
	public static final Comparator<RecordedTask> WORST_FIRST = Comparator
		.comparing((RecordedTask task) -> !task.json.has("failure"))
		.thenComparing((task) -> !task.isOverdue())
		.thenComparing((task) -> !task.json.has("runningSince"));

	/** Returns the tasks of a response, or fails if the server has refused the call. */
	public static List<RecordedTask> listOf(Api.Response response) {
		return Api.entries(response.requireSuccess(), "tasks")
			.stream()
			.map((task) -> new RecordedTask(task, response.serverTime()))
			.toList();
	}

	String id() {
		return this.json.getString("id");
	}

	String name() {
		return this.json.getString("name");
	}

	/**
	 * Returns the names of the task's claims, if it is shared or its application's own.
	 */
	public Stream<String> claimNames() {
		return Stream.of(name(), URLEncoder.encode(application(), StandardCharsets.UTF_8) + ":" + name());
	}

	String application() {
		return this.json.getString("application", "");
	}

	/** Returns the name and the application, such as "Shop.mail of shop". */
	String title() {
		return application().isEmpty() ? name() : name() + " of " + application();
	}

	TaskRun lastRun() {
		return new TaskRun(this.json.getObject("lastRun"), this.now);
	}

	List<TaskRun> runs() {
		return Api.entries(this.json, "runs").stream().map((run) -> new TaskRun(run, this.now)).toList();
	}

	private Optional<TaskRun> run(String field) {
		return Optional.ofNullable(this.json.getObject(field)).map((run) -> new TaskRun(run, this.now));
	}

	private boolean isOverdue() {
		return this.json.getBoolean("overdue");
	}

	String lastSuccess() {
		return run("lastSuccess").map(TaskRun::start).orElse("-");
	}

	String nextDue() {
		if (!this.json.has("nextDue")) {
			return "-";
		}
		return Terminal.formatTime(this.json.getString("nextDue")) + (isOverdue() ? ", overdue" : "");
	}

	/**
	 * Returns what the last run hides: an earlier run that still goes on, and a failure
	 * that no success has followed. Each part begins with a comma.
	 */
	String earlierRuns() {
		String text = "";
		if (this.json.has("runningSince") && !lastRun().isRunning()) {
			text += ", running since " + Terminal.formatTime(this.json.getString("runningSince"));
		}
		return text + run("failure").filter((failure) -> !failure.id().equals(lastRun().id()))
			.map((failure) -> ", %s %s".formatted(failure.result(), failure.start()).stripTrailing())
			.orElse("");
	}

	/** Returns a line such as "Shop.mail of shop: succeeded 04:00:00". */
	public String line() {
		return title() + ": " + lastRun().phrase() + earlierRuns();
	}

}
