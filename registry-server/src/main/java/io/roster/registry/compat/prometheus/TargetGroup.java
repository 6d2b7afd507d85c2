package io.roster.registry.compat.prometheus;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.roster.discovery.Instance;
import io.roster.discovery.lane.Lanes;
import io.swagger.v3.oas.annotations.media.Schema;

import org.springframework.util.StringUtils;

/**
 * One instance in the form of Prometheus' HTTP service discovery.
 *
 * @param targets the host and port of its actuator
 * @param labels what can be relabelled: the service, the instance's id, its status, and
 * its metadata with the characters of label names. An instance in a lane also has the
 * label {@code instance_lane}
 * @see <a href="https://prometheus.io/docs/prometheus/latest/http_sd/">Prometheus: HTTP
 * SD</a>
 */
@Schema(example = """
		{"targets":["127.0.0.1:8790"],"labels":{"__scheme__":"http","__metrics_path__":"/actuator/prometheus",
		"__meta_roster_service":"bikesvc","__meta_roster_instance":"bikesvc0000000010","__meta_roster_status":"UP"}}""")
record TargetGroup(List<String> targets, Map<String, String> labels) {

	private static final String PREFIX = "__meta_roster_";

	/** An actuator on a port of its own; the starter writes these into the metadata. */
	private static final String MANAGEMENT_PORT = "management.port";

	private static final String MANAGEMENT_PATH = "management.context-path";

	private static final String MANAGEMENT_SCHEME = "management.scheme";

	private static final Set<String> SCHEMES = Set.of("http", "https");

	private static final int HIGHEST_PORT = 65_535;

	static TargetGroup of(Instance instance) {
		Map<String, String> labels = new TreeMap<>();
		Map<String, String> metadata = instance.metadata();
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
		metadata.forEach((key, value) -> labels.put(PREFIX + "metadata_" + labelName(key), value));
		return new TargetGroup(List.of(target(instance)), labels);
	}

	/**
	 * Prometheus takes this one, whatever the {@code scheme} of the job is. With another
	 * word it would drop the target.
	 */
	private static String scheme(Instance instance) {
		String scheme = instance.metadata().getOrDefault(MANAGEMENT_SCHEME, "").toLowerCase(Locale.ROOT);
		return SCHEMES.contains(scheme) ? scheme : instance.secure() ? "https" : "http";
	}

	/** The host and the port of the actuator. */
	private static String target(Instance instance) {
		String port = instance.metadata().getOrDefault(MANAGEMENT_PORT, "");
		boolean valid = port.matches("[1-9]\\d{0,4}") && Integer.parseInt(port) <= HIGHEST_PORT;
		String host = String.valueOf(instance.address());
		return (host.contains(":") ? "[" + host + "]" : host) + ":" + (valid ? port : instance.port());
	}

	private static String labelName(String key) {
		return key.replaceAll("[^a-zA-Z0-9_]", "_");
	}

}
