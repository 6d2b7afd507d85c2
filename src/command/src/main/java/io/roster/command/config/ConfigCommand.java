package io.roster.command.config;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster config} command, which reads and changes the configuration of
 * applications.
 */
@Command(name = "config", synopsisSubcommandLabel = "COMMAND", addMethodSubcommands = false,
		description = "Show and change the configuration of applications. 'application' stands for all of them.")
public final class ConfigCommand extends Subcommand {

	static final String APPLICATION = "The name of the application. With a profile: bikesvc,dev.";

	private static final String KEY = "The name of the property.";

	/**
	 * Matches values that curl and similar tools treat as a file reference. Cron macros
	 * are excluded, because they are ordinary values.
	 */
	private static final Pattern FILE_REFERENCE = Pattern
		.compile("-|@(?!(?:yearly|annually|monthly|weekly|daily|midnight|hourly)$).+");

	@Override
	public Map<String, Class<? extends Subcommand>> subcommands() {
		Map<String, Class<? extends Subcommand>> types = new LinkedHashMap<>();
		types.put("import", ConfigImportCommand.class);
		types.put("apply", ConfigApplyCommand.class);
		types.put("export", ConfigExportCommand.class);
		types.put("rollback", ConfigRollbackCommand.class);
		types.put("undo", ConfigUndoCommand.class);
		return types;
	}

	/**
	 * Prints all applications, the properties of the given application, or a single
	 * value, depending on the arguments.
	 * @return 0, or 69 if the data is stale, except for a list in JSON
	 * @throws Failure if the property does not exist or, without {@code --json}, if the
	 * application has no properties to show
	 */
	@Command(description = "Show the applications, the properties of one, or one value, and which instances use them. "
			+ "With KEY, it prints the real value of a secret, if you may configure the application.")
	int get(@Parameters(arity = "0..1", paramLabel = "APPLICATION",
			description = APPLICATION) @Nullable String application,
			@Parameters(arity = "0..1", paramLabel = "KEY", description = KEY) @Nullable String key) {
		String path = (application != null) ? Api.path("/config/%s", application) : "/config";
		Api api = createApi();
		Api.Response response = api.read(path);
		JsonObject found = response.requireSuccess();
		if (application != null && key != null) {
			return printProperty(unmask(api, response, application, key), application, key);
		}
		if (terminal().isJson) {
			terminal().printJson(found);
		}
		else if (application == null) {
			ConfigTables.printApplications(found, terminal());
		}
		else if (found.getObject("properties").isEmpty() && ConfigTables.deletedKeysStillInUse(found).isEmpty()) {
			throw noProperties(application, response.requireCurrent());
		}
		else {
			ConfigTables.printProperties(found, terminal());
			ValueUsage.warnIfNoInstances(found, terminal());
			explainHiddenValues(found);
		}
		return exitCodeAfter(found, terminal().isJson);
	}

	private void explainHiddenValues(JsonObject found) {
		if (found.getBoolean("restricted") && found.getObject("properties")
			.values()
			.stream()
			.anyMatch((each) -> ((JsonObject) each).getBoolean("masked"))) {
			terminal().printError(ConfigEdit.MASK + " hides each value that could be a secret. "
					+ "To read it, you need an operator's credentials, or credentials for that application");
		}
	}

	/** Reads the application again with its secrets, if the property is one. */
	private static Api.Response unmask(Api api, Api.Response response, String application, String key) {
		JsonObject property = response.requireSuccess().getObject("properties").getObject(key);
		if (property == null || !property.getBoolean("masked")) {
			return response;
		}
		Api.Response unmasked = api.withSecrets().read(Api.path("/config/%s", application));
		if (unmasked.status() == HttpURLConnection.HTTP_FORBIDDEN) {
			throw new Failure(Failure.REFUSED, ("%s of %s could be a secret, which these credentials may not read. "
					+ "It needs an operator, or credentials for that application")
				.formatted(key, application));
		}
		return unmasked;
	}

	/**
	 * Usage details go to standard error, so that scripts can read the value from
	 * standard output.
	 */
	private int printProperty(Api.Response response, String application, String key) {
		JsonObject found = response.requireSuccess();
		JsonObject property = found.getObject("properties").getObject(key);
		if (property == null) {
			response.requireCurrent();
			if (ConfigTables.deletedKeysStillInUse(found).contains(key)) {
				new ValueUsage(found.getObject("deleted").getObject(key)).details(false)
					.forEach((line) -> terminal().printError("the deletion: " + line));
			}
			throw new Failure(Failure.REFUSED, "%s has no property %s in Roster".formatted(application, key));
		}
		terminal().printJson(property);
		terminal().printValue(property.getString("value"));
		ValueUsage usage = new ValueUsage(property.getObject("usage", new JsonObject()));
		boolean showsUsage = !terminal().isJson && (terminal().isTerminal || usage.hasState(ValueUsage.REFUSED));
		if (showsUsage) {
			usage.details(true).forEach(terminal()::printError);
		}
		return exitCodeAfter(found, false);
	}

