package io.roster.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.grack.nanojson.JsonObject;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Reads and changes the configuration of applications.
 */
@Command(name = "config", synopsisSubcommandLabel = "COMMAND",
		description = "Show and change the configuration of applications. 'application' stands for all of them.")
final class ConfigCommand {

	private static final String APPLICATION = "The name of the application. With a profile: bikesvc,dev.";

	private static final String KEY = "The name of the property.";

	private static final String WHY = "The reason, for the console and the change log.";

	private static final int NOT_FOUND = 404;

	private final Roster roster;

	ConfigCommand(Roster roster) {
		this.roster = roster;
	}

	@Command(description = "Show the applications, the properties of one, or the value of one property.")
	int get(@Parameters(arity = "0..1", paramLabel = "APPLICATION",
			description = APPLICATION) @Nullable String application,
			@Parameters(arity = "0..1", paramLabel = "KEY", description = KEY) @Nullable String key) {
		Api.Answer answer = api().read((application != null) ? Api.path("/config/%s", application) : "/config");
		JsonObject found = answer.require();
		if (application != null && key != null) {
			JsonObject property = found.getObject("properties").getObject(key);
			if (property == null) {
				answer.requireCurrent();
				throw new Failure(Failure.REFUSED, "%s has no property %s in Roster".formatted(application, key));
			}
			print(property, property.getString("value"));
			return this.roster.exitCodeAfter(found, false);
		}
		if (this.roster.json) {
			this.roster.terminal.printJson(found);
		}
		else if (application != null && found.getObject("properties").isEmpty()) {
			answer.requireCurrent();
			throw new Failure(Failure.REFUSED, application + " has no properties in Roster. See: roster config get");
		}
		else {
			List<List<String>> rows = new ArrayList<>();
			if (application != null) {
				rows.add(List.of("PROPERTY", "VALUE", "SINCE", "BY"));
				new TreeMap<>(found.getObject("properties"))
					.forEach((name, value) -> rows.add(row(name, (JsonObject) value)));
			}
			else {
				rows.add(List.of("APPLICATION", "PROPERTIES"));
				found.getArray("applications")
					.stream()
					.map(JsonObject.class::cast)
					.forEach((one) -> rows
						.add(List.of(one.getString("name"), String.valueOf(one.getInt("properties")))));
			}
			this.roster.terminal.printTable(rows);
		}
		return this.roster.exitCodeAfter(found, this.roster.json);
	}

	private static List<String> row(String name, JsonObject value) {
		String refused = value.has("refused") ? " (refused by the application)" : "";
		return List.of(name, value.getString("value") + refused, Terminal.time(value.getString("at")),
				value.getString("by", ""));
	}

	@Command(description = "Write a property. Running applications get the value at once.")
	int set(@Parameters(paramLabel = "APPLICATION", description = APPLICATION) String application,
			@Parameters(paramLabel = "KEY", description = KEY) String key,
			@Parameters(paramLabel = "VALUE",
					description = "The new value. If it begins with -, put -- before the application.") String value,
			@Option(names = "--why", paramLabel = "REASON", description = WHY) @Nullable String why,
			@Option(names = "--dry-run", description = "Only show the change.") boolean dryRun) {
		return write(api(), application, key, value, why, dryRun);
	}

	@Command(description = "Delete a property. Applications return to the value of their own configuration.")
	int unset(@Parameters(paramLabel = "APPLICATION", description = APPLICATION) String application,
			@Parameters(paramLabel = "KEY", description = KEY) String key,
			@Option(names = "--why", paramLabel = "REASON", description = WHY) @Nullable String why,
			@Option(names = "--dry-run", description = "Only show the change.") boolean dryRun) {
		return write(api(), application, key, null, why, dryRun);
	}

	@Command(description = "Show the old values of a property, the latest first.")
	int history(@Parameters(paramLabel = "APPLICATION", description = APPLICATION) String application,
			@Parameters(paramLabel = "KEY", description = KEY) String key) {
		JsonObject found = versions(api(), application, key).require();
		if (this.roster.json) {
			this.roster.terminal.printJson(found);
			return this.roster.exitCodeAfter(found, true);
		}
		List<List<String>> rows = new ArrayList<>(List.of(List.of("VERSION", "VALUE", "SINCE", "BY", "WHY")));
		found.getArray("versions")
			.stream()
			.map(JsonObject.class::cast)
			.forEach((one) -> rows
				.add(List.of(one.getString("version"), Objects.requireNonNullElse(one.getString("value"), "(deleted)"),
						Terminal.time(one.getString("at")), one.getString("by", ""), one.getString("reason", ""))));
		this.roster.terminal.printTable(rows);
		return this.roster.exitCodeAfter(found, false);
	}

