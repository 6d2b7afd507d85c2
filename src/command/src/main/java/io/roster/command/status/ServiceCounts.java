package io.roster.command.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.Instances;
import io.roster.command.services.LanesCommand;
import io.roster.command.terminal.Terminal;

/**
 * What {@code roster status} reads from the list of services.
 *
 * @param services the entries of the list, each with its counts of instances
 */
record ServiceCounts(List<JsonObject> services) {

	String summary() {
		int instances = this.services.stream().mapToInt(ServiceCounts::instances).sum();
		int up = this.services.stream().mapToInt(ServiceCounts::up).sum();
		return "%s, %s, %d up".formatted(Terminal.formatCount(this.services.size(), "service"),
				Terminal.formatCount(instances, "instance"), up);
	}

	/**
	 * Returns the services that have an instance that is not up.
	 * @param ignored how many instances of a service do not count
	 */
	List<String> incomplete(Map<String, Integer> ignored) {
		return outsideLanes()
			.filter((service) -> up(service) + ignored.getOrDefault(name(service), 0) < instances(service))
			.map(ServiceCounts::name)
			.toList();
	}

	/**
	 * Describes the instances whose status an operator has set.
	 * @param down how many instances of a service are known to be down for other reasons
	 * @param limit how many services are read, because each takes a request
	 */
	List<String> describePlannedWork(Api api, Map<String, Integer> down, int limit) {
		List<String> incomplete = incomplete(down);
		List<String> texts = new ArrayList<>();
		incomplete.stream().limit(limit).forEach((service) -> texts.addAll(describeSettings(api, service)));
		if (incomplete.size() > limit && !texts.isEmpty()) {
			texts.add("Instances of %s are not up. See: roster services"
				.formatted(Terminal.formatCount(incomplete.size() - limit, "more service")));
		}
		return texts;
	}

	private static List<String> describeSettings(Api api, String service) {
		List<String> texts = new ArrayList<>();
		JsonObject found = api.read(Api.path("/services/%s", service)).requireSuccess();
		for (JsonObject instance : Api.entries(found, "instances")) {
			JsonObject setting = instance.getObject("statusSetting");
			if (setting != null) {
				String reason = setting.getString("reason");
				String suffix = (reason != null) ? " (" + reason + ")" : "";
				texts.add("%s %s is %s since %s, by %s%s.".formatted(service, Instances.address(instance),
						instance.getString("status"), Terminal.formatTime(setting.getString("at")),
						setting.getString("by"), suffix));
			}
		}
		return texts;
	}

	/** A lane's requests fall back to the normal instances. */
	private Stream<JsonObject> outsideLanes() {
		return this.services.stream().filter((service) -> !LanesCommand.isInLane(name(service)));
	}

	private static String name(JsonObject service) {
		return service.getString("name");
	}

	private static int instances(JsonObject service) {
		return Math.max(0, service.getInt("instances"));
	}

	private static int up(JsonObject service) {
		return service.getInt("up");
	}

}
