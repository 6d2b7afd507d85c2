package io.roster.command.services;

import java.util.ArrayList;
import java.util.List;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.Instances;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;

/**
 * The result of draining or undraining a host, or of a dry run.
 *
 * @param json the server's response
 */
record HostReport(JsonObject json) {

	/**
	 * Prints the outcome for each instance, and a summary.
	 */
	void print(Terminal terminal) {
		terminal.printJson(this.json);
		List<List<String>> rows = new ArrayList<>(List.of(List.of("SERVICE", "ADDRESS", "STATUS", "RESULT")));
		for (JsonObject entry : entries()) {
			JsonObject instance = entry.getObject("instance");
			rows.add(List.of(instance.getString("name"), Instances.address(instance),
					ServicesCommand.formatStatus(instance), describeOutcome(entry)));
		}
		terminal.printTable(rows);
		terminal.print("");
		terminal.print(Terminal.escape(summary()));
	}

	/**
	 * Names each instance that could not be changed on standard error, and fails if there
	 * is one.
	 */
	void requireNoFailures(Terminal terminal) {
		List<JsonObject> failures = withOutcome("FAILED");
		for (JsonObject entry : failures) {
			JsonObject instance = entry.getObject("instance");
			terminal.printError("%s %s: %s".formatted(instance.getString("name"), Instances.address(instance),
					entry.getString("problem")));
		}
		if (!failures.isEmpty()) {
			throw new Failure(Failure.REFUSED, "%s could not be set to %s. It is safe to repeat the command"
				.formatted(Terminal.formatCount(failures.size(), "instance"), this.json.getString("status")));
		}
	}

	/** Returns the services that are left without a usable instance. */
	List<String> lastOf() {
		return this.json.getArray("lastOf").stream().map(String::valueOf).toList();
	}

	/**
	 * Returns the number of instances that were left alone with the status
	 * {@code OUT_OF_SERVICE} of an operator.
	 */
	int countLeftOutOfService() {
		int count = 0;
		for (JsonObject entry : withOutcome("UNCHANGED")) {
			JsonObject instance = entry.getObject("instance");
			if ("OUT_OF_SERVICE".equals(instance.getString("status")) && instance.getObject("statusSetting") != null) {
				count++;
			}
		}
		return count;
	}

	/**
	 * Returns the instances that were left alone with a status that no operator has set.
	 */
	List<String> leftWithOwnStatus() {
		return withOutcome("UNCHANGED").stream()
			.map((entry) -> entry.getObject("instance"))
			.filter((instance) -> instance.getObject("statusSetting") == null)
			.map((instance) -> instance.getString("name") + " " + Instances.address(instance))
			.toList();
	}

	private String summary() {
		String change = "%d of %s on %s to %s.".formatted(withOutcome("CHANGED").size(),
				Terminal.formatCount(entries().size(), "instance"), this.json.getString("host"),
				this.json.getString("status"));
		return isDryRun() ? "This is a dry run. It would set " + change : "Set " + change;
	}

	private String describeOutcome(JsonObject entry) {
		return switch (entry.getString("outcome")) {
			case "CHANGED" -> isDryRun() ? "would change" : "changed";
			case "UNCHANGED" -> "left alone";
			default -> "failed";
		};
	}

	private boolean isDryRun() {
		return this.json.getBoolean("dryRun");
	}

	private List<JsonObject> withOutcome(String outcome) {
		return entries().stream().filter((entry) -> outcome.equals(entry.getString("outcome"))).toList();
	}

	private List<JsonObject> entries() {
		return Api.entries(this.json, "instances");
	}

}
