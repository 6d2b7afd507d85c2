package io.roster.registry.instances.imports;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TestCertificates;
import io.roster.registry.ApiClient;
import io.roster.registry.Nodes;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Services of another registry-server that answers by https, and only to clients with a
 * certificate.
 */
@Tag("slow")
class ImportsTlsTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final String PEM = "--spring.ssl.bundle.pem.";

	@TempDir
	Path folder;

	@Test
	void eachImportUsesTheNewestCertificatesOfItsOwnBundle() throws Exception {
		TestCertificates theirs = TestCertificates.create(this.folder, "theirs");
		TestCertificates ours = TestCertificates.create(this.folder, "ours");
		Path later = Files.writeString(this.folder.resolve("later.crt"), TestCertificates.certificatesPem(ours));
		try (LocalEnsemble there = LocalEnsemble.start(1);
				LocalEnsemble here = LocalEnsemble.start(1);
				Nodes nodes = new Nodes(there.connectString());
				ConfigurableApplicationContext other = run(there, key("web", theirs), trust("web", ours),
						Stream.of("--server.ssl.bundle=web", "--server.ssl.client-auth=need"))) {
			nodes.addPersistent("billing", 9001);
			nodes.addPersistent("rides", 9002);
			String url = "https://127.0.0.1:" + port(other);
			try (ConfigurableApplicationContext app = run(here, imports(0, url, "rides"), key("rides", ours),
					Stream.of(PEM + "rides.truststore.certificate=" + later, PEM + "rides.reload-on-update=true",
							"--spring.ssl.bundle.watch.file.quiet-period=100ms"),
					imports(1, url, "billing"), key("billing", ours), trust("billing", theirs))) {
				await().atMost(BOUND).untilAsserted(() -> assertThat(instances(app, "billing")).isOne());
				assertThat(instances(app, "rides")).isZero();
				Files.writeString(later, TestCertificates.certificatesPem(theirs));
				await().atMost(BOUND).untilAsserted(() -> assertThat(instances(app, "rides")).isOne());
			}
		}
	}

	/** The bundle has the name of the service. */
	private static Stream<String> imports(int index, String url, String service) {
		return Stream.of("url=" + url, "services=" + service, "ssl-bundle=" + service)
			.map((property) -> "--roster.imports[" + index + "]." + property);
	}

	/** The files are apart from the one that changes. */
	private Stream<String> key(String bundle, TestCertificates own) throws Exception {
		Path keys = Files.createTempDirectory(this.folder, bundle);
		return Stream.of(
				PEM + bundle + ".keystore.certificate="
						+ Files.writeString(keys.resolve("tls.crt"), TestCertificates.certificatesPem(own)),
				PEM + bundle + ".keystore.private-key=" + Files.writeString(keys.resolve("tls.key"), own.keyPem()));
	}

	private static Stream<String> trust(String bundle, TestCertificates trusted) {
		return Stream.of(PEM + bundle + ".truststore.certificate=" + TestCertificates.certificatesPem(trusted));
	}

	@SafeVarargs
	private static ConfigurableApplicationContext run(LocalEnsemble ensemble, Stream<String>... properties) {
		Stream<String> all = Stream.of("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + ensemble.connectString());
		for (Stream<String> more : properties) {
			all = Stream.concat(all, more);
		}
		return new SpringApplicationBuilder(RegistryServerApplication.class).run(all.toArray(String[]::new));
	}

	private static int port(ConfigurableApplicationContext app) {
		return app.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
	}

	private static int instances(ConfigurableApplicationContext app, String service) throws Exception {
		return new ApiClient(port(app)).json("/api/v1/services/" + service).path("instances").size();
	}

}
