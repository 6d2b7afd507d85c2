package io.roster.command;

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
 * What {@code roster status} says of imports and other data centres.
 *
 * @param centres as the server lists them
 * @param failing the imports that the server cannot read
 */
record ReserveReport(List<JsonObject> centres, List<JsonObject> failing) {

	private static final int MOST_NAMED = 5;

	static ReserveReport read(Api api) {
		try {
			JsonObject answer = api.read("/reserves").require();
			return new ReserveReport(ValueUsage.objects(answer, "centres"),
					ValueUsage.objects(answer, "failingImports"));
		}
		catch (Failure ex) {
			// An earlier server has no reserves, and other calls report other failures.
			return new ReserveReport(List.of(), List.of());
		}
	}

	/** Such as "west: 12 services, in use for bikes". */
	String summary() {
		return this.centres.stream().map((centre) -> {
			List<String> used = inUse(centre);
			return centre.getString("name") + ": " + Terminal.counted(centre.getArray("services").size(), "service")
					+ ", " + (used.isEmpty() ? "not in use"
							: "in use for " + ((used.size() > MOST_NAMED) ? used.size() : String.join(", ", used)));
		}).collect(Collectors.joining("; "));
	}

	/**
	 * The warnings. A service that only runs elsewhere gets none.
	 * @param troubled the services that have had instances at home lately
	 */
	List<String> warnings(Set<String> troubled) {
		List<String> warnings = new ArrayList<>();
		for (JsonObject centre : this.centres) {
			if (centre.getString("staleSince") != null) {
				warnings.add("The reserve in %s is stale since %s: its last instances stay."
					.formatted(centre.getString("name"), Terminal.time(centre.getString("staleSince"))));
			}
			inUse(centre).stream()
				.filter(troubled::contains)
				.forEach((service) -> warnings.add("%s lives on its reserve in %s: no instance is up here."
					.formatted(service, centre.getString("name"))));
		}
		this.failing.forEach((each) -> warnings.add("The import of %s from %s fails: %s."
			.formatted(each.getString("service"), each.getString("url"), each.getString("reason"))));
		return warnings;
	}

	private static List<String> inUse(JsonObject centre) {
		return ValueUsage.objects(centre, "services")
			.stream()
			.filter((service) -> service.getBoolean("inUse"))
			.map((service) -> service.getString("name"))
			.toList();
	}

}
