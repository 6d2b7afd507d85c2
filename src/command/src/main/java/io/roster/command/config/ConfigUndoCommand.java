package io.roster.command.config;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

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
 * The {@code roster config undo} command, which restores the values that a step replaced.
 * The server computes the changes, and writes them atomically.
 */
@Command(name = "undo", description = "Undo a step: all the values that were written together, or none.", footer = { "",
		"Changed values return, new ones are deleted, and deleted ones come back, in all profiles that the step "
				+ "wrote. The command changes nothing if a value was written again since, or if the history "
				+ "may be incomplete. An undo is a new step, so a second undo without VERSION undoes the first." })
final class ConfigUndoCommand extends Subcommand implements Callable<Integer> {

	private static final String UNSUPPORTED = "this server cannot undo a step. Upgrade registry-server, "
			+ "or see: roster config revert";

	@Parameters(index = "0", paramLabel = "APPLICATION", description = ConfigCommand.APPLICATION)
	private String application = "";

	@Parameters(index = "1", arity = "0..1", paramLabel = "VERSION",
			description = "The step, as 'roster config history APPLICATION' shows it. By default the latest.")
	private @Nullable String version;

	@Mixin
	private final WriteOptions options = new WriteOptions();

	/**
	 * Prints the step and the changes that undo it. Unless this is a dry run, then writes
	 * the changes and waits for the running instances to report their use.
	 */
	@Override
	public Integer call() {
		if (this.version != null && !this.version.matches("\\d+")) {
			throw new Failure(Failure.USAGE,
					"VERSION is the number of a step, but is '%s'. For a single property, see: roster config revert"
						.formatted(this.version));
		}
		Api api = createApi();
		// A preview does not show whether it is stale, so select the server with another
		// request first.
		JsonObject stored = api.get(Api.path("/config/%s", this.application));
		ConfigDiff diff = readPreview(api);
		diff.json().put("dryRun", this.options.dryRun);
		terminal().print(Terminal.escape("Undo of " + ConfigSteps.describe(diff.json().getObject("step")) + ":"));
		diff.print(terminal(), diff.application());
		if (!diff.hasChanges()) {
			terminal().printError("warning: this step has changed no value. For an earlier value, "
					+ "see: roster config history APPLICATION KEY");
		}
		if (this.options.dryRun) {
			terminal().print("This is a dry run. Nothing was changed.");
			ValueUsage.warnIfNoInstances(stored, terminal());
			terminal().printJson(diff.json());
			return 0;
		}
		if (diff.hasChanges()) {
			write(api, diff);
		}
		List<ConfigEdit> edits = diff.edits(false);
		UsageWait wait = new UsageWait(terminal(), api, this.options);
		wait.await(edits);
		diff.addUsage(wait, edits);
		terminal().printJson(diff.json());
		return wait.report(edits);
	}

	private ConfigDiff readPreview(Api api) {
		String query = (this.version != null) ? "?version=" + this.version : "";
		JsonObject preview = api.read(path() + query).requireSupported(UNSUPPORTED).requireCurrent();
		return new ConfigDiff(preview.getString("application"), preview);
	}

	/** Names the step of the preview, because another step may be the latest by now. */
	private void write(Api api, ConfigDiff diff) {
		JsonObject body = new JsonObject();
		body.put("version", diff.json().getObject("step").getString("version"));
		if (this.options.why != null) {
			body.put("reason", this.options.why);
		}
		diff.json().putAll(api.call("POST", path(), body, Map.of()).requireSupported(UNSUPPORTED).requireSuccess());
		terminal().print("Written.");
	}

	private String path() {
		return Api.path("/config/%s/history/undo", this.application);
	}

}
