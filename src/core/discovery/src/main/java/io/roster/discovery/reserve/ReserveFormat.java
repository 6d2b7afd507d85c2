package io.roster.discovery.reserve;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.roster.coordination.Node;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;

/** The znodes {@code /roster/reserve/<service>/<centre>}. */
public final class ReserveFormat {

	/** The parent of the services. */
	public static final String ROOT = "/roster/reserve";

	/** The metadata that names the centre of an instance of a reserve. */
	public static final String CENTRE_KEY = "roster-reserve";

	/** Half of what ZooKeeper takes: some thousands of instances. */
	private static final int MOST_BYTES = 500_000;

	private static final ObjectMapper JSON = new ObjectMapper();

	private ReserveFormat() {
	}

	/**
	 * Writes the instances of one service in one centre. Equal instances give equal
	 * bytes.
	 * @param instances by their ids. Those that get no requests are left out
	 * @return the data of the znode, and how many instances do not fit into it
	 */
	public static Written write(Map<String, InstanceData> instances) {
		ObjectNode all = JSON.createObjectNode();
		int bytes = 0;
		int wanted = 0;
		for (Map.Entry<String, InstanceData> each : new TreeMap<>(instances).entrySet()) {
			InstanceData data = each.getValue();
			ObjectNode one = JSON.createObjectNode()
				.put("address", data.address())
				.put("port", data.port())
				.put("secure", data.secure());
			new TreeMap<>(data.metadata()).forEach(one.putObject("metadata")::put);
			int size = (each.getKey() + one).getBytes(StandardCharsets.UTF_8).length;
			boolean isWanted = data.address() != null && data.status() == InstanceStatus.UP;
			wanted += isWanted ? 1 : 0;
			if (isWanted && bytes + size <= MOST_BYTES) {
				all.set(each.getKey(), one);
				bytes += size;
			}
		}
		String text = all.isEmpty() ? "" : all.toString();
		return new Written(text.getBytes(StandardCharsets.UTF_8), wanted - all.size());
	}

	/**
	 * Reads the znode of a centre.
	 * @param node a node with data
	 * @return the instances by their ids, each with {@link #CENTRE_KEY}; none if the data
	 * is not valid
	 */
	public static Map<String, InstanceData> read(Node node) {
		Map<String, InstanceData> all = new LinkedHashMap<>();
		try {
			for (Map.Entry<String, JsonNode> each : JSON.readTree(Objects.requireNonNullElse(node.data(), new byte[0]))
				.properties()) {
				JsonNode one = each.getValue();
				Map<String, String> metadata = new LinkedHashMap<>();
				one.path("metadata")
					.properties()
					.forEach((entry) -> metadata.put(entry.getKey(), entry.getValue().asText()));
				metadata.put(CENTRE_KEY, node.name());
				all.put(each.getKey(), new InstanceData(one.path("address").asText(), one.path("port").asInt(),
						one.path("secure").asBoolean(), InstanceStatus.UP, metadata));
			}
			return all;
		}
		catch (IOException | IllegalArgumentException ex) {
			// registry-server writes it anew.
			return Map.of();
		}
	}

	/**
	 * The content of a znode.
	 *
	 * @param data empty if it has no instance
	 * @param missing how many instances are up, and do not fit
	 */
	@SuppressWarnings("ArrayRecordComponent") // never compared
	public record Written(byte[] data, int missing) {
	}

}
