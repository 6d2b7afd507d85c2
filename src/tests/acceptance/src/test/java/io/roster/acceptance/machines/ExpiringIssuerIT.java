package io.roster.acceptance.machines;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLContext;

import io.roster.acceptance.FreePorts;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberTls;
import io.roster.ensemble.TestCertificates;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("faults")
class ExpiringIssuerIT {

	@Test
	void anIssuerIsNamedUntilTheChainIsRenewed(@TempDir Path folder) throws Exception {
		TestCertificates root = TestCertificates.create(folder, "root", "-ext", "bc:c");
		TestCertificates issuer = TestCertificates.create(folder, "issuer");
		TestCertificates expiring = issuer.signedBy(root, "-ext", "bc:c", "-startdate", "-363d", "-validity", "365");
		TestCertificates renewed = issuer.signedBy(root, "-ext", "bc:c");
		TestCertificates member = TestCertificates.create(folder, "member");
		AtomicReference<SSLContext> keys = new AtomicReference<>(
				member.signedBy(expiring, "-ext", "san=ip:127.0.0.1").context(root));
		try (LocalEnsemble ensemble = LocalEnsemble.start(1, LocalEnsemble.FAST,
				new MemberTls(keys::get, MemberTls.Mode.REQUIRED, false));
				RunningApplication server = RunningApplication.launch("registry-server", FreePorts.next(), folder,
						"spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
						"roster.zookeeper.ssl.bundle=zk",
						"spring.ssl.bundle.pem.zk.truststore.certificate=" + TestCertificates.certificatesPem(root))) {
			server.awaitReady();
			awaitFindings(server, List.of("certificate-expires CN=issuer"));
			keys.set(member.signedBy(renewed, "-ext", "san=ip:127.0.0.1").context(root));
			awaitFindings(server, List.of());
		}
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
