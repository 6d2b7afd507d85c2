package io.roster.command.tasks;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Terminal;

/**
 * A task that the lock service knows, with the texts that describe it. The texts are not
 * escaped.
 *
 * @param json the task, as the lock service sends it
 * @param now the server's time
 */
public record RecordedTask(JsonObject json, Instant now) {

	public static final String PATH = "/lock-service/tasks";

	/** Puts failed tasks first, then missed and overdue ones, and then those that run. */
	public static final Comparator<RecordedTask> WORST_FIRST = Comparator
		.comparing((RecordedTask task) -> !task.json.has("failure"))
		.thenComparing((task) -> !task.json.has("missed"))
		.thenComparing((task) -> !task.isOverdue())
		.thenComparing((task) -> !task.isRunning());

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

	String path() {
		return PATH + Api.path("/%s", id());
	}

	public String name() {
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

	/** Returns the newest run. A task that an instance reports may not have one yet. */
	Optional<ListedRun> lastRun() {
		return run("lastRun");
	}

	/**
	 * Returns the last runs, the newest first, followed by the failure and the last
	 * success if those are older.
	 */
	List<ListedRun> runs() {
		Map<String, ListedRun> runsById = new LinkedHashMap<>();
		for (Object each : this.json.getArray("runs", new JsonArray())) {
			ListedRun run = new ListedRun((JsonObject) each, this.now);
			runsById.put(run.id(), run);
		}
		for (String field : List.of("failure", "lastSuccess")) {
			run(field).ifPresent((run) -> runsById.putIfAbsent(run.id(), run));
		}
		return List.copyOf(runsById.values());
	}

	/** Returns the failed and the lost runs. */
	public List<ListedRun> failures() {
		return runs().stream().filter(ListedRun::isFailedOrLost).toList();
	}

	boolean isRunning() {
		return this.json.has("runningSince");
	}

	/** Returns a phrase such as "since 04:00:00, by ann (the bank is offline)". */
	Optional<String> pause() {
		return Optional.ofNullable(this.json.getObject("pause"))
			.map((pause) -> "since %s, by %s (%s)".formatted(Terminal.formatTime(pause.getString("at")),
					pause.getString("by", "anonymous"), pause.getString("reason", "")));
	}

	/** Returns a phrase such as "no success since 04:00:00, because a run hangs". */
	Optional<String> missed() {
		return Optional.ofNullable(this.json.getObject("missed"))
			.map((missed) -> "no success since %s, because %s".formatted(Terminal.formatTime(missed.getString("since")),
					describeCause(missed.getString("cause", ""))));
	}

	private static String describeCause(String cause) {
		return switch (cause) {
			case "HANGING" -> "a run hangs";
			case "SKIPPED" -> "its runs are skipped";
			case "NOT_STARTED" -> "no instance starts it";
			default -> "of " + cause;
		};
	}

	private Optional<ListedRun> run(String field) {
		return Optional.ofNullable(this.json.getObject(field)).map((run) -> new ListedRun(run, this.now));
	}

	private boolean isOverdue() {
		return this.json.getBoolean("overdue");
	}

	String lastSuccess() {
		return run("lastSuccess").map(ListedRun::start).orElse("-");
	}

	String nextDue() {
		if (!this.json.has("nextDue")) {
			return "-";
		}
		return Terminal.formatTime(this.json.getString("nextDue")) + (isOverdue() ? ", overdue" : "");
	}

	/**
	 * Returns the last result and what it does not show: who requested the run, an
	 * earlier run that is still in progress, a failure that no success has followed, a
	 * missed occurrence, and a pause.
	 */
	String state() {
		return describe(ListedRun::result);
	}

	private String describe(Function<ListedRun, String> result) {
		List<String> parts = new ArrayList<>();
		parts.add(lastRun().map(result).orElse("no run yet"));
		lastRun().ifPresent((last) -> {
			last.requester().ifPresent(parts::add);
			if (isRunning() && !last.isRunning()) {
				parts.add("running since " + Terminal.formatTime(this.json.getString("runningSince")));
			}
			run("failure").filter((failure) -> !failure.id().equals(last.id()))
				.ifPresent((failure) -> parts.add(failure.result() + " " + failure.start()));
		});
		if (this.json.has("missed")) {
			parts.add("missed");
		}
		if (this.json.has("pause")) {
			parts.add("paused");
		}
		return String.join(", ", parts);
	}

	/** Returns a line such as "Shop.mail of shop: succeeded 04:00:00". */
	public String line() {
		return title() + ": " + describe(ListedRun::phrase);
	}

}
