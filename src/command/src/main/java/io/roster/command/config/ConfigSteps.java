package io.roster.command.config;

import java.util.ArrayList;
import java.util.List;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Names;
import io.roster.command.terminal.Terminal;

/**
 * Describes the steps of an application. A step consists of the values that were written
 * in one transaction.
 */
final class ConfigSteps {

	private ConfigSteps() {
	}

	/**
	 * Prints a table with a line for each step, and the number of all steps if the list
	 * omits some.
	 */
	static void printTable(JsonObject found, Terminal terminal) {
		List<JsonObject> steps = Api.entries(found, "steps");
		List<List<String>> rows = new ArrayList<>(List.of(List.of("VERSION", "WHEN", "BY", "WHY", "KEYS")));
		for (JsonObject step : steps) {
			List<String> keys = Api.entries(step, "changes").stream().map(ConfigSteps::describeKey).toList();
			rows.add(List.of(step.getString("version"), Terminal.formatTime(step.getString("at")),
					step.getString("by", ""), describeReason(step), Names.abbreviated(keys)));
		}
		terminal.printTable(rows);
		if (found.getInt("total") > steps.size()) {
			terminal.print("The latest %d of %d steps.".formatted(steps.size(), found.getInt("total")));
		}
	}

	/**
	 * Returns a text such as "step 42 of 12:00:00, by ann (new prices)". Control
	 * characters are not escaped yet.
	 */
	static String describe(JsonObject step) {
		String text = "step %s of %s".formatted(step.getString("version"), Terminal.formatTime(step.getString("at")));
		if (step.isString("by")) {
			text += ", by " + step.getString("by");
		}
		if (step.isString("reason")) {
			text += " (" + describeReason(step) + ")";
		}
		return text;
	}

	/**
	 * Returns the reason of a step or a version, after the mark of an undo or a rollback.
	 */
	static String describeReason(JsonObject step) {
		String reason = step.getString("reason", "");
		JsonObject reversal = step.getObject("reversal");
		if (reversal == null) {
			return reason;
		}
		String mark = (isUndo(reversal) ? "Undo of step " : "Rollback to step ") + reversal.getString("step");
		if (reversal.isString("before")) {
			mark = "Rollback to before step " + reversal.getString("before");
		}
		return reason.equals(mark) ? mark : mark + ": " + reason;
	}

	/** Returns whether the mark of a step is that of an undo, and not of a rollback. */
	static boolean isUndo(JsonObject reversal) {
		return "UNDO".equals(reversal.getString("kind"));
	}

	private static String describeKey(JsonObject change) {
		String text = change.getString("key");
		if (change.isString("profile")) {
			text += " in " + change.getString("profile");
		}
		return change.getBoolean("deleted") ? text + " (deleted)" : text;
	}

}
