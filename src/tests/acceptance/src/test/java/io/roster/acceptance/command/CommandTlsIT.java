package io.roster.acceptance.command;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.TestCertificates;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The command {@code roster} against a {@code roster.jar} whose certificate Java does not
 * trust.
 */
@Tag("installed-command")
@TestInstance(Lifecycle.PER_CLASS)
class CommandTlsIT {

	private static final Duration BOUND = Duration.ofMinutes(2);

	private final int zooKeeperPort = FreePorts.next();

	private Path folder;

	private RunningApplication server;

	private InstalledCommand roster;

	private HttpClient http;

	@BeforeAll
	void start(@TempDir Path temporary) throws IOException {
		this.folder = temporary;
		TestCertificates own = TestCertificates.create(temporary, "server", "-ext", "san=ip:127.0.0.1");
		TestCertificates other = TestCertificates.create(temporary, "other");
		Files.writeString(temporary.resolve("tls.crt"), TestCertificates.certificatesPem(own));
		Files.writeString(temporary.resolve("tls.key"), own.keyPem());
		Files.writeString(temporary.resolve("ca.crt"), TestCertificates.certificatesPem(other, own));
		Files.writeString(temporary.resolve("other.crt"), TestCertificates.certificatesPem(other));
		Files.writeString(temporary.resolve("other.key"), other.keyPem());
		Files.writeString(temporary.resolve("empty"), "");
		this.http = HttpClient.newBuilder().sslContext(TestCertificates.withoutKey(own)).build();
		this.server = RunningApplication.launch("src/server", FreePorts.next(), temporary,
				"roster.embedded.client-port=" + this.zooKeeperPort, "roster.embedded.data-dir=" + file("data"),
				"roster.zookeeper.username=roster", "roster.zookeeper.password=of-this-test",
				"roster.zookeeper.ssl.bundle=zookeeper",
				"spring.ssl.bundle.pem.zookeeper.truststore.certificate=" + file("other.crt"),
				"spring.ssl.bundle.pem.zookeeper.keystore.certificate=" + file("other.crt"),
				"spring.ssl.bundle.pem.zookeeper.keystore.private-key=" + file("other.key"), "server.ssl.bundle=http",
				"spring.ssl.bundle.pem.http.keystore.certificate=" + file("tls.crt"),
				"spring.ssl.bundle.pem.http.keystore.private-key=" + file("tls.key"));
		this.roster = new InstalledCommand(temporary, URI.create("https://127.0.0.1:" + this.server.port()));
		await().atMost(BOUND)
			.pollInterval(Duration.ofSeconds(1))
			.untilAsserted(() -> this.roster.output("services", "--cacert", file("ca.crt")));
	}

	@AfterAll
	void stop() {
		this.server.close();
	}

	/** Each of these commands has its own way to the server. */
	@Test
	void allCommandsTrustTheFileOfTheVariable() throws Exception {
		InstalledCommand trusting = this.roster.with(Map.of("ROSTER_CACERT", file("ca.crt")));
		assertThat(trusting.output("lock", "nightly", "--", "echo", "held")).contains("held");
		assertThat(trusting.run("doctor").output()).contains("ok  The server needs no credentials.");
		trusting.output("backup", file("backup"));
		assertThat(this.folder.resolve("backup")).isNotEmptyFile();
		HttpRequest registration = HttpRequest
			.newBuilder(URI.create("https://127.0.0.1:" + this.server.port() + "/api/v1/services/bikes/instances"))
			.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString("{\"address\":\"10.0.0.7\",\"port\":8080,\"ttl\":\"10m\"}"))
			.build();
		assertThat(this.http.send(registration, BodyHandlers.discarding()).statusCode()).isEqualTo(201);
		assertThat(trusting.output("drain", "bikes", "10.0.0.7", "--force")).contains("DRAINING");
	}

	@Test
	void aTeamIsAddedAndRemovedOnAnEncryptedEnsemble() throws Exception {
		InstalledCommand trusting = this.roster.with(Map.of("ROSTER_CACERT", file("ca.crt")));
		assertThat(trusting.output("teams", "add", "green")).contains(":" + this.zooKeeperPort + "/green",
				"roster.zookeeper.ssl.bundle=", "mode: required", "tls.mode=mutual");
		// The team begins with its root, and with the floor of its fencing tokens.
		assertThat(trusting.output("teams")).containsPattern("green +3 +100,000 +41 B +100 MB +ADDED");
		trusting.output("teams", "remove", "green", "--yes");
		assertThat(trusting.output("teams")).doesNotContain("green");
	}

	@Test
	void anotherIssuerOrAnotherHostIsRefused() throws Exception {
		InstalledCommand trusting = this.roster.with(Map.of("ROSTER_CACERT", file("ca.crt")));
		assertRefused(this.roster.run("services"), 69, "has a certificate that is not trusted", "--cacert");
		assertRefused(trusting.run("services", "--cacert", file("other.crt")), 69,
				"has a certificate that is not trusted");
		assertRefused(trusting.run("services", "--url", "https://localhost:" + this.server.port()), 69, "localhost");
	}

	@Test
	void aFileWithoutCertificatesIsNamed() throws Exception {
		assertRefused(this.roster.run("services", "--cacert", file("missing")), 64,
				file("missing") + " of --cacert does not exist");
		assertRefused(this.roster.run("services", "--cacert", file("empty")), 64, "has no certificates in PEM");
		assertRefused(this.roster.with(Map.of("ROSTER_CACERT", file("tls.key"))).run("services"), 64,
				"of $ROSTER_CACERT has no certificates in PEM");
	}

	private static void assertRefused(InstalledCommand.Answer answer, int code, String... texts) {
		assertThat(answer.output()).contains(texts);
		assertThat(answer.code()).as(answer.output()).isEqualTo(code);
	}

	private String file(String name) {
		return this.folder.resolve(name).toString();
	}

}
