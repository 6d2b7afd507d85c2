package io.roster.acceptance.chart;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.roster.acceptance.chart.Manifests.environment;
import static io.roster.acceptance.chart.Manifests.list;
import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;

/** The manifests of the backups. {@code ScheduledBackupIT} runs them on a cluster. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class ScheduledBackupTests {

	@ParameterizedTest
	@CsvSource({ "none, http://registry-server:8760", "offered, http://registry-server:8760",
			"preferred, https://registry-server.team.svc:8763", "required, https://registry-server.team.svc:8763",
			"mutual, https://registry-server.team.svc:8763" })
	void theJobCallsRegistryServerAsTheModeRequires(String mode, String url) {
		Map<String, Object> pod = pod(ChartTests.and(ChartTests.WITH_BACKUPS, Map.of("tls.mode", mode)));
		assertThat(environment(pod)).containsEntry("ROSTER_URL", url);
		assertThat(text(pod, "spec", "volumes").contains("roster-http-tls")).isEqualTo(url.startsWith("https"));
	}

	@Test
	void theJobReadsOwnSecretsAndGetsNoPrivateKey() {
		Map<String, Object> pod = pod(ChartTests.and(ChartTests.OWN_HTTPS_CERTIFICATES, Map.of("backup.schedule",
				"@daily", "access.existingSecret", "keys", "zookeeper.login.stage", "required")));
		assertThat(list(pod, "spec", "containers", 0, "env")).contains(Map.of("name", "ROSTER_KEY", "valueFrom",
				Map.of("secretKeyRef", Map.of("name", "keys", "key", "operator"))));
		assertThat(list(pod, "spec", "volumes")).filteredOn((volume) -> volume.containsKey("secret"))
			.extracting((volume) -> volume.get("secret"))
			.containsExactly(
					Map.of("secretName", "certificates", "items", List.of(Map.of("key", "ca.crt", "path", "ca.crt"))));
	}

	@ParameterizedTest
	@CsvSource({ "1.20, batch/v1beta1", "1.21, batch/v1" })
	void theCronJobUsesTheApiVersionOfTheCluster(String kubernetes, String apiVersion) {
		assertThat(Manifests.rendered("roster", kubernetes, ChartTests.WITH_BACKUPS).object("CronJob", "roster-backup"))
			.containsEntry("apiVersion", apiVersion);
	}

	@Test
	void theJobThatBindsTheClaimGetsANewNameOnlyWithANewPod() {
		List<String> names = Manifests.rendered("roster", "1.33", Map.of("backup.schedule", "@daily")).names("Job");
		assertThat(Manifests.rendered("roster", "1.33", Map.of("backup.schedule", "@hourly")).names("Job"))
			.isEqualTo(names);
		assertThat(Manifests
			.rendered("roster", "1.33", Map.of("backup.schedule", "@daily", "registryServer.image.tag", "v7"))
			.names("Job")).hasSize(1).isNotEqualTo(names);
	}

	@Test
	void thereAreNoBackupsByDefault() {
		Manifests manifests = Manifests.rendered("roster", "1.33", Map.of("monitoring.prometheusRule", true));
		assertThat(manifests.all()).extracting((object) -> object.get("kind"))
			.doesNotContain("CronJob", "Job", "PersistentVolumeClaim");
		assertThat(manifests.object("PrometheusRule", "roster-alerts").toString())
			.doesNotContain("RosterBackupsStopped");
	}

	private static Map<String, Object> pod(Map<String, ?> values) {
		return map(Manifests.rendered("roster", "1.33", values).object("CronJob", "roster-backup"), "spec",
				"jobTemplate", "spec", "template");
	}

}
