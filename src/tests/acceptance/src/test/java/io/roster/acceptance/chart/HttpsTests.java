package io.roster.acceptance.chart;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.roster.acceptance.chart.Manifests.at;
import static io.roster.acceptance.chart.Manifests.environment;
import static io.roster.acceptance.chart.Manifests.list;
import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** With {@code tls.mode=required}, both services and all their callers use HTTPS. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class HttpsTests {

	private static final String SECRET = "roster-http-tls";

	private final Manifests manifests = Manifests.rendered("roster", "1.33", ChartTests.ENCRYPTED);

	@ParameterizedTest
	@ValueSource(strings = { "registry-server", "lock-service" })
	void aServiceIsProbedAndScrapedByHttps(String name) {
		assertThat(environment(pod(name))).containsEntry("SERVER_SSL_BUNDLE", "http");
		assertThat(Stream.of("startupProbe", "livenessProbe", "readinessProbe"))
			.map((probe) -> text(pod(name), "spec", "containers", 0, probe, "httpGet", "scheme"))
			.containsOnly("HTTPS");
		Object endpoint = at(this.manifests.object("ServiceMonitor", name), "spec", "endpoints", 0);
		assertThat(text(endpoint, "scheme")).isEqualTo("https");
		assertThat(text(endpoint, "tlsConfig", "serverName")).isEqualTo(name + ".team.svc");
		assertThat(map(endpoint, "tlsConfig", "ca", "secret")).isEqualTo(Map.of("name", SECRET, "key", "ca.crt"));
	}

	@Test
	void noPodSendsAKeyAsPlainText() {
		assertThat(environment(pod("registry-server")))
			.containsEntry("ROSTER_CONSOLE_LOCKSERVICE", "https://lock-service.team.svc:8773")
			.containsEntry("ROSTER_CONSOLE_LOCKSERVICESSLBUNDLE", "http");
		assertThat(environment(pod("demo-bikesvc")))
			.containsEntry("ROSTER_LOCKS_CLIENT_URLS", "https://lock-service.team.svc:8773")
			.containsEntry("ROSTER_LOCKS_CLIENT_SSL_BUNDLE", "http");
		assertThat(Stream.concat(this.manifests.pods(), this.manifests.all("ConfigMap")).map(Object::toString))
			.noneMatch((object) -> object.contains("http://") || object.contains("Authorization:"));
	}

	@ParameterizedTest
	@CsvSource({ "none, http=8770, http://lock-service:8770", "offered, https=8773 http=8770, http://lock-service:8770",
			"preferred, https=8773 http=8770, https://lock-service.team.svc:8773",
			"required, https=8773, https://lock-service.team.svc:8773" })
	void aPortOpensOneStepBeforeItsUseAndClosesOneStepAfterIt(String mode, String ports, String url) {
		Manifests step = Manifests.rendered("roster", "1.33", Map.of("tls.mode", mode));
		assertThat(list(step.object("Service", "lock-service"), "spec", "ports"))
			.map((port) -> port.get("name") + "=" + port.get("port"))
			.containsExactly(ports.split(" "));
		assertThat(list(step.object("NetworkPolicy", "lock-service"), "spec", "ingress", 0, "ports"))
			.map((port) -> port.get("port"))
			.containsExactly((Object[]) ports.replaceAll("=\\d+", "").split(" "));
		Map<String, String> variables = environment(
				map(step.object("Deployment", "registry-server"), "spec", "template"));
		assertThat(variables).containsEntry("ROSTER_CONSOLE_LOCKSERVICE", url);
		assertThat(variables.get("ROSTER_ACCESS_PLAINPORT")).isEqualTo(ports.contains(" ") ? "8760" : null);
	}

	@ParameterizedTest
	@CsvSource({ "http, 8770, required", "https, 8773, none" })
	void withAnExternalEnsembleNoUpgradeClosesTheOnlyPort(String name, int port, String mode) {
		assertThatThrownBy(() -> upgradedTeam(name, port, mode)).hasMessageContaining("closes the port " + port);
		assertThat(upgradedTeam(name, port, "preferred").names("Service")).contains("lock-service");
	}

	private static Manifests upgradedTeam(String portName, int port, String mode) {
		return Manifests.rendered("roster", "1.33",
				Map.of("externalEnsemble.connectString", "zk:2181/team", "tls.existingSecrets.zookeeper", "ensemble",
						"tls.mode", mode, "global.lock-service.spec.ports[0].name", portName,
						"global.lock-service.spec.ports[0].port", port));
	}

	@Test
	void theNotesGiveApplicationsNoKeyOfAServer() throws IOException {
		assertThat(text(Manifests.withNotes("team", ChartTests.ENCRYPTED).object("ConfigMap", "notes"), "data", "text"))
			.contains("roster-zookeeper-tls, mounted without the other files",
					SECRET + ", mounted without the other files");
	}

	/** The page on Kubernetes asks for these names in a certificate of the user. */
	@ParameterizedTest
	@ValueSource(strings = { "team", "2026-shop" })
	void thePodsAndTheNotesUseThreeHostsThatJavaAccepts(String namespace) throws IOException {
		Manifests all = Manifests.withNotes(namespace, ChartTests.ENCRYPTED);
		assertThat(text(all.object("ConfigMap", "notes"), "data", "text")).contains("https://");
		assertThat(Pattern.compile("https://[\\w.-]+:87[67]3").matcher(all.all().toList().toString()).results())
			.map((url) -> URI.create(url.group()).getHost())
			.containsOnly("registry-server." + namespace + ".svc", "lock-service." + namespace + ".svc", "localhost");
	}

	@Test
	void onlyTheServicesGetThePrivateKey() {
		assertThat(this.manifests.pods())
			.filteredOn((pod) -> list(pod, "spec", "volumes").stream()
				.anyMatch((volume) -> SECRET.equals(at(volume, "secret", "secretName"))
						&& text(volume, "secret", "items").contains("tls.key")))
			.extracting((pod) -> text(pod, "metadata", "labels", "app.kubernetes.io/name"))
			.containsExactlyInAnyOrder("registry-server", "lock-service");
	}

	@Test
	void theCertificateNamesBothServicesAndIsNotThatOfAMember() throws GeneralSecurityException {
		X509Certificate certificate = certificate(SECRET, "tls.crt");
		assertThat(names(certificate)).contains("registry-server", "registry-server.team", "lock-service.team",
				"registry-server.team.svc", "lock-service.team.svc", "lock-service.team.svc.cluster.local", "localhost",
				"127.0.0.1");
		certificate.verify(certificate(SECRET, "ca.crt").getPublicKey());
		X509Certificate ofMembers = certificate("roster-zookeeper-tls", "ca.crt");
		assertThatExceptionOfType(SignatureException.class)
			.isThrownBy(() -> certificate.verify(ofMembers.getPublicKey()));
		assertThat(names(certificate("roster-zookeeper-tls", "tls.crt"))).contains("zookeeper",
				"*.zookeeper-headless.team.svc.cluster.local", "*.observer.team.svc.cluster.local");
	}

	@Test
	void anExistingCertificateIsKept() {
		Manifests upgraded = Manifests.rendered("roster", "1.33",
				Map.of("tls.mode", "required", "global." + SECRET + ".data.known", "b2xk"));
		assertThat(map(upgraded.object("Secret", SECRET), "data")).isEqualTo(Map.of("known", "b2xk"));
	}

	@Test
	void anOwnSecretReplacesThatOfTheChart() {
		Manifests own = Manifests.rendered("roster", "1.33", ChartTests.OWN_HTTPS_CERTIFICATES);
		assertThat(own.all().map(Object::toString)).noneMatch((object) -> object.contains(SECRET));
		assertThat(text(own.object("Deployment", "lock-service"), "spec", "template", "spec", "volumes"))
			.contains("secretName=certificates");
	}

	private Map<String, Object> pod(String deployment) {
		return map(this.manifests.object("Deployment", deployment), "spec", "template");
	}

	private X509Certificate certificate(String secret, String key) throws CertificateException {
		byte[] pem = Base64.getDecoder().decode(text(this.manifests.object("Secret", secret), "data", key));
		return (X509Certificate) CertificateFactory.getInstance("X.509")
			.generateCertificate(new ByteArrayInputStream(pem));
	}

	private static List<String> names(X509Certificate certificate) throws CertificateException {
		return certificate.getSubjectAlternativeNames().stream().map((name) -> name.get(1).toString()).toList();
	}

}
