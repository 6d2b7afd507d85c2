package io.roster.command.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.grack.nanojson.JsonObject;
import io.roster.command.terminal.ProblemMessage;
import io.roster.command.terminal.Terminal;

/**
 * A finding as {@code roster status} prints it.
 *
 * @param level the level, as the server names it
 * @param message the sentences
 */
record Finding(String level, ProblemMessage message) {

	static final int CRITICAL = 2;

	/** The number of findings of one kind that are listed. */
	private static final int MAX_LISTED = 5;

	static Finding of(String level, String text) {
		return new Finding(level, new ProblemMessage(text, null));
	}

	/**
	 * Converts the server's list, and replaces the end of a long series of one kind with
	 * a count. Each service that is down stays, and so does a kind without a plural.
	 */
	static List<Finding> fold(List<JsonObject> listed) {
		Map<List<String>, List<JsonObject>> series = new LinkedHashMap<>();
		for (JsonObject each : listed) {
			series.computeIfAbsent(List.of(each.getString("level"), each.getString("kind")), (_) -> new ArrayList<>())
				.add(each);
		}
		List<Finding> findings = new ArrayList<>();
		series.forEach((key, all) -> {
			JsonObject first = all.getFirst();
			String plural = first.getString("plural");
			// The server lists only the first findings of some kinds.
			int total = argumentsOf(first).getInt("total", all.size());
			// A line that counts one further finding would be no shorter than the
			// finding.
			boolean isWhole = total <= MAX_LISTED + 1 || plural == null || key.get(1).equals("down");
			int shown = isWhole ? all.size() : Math.min(MAX_LISTED, all.size());
			all.subList(0, shown).forEach((each) -> findings.add(parse(each)));
			if (total > shown && plural != null) {
				String command = first.getString("command");
				String see = (command != null) ? "See: " + command : "See the console";
				findings.add(of(key.get(0), "%d more %s. %s".formatted(total - shown, plural, see)));
			}
		});
		return findings;
	}

	private static Finding parse(JsonObject json) {
		String local = json.getString("text");
		for (String argument : List.of("since", "lostAt")) {
			String time = argumentsOf(json).getString(argument);
			if (time != null) {
				local = local.replace(time, Terminal.formatTime(time));
			}
		}
		return new Finding(json.getString("level"), new ProblemMessage(local, json.getString("detail")));
	}

	private static JsonObject argumentsOf(JsonObject json) {
		return json.getObject("arguments", new JsonObject());
	}

	boolean isCritical() {
		return this.level.equals("CRITICAL");
	}

	/** Returns the exit code. Planned work gives 1, as a reminder to end it. */
	int exitCode() {
		if (isCritical()) {
			return CRITICAL;
		}
		return this.level.equals("NOTICE") ? 0 : 1;
	}

	/** Returns the text and the level, which is "WARNING" unless it is critical. */
	JsonObject json() {
		return JsonObject.builder()
			.value("level", isCritical() ? "CRITICAL" : "WARNING")
			.value("text", this.message.text())
			.done();
	}

}
