package io.roster.acceptance.chart;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import static io.roster.acceptance.chart.Manifests.at;
import static io.roster.acceptance.chart.Manifests.list;
import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Evaluates the rendered NetworkPolicies as a cluster's network does. It fails on a field
 * that it cannot evaluate.
 */
final class Network {

	private static final String NAMESPACE = "team";

	private final Manifests manifests;

	Network(Manifests manifests) {
		this.manifests = manifests;
	}

	/** Returns a pod of the given part of the chart. */
	Peer pod(String part) {
		Map<String, Object> pod = this.manifests.pods()
			.filter((each) -> part(each).equals(part))
			.findFirst()
			.orElseThrow();
		return new Peer(NAMESPACE, map(pod, "metadata", "labels"), optionalList(pod, "spec", "containers", 0, "ports"));
	}

	/** Returns the parts of the chart that have pods. */
	List<String> parts() {
		return this.manifests.pods().map(Network::part).distinct().toList();
	}

	/** Returns whether a connection reaches a port that the target has. */
	boolean connects(Peer source, Peer target, int port) {
		List<Map<String, Object>> policies = this.manifests.all("NetworkPolicy").toList();
		policies.forEach((policy) -> assertThat(at(policy, "spec", "policyTypes")).isEqualTo(List.of("Ingress")));
		List<Map<String, Object>> selecting = policies.stream()
			.filter((policy) -> selects(map(policy, "spec", "podSelector"), target.labels()))
			.toList();
		boolean isAllowed = selecting.isEmpty() || selecting.stream()
			.flatMap((policy) -> optionalList(policy, "spec", "ingress").stream())
			.anyMatch((rule) -> allowsSource(rule, source) && allowsPort(rule, target, port));
		return isAllowed && target.portName(port).isPresent();
	}

	private static boolean allowsSource(Map<String, Object> rule, Peer source) {
		List<Map<String, Object>> entries = optionalList(rule, "from");
		return entries.isEmpty() || entries.stream().anyMatch((entry) -> matches(entry, source));
	}

	private static boolean matches(Map<String, Object> entry, Peer source) {
		assertThat(entry.keySet()).isSubsetOf("podSelector", "namespaceSelector");
		if (entry.containsKey("podSelector") && !selects(map(entry, "podSelector"), source.labels())) {
			return false;
		}
		if (entry.containsKey("namespaceSelector")) {
			return selects(map(entry, "namespaceSelector"), Map.of("kubernetes.io/metadata.name", source.namespace()));
		}
		return source.namespace().equals(NAMESPACE);
	}

	private static boolean allowsPort(Map<String, Object> rule, Peer target, int port) {
		List<Map<String, Object>> entries = optionalList(rule, "ports");
		entries.forEach((entry) -> assertThat(entry).containsOnlyKeys("port"));
		return entries.isEmpty() || entries.contains(Map.of("port", port))
				|| target.portName(port).filter((name) -> entries.contains(Map.of("port", name))).isPresent();
	}

	private static boolean selects(Map<String, Object> selector, Map<String, Object> labels) {
		assertThat(selector.keySet()).isSubsetOf("matchLabels");
		return selector.isEmpty() || labels.entrySet().containsAll(map(selector, "matchLabels").entrySet());
	}

	private static String part(Map<String, Object> pod) {
		return text(pod, "metadata", "labels", "app.kubernetes.io/name");
	}

	private static List<Map<String, Object>> optionalList(Object object, Object... keys) {
		return (at(object, keys) != null) ? list(object, keys) : List.of();
	}

	/**
	 * One end of a connection.
	 *
	 * @param namespace the pod's namespace
	 * @param labels the pod's labels
	 * @param ports the ports of the pod's container
	 */
	record Peer(String namespace, Map<String, Object> labels, List<Map<String, Object>> ports) {

		/** Returns a pod that is not part of the chart. */
		static Peer in(String namespace, Map<String, Object> labels) {
			return new Peer(namespace, labels, List.of());
		}

		Optional<String> portName(int number) {
			return this.ports.stream()
				.filter((port) -> Integer.valueOf(number).equals(port.get("containerPort")))
				.map((port) -> text(port, "name"))
				.findFirst();
		}

	}

}
