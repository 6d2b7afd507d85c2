package io.roster.registry.instances.imports;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.shared.secrets.MetadataAccess;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Read access to the services and instances of another registry-server.
 */
interface RemoteRegistry extends AutoCloseable {

	/**
	 * The client name under which imported instances are registered.
	 */
	String CLIENT = RegistrationKey.IMPORT;

	JsonMapper JSON = JsonMapper.builder().build();

	/**
	 * Returns the names of the services that may have instances. Called at the start of
	 * each import round.
	 */
	Set<String> services();

	/**
	 * Returns the instances of a service. May block.
	 * @return the instances by id, or {@code null} if they are currently unknown
	 */
	@Nullable Map<String, InstanceData> instances(String service);

	/**
	 * Returns the reasons why services cannot be read, keyed by service name, or by
	 * {@code *} for all services. This method is thread-safe.
	 */
	Map<String, String> failures();

	@Override
	default void close() {
	}

	/**
	 * Parses an instance and adds it to the map under its id. Skips an instance without
	 * an address. Also skips an instance that the remote registry has itself imported,
	 * because two registries would otherwise keep it alive for each other. Drops the
	 * metadata that the remote registry has masked.
	 */
	static void addIfImportable(JsonNode instance, Map<String, InstanceData> instances) {
		if (!instance.path("address").isString()) {
			return;
		}
		boolean isImported = instance.path("registeredBy").asString("").equals(CLIENT);
		if (isImported) {
			return;
		}
		Map<String, String> metadata = new HashMap<>();
		for (Map.Entry<String, JsonNode> entry : instance.path("metadata").properties()) {
			metadata.put(entry.getKey(), entry.getValue().asString());
		}
		instances.put(instance.path("id").asString(), new InstanceData(instance.path("address").asString(),
				instance.path("port").asInt(), instance.path("secure").asBoolean(false),
				InstanceStatus.read(instance.path("status").asString()), MetadataAccess.withoutMasks(metadata)));
	}

}
