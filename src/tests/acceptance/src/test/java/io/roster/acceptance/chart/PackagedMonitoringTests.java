package io.roster.acceptance.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import static io.roster.acceptance.chart.Manifests.list;
import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Derives the packages' rules and dashboard from those of the chart, and checks that the
 * files are up to date. With the profile {@code reference}, writes them instead.
 */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class PackagedMonitoringTests {

	/** The metrics of ZooKeeper's image and of the kubelet, which roster.jar lacks. */
	private static final Pattern ONLY_IN_THE_CHART = Pattern
		.compile("looking_count|fsynctime|jvm_memory_bytes|outstanding_requests|znode_count|num_alive|kubelet_");

	private static final String RELEASE = "namespace=\"[^\"]+\", app_kubernetes_io_instance=\"[^\"]+\"";

	private final Manifests chart = Manifests.rendered("roster", "1.33",
			Map.of("monitoring.prometheusRule", true, "monitoring.dashboard", true));

	@Test
	void theRulesAreThoseOfTheChart() throws IOException {
		List<Map<String, Object>> rules = list(this.chart.object("PrometheusRule", "roster-alerts"), "spec", "groups",
				0, "rules")
			.stream()
			.filter((rule) -> !ONLY_IN_THE_CHART.matcher(text(rule, "expr")).find())
			.map(PackagedMonitoringTests::plainRule)
			.toList();
		Map<String, Object> group = new LinkedHashMap<>(Map.of("name", "roster"));
		group.put("rules", rules);
		DumperOptions options = new DumperOptions();
		options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
		options.setWidth(110);
		verify("roster-rules.yml", "# Roster's alerts, for the jobs in prometheus.yml. Generated from the Helm chart.\n"
				+ new Yaml(options).dump(Map.of("groups", List.of(group))));
	}

	@Test
	void theDashboardIsThatOfTheChart() throws IOException {
		JsonNode dashboard = JsonMapper.shared()
			.readTree(text(this.chart.object("ConfigMap", "roster-dashboard"), "data", "roster.json"));
		((ArrayNode) dashboard.at("/templating/list"))
			.removeIf((variable) -> Set.of("namespace", "release").contains(variable.path("name").asString()));
		((ArrayNode) dashboard.path("panels")).removeIf((panel) -> ONLY_IN_THE_CHART.matcher(panel.toString()).find());
		for (JsonNode target : dashboard.findParents("expr")) {
			for (String field : List.of("expr", "legendFormat")) {
				((ObjectNode) target).put(field, plain(target.path(field).asString()));
			}
		}
		verify("roster-dashboard.json", dashboard.toPrettyString() + "\n");
	}

	private static Map<String, Object> plainRule(Map<String, Object> ofChart) {
		Map<String, Object> annotations = new LinkedHashMap<>(map(ofChart, "annotations"));
		annotations.replaceAll((name, value) -> plain(value.toString()));
		Map<String, Object> rule = new LinkedHashMap<>(ofChart);
		// The chart knows the number of its members. Here, each one is a static target.
		rule.put("expr",
				plain(text(ofChart, "expr")).replace("vector(0)) < 3", "vector(0)) < count(up{job=\"roster\"})"));
		rule.put("labels", Map.of("severity", text(ofChart, "labels", "severity")));
		rule.put("annotations", annotations);
		return rule;
	}

	/** Replaces the labels of Kubernetes with those of the example's jobs. */
	private static String plain(String text) {
		return text.replaceAll(RELEASE + ", app_kubernetes_io_name=~?\"zookeeper[^\"]*\"", "job=\"roster\"")
			.replaceAll(RELEASE + ", app_kubernetes_io_name=\"([^\"]+)\"", "job=~\"roster|roster-$1\"")
			.replaceAll(RELEASE, "job=~\"roster|roster-registry-server|roster-lock-service\"")
			.replace("app_kubernetes_io_name", "job")
			.replaceAll("(?<=\\(|\\.|\\{\\{)pod\\b", "instance")
			.replace("service, exported_service", "service")
			.replace("or $labels.exported_service ", "");
	}

	private static void verify(String name, String derived) throws IOException {
		assertThat(derived).doesNotContain("namespace", "kubernetes", "exported_");
		Path file = Repository.root().resolve("src/server/src/packages/monitoring").resolve(name);
		if (Boolean.getBoolean("reference.write")) {
			Files.writeString(file, derived);
		}
		assertThat(file).as("%s, which ./mvnw -Preference writes", name).hasContent(derived);
	}

}