	/**
	 * Creates the failure for an application without properties, suggesting a similar
	 * name if the server found one.
	 */
	static Failure noProperties(String application, JsonObject found) {
		String hint = "See: roster config get";
		if (found.has("nearest")) {
			hint = "Did you mean " + found.getString("nearest") + "?";
		}
		return new Failure(Failure.REFUSED, application + " has no properties in Roster. " + hint);
	}

	/**
	 * Sets a property with {@link #write} and returns the exit code. Warns first if the
	 * value looks like a file reference, but stores it literally all the same.
	 */
	@Command(description = "Write a property, and say which running instances use it.")
	int set(@Parameters(paramLabel = "APPLICATION", description = APPLICATION) String application,
			@Parameters(paramLabel = "KEY", description = KEY) String key,
			@Parameters(paramLabel = "VALUE",
					description = "The new value. If it begins with -, put -- before the application.") String value,
			@Mixin WriteOptions options) {
		if (FILE_REFERENCE.matcher(value).matches()) {
			terminal().printError("the value is this text itself. For the content of a file, "
					+ "write \"$(cat FILE)\". For a file of properties, see: roster config import");
		}
		return write(createApi(), application, key, value, options);
	}

	/**
	 * Deletes a property with {@link #write} and returns the exit code. A missing
	 * property is not an error.
	 */
	@Command(description = "Delete a property. Applications return to the value of their own configuration.")
	int unset(@Parameters(paramLabel = "APPLICATION", description = APPLICATION) String application,
			@Parameters(paramLabel = "KEY", description = KEY) String key, @Mixin WriteOptions options) {
		return write(createApi(), application, key, null, options);
	}

	/**
	 * Prints the steps of an application, or each version of a property, with time,
	 * author and reason. Returns 0, or 69 if the data is stale and {@code --json} is not
	 * set.
	 */
	@Command(description = "Show the steps of an application, or the old values of a property, the latest first.")
	int history(@Parameters(paramLabel = "APPLICATION", description = APPLICATION) String application,
			@Parameters(arity = "0..1", paramLabel = "KEY", description = KEY) @Nullable String key) {
		if (key == null) {
			return printSteps(application);
		}
		JsonObject found = readVersions(createApi(), application, key).requireSuccess();
		terminal().printJson(found);
		List<List<String>> rows = new ArrayList<>(List.of(List.of("VERSION", "VALUE", "SINCE", "BY", "WHY")));
		for (JsonObject version : Api.entries(found, "versions")) {
			String value = Objects.requireNonNullElse(version.getString("value"), "(deleted)");
			rows.add(List.of(version.getString("version"), value, Terminal.formatTime(version.getString("at")),
					version.getString("by", ""), ConfigSteps.describeReason(version)));
		}
		terminal().printTable(rows);
		return exitCodeAfter(found, terminal().isJson);
	}

	private int printSteps(String application) {
		Api.Response response = createApi().read(Api.path("/config/%s/history/steps?limit=1000", application));
		JsonObject found = response.requireSuccess();
		if (found.getArray("steps").isEmpty() && !terminal().isJson) {
			response.requireCurrent();
			throw new Failure(Failure.REFUSED, application + " has no steps in Roster. See: roster config get");
		}
		terminal().printJson(found);
		ConfigSteps.printTable(found, terminal());
		return exitCodeAfter(found, terminal().isJson);
	}

	/**
	 * Restores the given version of a property, by default the previous one, with
	 * {@link #write} and returns the exit code. Deletes the property if that version is a
	 * deletion. The reason defaults to "back to version N".
	 * @throws Failure if the version does not exist or the history is stale
	 */
	@Command(description = "Write an old value of a property again.")
	int revert(@Parameters(paramLabel = "APPLICATION", description = APPLICATION) String application,
			@Parameters(paramLabel = "KEY", description = KEY) String key,
			@Parameters(arity = "0..1", paramLabel = "VERSION",
					description = "The version, as 'roster config history' shows it. By default the one before.") @Nullable String version,
			@Mixin WriteOptions options) {
		Api api = createApi();
		List<JsonObject> versions = Api.entries(readVersions(api.withSecrets(), application, key).requireCurrent(),
				"versions");
		JsonObject wanted = findVersion(versions, version);
		if (version == null && versions.size() == 1) {
			throw new Failure(Failure.REFUSED,
					("there is no such version, because %2$s has no earlier value. "
							+ "To undo the whole step that wrote it: roster config undo %1$s %3$s. "
							+ "To delete only this property: roster config unset %1$s %2$s")
						.formatted(application, key, versions.getFirst().getString("version")));
		}
		if (wanted == null) {
			throw new Failure(Failure.REFUSED,
					"there is no such version. See: roster config history %s %s".formatted(application, key));
		}
		if (options.why == null) {
			options.why = "back to version " + wanted.getString("version");
		}
		return write(api, application, key, wanted.getString("value"), options);
	}

