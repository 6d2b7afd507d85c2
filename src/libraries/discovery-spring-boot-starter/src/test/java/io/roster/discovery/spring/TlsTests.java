package io.roster.discovery.spring;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLContext;

import io.roster.coordination.ClientTls;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberTls;
import io.roster.ensemble.MemberTls.Mode;
import io.roster.ensemble.TcpProxy;
import io.roster.ensemble.TestCertificates;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/** Applications that reach ZooKeeper by TLS, with one of their SSL bundles. */
@Isolated("the settings of members with TLS are those of the whole JVM")
@Tag("slow")
class TlsTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@TempDir
	private static Path folder;

	private static TestCertificates server;

	private static TestCertificates client;

	private static AtomicReference<SSLContext> serverContext;

	private static LocalEnsemble ensemble;

	@BeforeAll
	static void start() throws Exception {
		server = TestCertificates.create(folder, "server");
		client = TestCertificates.create(folder, "client");
		serverContext = new AtomicReference<>(server.context(server, client));
		ensemble = LocalEnsemble.start(1, LocalEnsemble.FAST,
				new MemberTls(() -> serverContext.get(), Mode.REQUIRED, true));
		try (Coordination coordination = Coordination.connect(ensemble.connectString(), BOUND,
				CoordinationOptions.defaults().withTls(ClientTls.of(() -> client.context(server))))) {
			coordination.client()
				.create()
				.creatingParentsIfNeeded()
				.forPath("/config/encrypted/ride.price", "2.75".getBytes(StandardCharsets.UTF_8));
		}
	}

	@AfterAll
	static void stop() {
		ensemble.close();
	}

	@Test
	void newFilesOfTheBundleAreUsedAndTheSessionStays(@TempDir Path files) throws Exception {
		assertRenewalKeepsTheSession(false, files);
	}

	@Test
	@Tag("variant")
	void theClientOfAnImportUsesNewFilesOfTheBundleToo(@TempDir Path files) throws Exception {
		assertRenewalKeepsTheSession(true, files);
	}

	private static void assertRenewalKeepsTheSession(boolean imported, Path files) throws Exception {
		write(files, client, server);
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString());
				ConfigurableApplicationContext context = start(proxy.connectString(), Map.of("spring.config.import",
						imported ? "zookeeper:" : "", "spring.cloud.zookeeper.config.enabled", imported,
						"spring.ssl.bundle.pem.zk.reload-on-update", true, "spring.ssl.bundle.watch.file.quiet-period",
						"100ms", "spring.ssl.bundle.pem.zk.keystore.certificate", files.resolve("client.crt"),
						"spring.ssl.bundle.pem.zk.keystore.private-key", files.resolve("client.key"),
						"spring.ssl.bundle.pem.zk.truststore.certificate", files.resolve("trusted.crt")))) {
			DiscoveryClient instances = context.getBean(DiscoveryClient.class);
			await().atMost(BOUND).until(() -> instances.getInstances("encrypted").size() == 1);
			assertThat(context.getEnvironment().getProperty("ride.price")).isEqualTo(imported ? "2.75" : null);
			assertThat(context.getBeansOfType(CuratorFramework.class)).hasSize(1);
			Coordination coordination = context.getBean(Coordination.class);
			long session = coordination.sessionId().orElseThrow();
			TestCertificates newServer = TestCertificates.create(folder, "new-server");
			TestCertificates newClient = TestCertificates.create(folder, "new-client");
			serverContext.set(newServer.context(newServer, newClient));
			write(files, newClient, newServer);
			proxy.breakConnections();
			await().atMost(BOUND).until(() -> coordination.status().reconnects() > 0);
			assertThat(coordination.sessionId()).hasValue(session);
			assertThat(coordination.status().sessionsLost()).isZero();
		}
		finally {
			serverContext.set(server.context(server, client));
		}
	}

	private static void write(Path files, TestCertificates own, TestCertificates trusted) throws IOException {
		Files.writeString(files.resolve("client.crt"), TestCertificates.certificatesPem(own));
		Files.writeString(files.resolve("client.key"), own.keyPem());
		Files.writeString(files.resolve("trusted.crt"), TestCertificates.certificatesPem(trusted));
	}

	@Test
	void aWrongBundleIsReportedInTheHealth() {
		try (ConfigurableApplicationContext context = start(ensemble.connectString(),
				Map.of("spring.ssl.bundle.pem.zk.truststore.certificate", TestCertificates.certificatesPem(client)))) {
			HealthIndicator indicator = context.getBean("rosterHealthIndicator", HealthIndicator.class);
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(
						String.valueOf(Objects.requireNonNull(indicator.health()).getDetails().get("refusal")))
					.contains("does not trust", "the SSL bundle 'zk' (roster.zookeeper.ssl.bundle)"));
		}
	}

	@Test
	void aMissingBundleRefusesTheStart() {
		assertThatException().isThrownBy(() -> start(ensemble.connectString(), Map.of()).close())
			.havingRootCause()
			.withMessageContainingAll("No SSL bundle has this name", "spring.ssl.bundle.pem.zk");
	}

	private static ConfigurableApplicationContext start(String connectString, Map<String, Object> properties) {
		Map<String, Object> all = new LinkedHashMap<>(
				Map.of("server.port", 0, "server.address", "127.0.0.1", "spring.application.name", "encrypted",
						"spring.cloud.zookeeper.connect-string", connectString, "roster.zookeeper.ssl.bundle", "zk"));
		all.putAll(properties);
		SpringApplication application = new SpringApplication(TestApplication.class);
		return application.run(all.entrySet()
			.stream()
			.map((each) -> "--" + each.getKey() + "=" + each.getValue())
			.toArray(String[]::new));
	}

}
