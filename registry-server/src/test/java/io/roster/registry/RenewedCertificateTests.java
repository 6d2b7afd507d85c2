package io.roster.registry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import io.roster.ensemble.FreePorts;
import io.roster.ensemble.TestCertificates;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Isolated("the settings of members with TLS are those of the whole JVM")
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class RenewedCertificateTests {

	private static final Duration BOUND = Duration.ofSeconds(20);

	private static final String BUNDLE = "--spring.ssl.bundle.pem.own.";

	@Test
	void bothPortsKeepTheOldPairUntilTheKeyFits(@TempDir Path folder, @TempDir Path files, CapturedOutput output)
			throws Exception {
		TestCertificates old = TestCertificates.create(folder, "old");
		TestCertificates renewed = TestCertificates.create(folder, "renewed");
		Path certificate = Files.writeString(files.resolve("tls.crt"), TestCertificates.certificatesPem(old));
		Path key = Files.writeString(files.resolve("tls.key"), old.keyPem());
		Path trusted = Files.writeString(files.resolve("ca.crt"), TestCertificates.certificatesPem(old, renewed));
		SSLContext client = TestCertificates.withoutKey(old, renewed);
		int member = FreePorts.next();
		try (ConfigurableApplicationContext server = new SpringApplicationBuilder(RegistryServerApplication.class).run(
				"--server.port=0", "--server.ssl.bundle=own", "--roster.zookeeper.ssl.bundle=own",
				"--roster.embedded.client-port=" + member, "--roster.embedded.data-dir=" + folder.resolve("data"),
				"--spring.ssl.bundle.watch.file.quiet-period=100ms", BUNDLE + "reload-on-update=true",
				BUNDLE + "keystore.certificate=" + certificate, BUNDLE + "keystore.private-key=" + key,
				BUNDLE + "truststore.certificate=" + trusted)) {
			int https = server.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
			Files.writeString(certificate, TestCertificates.certificatesPem(renewed));
			await().atMost(BOUND).until(() -> output.getAll().contains("matches none of the certificates"));
			assertThat(subject(client, https)).isEqualTo("CN=old");
			assertThat(subject(client, member)).isEqualTo("CN=old");

			Files.writeString(key, renewed.keyPem());
			await().atMost(BOUND).until(() -> subject(client, https).equals("CN=renewed"));
			await().atMost(BOUND).until(() -> subject(client, member).equals("CN=renewed"));
		}
	}

	private static String subject(SSLContext client, int port) throws IOException {
		try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port)) {
			socket.setSoTimeout((int) BOUND.toMillis());
			socket.startHandshake();
			String subject = socket.getSession().getPeerPrincipal().getName();
			// A resumed session would show the certificate of its first connection.
			socket.getSession().invalidate();
			return subject;
		}
	}

}
