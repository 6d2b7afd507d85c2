package io.roster.acceptance.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.roster.acceptance.Repository;
import org.assertj.core.api.InstanceOfAssertFactories;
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
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** ZooKeeper asks its clients for certificates, and can know them by these. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class MutualTlsTests {

	private static final String KEY = "SPRING_SSL_BUNDLE_PEM_ENSEMBLE_KEYSTORE_PRIVATEKEY";

	private final Manifests manifests = Manifests.rendered("roster", "1.33", ChartTests.BY_CERTIFICATE);

	@ParameterizedTest
	@CsvSource({ "StatefulSet, zookeeper, zookeeper", "StatefulSet, observer, zookeeper",
			"Deployment, registry-server, services", "Deployment, lock-service, services",
			"Deployment, demo-bikesvc, applications", "Deployment, demo-consumer, applications",
			"Pod, test-registration, applications" })
	void aPodGetsOnlyTheKeyOfItsKind(String kind, String name, String certificate) {
		Map<String, Object> object = this.manifests.object(kind, name);
		Map<String, Object> pod = kind.equals("Pod") ? object : map(object, "spec", "template");
		assertThat(list(pod, "spec", "volumes")).filteredOn((volume) -> volume.containsKey("projected"))
			.flatExtracting((volume) -> list(volume, "projected", "sources"))
			.filteredOn((source) -> text(source, "secret", "items").contains("tls.key"))
			.extracting((source) -> text(source, "secret", "name"))
			.containsExactly("roster-" + certificate + "-tls");
	}

	@Test
	void clientsAndMembersHaveDifferentIssuers() {
		assertThat(text(this.manifests.object("ConfigMap", "zookeeper"), "data", "zoo.cfg").lines()).contains(
				"ssl.clientAuth=need", "ssl.trustStore.location=/tmp/clients.crt",
				"ssl.quorum.trustStore.location=/tmp/ca.crt");
		assertThat(List.of("zookeeper", "http", "services", "applications"))
			.map((kind) -> text(this.manifests.object("Secret", "roster-" + kind + "-tls"), "data", "ca.crt"))
			.doesNotHaveDuplicates();
	}

	@Test
	void certificatesReplaceAllPasswords() {
		assertThat(environment(pod(this.manifests, "lock-service")))
			.containsEntry("ROSTER_ZOOKEEPER_USERNAME", "CN=roster")
			.containsEntry("ROSTER_ZOOKEEPER_CLIENTS_0_USERNAME", "CN=applications");
		assertThat(environment(pod(this.manifests, "demo-consumer")))
			.containsEntry("ROSTER_ZOOKEEPER_USERNAME", "CN=applications")
			.containsEntry("ROSTER_ZOOKEEPER_ACL_0", "x509:CN=roster:cdrwa");
		assertThat(this.manifests.names("Secret")).doesNotContain("roster-zookeeper");
		assertThat(this.manifests.pods().flatMap((pod) -> environment(pod).keySet().stream()))
			.noneMatch((variable) -> variable.endsWith("PASSWORD"));
	}

	@Test
	void theServicesHaveTheirCertificateBeforeTheMembersAskForIt() {
		assertThat(pod(rendered("tls.mode=required"), "lock-service"))
			.isEqualTo(pod(rendered("tls.mode=mutual"), "lock-service"))
			.satisfies((pod) -> assertThat(environment(pod)).containsKey(KEY));
	}

	@Test
	void besideAnOwnCertificateOfTheMembersTheChartMakesNoneForClients() {
		Manifests own = rendered("tls.mode=required tls.existingSecrets.zookeeper=own");
		assertThat(own.names("Secret")).filteredOn((name) -> name.endsWith("-tls")).containsExactly("roster-http-tls");
		assertThat(environment(pod(own, "lock-service"))).doesNotContainKey(KEY);
	}

	@ParameterizedTest
	@CsvSource({ "backup.md, k get secret roster-access roster-", "kubernetes.md, k delete secret roster-access" })
	void theBackupAndTheRemovalNameEachCertificate(String page, String command) throws IOException {
		List<String> kinds = this.manifests.names("Secret")
			.stream()
			.filter((name) -> name.endsWith("-tls"))
			.map((name) -> name.split("-")[1])
			.toList();
		assertThat(Files.readAllLines(Repository.root().resolve("src/docs/how-to").resolve(page)))
			.filteredOn((line) -> line.contains(command))
			.singleElement(InstanceOfAssertFactories.STRING)
			.contains(kinds);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					tls.mode=required ensembleAccess.byCertificate=true | needs tls.mode "mutual", and it is "required"
					tls.mode=mutual ensembleAccess.byCertificate=true ensembleAccess.enabled=false | needs ensembleAccess.enabled
					tls.mode=mutual ensembleAccess.byCertificate=true ensembleAccess.existingSecret=a | Remove ensembleAccess.existingSecret
					tls.mode=required externalEnsemble.connectString=zk:2181 | tls.existingSecrets.zookeeper must name
					tls.mode=mutual tls.existingSecrets.zookeeper=a | tls.existingSecrets.services must name
					tls.mode=mutual tls.existingSecrets.zookeeper=a tls.existingSecrets.services=b | tls.existingSecrets.applications must name
					tls.mode=mutual tls.existingSecrets.services=a tls.existingSecrets.applications=a | are both the Secret a
					tls.mode=mutual tls.existingSecrets.applications=roster-zookeeper-tls | are both the Secret roster-zookeeper-tls
					""")
	void valuesThatDoNotFitTogetherAreRefused(String values, String cause) {
		assertThatThrownBy(() -> rendered(values)).hasMessageContaining(cause);
	}

	private static Manifests rendered(String values) {
		return Manifests.rendered("roster", "1.33",
				Arrays.stream(values.split(" "))
					.map((value) -> value.split("=", 2))
					.collect(Collectors.toMap((pair) -> pair[0], (pair) -> pair[1])));
	}

	private static Map<String, Object> pod(Manifests manifests, String deployment) {
		return map(manifests.object("Deployment", deployment), "spec", "template");
	}

}
