package io.roster.command.config;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster config export} command, which prints an application's configuration
 * as a YAML or properties file.
 */
@Command(name = "export",
		description = "Print the properties of an application as a file, with a document for each of its profiles. "
				+ "It has the secrets, so it needs an operator or credentials for that application.")
final class ConfigExportCommand extends Subcommand implements Runnable {

	private static final String ACTIVATE = "spring.config.activate.";

	@Parameters(paramLabel = "APPLICATION", description = ConfigCommand.APPLICATION)
	private String application = "";

	@Option(names = "--format", paramLabel = "FORMAT", converter = ConfigFormat.Converter.class,
			description = "yaml (the default) or properties.")
	private ConfigFormat format = ConfigFormat.YAML;

	@Override
	public void run() {
		Api api = createApi();
		JsonObject found = new JsonObject();
		for (JsonObject stored : ValueUsage.objects(api.get("/config"), "applications")) {
			String name = stored.getString("name");
			if (name.equals(this.application) || name.startsWith(this.application + ",")) {
				found.put(name, extractValues(read(api, name)));
			}
		}
		if (found.isEmpty()) {
			throw ConfigCommand.noProperties(this.application, api.get(Api.path("/config/%s", this.application)));
		}
		terminal().printJson(found);
		formatLines(found).forEach(terminal()::print);
	}

	private JsonObject read(Api api, String name) {
		String path = Api.path("/config/%s", name);
		JsonObject found = api.get(path);
		if (found.getObject("properties")
			.values()
			.stream()
			.noneMatch((each) -> ((JsonObject) each).getBoolean("masked"))) {
			return found;
		}
		Api.Response unmasked = api.withSecrets().read(path);
		if (unmasked.status() == HttpURLConnection.HTTP_FORBIDDEN) {
			throw new Failure(Failure.REFUSED, ("%s has values that these credentials may not read. "
					+ "An export needs an operator, or credentials for that application")
				.formatted(name));
		}
		return unmasked.requireCurrent();
	}

	private static JsonObject extractValues(JsonObject application) {
		JsonObject values = new JsonObject();
		application.getObject("properties")
			.forEach((key, property) -> values.put(key, ((JsonObject) property).getString("value")));
		return values;
	}

	private List<String> formatLines(JsonObject applications) {
		List<String> lines = new ArrayList<>();
		for (Map.Entry<String, Object> document : new TreeMap<>(applications).entrySet()) {
			String name = document.getKey();
			if (!name.equals(this.application)) {
				lines.add(this.format.separator());
				lines.add(this.format.formatProperty(ACTIVATE + "on-profile",
						name.substring(this.application.length() + 1)));
			}
			Map<String, Object> properties = new TreeMap<>((JsonObject) document.getValue());
			properties.forEach((key, value) -> lines.add(formatProperty(key, String.valueOf(value))));
		}
		return lines;
	}

	/** In a file, an activation property would be a condition for the whole document. */
	private String formatProperty(String key, String value) {
		String line = this.format.formatProperty(key, value);
		boolean isActivation = key.startsWith(ACTIVATE) || key.equals("spring.profiles");
		return isActivation ? "# " + line : line;
	}

}
