package io.roster.acceptance.chart;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.roster.acceptance.cluster.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static io.roster.acceptance.chart.Manifests.environment;
import static io.roster.acceptance.chart.Manifests.map;
import static org.assertj.core.api.Assertions.assertThat;

/** The command in kubernetes.md gives the settings that close an installation. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class ClosedByDefaultTests {

	private static final Pattern VALUE = Pattern.compile("--set (\\S+?)=(\\S+)");

	private static final String OWN_ENSEMBLE = "ROSTER_ZOOKEEPER_OWNENSEMBLE";

	@Test
	void bothServicesHaveKeysAndUsersAndTheRootIsClosed() {
		Map<String, String> values = VALUE.matcher(PageCommands.read("kubernetes.md").block("Install", "helm install"))
			.results()
			.collect(Collectors.toMap((value) -> value.group(1), (value) -> value.group(2).replace("$TAG", "build-1")));
		Manifests manifests = Manifests.rendered("roster", "1.33", values);
		for (String service : new String[] { "registry-server", "lock-service" }) {
			assertThat(variables(manifests, service))
				.containsKeys("ROSTER_ACCESS_APIKEYS_0_HASH", "ROSTER_ZOOKEEPER_USERNAME", "ROSTER_ZOOKEEPER_PASSWORD",
						"ROSTER_ZOOKEEPER_CLIENTS_0_PASSWORD")
				.doesNotContainKey("ROSTER_ZOOKEEPER_ACL_0");
		}
		assertThat(variables(manifests, "registry-server")).containsEntry(OWN_ENSEMBLE, "true");
	}

	@Test
	void theChartsMembersAreRostersOwnEnsembleAlsoWithoutUsers() {
		Manifests manifests = Manifests.rendered("roster", "1.33", Map.of("ensembleAccess.enabled", "false"));
		assertThat(variables(manifests, "registry-server")).containsEntry(OWN_ENSEMBLE, "true");
	}

	@Test
	void theRootOfAnExternalEnsembleStaysAsItIs() {
		Manifests manifests = Manifests.rendered("roster", "1.33", Map.of("externalEnsemble.connectString", "zk:2181"));
		assertThat(variables(manifests, "registry-server")).doesNotContainKey(OWN_ENSEMBLE);
	}

	private static Map<String, String> variables(Manifests manifests, String deployment) {
		return environment(map(manifests.object("Deployment", deployment), "spec", "template"));
	}

}
