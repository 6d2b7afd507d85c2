package io.roster.command.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.config.ValueUsage;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;

/**
 * The part of {@code roster status} that covers imported services and the reserves in
 * other data centres. The reserve of a service consists of its instances in another data
 * centre, which are used when no local instance is up.
 *
 * @param centres the other data centres, as listed by the server
 * @param failing the imports that the server cannot read
 */
record ReserveReport(List<JsonObject> centres, List<JsonObject> failing) {

	private static final int MAX_LISTED = 5;

	/**
	 * Fetches the report. Returns an empty report if the request fails.
	 */
	static ReserveReport read(Api api) {
		try {
			JsonObject response = api.read("/reserves").requireSuccess();
			return new ReserveReport(ValueUsage.objects(response, "centres"),
					ValueUsage.objects(response, "failingImports"));
		}
		catch (Failure ex) {
			// The other requests report a server that fails.
			return new ReserveReport(List.of(), List.of());
		}
	}

	/**
	 * Returns a one-line summary such as "west: 12 services, in use for bikes".
	 */
	String summary() {
		return this.centres.stream().map(ReserveReport::describeCentre).collect(Collectors.joining("; "));
	}

	private static String describeCentre(JsonObject centre) {
		List<String> used = servicesInUse(centre);
		String text = centre.getString("name") + ": "
				+ Terminal.formatCount(centre.getArray("services").size(), "service");
		if (used.isEmpty()) {
			return text + ", not in use";
		}
		if (used.size() > MAX_LISTED) {
			return text + ", in use for " + used.size();
		}
		return text + ", in use for " + String.join(", ", used);
	}

	/**
	 * Returns warnings about stale reserves, services that have failed over to a reserve,
	 * and failing imports. A service that only ever runs in another data centre causes no
	 * warning.
	 * @param localServices the services that recently had instances in this data centre
	 */
	List<String> warnings(Set<String> localServices) {
		List<String> warnings = new ArrayList<>();
		for (JsonObject centre : this.centres) {
			if (centre.getString("staleSince") != null) {
				warnings.add("The reserve in %s is stale since %s: its last instances stay."
					.formatted(centre.getString("name"), Terminal.formatTime(centre.getString("staleSince"))));
			}
			for (String service : servicesInUse(centre)) {
				if (localServices.contains(service)) {
					warnings.add("%s lives on its reserve in %s: no instance is up here.".formatted(service,
							centre.getString("name")));
				}
			}
		}
		for (JsonObject failure : this.failing) {
			warnings.add("The import of %s from %s fails: %s.".formatted(failure.getString("service"),
					failure.getString("url"), failure.getString("reason")));
		}
		return warnings;
	}

	private static List<String> servicesInUse(JsonObject centre) {
		return ValueUsage.objects(centre, "services")
			.stream()
			.filter((service) -> service.getBoolean("inUse"))
			.map((service) -> service.getString("name"))
			.toList();
	}

}
