package io.roster.command.config;

import java.util.List;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster config import} command, which writes the values of a file atomically.
 * The server parses the file with Spring Boot's loaders.
 */
@Command(name = "import", description = "Write the properties of a YAML or properties file, all or none.",
		footer = { "", "Values mean what Spring Boot reads: in YAML, 2.50 without quotes is 2.5. A document with "
				+ "spring.config.activate.on-profile goes to that profile. Stored properties that the file does "
				+ "not name stay. But a list replaces the whole stored list, and maxWait replaces max-wait. "
				+ "For a folder of files, and to delete what they lack, see: roster config apply" })
final class ConfigImportCommand extends Subcommand implements Callable<Integer> {

	@Parameters(index = "0", paramLabel = "APPLICATION", description = ConfigCommand.APPLICATION)
	private String application = "";

	@Parameters(index = "1", paramLabel = "FILE", description = "The file, or - for the standard input.")
	private String file = "";

	@Option(names = "--format", paramLabel = "FORMAT", converter = ConfigFormat.Converter.class,
			description = "yaml or properties. By default, the name of the file or its first line decides.")
	private @Nullable ConfigFormat format;

	@Mixin
	private final TextReader reader = new TextReader();

	@Mixin
	private final WriteOptions options = new WriteOptions();

	/**
	 * Prints the differences between the file and the stored values, and any warnings. A
	 * dry run then warns if no running instance imports the configuration, and returns 0.
	 * Otherwise writes the changes, if any, and waits for the running instances to report
	 * their use.
	 */
	@Override
	public Integer call() {
		Api api = createApi();
		String text = this.reader.read(this.file);
		ConfigDiff diff = new ConfigDiff(this.application, requestDiff(api, text));
		if (!diff.hasValues()) {
			throw new Failure(Failure.REFUSED, this.file + " has no properties");
		}
		diff.json().put("dryRun", this.options.dryRun);
		diff.print(terminal(), this.application);
		diff.printWarnings(terminal());
		if (this.options.dryRun) {
			ValueUsage.warnIfNoInstances(api.get(Api.path("/config/%s", this.application)), terminal());
			terminal().printJson(diff.json());
			return 0;
		}
		if (diff.hasChanges()) {
			ConfigDiff unmasked = diff.unmasked(() -> requestDiff(api.withSecrets(), text));
			diff.json().putAll(unmasked.write(api, unmasked.edits(false), this.options.why));
			terminal().print("Written.");
		}
		// Check unchanged values too: a script that is run again must not succeed merely
		// because the values are already stored.
		List<ConfigEdit> edits = diff.edits(this.options.requireUse || !diff.hasChanges());
		UsageWait wait = new UsageWait(terminal(), api, this.options);
		wait.omitWarnings(diff.warnings());
		wait.await(edits, diff.latestVersion());
		diff.addUsage(wait, edits);
		terminal().printJson(diff.json());
		return wait.report(edits);
	}

	private JsonObject requestDiff(Api api, String text) {
		JsonObject body = new JsonObject();
		body.put("text", text);
		ConfigFormat fileFormat = (this.format != null) ? this.format : ConfigFormat.of(this.file);
		if (fileFormat != null) {
			body.put("format", fileFormat.name());
		}
		return api.change("POST", Api.path("/config/%s/file/diff", this.application), body);
	}

}
