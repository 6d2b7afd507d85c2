package io.roster.acceptance.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.acceptance.Repository;
import io.roster.http.openapi.ReleasedLines;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.roster.acceptance.chart.Manifests.list;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;

/** {@code helm upgrade --reuse-values} works from each release to this chart. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class ReleasedChartTests {

	static List<Path> values() throws IOException {
		try (Stream<Path> files = Files.find(Repository.root().resolve("src/release"), 2,
				(file, attributes) -> file.endsWith("values.yaml"))) {
			List<Path> values = files.toList();
			assertThat(values).isNotEmpty();
			return values;
		}
	}

	@ParameterizedTest
	@MethodSource("values")
	void theChartUpgradesAnInstallation(Path values) throws IOException {
		ReleasedLines.verify("chart.txt", ChartLines.of(ChartTests.CHART, values));
	}

	static Stream<Path> valuesWithTls() throws IOException {
		return values().stream().filter((values) -> Files.exists(values.resolveSibling("chart-tls.txt")));
	}

	@ParameterizedTest
	@MethodSource("valuesWithTls")
	void theChartUpgradesAnInstallationWithTlsAndSignIn(Path values) throws IOException {
		ReleasedLines.verify("chart-tls.txt", ChartLines.withTls(ChartTests.CHART, values));
	}

	@ParameterizedTest
	@MethodSource("values")
	void anUpgradeCanBeginToEncrypt(Path values) throws IOException {
		assertThat(Manifests.reusing(ChartTests.CHART, values, Map.of("tls.mode", "offered")).names("Secret"))
			.contains("roster-http-tls", "roster-zookeeper-tls");
	}

	/** Values that were the defaults of the chart before the page was moved. */
	@ParameterizedTest
	@ValueSource(strings = { "helm/OPERATIONS.md", "https://github.com/example/roster/blob/main/helm/OPERATIONS.md" })
	void anOldRunbookIsReplacedByThePresentOne(String runbook) {
		assertThat(link(Map.of("monitoring.prometheusRule", true, "monitoring.runbook", runbook)))
			.isEqualTo(link(Map.of("monitoring.prometheusRule", true)));
	}

	@Test
	void anOwnRunbookIsKept() {
		assertThat(link(Map.of("monitoring.prometheusRule", true, "monitoring.runbook", "https://wiki.test/roster")))
			.startsWith("https://wiki.test/roster#");
	}

	private static String link(Map<String, ?> values) {
		Manifests manifests = Manifests.rendered("roster", "1.33", values);
		return text(list(manifests.all("PrometheusRule").findFirst().orElseThrow(), "spec", "groups").get(0), "rules",
				0, "annotations", "runbook_url");
	}

}
