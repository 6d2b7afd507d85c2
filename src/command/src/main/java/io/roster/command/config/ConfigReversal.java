package io.roster.command.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * The requests and the output that an undo and a rollback have in common. The server
 * computes the changes, and writes them atomically.
 */
final class ConfigReversal {

	private final Terminal terminal;

	private final Api api;

	private final WriteOptions options;

	private final String path;

	private final JsonObject stored;

	/**
	 * Reads the application's values. A preview does not show whether it is stale, so
	 * this request selects the server.
	 * @param action the last segment of the route
	 */
	ConfigReversal(Terminal terminal, Api api, WriteOptions options, String application, String action) {
		this.terminal = terminal;
		this.api = api;
		this.options = options;
		this.path = Api.path("/config/%s/history/%s", application, action);
		this.stored = api.get(Api.path("/config/%s", application));
	}

	static void requireNumber(String version) {
		if (!version.matches("\\d+")) {
			throw new Failure(Failure.USAGE,
					"VERSION is the number of a step, but is '%s'. For a single property, see: roster config revert"
						.formatted(version));
		}
	}

	/** Returns a text such as "47 of the 48 values of billing". */
	static String describeDeletions(ConfigDiff diff) {
		return "%d of the %d values of %s".formatted(diff.deletionCount(), diff.json().getInt("stored"),
				diff.application());
	}

	/** Reads the changes, and prints them below the title and the step. */
	ConfigDiff preview(@Nullable String version, boolean closeGaps, String title) {
		StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
		if (version != null) {
			query.add("version=" + version);
		}
		if (closeGaps) {
			query.add("closeGaps=true");
		}
		return print(this.api.get(this.path + query), title);
	}

	/** Reads and prints the changes of a rollback to just before a step. */
	ConfigDiff previewBefore(String version) {
		JsonObject preview = this.api.get(this.path + "?before=" + version);
		// The server may take the values from an earlier rollback to the same point.
		boolean isNamedStep = version.equals(preview.getObject("step").getString("version"));
		return print(preview, isNamedStep ? "Rollback to before " : "Rollback to ");
	}

	private ConfigDiff print(JsonObject preview, String title) {
		preview.put("dryRun", this.options.dryRun);
		ConfigDiff diff = new ConfigDiff(preview.getString("application"), preview);
		this.terminal.print(Terminal.escape(title + ConfigSteps.describe(preview.getObject("step")) + ":"));
		diff.print(this.terminal, diff.application());
		return diff;
	}

	/**
	 * Unless this is a dry run, writes the changes and waits for the running instances to
	 * report their use.
	 * @param request the body of the request, without the reason and the fingerprint
	 * @return the exit code
	 */
	int finish(ConfigDiff diff, Map<String, ?> request) {
		if (this.options.dryRun) {
			this.terminal.print("This is a dry run. Nothing was changed.");
			ValueUsage.warnIfNoInstances(this.stored, this.terminal);
			this.terminal.printJson(diff.json());
			return 0;
		}
		if (diff.hasChanges()) {
			write(diff, request);
		}
		List<ConfigEdit> edits = diff.edits(false);
		UsageWait wait = new UsageWait(this.terminal, this.api, this.options);
		wait.await(edits, diff.latestVersion());
		diff.addUsage(wait, edits);
		this.terminal.printJson(diff.json());
		return wait.report(edits);
	}

	private void write(ConfigDiff diff, Map<String, ?> request) {
		Map<String, Object> body = new HashMap<>(request);
		if (diff.json().has("fingerprint")) {
			body.put("fingerprint", diff.json().getString("fingerprint"));
		}
		if (this.options.why != null) {
			body.put("reason", this.options.why);
		}
		List<ConfigEdit> shown = diff.edits(false);
		diff.json().putAll(this.api.change("POST", this.path, body));
		if (!diff.edits(false).equals(shown)) {
			this.terminal.print("Somebody has written values meanwhile. The changes are now:");
			diff.print(this.terminal, diff.application());
		}
		if (diff.hasChanges()) {
			this.terminal.print("Written.");
		}
	}

}
