package io.roster.registry.compat.consul;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.ServiceName;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.instances.registration.ClientRegistration;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.instances.registration.HealthCheck;
import io.roster.registry.instances.registration.RegistrationKey;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads what a Consul client sends to register a service.
 *
 * @param key the client's name for its instance
 * @param registration what is registered
 */
record ConsulRegistration(RegistrationKey key, ClientRegistration registration) {

	/** The kind of client, as the API names it. */
	static final String CLIENT = "consul";

	/** Whether a Consul agent has told it. */
	private static final String REPLICATED = "replicated";

	/** Without checks, a service stays until its client ends it. */
	private static final Duration FOR_EVER = Duration.ofDays(3_650);

	private static final int HIGHEST_PORT = 65_535;

	/** Where a server listens on all addresses. */
	private static final Set<String> ANY = Set.of("0.0.0.0", "::", "[::]");

	static RegistrationKey key(String scope, String id) {
		return new RegistrationKey(CLIENT, scope, id);
	}

	/**
	 * Reads a service.
	 * @param body what the client says
	 * @param caller the address from which the client calls
	 * @param properties whose ids are unique
	 * @return the registration
	 * @throws InvalidRequestException if it is no service
	 */
	static ConsulRegistration read(ConsulBody body, String caller, ConsulProperties properties) {
		String name = InvalidRequestException.checked("Name", () -> ServiceName.requireValid(body.text("Name")));
		String id = body.text("ID", name);
		if (body.has("Kind") || body.has("Connect") || body.has("Proxy")) {
			throw new InvalidRequestException("Kind", "Roster has no service mesh: leave out Kind, Connect and Proxy.");
		}
		String address = body.text("Address", caller);
		if (ANY.contains(address)) {
			throw new InvalidRequestException("Address",
					"Address is '" + address + "', which is no address that others can call.");
		}
		ObjectNode fields = JsonNodeFactory.instance.objectNode();
		fields.put(Field.ID.key, id).put(Field.SERVICE.key, name);
		fields.put(Field.AGENT.key, caller).put(Field.ADDRESS.key, address);
		Map<String, String> metadata = metadata(body);
		InstanceData data = data(address, body.number("Port", 0)).withMetadata(metadata)
			.withSecure("true".equals(metadata.get("secure")));
		return new ConsulRegistration(key(properties.scope(caller), id),
				new ClientRegistration(name, data, FOR_EVER, fields, checks(body, id, name, address)));
	}

	/**
	 * This came from a Consul agent, and not from the client itself.
	 * @param works whether its checks pass there
	 * @param ttl how long the instance stays when no replica renews it
	 */
	ClientRegistration replicated(boolean works, Duration ttl) {
		((ObjectNode) this.registration.fields()).put(REPLICATED, true);
		InstanceData data = this.registration.data()
			.withStatus(works ? InstanceStatus.UP : InstanceStatus.OUT_OF_SERVICE);
		return this.registration.copy(data, ttl, List.of());
	}

	/** In Consul, an id is always unique at its node alone. */
	static RegistrationKey replicatedKey(String node, String id) {
		return key("peer " + node, id);
	}

	static boolean isReplicated(ClientState state) {
		return state.fields().path(REPLICATED).asBoolean(false);
	}

	private static Map<String, String> metadata(ConsulBody body) {
		Map<String, String> metadata = new LinkedHashMap<>(body.map("Meta"));
		if (metadata.containsKey(InstanceData.STATUS_KEY)) {
			throw new InvalidRequestException("Meta",
					InstanceData.STATUS_KEY + " is no entry of Meta: the checks say the status.");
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

	private static InstanceData data(String address, int port) {
		// Consul's services may have no port.
		int at = (port != 0) ? InvalidRequestException.checked("Port", port, HIGHEST_PORT) : 1;
		InstanceData data = InvalidRequestException.checked("Address", () -> InstanceData.at(address, at));
		return (port != 0) ? data : new InstanceData(null, null, false, InstanceStatus.UP, Map.of());
	}

	private static List<HealthCheck> checks(ConsulBody body, String id, String name, String address) {
		// As in Consul, an empty Check is none.
		Stream<String> fields = body.has("Check") ? Stream.of("Check", "Checks") : Stream.of("Checks");
		List<ConsulBody> all = fields.flatMap((field) -> body.objects(field).stream()).toList();
		List<HealthCheck> checks = new ArrayList<>();
		for (ConsulBody check : all) {
			String byDefault = "service:" + id + ((all.size() > 1) ? ":" + (checks.size() + 1) : "");
			checks.add(ConsulCheck.read(check, byDefault, "Service '" + name + "' check", address));
		}
		return checks;
	}

	/**
	 * The checks after a service was registered again: one that was there keeps its last
	 * result.
	 * @param before the checks that are there
	 * @param next the checks of the registration
	 * @param replace whether all others are dropped
	 * @return the checks
	 */
	static List<HealthCheck> merge(List<HealthCheck> before, List<HealthCheck> next, boolean replace) {
		Map<String, HealthCheck> merged = new LinkedHashMap<>();
		before.forEach((check) -> merged.put(check.id(), check));
		if (replace) {
			merged.keySet().retainAll(next.stream().map(HealthCheck::id).toList());
		}
		next.forEach((check) -> merged.merge(check.id(), check, (old, now) -> now.continuing(old)));
		return List.copyOf(merged.values());
	}

	/**
	 * Reads the result of a check.
	 * @param text a word of Consul's
	 * @return the state; {@code null} if the word is none
	 */
	static HealthCheck.@Nullable State state(String text) {
		return switch (text.toLowerCase(Locale.ROOT)) {
			case "passing", "pass" -> HealthCheck.State.PASSING;
			case "warning", "warn" -> HealthCheck.State.WARNING;
			case "critical", "fail" -> HealthCheck.State.CRITICAL;
			default -> null;
		};
	}

	/**
	 * The texts that are stored with a registration. The agent is the address from which
	 * the client has called.
	 */
	enum Field {

		ID, SERVICE, AGENT, ADDRESS;

		final String key = name().toLowerCase(Locale.ROOT);

		String of(ClientState state) {
			return state.fields().path(this.key).asString("");
		}

	}

}
