package io.roster.registry.ensemble.members;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import javax.net.ssl.SSLContext;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberTls;
import io.roster.ensemble.TestCertificates;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class CertificatesTests {

	@Test
	void aNoticeNeedsLessThanTwoWeeksAndLessThanATenth() {
		assertThat(severity(365, 15)).isEmpty();
		assertThat(severity(365, 13)).contains("notice");
		assertThat(severity(7, 1)).isEmpty();
		assertThat(severity(7, -1)).contains("critical");
	}

	@Test
	@Tag("slow")
	void namesTheCertificatesOfAMemberOfItsIssuerAndOfTheServer(@TempDir Path folder) throws Exception {
		TestCertificates issuer = TestCertificates.create(folder, "issuer", "-ext", "bc:c", "-startdate", "-363d",
				"-validity", "365");
		TestCertificates member = TestCertificates.create(folder, "member")
			.signedBy(issuer, "-ext", "san=ip:127.0.0.1", "-startdate", "-88d", "-validity", "90");
		TestCertificates web = TestCertificates.create(folder, "web", "-startdate", "-91d", "-validity", "90");
		SSLContext context = member.context(issuer);
		try (LocalEnsemble ensemble = LocalEnsemble.start(1, LocalEnsemble.FAST,
				new MemberTls(() -> context, MemberTls.Mode.REQUIRED, false));
				ConfigurableApplicationContext server = new SpringApplicationBuilder(RegistryServerApplication.class)
					.run("--server.port=0", "--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
							"--roster.zookeeper.ssl.bundle=zk",
							"--spring.ssl.bundle.pem.zk.truststore.certificate="
									+ TestCertificates.certificatesPem(issuer),
							"--server.ssl.certificate=" + TestCertificates.certificatesPem(web),
							"--server.ssl.certificate-private-key=" + web.keyPem())) {
			await().atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(server.getBean(EnsembleMonitor.class).view().findings())
					.extracting((finding) -> finding.code() + " " + finding.values().get("subject"))
					.containsExactly("certificate-expired CN=web", "certificate-expires CN=member",
							"certificate-expires CN=issuer"));
			assertThat(server.getBean(MeterRegistry.class).get("roster.certificates.expiring").gauge().value())
				.isEqualTo(3);
		}
	}

	private static Optional<String> severity(int lifetimeDays, int daysLeft) {
		Instant end = Instant.EPOCH.plus(Duration.ofDays(lifetimeDays));
		return new PresentedCertificate("CN=zk", "zk:2181", Instant.EPOCH, end)
			.finding(end.minus(Duration.ofDays(daysLeft)))
			.map(EnsembleFinding::severity);
	}

}
