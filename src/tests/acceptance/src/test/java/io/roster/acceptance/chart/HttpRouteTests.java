package io.roster.acceptance.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.roster.acceptance.chart.Manifests.list;
import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The routes for the Gateway API. {@link ManifestModelTests} checks their fields. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class HttpRouteTests {

	@ParameterizedTest
	@ValueSource(strings = { "registry-server", "lock-service" })
	void aRouteHasThePathsOfTheIngressAndNoTimeLimit(String name) {
		Manifests manifests = Manifests.rendered("roster", "1.33", ChartTests.EVERYTHING);
		List<String> paths = list(manifests.object("Ingress", name), "spec", "rules", 0, "http", "paths").stream()
			.map((path) -> text(path, "path"))
			.toList();
		assertThat(list(manifests.object("HTTPRoute", name), "spec", "rules")).singleElement().satisfies((rule) -> {
			assertThat(list(rule, "matches")).extracting((match) -> text(match, "path", "value")).isEqualTo(paths);
			assertThat(list(rule, "matches")).filteredOn((match) -> text(match, "path", "type").equals("PathPrefix"))
				.noneMatch((match) -> "/actuator/health".startsWith(text(match, "path", "value")));
			assertThat(map(rule, "timeouts")).isEqualTo(Map.of("request", "0s"));
		});
	}

	@ParameterizedTest
	@CsvSource({ "none, http", "offered, http", "preferred, https", "required, https", "mutual, https" })
	void aRouteLeadsToThePortThatAllReplicasHave(String mode, String portName) {
		Manifests manifests = Manifests.rendered("roster", "1.33",
				ChartTests.and(ChartTests.EVERYTHING, Map.of("tls.mode", mode)));
		assertThat(manifests.all("HTTPRoute")).hasSize(2).allSatisfy((route) -> {
			Map<String, Object> backend = map(route, "spec", "rules", 0, "backendRefs", 0);
			assertThat(backend).containsEntry("name", text(route, "metadata", "name"));
			assertThat(list(manifests.object("Service", text(backend, "name")), "spec", "ports"))
				.filteredOn((port) -> text(port, "port").equals(text(backend, "port")))
				.extracting((port) -> text(port, "name"))
				.containsExactly(portName);
		});
	}

	@Test
	void theReferencesHaveTheDefaultsOfTheApiServer() {
		Map<String, Object> route = Manifests.rendered("roster", "1.33", ChartTests.ROUTES)
			.object("HTTPRoute", "lock-service");
		assertThat(list(route, "spec", "parentRefs"))
			.containsExactly(Map.of("group", "gateway.networking.k8s.io", "kind", "Gateway", "name", "edge"));
		assertThat(map(route, "spec", "rules", 0, "backendRefs", 0)).containsEntry("group", "")
			.containsEntry("kind", "Service")
			.hasEntrySatisfying("weight", (weight) -> assertThat(weight).hasToString("1"));
	}

	@Test
	void aParentKeepsItsOwnGroupAndKind(@TempDir Path folder) throws IOException {
		// "--set" can drop an empty value in a list.
		String values = Files.readString(ChartTests.CHART.resolve("values.yaml"))
			.replace("hostnames: []", "hostnames: [roster.test]")
			.replace("parentRefs: []", "parentRefs: [{group: '', kind: Service, name: edge, namespace: mesh}]");
		Path file = Files.writeString(folder.resolve("values.yaml"), values);
		Manifests manifests = Manifests.withFile(ChartTests.CHART, file, Map.of());
		assertThat(list(manifests.object("HTTPRoute", "lock-service"), "spec", "parentRefs"))
			.containsExactly(Map.of("group", "", "kind", "Service", "name", "edge", "namespace", "mesh"));
	}

	@Test
	void anEmptyTimeoutLeavesTheFieldOut() {
		Manifests manifests = Manifests.rendered("roster", "1.33",
				ChartTests.and(ChartTests.ROUTES, Map.of("lockService.httpRoute.timeout", "")));
		assertThat(map(manifests.object("HTTPRoute", "lock-service"), "spec", "rules", 0))
			.doesNotContainKey("timeouts");
	}

	@ParameterizedTest
	@CsvSource({ "hostnames[0], no parentRefs", "parentRefs[0].name, no hostnames" })
	void halfARouteIsRefused(String key, String message) {
		assertThatThrownBy(() -> Manifests.rendered("roster", "1.33", Map.of("lockService.httpRoute." + key, "edge")))
			.hasMessageContaining(message);
	}

	@Test
	void thereIsNoRouteByDefault() {
		assertThat(Manifests.rendered("roster", "1.33", Map.of()).names("HTTPRoute")).isEmpty();
	}

}
