package io.roster.command;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.config.ConfigFormat;
import io.roster.command.config.ValueUsage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster config export} command, which prints an application's configuration
 * as a YAML or properties file.
 */
@Command(name = "export",
		description = "Print the properties of an application as a file, with a document for each of its profiles.")
final class ConfigExport extends Subcommand implements Runnable {

	private static final String ACTIVATE = "spring.config.activate.";

	@Parameters(paramLabel = "APPLICATION", description = ConfigCommand.APPLICATION)
	private String application = "";

	@Option(names = "--format", paramLabel = "FORMAT", converter = ConfigFormat.Converter.class,
			description = "yaml (the default) or properties.")
	private ConfigFormat format = ConfigFormat.YAML;

	@Override
	public void run() {
		Api api = api();
		JsonObject found = new JsonObject();
		ValueUsage.objects(api.get("/config"), "applications")
			.stream()
			.map((one) -> one.getString("name"))
			.filter((name) -> name.equals(this.application) || name.startsWith(this.application + ","))
			.forEach((name) -> found.put(name, values(api.get(Api.path("/config/%s", name)))));
		if (found.isEmpty()) {
			throw ConfigCommand.noProperties(this.application, api.get(Api.path("/config/%s", this.application)));
		}
		terminal().printJson(found);
		lines(found).forEach(terminal()::print);
	}

	/**
	 * Returns an application's property values by key, without their metadata.
	 */
	private static JsonObject values(JsonObject application) {
		JsonObject values = new JsonObject();
		application.getObject("properties")
			.forEach((key, property) -> values.put(key, ((JsonObject) property).getString("value")));
		return values;
	}

	/**
	 * Returns the lines of the exported file, with a separate document for each profile
	 * and the keys in sorted order.
	 */
	private List<String> lines(JsonObject applications) {
		List<String> lines = new ArrayList<>();
		new TreeMap<>(applications).forEach((name, values) -> {
			if (!name.equals(this.application)) {
				lines.add(this.format.separator());
				lines.add(this.format.line(ACTIVATE + "on-profile", name.substring(this.application.length() + 1)));
			}
			// In a file, such a property would be a condition for the whole document.
			new TreeMap<>((JsonObject) values).forEach(
					(key, value) -> lines.add(((key.startsWith(ACTIVATE) || key.equals("spring.profiles")) ? "# " : "")
							+ this.format.line(key, String.valueOf(value))));
		});
		return lines;
	}

}
