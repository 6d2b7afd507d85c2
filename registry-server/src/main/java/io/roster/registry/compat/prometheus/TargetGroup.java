package io.roster.registry.compat.prometheus;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.roster.discovery.Endpoint;
import io.roster.discovery.Instance;
import io.roster.discovery.lane.Lanes;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.media.Schema;

import org.springframework.util.StringUtils;

/**
 * An instance in the format of Prometheus' HTTP service discovery.
 *
 * @param targets the host and port of the instance's Actuator
 * @param labels the labels for relabelling: the service, the instance's id and status,
 * and its metadata without secrets, with the keys converted to valid label names. An
 * instance in a lane also has the label {@code instance_lane}
 * @see <a href="https://prometheus.io/docs/prometheus/latest/http_sd/">Prometheus: HTTP
 * SD</a>
 */
@Schema(example = """
		{"targets":["127.0.0.1:8790"],"labels":{"__scheme__":"http","__metrics_path__":"/actuator/prometheus",
		"__meta_roster_service":"bikesvc","__meta_roster_instance":"bikesvc0000000010","__meta_roster_status":"UP"}}""")
record TargetGroup(List<String> targets, Map<String, String> labels) {

	private static final String PREFIX = "__meta_roster_";

	/**
	 * The metadata key for a separate Actuator port. The starter writes this key and the
	 * following two.
	 */
	private static final String MANAGEMENT_PORT = "management.port";

	private static final String MANAGEMENT_PATH = "management.context-path";

	private static final String MANAGEMENT_SCHEME = "management.scheme";

	private static final Set<String> SCHEMES = Set.of("http", "https");

	private static final int MAX_PORT = 65_535;

	/**
	 * Creates the group for an instance. Besides the labels for relabelling, sets the
	 * scheme and, if the metadata has a management path, the path of the metrics.
	 */
	static TargetGroup of(Instance instance) {
		Map<String, String> labels = new TreeMap<>();
		Map<String, String> metadata = MetadataAccess.withoutSecrets(instance.metadata());
		labels.put("__scheme__", scheme(instance));
		String path = metadata.get(MANAGEMENT_PATH);
		if (path != null) {
			labels.put("__metrics_path__", StringUtils.trimTrailingCharacter(path, '/') + "/prometheus");
		}
		labels.put(PREFIX + "service", instance.name());
		String lane = Lanes.laneOf(instance.name());
		if (lane != null) {
			labels.put("instance_lane", lane);
		}
		labels.put(PREFIX + "instance", instance.id());
		labels.put(PREFIX + "status", instance.status().name());
		metadata.forEach((key, value) -> labels.put(PREFIX + "metadata_" + sanitizeLabelName(key), value));
		return new TargetGroup(List.of(target(instance)), labels);
	}

	/**
	 * Prometheus would drop a target with any scheme but {@code http} or {@code https}.
	 */
	private static String scheme(Instance instance) {
		String scheme = instance.metadata().getOrDefault(MANAGEMENT_SCHEME, "").toLowerCase(Locale.ROOT);
		if (SCHEMES.contains(scheme)) {
			return scheme;
		}
		return instance.secure() ? "https" : "http";
	}

	private static String target(Instance instance) {
		String port = instance.metadata().getOrDefault(MANAGEMENT_PORT, "");
		boolean valid = port.matches("[1-9]\\d{0,4}") && Integer.parseInt(port) <= MAX_PORT;
		String host = Endpoint.uriHost(String.valueOf(instance.address()));
		if (valid) {
			return host + ":" + port;
		}
		return host + ":" + instance.port();
	}

	private static String sanitizeLabelName(String key) {
		return key.replaceAll("[^a-zA-Z0-9_]", "_");
	}

}
