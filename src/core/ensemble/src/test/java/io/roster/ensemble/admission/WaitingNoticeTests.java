package io.roster.ensemble.admission;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import io.roster.ensemble.TestCertificates;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("slow")
class WaitingNoticeTests {

	/** A client resumes its TLS session at ZooKeeper, which takes the user from it. */
	@Test
	void aTlsSessionHasTheCertificateOfItsClient(@TempDir Path folder) throws IOException {
		TestCertificates own = TestCertificates.create(folder, "member");
		SSLContext context = own.context(own);
		InetAddress loopback = InetAddress.getLoopbackAddress();
		try (WaitingNotice notice = new WaitingNotice(new InetSocketAddress(loopback, 0),
				new WaitingNotice.Tls(() -> context, true, false), () -> "It waits.")) {
			// On a busy machine, the JVM's first handshake can exceed the port's timeout.
			await().atMost(Duration.ofMinutes(1)).ignoreExceptionsInstanceOf(IOException.class).until(() -> {
				assertAnswersWithClientCertificate(context, notice.port());
				return true;
			});
		}
	}

	private static void assertAnswersWithClientCertificate(SSLContext context, int port) throws IOException {
		try (SSLSocket client = (SSLSocket) context.getSocketFactory()
			.createSocket(InetAddress.getLoopbackAddress(), port)) {
			client.getOutputStream().write("srvr\n".getBytes(StandardCharsets.US_ASCII));
			assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
				.endsWith("not currently serving requests\nReason: It waits.\n");
			assertThat(client.getSession().getLocalCertificates()).isNotEmpty();
		}
	}

}
