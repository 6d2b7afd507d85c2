package io.roster.acceptance.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.net.ssl.SSLSocket;

import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.dsl.PodResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * An installation whose ZooKeeper knows its clients by their certificates. Needs OpenSSL
 * 3 on the path.
 */
@Tag("cluster")
class MutualTlsIT {

	private static final Duration BOUND = Duration.ofMinutes(2);

	private static final String REGISTRY = "registry-server";

	private static final String NO_CONNECTION = "KeeperErrorCode = ConnectionLoss";

	private static final String NO_PERMISSION = "Insufficient permission";

	private final Map<String, Object> values = new HashMap<>(Map.of("tls.mode", "mutual",
			"ensembleAccess.byCertificate", true, "registryServer.replicas", 1, "lockService.replicas", 1));

	@TempDir
	private Path folder;

	private Settings settings;

	private Cluster cluster;

	private Release release;

	@BeforeEach
	void findTheCluster() {
		Optional<Settings> found = Settings.read();
		Assumptions.assumeTrue(found.isPresent(), "KUBECONFIG names no file");
		this.settings = found.orElseThrow();
		this.cluster = new Cluster(this.settings);
		this.release = new Release(this.settings, this.cluster);
		this.cluster.createNamespace();
	}

	@AfterEach
	void removeTheNamespace() {
		if (this.cluster != null) {
			try (Cluster closed = this.cluster) {
				if (!this.settings.keep()) {
					closed.deleteNamespace();
				}
			}
		}
	}

	@Test
	void mutualTlsWorksWithTheCertificatesOfTheChart() throws IOException {
		Assumptions.assumeTrue(this.settings.demos(), "the demo is the application");
		this.values.putAll(Map.of("demos.enabled", true, "demos.bikesvc.replicas", 1, "zookeeper.observers", 1));
		install();
		assertThat(this.cluster.secrets()).doesNotContainKey("roster-zookeeper");
		theDemoFindsItsServiceAndTakesALock();
		eachCertificateHasItsOwnRights("roster-%s-tls");
		this.values.put("ensembleAccess.byCertificate", false);
		assertThatThrownBy(() -> this.release.upgrade(this.values))
			.hasMessageContaining("ensembleAccess.byCertificate cannot change");
	}

	@Test
	void mutualTlsWorksWithCertificatesOfTheUser() throws IOException {
		String suffix = "." + this.cluster.namespace() + ".svc";
		Certificate members = Certificate.issue(this.folder, "members", "serverAuth,clientAuth", "zookeeper",
				"*.zookeeper-headless" + suffix + ".cluster.local");
		Certificate applications = Certificate.issue(this.folder, "clients", "clientAuth", "applications");
		Map.of("zookeeper", members, "applications", applications, "services",
				Certificate.issue(this.folder, "clients", "clientAuth", "roster"), "http", Certificate
					.issue(this.folder, "http", "serverAuth", "localhost", REGISTRY + suffix, "lock-service" + suffix))
			.forEach((kind, certificate) -> {
				certificate.write(this.cluster, "own-" + kind);
				this.values.put("tls.existingSecrets." + kind, "own-" + kind);
			});
		install();
		assertThat(this.cluster.secrets()).containsOnlyKeys("roster-access");
		eachCertificateHasItsOwnRights("own-%s");

		new Certificate(applications.issuer() + members.issuer(), applications.chain(), applications.key())
			.write(this.cluster, "own-applications");
		member().delete();
		Awaitility.await("the refusal of one issuer for members and clients")
			.atMost(BOUND)
			.ignoreExceptions()
			.until(() -> member().getLog().contains("a client could join as a member"));
	}

	private void install() {
		this.release.install(this.values);
		this.cluster.awaitReady();
		this.release.test();
		// registry-server asks lock-service who holds the lock.
		assertThat(roster("lock --owner the-holder a-lock -- roster locks a-lock")).contains("the-holder");
		assertThat(this.cluster.run(Cluster.ENSEMBLE,
				"exec 3<>/dev/tcp/zookeeper-1.zookeeper-headless/7000; printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3"))
			.contains("znode_count");
	}

