package io.roster.acceptance.chart;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;

/** The NetworkPolicies allow each connection that Roster needs, and keep others out. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class NetworkPolicyTests {

	private static final Map<String, Object> CLIENT_LABEL = Map.of("roster/zookeeper-client", "true");

	/**
	 * The connections of each part, as "part:port". Empty members ask each other on the
	 * ports 2181 and 2888. The ports 8760 and 8770 stand for the HTTPS ports, too.
	 */
	private static final Map<String, String> CONNECTIONS = Map.of("zookeeper",
			"zookeeper:2181 zookeeper:2888 zookeeper:3888", "observer", "zookeeper:2888 zookeeper:3888",
			"registry-server", "zookeeper:2181 observer:2181 registry-server:8760 lock-service:8770 demo-bikesvc:8790",
			"lock-service", "zookeeper:2181", "demo-bikesvc", "zookeeper:2181 observer:2181 lock-service:8770",
			"demo-consumer", "zookeeper:2181 observer:2181 demo-bikesvc:8790", "test-quorum",
			"zookeeper:2181 observer:2181 registry-server:8760", "test-registration",
			"zookeeper:2181 registry-server:8760", "test-locks", "lock-service:8770", "backup", "registry-server:8760");

	@ParameterizedTest
	@CsvSource({ "none, 0, false", "none, 2, false", "offered, 2, false", "preferred, 2, true", "required, 0, true",
			"required, 2, true", "mutual, 2, true" })
	void everyPodReachesWhatItCalls(String mode, int observers, boolean https) {
		Network network = new Network(render(mode, observers));
		assertThat(network.parts()).isSubsetOf(CONNECTIONS.keySet()).hasSize((observers > 0) ? 10 : 9);
		for (String source : network.parts()) {
			for (String connection : Objects.requireNonNull(CONNECTIONS.get(source)).split(" ", -1)) {
				String[] target = connection.split(":", 2);
				int port = Integer.parseInt(target[1]);
				if (https && (port == 8760 || port == 8770)) {
					port += 3;
				}
				if (network.parts().contains(target[0])) {
					assertThat(network.connects(network.pod(source), network.pod(target[0]), port))
						.as("%s to %s:%d", source, target[0], port)
						.isTrue();
				}
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "offered", "preferred", "required", "mutual" })
	void aGatewayReachesTheBackendsOfTheRoutes(String mode) {
		Manifests manifests = render(mode, 2);
		Network network = new Network(manifests);
		assertThat(manifests.all("HTTPRoute")).hasSize(2).allSatisfy((route) -> {
			Map<String, Object> backend = map(route, "spec", "rules", 0, "backendRefs", 0);
			assertThat(network.connects(Network.Peer.in("gateways", Map.of()), network.pod(text(backend, "name")),
					Integer.parseInt(text(backend, "port"))))
				.isTrue();
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "mutual" })
	void otherPodsReachOnlyTheMetricsAndWithTheLabelTheClientPort(String mode) {
		Network network = new Network(render(mode, 2));
		for (String namespace : List.of("team", "shop")) {
			assertOpenPorts(network, Network.Peer.in(namespace, Map.of()), 7000);
			assertOpenPorts(network, Network.Peer.in(namespace, CLIENT_LABEL), 2181, 7000);
		}
		assertOpenPorts(network, Network.Peer.in("shop", network.pod("zookeeper").labels()), 7000);
		assertOpenPorts(network, network.pod("backup"), 7000);
	}

	@Test
	void theSelectorsOfNamespacesKeepOthersOutButNotRoster() {
		String name = ".matchLabels.kubernetes\\.io/metadata\\.name";
		Network network = new Network(Manifests.rendered("roster", "1.33",
				Map.of("zookeeper.observers", 2, "networkPolicy.clientNamespaces" + name, "shop",
						"networkPolicy.metricsNamespaces" + name, "monitoring")));
		assertOpenPorts(network, network.pod("registry-server"), 2181);
		assertOpenPorts(network, Network.Peer.in("shop", CLIENT_LABEL), 2181);
		assertOpenPorts(network, Network.Peer.in("monitoring", Map.of()), 7000);
		assertOpenPorts(network, Network.Peer.in("other", CLIENT_LABEL));
	}

	private static void assertOpenPorts(Network network, Network.Peer source, Integer... ports) {
		for (String target : List.of("zookeeper", "observer")) {
			assertThat(List.of(2181, 2888, 3888, 7000))
				.filteredOn((port) -> network.connects(source, network.pod(target), port))
				.as("%s to %s", source, target)
				.containsExactly(ports);
		}
	}

	private static Manifests render(String mode, int observers) {
		return Manifests.rendered("roster", "1.33",
				ChartTests.and(ChartTests.WITH_BACKUPS, Map.of("tls.mode", mode, "zookeeper.observers", observers)));
	}

}
