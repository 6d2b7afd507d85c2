package io.roster.registry.compat.consul;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.ServiceName;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.shared.ConsulTags;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A service registration parsed from the request of a Consul client.
 *
 * @param key the key by which the client identifies its instance
 * @param registration the data to register
 */
record ConsulRegistration(RegistrationKey key, ClientRegistration registration) {

	/**
	 * The client type, as shown in the API.
	 */
	static final String CLIENT = "consul";

	/**
	 * The field that marks a registration as imported from a real Consul agent.
	 */
	private static final String REPLICATED = "replicated";

	/**
	 * The TTL of a registration. A service without checks stays registered until its
	 * client deregisters it.
	 */
	private static final Duration FOR_EVER = Duration.ofDays(3_650);

	private static final int MAX_PORT = 65_535;

	private static final Set<String> WILDCARD_ADDRESSES = Set.of("0.0.0.0", "::", "[::]");

	/**
	 * Returns the key of a Consul client's registration.
	 * @param scope the scope in which the id is unique, usually the client's address
	 */
	static RegistrationKey key(String scope, String id) {
		return new RegistrationKey(CLIENT, scope, id);
	}

	/**
	 * Parses a service definition. The id defaults to the name, and the address to the
	 * caller's address. The instance is secure if its metadata has {@code secure=true},
	 * and the registration has a practically unlimited TTL. Wildcard addresses and
	 * service mesh fields are rejected.
	 * @param body the request body
	 * @param caller the address of the client
	 * @param properties the settings that determine the scope of ids
	 * @return the registration
	 * @throws InvalidRequestException if the definition is invalid or unsupported
	 */
	static ConsulRegistration read(ConsulBody body, String caller, ConsulProperties properties) {
		String name = InvalidRequestException.checked("Name", () -> ServiceName.requireValid(body.text("Name")));
		String id = body.text("ID", name);
		if (body.has("Kind") || body.has("Connect") || body.has("Proxy")) {
			throw new InvalidRequestException("Kind", "Roster has no service mesh: leave out Kind, Connect and Proxy.");
		}
		String address = body.text("Address", caller);
		if (WILDCARD_ADDRESSES.contains(address)) {
			throw new InvalidRequestException("Address",
					"Address is '" + address + "', a wildcard address that other services cannot call.");
		}
		ObjectNode fields = JsonNodeFactory.instance.objectNode();
		fields.put(Field.ID.key, id).put(Field.SERVICE.key, name);
		fields.put(Field.AGENT.key, caller).put(Field.ADDRESS.key, address);
		Map<String, String> metadata = readMetadata(body);
		InstanceData data = createInstanceData(address, body.number("Port", 0)).withMetadata(metadata)
			.withSecure("true".equals(metadata.get("secure")));
		return new ConsulRegistration(key(properties.scope(caller), id),
				new ClientRegistration(name, data, FOR_EVER, fields, readChecks(body, id, name, address)));
	}

	/**
	 * Marks this registration as imported from a real Consul agent, by modifying its
	 * fields in place. Returns a copy that has the same mark and no checks.
	 * @param healthy whether the checks pass in Consul, which selects the status
	 * {@code UP} or {@code OUT_OF_SERVICE}
	 * @param ttl the time after which the instance expires if no replica renews it
	 */
	ClientRegistration toReplicated(boolean healthy, Duration ttl) {
		((ObjectNode) this.registration.fields()).put(REPLICATED, true);
		InstanceStatus status = healthy ? InstanceStatus.UP : InstanceStatus.OUT_OF_SERVICE;
		InstanceData data = this.registration.data().withStatus(status);
		return this.registration.copy(data, ttl, List.of());
	}

	/**
	 * Records the client that a proxy has named, by modifying the fields in place.
	 * @param forwardedFor the header {@code X-Forwarded-For}
	 */
	void markForwarded(String forwardedFor) {
		((ObjectNode) this.registration.fields()).put(Field.FORWARDED.key, forwardedFor.split(",", 2)[0].strip());
	}

	/**
	 * Rejects this registration if it would replace the instance of another client behind
	 * the same proxy. An instance whose check has failed may be replaced, because its
	 * client may have restarted at another address.
	 * @param stored the fields of the instance with the same key
	 * @param checks the checks of that instance
	 * @throws InvalidRequestException if the id is in use
	 */
	void requireReplaceable(JsonNode stored, List<HealthCheck> checks) {
		JsonNode fields = this.registration.fields();
		String holder = Field.FORWARDED.of(stored);
		String client = Field.FORWARDED.of(fields);
		boolean isOtherClient = !holder.isEmpty() && !client.isEmpty() && !holder.equals(client);
		String address = Field.ADDRESS.of(fields);
		// Without an Address, all clients get the address of the proxy.
		boolean isSameInstance = address.equals(Field.ADDRESS.of(stored)) && !address.equals(Field.AGENT.of(fields));
		if (isOtherClient && !isSameInstance && checks.stream().noneMatch(HealthCheck::hasFailed)) {
			throw new InvalidRequestException("ID", "The client at " + holder + " has registered the id '"
					+ this.key.id() + "' through the same proxy. Give each instance an id of its own, or set "
					+ "server.forward-headers-strategy=native in registry-server. If that instance is gone, deregister it.");
		}
	}

