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
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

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

	@ParameterizedTest
	@MethodSource("values")
	void anUpgradeCanAddRoutesAndBackupsWithTheirDefaults(Path values) throws IOException {
		Map<String, ?> added = ChartTests.and(ChartTests.ROUTES,
				Map.of("backup.schedule", "@daily", "monitoring.prometheusRule", true));
		Manifests upgraded = Manifests.reusing(ChartTests.CHART, values, added);
		Manifests installed = Manifests.rendered("roster", "1.33", added);
		for (String kind : List.of("HTTPRoute", "CronJob", "PersistentVolumeClaim", "PrometheusRule")) {
			assertThat(upgraded.all(kind)).isNotEmpty().containsExactlyElementsOf(installed.all(kind).toList());
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "helm/OPERATIONS.md", "https://github.com/example/roster/blob/main/helm/OPERATIONS.md",
			"https://github.com/example/roster/blob/main/src/docs/how-to/operate.md" })
	void aFormerDefaultOfTheRunbookCountsAsNotSet(String runbook) {
		Manifests manifests = Manifests.rendered("roster", "1.33",
				Map.of("monitoring.prometheusRule", true, "monitoring.runbook", runbook));
		assertThat(manifests.object("PrometheusRule", "roster-alerts").toString()).doesNotContain("runbook_url");
	}

}
