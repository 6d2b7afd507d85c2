package io.roster.command.services;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.Instances;
import io.roster.command.config.ValueUsage;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster services} command, which lists the services, or the instances of one
 * service or host.
 */
@Command(name = "services",
		description = "List the services, the instances, callers and lanes of one, or the instances of a host.",
		footer = "An unknown service gives the exit code 1. With --json or --watch, it has an empty list. "
				+ "A host without instances always gives the exit code 1.")
public final class ServicesCommand extends Subcommand implements Callable<Integer> {

	private static final long POLL_INTERVAL_MS = 1_000;

	private static final List<String> INSTANCE_HEADINGS = List.of("ADDRESS", "STATUS", "SINCE", "ID");

	@Parameters(arity = "0..1", paramLabel = "SERVICE", description = "The name of a service.")
	@Nullable String service;

	@Option(names = "--host", paramLabel = "HOST",
			description = "List the instances with this address, of all services and lanes.")
	@Nullable String host;

	@Option(names = { "-w", "--watch" }, description = "Show each change, until Ctrl-C.")
	boolean watch;

	@Override
	public Integer call() throws InterruptedException {
		if (this.host != null) {
			return showHost(new Host(this.host));
		}
		Api api = createApi();
		Listing shown = readListing(api, "");
		boolean rejectsUnknownService = !this.watch && !terminal().isJson;
		if (this.service != null && rejectsUnknownService && shown.json().getArray("instances").isEmpty()) {
			requireKnown(api, this.service);
		}
		print(shown);
		while (this.watch) {
			Thread.sleep(POLL_INTERVAL_MS);
			try {
				// Keep the long poll short, because a change in the callers' reports does
				// not end it.
				String revision = shown.json().getString("revision");
				Listing next = readListing(api, "?wait=3s&revision=" + revision);
				if (next.differsFrom(shown)) {
					terminal().out.println();
					print(next);
				}
				shown = next;
			}
			catch (Failure ex) {
				// Keep watching, because the server may be restarting.
				terminal().printError(ex.getMessage());
			}
		}
		// The JSON output marks stale data with a field instead of the exit code.
		return (shown.isStale() && !terminal().isJson) ? Failure.UNAVAILABLE : 0;
	}

	private int showHost(Host host) {
		if (this.service != null) {
			throw usageError("name either SERVICE or --host");
		}
		if (this.watch) {
			throw usageError("--watch does not work with --host");
		}
		Api api = createApi();
		JsonObject list = host.read(api).requireSuccess();
		List<JsonObject> instances = Api.entries(list, "instances");
		MetadataColumns metadata = MetadataColumns.of(instances);
		List<List<String>> rows = new ArrayList<>();
		ReasonColumn why = ReasonColumn.read(api, null, instances);
		rows.add(join(List.of("SERVICE"), INSTANCE_HEADINGS, metadata.headings(), why.heading()));
		for (JsonObject instance : instances) {
			rows.add(join(List.of(instance.getString("name")), instanceCells(instance), metadata.cells(instance),
					why.cell(instance)));
		}
		terminal().printJson(list);
		terminal().printTable(rows);
		return exitCodeAfter(list, terminal().isJson);
	}

	private static List<String> instanceCells(JsonObject instance) {
		return List.of(Instances.address(instance), formatStatus(instance),
				Terminal.formatTime(instance.getString("registeredAt")), instance.getString("id"));
	}

	private static List<String> join(List<String> left, List<String> middle, List<String> right, String last) {
		return Stream.of(left, middle, right, List.of(last)).flatMap(List::stream).toList();
	}

	private Listing readListing(Api api, String query) {
		String path = (this.service != null) ? Api.path("/services/%s", this.service) + query : "/services";
		JsonObject list = api.read(path).requireSuccess();
		if (terminal().isJson && this.watch) {
			// A program that watches the instances should not be notified of other
			// changes.
			return new Listing(list, List.of(), List.of());
		}
		if (this.service == null) {
			return listServices(list);
		}
		return listInstances(api, this.service, list);
	}

	private static Listing listServices(JsonObject list) {
		List<List<String>> rows = new ArrayList<>(List.of(List.of("SERVICE", "INSTANCES", "UP")));
		for (JsonObject entry : ValueUsage.objects(list, "services")) {
			rows.add(List.of(entry.getString("name"), formatCount(entry, "instances"), formatCount(entry, "up")));
		}
		return new Listing(list, rows, List.of());
	}