	/**
	 * Returns the key for an imported instance. The key always includes the node, because
	 * Consul's ids are only unique per node.
	 */
	static RegistrationKey replicatedKey(String node, String id) {
		return key("peer " + node, id);
	}

	/**
	 * Returns whether the registration was imported from a real Consul agent.
	 */
	static boolean isReplicated(ClientState state) {
		return state.fields().path(REPLICATED).asBoolean(false);
	}

	private static Map<String, String> readMetadata(ConsulBody body) {
		Map<String, String> metadata = new LinkedHashMap<>(body.map("Meta"));
		if (metadata.containsKey(InstanceData.STATUS_KEY)) {
			throw new InvalidRequestException("Meta",
					InstanceData.STATUS_KEY + " is not allowed in Meta: the checks determine the status.");
		}
		List<String> tags = body.texts("Tags");
		if (!tags.isEmpty()) {
			metadata.put(ConsulTags.KEY, ConsulTags.write(tags));
		}
		for (ConsulBody weights : body.objects("Weights")) {
			int weight = weights.number("Passing", 1);
			if (weight != 1) {
				metadata.putIfAbsent(Instance.WEIGHT_KEY, String.valueOf(weight));
			}
		}
		return metadata;
	}

	/**
	 * A Consul service may have no port (0), in which case the data has neither address
	 * nor port.
	 */
	private static InstanceData createInstanceData(String address, int port) {
		if (port == 0) {
			// The placeholder port only serves to validate the address.
			InvalidRequestException.checked("Address", () -> InstanceData.at(address, 1));
			return new InstanceData(null, null, false, InstanceStatus.UP, Map.of());
		}
		int validPort = InvalidRequestException.checked("Port", port, MAX_PORT);
		return InvalidRequestException.checked("Address", () -> InstanceData.at(address, validPort));
	}

	private static List<HealthCheck> readChecks(ConsulBody body, String id, String name, String address) {
		List<ConsulBody> definitions = new ArrayList<>();
		// As in Consul, an empty Check is ignored.
		if (body.has("Check")) {
			definitions.addAll(body.objects("Check"));
		}
		definitions.addAll(body.objects("Checks"));
		List<HealthCheck> checks = new ArrayList<>();
		for (ConsulBody check : definitions) {
			String defaultId = "service:" + id;
			if (definitions.size() > 1) {
				defaultId += ":" + (checks.size() + 1);
			}
			checks.add(ConsulCheck.read(check, defaultId, "Service '" + name + "' check", address));
		}
		return checks;
	}

	/**
	 * Merges the checks of a repeated registration into the existing checks. A check that
	 * already exists keeps its last result.
	 * @param before the existing checks
	 * @param next the checks of the new registration
	 * @param replace whether to drop the existing checks that the new registration omits
	 * @return the merged checks
	 */
	static List<HealthCheck> merge(List<HealthCheck> before, List<HealthCheck> next, boolean replace) {
		Map<String, HealthCheck> merged = new LinkedHashMap<>();
		before.forEach((check) -> merged.put(check.id(), check));
		if (replace) {
			merged.keySet().retainAll(next.stream().map(HealthCheck::id).toList());
		}
		next.forEach((check) -> merged.merge(check.id(), check, (old, now) -> now.withResultOf(old)));
		return List.copyOf(merged.values());
	}

	/**
	 * Parses the status of a check, ignoring case.
	 * @param text {@code passing}, {@code warning} or {@code critical}, or the
	 * corresponding {@code pass}, {@code warn} or {@code fail}
	 * @return the state, or {@code null} if the status is unknown
	 */
	static HealthCheck.@Nullable State parseState(String text) {
		return switch (text.toLowerCase(Locale.ROOT)) {
			case "passing", "pass" -> HealthCheck.State.PASSING;
			case "warning", "warn" -> HealthCheck.State.WARNING;
			case "critical", "fail" -> HealthCheck.State.CRITICAL;
			default -> null;
		};
	}

	/**
	 * The text fields that are stored with a registration. {@code AGENT} is the address
	 * from which the client registered. If that is a proxy, {@code FORWARDED} is the
	 * client that the proxy has named.
	 */
	enum Field {

		ID, SERVICE, AGENT, ADDRESS, FORWARDED;

		final String key = name().toLowerCase(Locale.ROOT);

		/**
		 * Returns the value of this field, or an empty string if it is missing.
		 */
		String of(ClientState state) {
			return of(state.fields());
		}

		String of(JsonNode fields) {
			return fields.path(this.key).asString("");
		}

	}

}