	@Command(description = "Write an old value of a property again.")
	int revert(@Parameters(paramLabel = "APPLICATION", description = APPLICATION) String application,
			@Parameters(paramLabel = "KEY", description = KEY) String key,
			@Parameters(arity = "0..1", paramLabel = "VERSION",
					description = "The version, as 'roster config history' shows it. By default the one before.") @Nullable String version,
			@Option(names = "--why", paramLabel = "REASON", description = WHY) @Nullable String why,
			@Option(names = "--dry-run", description = "Only show the change.") boolean dryRun) {
		Api api = api();
		List<JsonObject> versions = versions(api, application, key).requireCurrent()
			.getArray("versions")
			.stream()
			.map(JsonObject.class::cast)
			.toList();
		JsonObject wanted = versions.stream()
			.skip((version != null) ? 0 : 1)
			.filter((one) -> version == null || one.getString("version").equals(version))
			.findFirst()
			.orElseThrow(() -> new Failure(Failure.REFUSED,
					"there is no such version. See: roster config history %s %s".formatted(application, key)));
		return write(api, application, key, wanted.getString("value"),
				(why != null) ? why : "back to version " + wanted.getString("version"), dryRun);
	}

	private Api api() {
		return this.roster.server.api();
	}

	private static Api.Answer versions(Api api, String application, String key) {
		// A 404 does not say whether it is stale, so another answer chooses the server.
		Api.Answer properties = api.read(Api.path("/config/%s", application));
		Api.Answer versions = api.read(Api.path("/config/%s/%s/versions", application, key));
		if (versions.status() == NOT_FOUND) {
			properties.requireCurrent();
		}
		return versions;
	}

	/** Shows the change, and writes only if nobody else has written since. */
	private int write(Api api, String application, String key, @Nullable String value, @Nullable String why,
			boolean dryRun) {
		JsonObject now = api.get(Api.path("/config/%s", application)).getObject("properties").getObject(key);
		String before = (now != null) ? now.getString("value") : null;
		if (Objects.equals(before, value)) {
			print(new JsonObject(), "%s of %s %s already.".formatted(key, application,
					(value != null) ? "has this value" : "does not exist"));
			return 0;
		}
		if (!this.roster.json) {
			diff("- ", key, before);
			diff("+ ", key, value);
		}
		if (dryRun) {
			if (this.roster.json) {
				JsonObject change = new JsonObject();
				change.put("before", before);
				change.put("after", value);
				this.roster.terminal.printJson(change);
			}
			return 0;
		}
		String path = Api.path("/config/%s/%s", application, key);
		Map<String, String> onlyIf = (now != null) ? Map.of("If-Match", "\"" + now.getString("version") + "\"")
				: Map.of("If-None-Match", "*");
		Map<String, String> body = new HashMap<>();
		if (value != null) {
			body.put("value", value);
		}
		if (why != null) {
			body.put("reason", why);
		}
		Api.Answer answer = (value != null) ? api.call("PUT", path, body, onlyIf)
				: api.call("DELETE", path + ((why != null) ? Api.path("?reason=%s", why) : ""), null, onlyIf);
		print(answer.require(), "Written.");
		return 0;
	}

	private void diff(String sign, String key, @Nullable String value) {
		if (value != null) {
			Stream.of(value.split("\\R", -1))
				.map((line) -> sign + key + "=" + Terminal.shown(line))
				.forEach((line) -> this.roster.terminal
					.print(sign.startsWith("-") ? this.roster.terminal.bad(line) : this.roster.terminal.good(line)));
		}
	}

	private void print(JsonObject json, String text) {
		if (this.roster.json) {
			this.roster.terminal.printJson(json);
		}
		else {
			this.roster.terminal.printValue(text);
		}
	}

}