	private Listing listInstances(Api api, String service, JsonObject list) {
		CallOverview calls = CallOverview.read(api, service);
		List<JsonObject> lanes = LanesCommand.readLanesOf(api, service, terminal());
		JsonObject reports = (calls.failure() == null) ? calls.json() : null;
		list.put("reports", reports);
		list.put("lanes", lanes);
		boolean isCalled = calls.isCalled(service);
		List<List<String>> rows = new ArrayList<>();
		String callersHeading = isCalled ? "CALLERS" : "";
		List<JsonObject> instances = AddressOrder.sorted(ValueUsage.objects(list, "instances"));
		MetadataColumns metadata = MetadataColumns.of(instances);
		ReasonColumn why = ReasonColumn.read(api, service, instances);
		list.put("reasons", why.reasons());
		rows.add(join(INSTANCE_HEADINGS, metadata.headings(), List.of(callersHeading), why.heading()));
		for (JsonObject instance : instances) {
			String address = Instances.address(instance);
			String ejection = isCalled ? calls.describeEjection(service, address) : "";
			rows.add(join(instanceCells(instance), metadata.cells(instance), List.of(ejection), why.cell(instance)));
		}
		List<String> notes = new ArrayList<>(List.of(""));
		calls.failingServices().forEach((problem) -> notes.addAll(problem.lines()));
		notes.addAll(calls.describeCallersAndTargets(service));
		calls.cutOffCallers().forEach((problem) -> notes.addAll(problem.lines()));
		lanes.forEach((lane) -> notes.add(describeLane(lane)));
		return new Listing(list, rows, notes);
	}

	private static String describeLane(JsonObject lane) {
		List<String> instances = ValueUsage.objects(lane, "instances")
			.stream()
			.map((instance) -> Instances.address(instance) + " " + formatStatus(instance))
			.toList();
		return "Lane %s, with a share of %s: %s".formatted(lane.getString("name"), LanesCommand.formatShare(lane),
				String.join(", ", instances));
	}

	/** The server itself returns an empty instance list for an unknown name. */
	private static void requireKnown(Api api, String service) {
		JsonObject catalog = api.get("/services");
		if (!Api.hasNamed(catalog, "services", service)
				&& api.get(Api.path("/events?limit=1&service=%s", service)).getArray("events").isEmpty()) {
			String hint = hintForUnknown(api, catalog, service);
			throw new Failure(Failure.REFUSED, "there is no service " + service + ". " + hint);
		}
	}

	private static String hintForUnknown(Api api, JsonObject catalog, String service) {
		for (JsonObject entry : Api.entries(catalog, "services")) {
			String name = entry.getString("name");
			if (service.equalsIgnoreCase(name)) {
				return "Did you mean " + name + "?";
			}
		}
		CallOverview calls = CallOverview.read(api, service);
		return calls.isCalled(service) ? calls.calledBy(service) : "See: roster services";
	}

	private void print(Listing listing) {
		if (terminal().isJson) {
			terminal().printJson(listing.json());
		}
		else {
			terminal().printTable(listing.rows());
			listing.notes().forEach((note) -> terminal().print(Terminal.escape(note)));
		}
		if (listing.isStale()) {
			terminal().warnOfStaleData();
		}
	}

	private static String formatCount(JsonObject service, String field) {
		int number = service.getInt(field, -1);
		return (number < 0) ? "?" : Integer.toString(number);
	}

	/**
	 * Returns an instance's status for display, or "SUSPECT" in its place for an instance
	 * that is still listed although its znode is gone. Appends the operator who set the
	 * status and the data centre of a reserve instance, where applicable.
	 */
	static String formatStatus(JsonObject instance) {
		JsonObject setting = instance.getObject("statusSetting");
		String centre = instance.getObject("metadata", new JsonObject()).getString("roster-reserve");
		String status = instance.getBoolean("suspect") ? "SUSPECT" : instance.getString("status");
		String setBy = (setting != null) ? " by " + setting.getString("by") : "";
		String location = (centre != null) ? " in " + centre : "";
		return status + setBy + location;
	}

	/**
	 * The command's output, both as JSON and as a table with notes below it.
	 */
	private record Listing(JsonObject json, List<List<String>> rows, List<String> notes) {

		boolean isStale() {
			return this.json.getBoolean("stale");
		}

		/**
		 * Returns whether the revision, the staleness or the displayed text has changed.
		 */
		boolean differsFrom(Listing previous) {
			boolean sameRevision = this.json.getString("revision").equals(previous.json.getString("revision"));
			boolean sameText = this.rows.equals(previous.rows) && this.notes.equals(previous.notes);
			boolean stalenessChanged = isStale() != previous.isStale();
			return !sameRevision || !sameText || stalenessChanged;
		}

	}

}
