package io.roster.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.config.ConfigEdit;
import io.roster.command.config.ConfigFormat;
import io.roster.command.config.UsageWait;
import io.roster.command.config.ValueUsage;
import io.roster.command.config.WriteOptions;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.InputFile;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Writes the values of a file in one step. The server reads the text, with the loaders of
 * Spring Boot.
 */
@Command(name = "import", description = "Write the properties of a YAML or properties file, all or none.",
		footer = { "", "Values mean what Spring Boot reads: in YAML, 2.50 without quotes is 2.5. A document with "
				+ "spring.config.activate.on-profile goes to that profile. Stored properties that the file does "
				+ "not name stay. But a list replaces the whole stored list, and maxWait replaces max-wait." })
final class ConfigImport extends Subcommand implements Callable<Integer> {

	@Parameters(index = "0", paramLabel = "APPLICATION", description = ConfigCommand.APPLICATION)
	private String application = "";

	@Parameters(index = "1", paramLabel = "FILE", description = "The file, or - for the standard input.")
	private String file = "";

	@Option(names = "--format", paramLabel = "FORMAT", converter = ConfigFormat.Converter.class,
			description = "yaml or properties. By default, the name of the file or its first line decides.")
	private @Nullable ConfigFormat format;

	@Option(names = "--encoding", paramLabel = "NAME",
			description = "For a file that is neither UTF-8 nor UTF-16, such as GBK. By default windows-1252.")
	private @Nullable Charset encoding;

	@Mixin
	private final WriteOptions options = new WriteOptions();

	@Override
	public Integer call() {
		Api api = api();
		JsonObject diff = diff(api, text());
		List<JsonObject> changes = ValueUsage.objects(diff, "changes");
		if (changes.isEmpty() && ValueUsage.objects(diff, "unchanged").isEmpty()) {
			throw new Failure(Failure.REFUSED, this.file + " has no properties");
		}
		diff.put("dryRun", this.options.dryRun);
		printDiff(changes);
		if (this.options.dryRun) {
			ValueUsage.hintAtName(api.get(Api.path("/config/%s", this.application)), terminal());
			terminal().printJson(diff);
			return 0;
		}
		if (!changes.isEmpty()) {
			diff.putAll(write(api, changes));
			terminal().print("Written.");
		}
		return awaitUse(api, diff);
	}

	private String text() {
		byte[] bytes;
		try (InputStream in = this.file.equals("-") ? System.in : Files.newInputStream(Path.of(this.file))) {
			bytes = InputFile.read(in);
		}
		catch (IOException ex) {
			throw new Failure(Failure.REFUSED, "%s cannot be read: %s".formatted(this.file,
					(ex instanceof NoSuchFileException) ? "it does not exist" : String.valueOf(ex.getMessage())));
		}
		try {
			return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
		}
		catch (CharacterCodingException ex) {
			return notUnicode(bytes);
		}
	}

	private String notUnicode(byte[] bytes) {
		Charset charset = (this.encoding != null) ? this.encoding : Charset.forName("windows-1252");
		try {
			String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
			if (this.encoding == null) {
				terminal().printError("%s is not UTF-8, and is read as %s. For another encoding, use --encoding."
					.formatted(this.file, charset));
			}
			return text;
		}
		catch (CharacterCodingException ex) {
			throw new Failure(Failure.REFUSED,
					"%s is neither UTF-8 nor %s. Name its encoding with --encoding".formatted(this.file, charset));
		}
	}

	private JsonObject diff(Api api, String text) {
		JsonObject body = new JsonObject();
		body.put("text", text);
		ConfigFormat known = (this.format != null) ? this.format : ConfigFormat.of(this.file);
		if (known != null) {
			body.put("format", known.name());
		}
		Api.Answer answer = api.call("POST", Api.path("/config/%s/file/diff", this.application), body, Map.of());
		return answer.requireFound("this server cannot import a file. Upgrade registry-server").require();
	}

	private void printDiff(List<JsonObject> changes) {
		String shown = this.application;
		for (JsonObject change : changes) {
			ConfigEdit edit = edit(change);
			if (!edit.application().equals(shown)) {
				shown = edit.application();
				terminal().print(Terminal.shown(shown) + ":");
			}
			edit.printDiff(terminal());
		}
		if (changes.isEmpty()) {
			terminal().print(Terminal.shown(this.application) + " has these values already.");
		}
	}

	/** Writes only if nobody else has written since the diff. */
	private JsonObject write(Api api, List<JsonObject> changes) {
		JsonObject body = new JsonObject();
		body.put("reason", this.options.why);
		body.put("changes", changes.stream().map((change) -> {
			JsonObject item = new JsonObject(change);
			item.remove("before");
			item.put("delete", !change.has("value"));
			return item;
		}).toList());
		return api.change("POST", Api.path("/config/%s", this.application), body);
	}

	private int awaitUse(Api api, JsonObject diff) {
		List<JsonObject> lines = new ArrayList<>(ValueUsage.objects(diff, "changes"));
		if (this.options.requireUse || lines.isEmpty()) {
			// A script that runs again must not succeed because the values are stored.
			lines.addAll(ValueUsage.objects(diff, "unchanged"));
		}
		List<ConfigEdit> edits = lines.stream().map(this::edit).toList();
		UsageWait wait = new UsageWait(terminal(), api, this.options);
		wait.await(edits);
		lines.forEach((line) -> line.put("usage", wait.json(edit(line))));
		terminal().printJson(diff);
		return wait.report(edits);
	}

	private ConfigEdit edit(JsonObject line) {
		return new ConfigEdit(this.application + (line.has("profile") ? "," + line.getString("profile") : ""),
				line.getString("key"), line.getString("before"), line.getString("value"));
	}

}