	private void theDemoFindsItsServiceAndTakesALock() {
		Awaitility.await("the instance").atMost(BOUND).untilAsserted(() -> {
			assertThat(roster("services bikesvc")).contains(":8790");
			assertThat(this.cluster.send("demo-consumer", 8780, "GET /rides", "")).contains("servedBy");
		});
		assertThat(this.cluster.send("demo-bikesvc", 8790, "POST /bikes/1/rentals", "{\"rider\":\"ann\"}"))
			.contains("\"lock\":\"bike-1\"");
	}

	private void eachCertificateHasItsOwnRights(String secrets) throws IOException {
		Certificate members = Certificate.read(this.cluster, secrets.formatted("zookeeper"));
		Certificate services = Certificate.read(this.cluster, secrets.formatted("services"));
		Certificate applications = Certificate.read(this.cluster, secrets.formatted("applications"));
		// Java shows a certificate only if the server names its issuer.
		Certificate stranger = Certificate.issue(Files.createTempDirectory(this.folder, "stranger"),
				services.issuerName(), "clientAuth", "roster");
		this.cluster.run(Cluster.ENSEMBLE, save(Certificate.trustStore(members.issuer()), "/tmp/trusted.p12"));

		assertThat(zkCli(Certificate.zookeeperOptions("/tmp/trusted.p12"), "ls /")).contains(NO_CONNECTION);
		assertThat(zkCli("", "ls /")).contains(NO_CONNECTION);
		assertThat(zkCli(showing(stranger), "ls /")).contains(NO_CONNECTION);

		List<String> onlyRoster = List.of("create /config/by-test", "create /roster/by-test", "ls /roster",
				"setAcl /locks x509:CN=roster:cdrwa");
		String asApplication = showing(applications);
		assertThat(zkCli(asApplication, "create -e /servers/by-test")).contains("Created /servers/by-test");
		assertThat(onlyRoster)
			.allSatisfy((command) -> assertThat(zkCli(asApplication, command)).contains(NO_PERMISSION));
		String asRoster = showing(services);
		onlyRoster.forEach((command) -> this.cluster.run(Cluster.ENSEMBLE, zkCliScript(asRoster, command)));

		assertThatIOException().isThrownBy(() -> greetTheElectionPort(applications, members));
		assertThatIOException().isThrownBy(() -> greetTheElectionPort(services, members));
		greetTheElectionPort(members, members);
	}

	/** In TLS 1.2, the handshake of a client ends only if the server accepts it. */
	private void greetTheElectionPort(Certificate shown, Certificate members) throws IOException {
		try (LocalPortForward forward = member().portForward(3888);
				SSLSocket socket = (SSLSocket) shown.contextFor(members)
					.getSocketFactory()
					.createSocket("127.0.0.1", forward.getLocalPort())) {
			socket.setSoTimeout(30_000);
			socket.setEnabledProtocols(new String[] { "TLSv1.2" });
			socket.startHandshake();
		}
	}

	/** Replaces the key store of the call before. */
	private String showing(Certificate certificate) {
		this.cluster.run(Cluster.ENSEMBLE, save(certificate.keyStore(), "/tmp/shown.p12"));
		return Certificate.zookeeperOptions("/tmp/trusted.p12", "/tmp/shown.p12");
	}

	private static String save(String base64, String file) {
		return "echo " + base64 + " | base64 -d >" + file;
	}

	private String zkCli(String options, String command) {
		return this.cluster
			.exec(this.cluster.pods(Cluster.ENSEMBLE).get(0), "bash", "-c", zkCliScript(options, command))
			.output();
	}

	private String zkCliScript(String options, String command) {
		return "CLIENT_JVMFLAGS='-Xmx64m -XX:TieredStopAtLevel=1 %s' zkCli.sh -server zookeeper-1.zookeeper-headless.%s.svc.cluster.local %s"
			.formatted(options, this.cluster.namespace(), command);
	}

	private String roster(String arguments) {
		return this.cluster.run(REGISTRY,
				"export ROSTER_KEY=" + Access.of(this.cluster).key("operator") + "; roster " + arguments);
	}

	private PodResource member() {
		return this.cluster.client().pods().inNamespace(this.cluster.namespace()).withName("zookeeper-2");
	}

}
