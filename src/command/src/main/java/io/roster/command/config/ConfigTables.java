package io.roster.command.config;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import com.grack.nanojson.JsonObject;
import io.roster.command.terminal.Terminal;

/**
 * Prints the list of applications, or the properties of one application, as a table.
 */
public final class ConfigTables {

	private ConfigTables() {
	}

	/**
	 * Prints a table with the name and the number of properties of each application.
	 */
	public static void printApplications(JsonObject found, Terminal terminal) {
		List<List<String>> rows = new ArrayList<>(List.of(List.of("APPLICATION", "PROPERTIES")));
		for (JsonObject application : ValueUsage.objects(found, "applications")) {
			rows.add(List.of(application.getString("name"), String.valueOf(application.getInt("properties"))));
		}
		terminal.printTable(rows);
	}

	/**
	 * Returns the sorted keys of the deleted properties whose old value is still in use,
	 * because an instance has rejected the deletion or needs a restart.
	 */
	public static List<String> deletedKeysStillInUse(JsonObject application) {
		JsonObject deleted = application.getObject("deleted", new JsonObject());
		return deleted.keySet().stream().sorted().filter((key) -> {
			ValueUsage usage = new ValueUsage(deleted.getObject(key));
			return usage.hasState(ValueUsage.REFUSED) || usage.hasState("RESTART");
		}).toList();
	}

	/**
	 * Prints a table with the value, time, author and usage of an application's
	 * properties, sorted by key, and with deleted properties that are still in use.
	 * Warnings and the instances that do not use a value follow, with their reasons.
	 */
	public static void printProperties(JsonObject application, Terminal terminal) {
		List<List<String>> rows = new ArrayList<>(List.of(List.of("PROPERTY", "VALUE", "SINCE", "BY", "USE")));
		Set<String> details = new LinkedHashSet<>();
		for (Map.Entry<String, Object> entry : new TreeMap<>(application.getObject("properties")).entrySet()) {
			String key = entry.getKey();
			JsonObject property = (JsonObject) entry.getValue();
			String usage = summarizeUsage(key, property.getObject("usage"), details);
			rows.add(List.of(key, property.getString("value"), Terminal.formatTime(property.getString("at")),
					property.getString("by", ""), usage));
		}
		for (String key : deletedKeysStillInUse(application)) {
			rows.add(List.of(key, "(deleted)", "", "",
					"deletion " + summarizeUsage(key, application.getObject("deleted").getObject(key), details)));
		}
		terminal.printTable(rows);
		details.forEach((line) -> terminal.print(terminal.yellow(Terminal.escape(line))));
	}

	private static String summarizeUsage(String key, JsonObject json, Set<String> details) {
		ValueUsage usage = new ValueUsage(json);
		usage.warnings().forEach((warning) -> details.add("! " + warning));
		// Skip instances that do not report their usage, because they would be listed for
		// every property.
		for (String line : usage.details(false)) {
			if (!line.startsWith(ValueUsage.UNKNOWN_LABEL)) {
				details.add("! " + key + ": " + line);
			}
		}
		return usage.summary();
	}

}
