package io.roster.acceptance.machines;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.TestCertificates;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("faults")
class ExpiringIssuerIT {

	private static final String BUNDLE = "spring.ssl.bundle.pem.zk.";

	@Test
	void anIssuerIsNamedUntilTheChainIsRenewed(@TempDir Path folder) throws Exception {
		TestCertificates root = TestCertificates.create(folder, "root", "-ext", "bc:c");
		TestCertificates issuer = TestCertificates.create(folder, "issuer");
		TestCertificates expiring = issuer.signedBy(root, "-ext", "bc:c", "-startdate", "-363d", "-validity", "365");
		TestCertificates renewed = issuer.signedBy(root, "-ext", "bc:c");
		TestCertificates member = TestCertificates.create(folder, "member");
		Path chain = Files.writeString(folder.resolve("tls.crt"), chainOf(member, expiring));
		Path key = Files.writeString(folder.resolve("tls.key"), member.keyPem());
		Path trusted = Files.writeString(folder.resolve("ca.crt"), TestCertificates.certificatesPem(root));
		int clientPort = FreePorts.next();
		// A member with TLS in this JVM would set system properties, which the ZooKeeper
		// clients of later tests obey.
		try (RunningApplication ensemble = RunningApplication.launch("registry-server", FreePorts.next(), folder,
				"roster.embedded.client-port=" + clientPort, "roster.embedded.data-dir=" + folder.resolve("data"),
				"roster.zookeeper.ssl.bundle=zk", BUNDLE + "truststore.certificate=" + trusted,
				BUNDLE + "keystore.certificate=" + chain, BUNDLE + "keystore.private-key=" + key,
				BUNDLE + "reload-on-update=true", "spring.ssl.bundle.watch.file.quiet-period=100ms");
				RunningApplication server = RunningApplication.launch("registry-server", FreePorts.next(), folder,
						"spring.cloud.zookeeper.connect-string=127.0.0.1:" + clientPort,
						"roster.zookeeper.ssl.bundle=zk", BUNDLE + "truststore.certificate=" + trusted)) {
			ensemble.awaitReady();
			server.awaitReady();
			awaitFindings(server, List.of("certificate-expires CN=issuer"));
			Files.writeString(chain, chainOf(member, renewed));
			awaitFindings(server, List.of());
		}
	}

	private static String chainOf(TestCertificates member, TestCertificates issuer) {
		return TestCertificates.certificatesPem(member.signedBy(issuer, "-ext", "san=ip:127.0.0.1"), issuer);
	}

	private static void awaitFindings(RunningApplication server, List<String> expected) {
		await().atMost(Machine.BOUND)
			.pollInterval(Machine.POLL)
			.untilAsserted(
					() -> assertThat(Http.get(server.uri("/api/v1/ensemble")).json().required("findings").values())
						.extracting((finding) -> finding.path("code").asString() + " "
								+ finding.at("/values/subject").asString(""))
						.isEqualTo(expected));
	}

}