	/**
	 * The history is newest first, and a {@code null} version means the previous one.
	 */
	private static @Nullable JsonObject findVersion(List<JsonObject> history, @Nullable String version) {
		if (version == null) {
			return (history.size() > 1) ? history.get(1) : null;
		}
		return history.stream().filter((entry) -> entry.getString("version").equals(version)).findFirst().orElse(null);
	}

	private static Api.Response readVersions(Api api, String application, String key) {
		// A 404 response does not show whether it is stale, so select the server with
		// another request first.
		Api.Response properties = api.read(Api.path("/config/%s", application));
		Api.Response versions = api.read(Api.path("/config/%s/%s/versions", application, key));
		if (versions.status() == HttpURLConnection.HTTP_NOT_FOUND) {
			properties.requireCurrent();
		}
		return versions;
	}

	/** A {@code null} value deletes the property. */
	private int write(Api api, String application, String key, @Nullable String value, WriteOptions options) {
		JsonObject found = api.get(Api.path("/config/%s", application));
		JsonObject stored = found.getObject("properties").getObject(key);
		String before = (stored != null) ? stored.getString("value") : null;
		ConfigEdit shown = new ConfigEdit(application, key, before, before);
		JsonObject result = new JsonObject();
		result.put("dryRun", options.dryRun);
		if (Objects.equals(before, value) || (value != null && hasSecret(api, found, shown, value))) {
			String state = (value != null) ? "has this value" : "does not exist";
			terminal().printValue("%s of %s %s already.".formatted(key, application, state));
		}
		else {
			ConfigEdit edit = new ConfigEdit(application, key, before, value);
			result.putAll(options.dryRun ? preview(api, edit) : send(api, edit, stored, options.why));
			// Only the server knows what is secret, so its answer is printed.
			shown = new ConfigEdit(application, key, before, result.getString(options.dryRun ? "after" : "value"));
			shown.printDiff(terminal());
			if (value == null) {
				ListGap.warn(key, found.getObject("properties").keySet(), terminal());
			}
			if (!options.dryRun) {
				terminal().printValue("Written.");
			}
		}
		if (options.dryRun) {
			ValueUsage.warnIfNoInstances(found, terminal());
			terminal().printJson(result);
			return 0;
		}
		List<ConfigEdit> edits = List.of(shown);
		UsageWait wait = new UsageWait(terminal(), api, options);
		wait.await(edits, UsageWait.versionOf((stored == null || result.has("version")) ? result : stored));
		result.put("usage", wait.json(shown));
		terminal().printJson(result);
		return wait.report(edits);
	}

	/** Returns whether the value is the one behind the property's mask. */
	private static boolean hasSecret(Api api, JsonObject found, ConfigEdit edit, String value) {
		JsonObject missing = new JsonObject();
		if (!found.getObject("properties").getObject(edit.key(), missing).getBoolean("masked")) {
			return false;
		}
		JsonObject unmasked = api.withSecrets().get(Api.path("/config/%s", edit.application()));
		return value.equals(unmasked.getObject("properties").getObject(edit.key(), missing).getString("value"));
	}

	private static JsonObject preview(Api api, ConfigEdit edit) {
		String value = edit.value();
		JsonObject preview = new JsonObject();
		preview.put("before", edit.before());
		preview.put("after", (value != null) ? mask(api, edit, value) : null);
		return preview;
	}

	/**
	 * Lets the server mask a value, as the only one of a file. If the server does not
	 * accept that file, the whole value is masked.
	 */
	private static String mask(Api api, ConfigEdit edit, String value) {
		// A list in a file must begin with its first element.
		String text = ConfigFormat.PROPERTIES.formatProperty(edit.key().replaceAll("\\[\\d+]", "[0]"), value);
		Api.Response response = api.call("POST", Api.path("/config/%s/file/diff", edit.application()),
				Map.of("text", text, "format", ConfigFormat.PROPERTIES.name()), Map.of());
		if (response.status() != HttpURLConnection.HTTP_OK) {
			return ConfigEdit.MASK;
		}
		return new ConfigDiff(edit.application(), response.requireSuccess()).edits(true)
			.stream()
			.map(ConfigEdit::value)
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(ConfigEdit.MASK);
	}

	private static JsonObject send(Api api, ConfigEdit edit, @Nullable JsonObject stored, @Nullable String why) {
		String value = edit.value();
		String path = Api.path("/config/%s/%s", edit.application(), edit.key());
		Map<String, String> preconditions = Map.of("If-None-Match", "*");
		if (stored != null) {
			preconditions = Map.of("If-Match", "\"" + stored.getString("version") + "\"");
		}
		if (value == null) {
			return api.call("DELETE", Api.withReason(path, why), null, preconditions).requireSuccess();
		}
		Map<String, String> body = (why != null) ? Map.of("value", value, "reason", why) : Map.of("value", value);
		return api.call("PUT", path, body, preconditions).requireSuccess();
	}

}
