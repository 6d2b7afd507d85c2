package io.roster.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.Instances;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Lists services, or the instances of one.
 */
@Command(name = "services", description = "List the services, or the instances of one.",
		footer = "An unknown service gives the exit code 1. With --json or --watch, it has an empty list.")
final class ServicesCommand implements Callable<Integer> {

	private static final long PAUSE_MS = 1_000;

	private final Roster roster;

	@Parameters(arity = "0..1", paramLabel = "SERVICE", description = "The name of a service.")
	@Nullable String service;

	@Option(names = { "-w", "--watch" }, description = "Show each change, until Ctrl-C.")
	boolean watch;

	ServicesCommand(Roster roster) {
		this.roster = roster;
	}

	@Override
	public Integer call() throws InterruptedException {
		Api api = this.roster.server.api();
		JsonObject shown = list(api, "");
		if (this.service != null && !this.watch && !this.roster.json && shown.getArray("instances").isEmpty()) {
			requireKnown(api, this.service);
		}
		print(shown);
		while (this.watch) {
			Thread.sleep(PAUSE_MS);
			try {
				String revision = shown.getString("revision");
				JsonObject next = list(api, "?wait=20s&revision=" + revision);
				if (!next.getString("revision").equals(revision)
						|| next.getBoolean("stale") != shown.getBoolean("stale")) {
					this.roster.terminal.print("");
					print(next);
				}
				shown = next;
			}
			catch (Failure ex) {
				// It may be starting again.
				this.roster.terminal.printError(ex.getMessage());
			}
		}
		// JSON has a field for it.
		return (shown.getBoolean("stale") && !this.roster.json) ? Failure.UNAVAILABLE : 0;
	}

	private JsonObject list(Api api, String query) {
		return api.read((this.service != null) ? Api.path("/services/%s", this.service) + query : "/services")
			.require();
	}

	/** The server has an empty list for every name. */
	private static void requireKnown(Api api, String service) {
		if (!Api.hasNamed(api.get("/services"), "services", service)
				&& api.get(Api.path("/events?limit=1&service=%s", service)).getArray("events").isEmpty()) {
			throw new Failure(Failure.REFUSED, "there is no service " + service + ". See: roster services");
		}
	}

	private void print(JsonObject list) {
		if (this.roster.json) {
			this.roster.terminal.printJson(list);
		}
		else {
			printTable(list);
		}
		if (list.getBoolean("stale")) {
			this.roster.terminal.warnOfStaleData();
		}
	}

	private void printTable(JsonObject list) {
		List<List<String>> rows = new ArrayList<>();
		if (this.service == null) {
			rows.add(List.of("SERVICE", "INSTANCES", "UP"));
			list.getArray("services")
				.stream()
				.map(JsonObject.class::cast)
				.forEach(
						(one) -> rows.add(List.of(one.getString("name"), number(one, "instances"), number(one, "up"))));
		}
		else {
			rows.add(List.of("ADDRESS", "STATUS", "SINCE", "ID"));
			list.getArray("instances")
				.stream()
				.map(JsonObject.class::cast)
				.forEach((one) -> rows.add(List.of(Instances.address(one), status(one),
						Terminal.time(one.getString("registeredAt")), one.getString("id"))));
		}
		this.roster.terminal.printTable(rows);
	}

	private static String number(JsonObject service, String field) {
		int number = service.getInt(field, -1);
		return (number < 0) ? "?" : Integer.toString(number);
	}

	static String status(JsonObject instance) {
		JsonObject setting = instance.getObject("statusSetting");
		String centre = instance.getObject("metadata", new JsonObject()).getString("roster-reserve");
		return (instance.getBoolean("suspect") ? "SUSPECT" : instance.getString("status"))
				+ ((setting != null) ? " by " + setting.getString("by") : "")
				+ ((centre != null) ? " in " + centre : "");
	}

}
