package io.roster.registry.instances.imports;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What another registry-server lists. */
interface RemoteRegistry extends AutoCloseable {

	/** How imported instances are registered. */
	String CLIENT = "import";

	JsonMapper JSON = JsonMapper.builder().build();

	/** Begins a round, and names the services that may have instances. */
	Set<String> services();

	/**
	 * The instances of a service. May block.
	 * @return by their ids; {@code null} while they are unknown
	 */
	@Nullable Map<String, InstanceData> instances(String service);

	/** Why services cannot be read, by their names; * for all. Thread-safe. */
	Map<String, String> failures();

	@Override
	default void close() {
	}

	/**
	 * Adds an instance that can be called. One that the other registry has imported
	 * itself is left out, or two registries would keep it for each other.
	 */
	static void add(JsonNode instance, Map<String, InstanceData> instances) {
		if (instance.path("address").isString() && !instance.path("registeredBy").asString("").equals(CLIENT)) {
			Map<String, String> metadata = new HashMap<>();
			instance.path("metadata")
				.properties()
				.forEach((entry) -> metadata.put(entry.getKey(), entry.getValue().asString()));
			instances.put(instance.path("id").asString(),
					new InstanceData(instance.path("address").asString(), instance.path("port").asInt(),
							instance.path("secure").asBoolean(false),
							InstanceStatus.read(instance.path("status").asString()), metadata));
		}
	}

}
