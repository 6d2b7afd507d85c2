package io.roster.command.config;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

import com.grack.nanojson.JsonObject;
import io.roster.command.terminal.Terminal;

/**
 * Prints the applications, or the properties of one, for people.
 */
public final class ConfigTables {

	private ConfigTables() {
	}

	public static void printApplications(JsonObject found, Terminal terminal) {
		List<List<String>> rows = new ArrayList<>(List.of(List.of("APPLICATION", "PROPERTIES")));
		ValueUsage.objects(found, "applications")
			.forEach((one) -> rows.add(List.of(one.getString("name"), String.valueOf(one.getInt("properties")))));
		terminal.printTable(rows);
	}

	/** The deleted properties of which instances keep the old value. */
	public static List<String> kept(JsonObject application) {
		JsonObject deleted = application.getObject("deleted", new JsonObject());
		return deleted.keySet().stream().sorted().filter((key) -> {
			ValueUsage usage = new ValueUsage(deleted.getObject(key));
			return usage.has(ValueUsage.REFUSED) || usage.has("RESTART");
		}).toList();
	}

	/** Below the table stands who does not use a value, and why. */
	public static void printProperties(JsonObject application, Terminal terminal) {
		List<List<String>> rows = new ArrayList<>(List.of(List.of("PROPERTY", "VALUE", "SINCE", "BY", "USE")));
		Set<String> details = new LinkedHashSet<>();
		new TreeMap<>(application.getObject("properties")).forEach((key, value) -> {
			JsonObject property = (JsonObject) value;
			String use = property.has("usage") ? use(key, property.getObject("usage"), details)
					: property.has("refused") ? "refused by the application" : "";
			rows.add(List.of(key, property.getString("value"), Terminal.time(property.getString("at")),
					property.getString("by", ""), use));
		});
		for (String key : kept(application)) {
			rows.add(List.of(key, "(deleted)", "", "",
					"deletion " + use(key, application.getObject("deleted").getObject(key), details)));
		}
		terminal.printTable(rows);
		details.forEach((line) -> terminal.print(terminal.warn(Terminal.shown(line))));
	}

	private static String use(String key, JsonObject json, Set<String> details) {
		ValueUsage usage = new ValueUsage(json);
		usage.warnings().forEach((warning) -> details.add("! " + warning));
		// Instances that do not report would be named for each property.
		usage.details(false)
			.stream()
			.filter((line) -> !line.startsWith(ValueUsage.UNKNOWN_WORDS))
			.forEach((line) -> details.add("! " + key + ": " + line));
		return usage.summary();
	}

}
