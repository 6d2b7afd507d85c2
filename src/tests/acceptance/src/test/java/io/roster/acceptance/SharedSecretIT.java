package io.roster.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

import io.roster.acceptance.Http.Answer;
import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Three processes of roster.jar make their certificates from one secret. The list of
 * members has a host name, an IP address with a name, and an IP address without one.
 */
@Tag("faults")
class SharedSecretIT {

	private static final Duration BOUND = Duration.ofSeconds(90);

	private static final String SECRET = "roster.embedded.tls-secret=";

	private final String secret = secret();

	private final String key = ApiKeys.random();

	private final String password = UUID.randomUUID().toString();

	/** As on three machines, each member has this port at its own address. */
	private final int clientPort = FreePorts.next();

	private final List<Member> members = List.of(new Member(1, "roster-1.test", "127.0.0.11"),
			new Member(2, "127.0.0.12", "127.0.0.12"), new Member(3, "127.0.0.13", "127.0.0.13"));

	private final List<RunningApplication> running = new ArrayList<>();

	private HttpClient http = HttpClient.newHttpClient();

	private String scheme = "http";

	@TempDir
	Path folder;

	/** The processes know these names, and no others. */
	private List<String> withNames;

	@BeforeEach
	void nameTheHosts() throws IOException {
		Path hosts = Files.write(this.folder.resolve("hosts"),
				List.of("127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName(), "127.0.0.11 roster-1.test",
						"127.0.0.12 not-in-the-list.test"));
		this.withNames = List.of("env", "JAVA_TOOL_OPTIONS=-Djdk.net.hosts.file=" + hosts);
	}

	@AfterEach
	void stop() {
		this.running.forEach(RunningApplication::kill);
	}

	@Test
	void theSecretEncryptsAllPortsAndAnApplicationNeedsOnlyTheIssuersCertificate() throws Exception {
		List<String> common = List.of("roster.zookeeper.username=CN=roster", "server.ssl.bundle=roster",
				"management.endpoints.web.exposure.include=health,env,configprops,prometheus",
				"management.endpoint.env.show-values=always", "management.endpoint.configprops.show-values=always");
		Member first = this.members.get(0);
		Member second = this.members.get(1);
		Member third = this.members.get(2);
		first.launch(common, SECRET + this.secret);
		second.launch(common, SECRET + this.secret);
		third.launch(common, SECRET + secret());
		soon(() -> assertThat(first.process().output()).contains("127.0.0.13 has another TLS secret"));
		soon(() -> assertThat(third.process().output()).contains("roster-1.test has another TLS secret"));
		third.process().kill();
		third.launch(common, SECRET + this.secret);

		soon(() -> assertThat(first.issuers()).exists());
		SSLContext trust = trust(first.issuers());
		this.http = HttpClient.newBuilder().sslContext(trust).build();
		this.scheme = "https";
		awaitEnsemble();
		RunningApplication application = launchApplication(first.issuers(), second);
		for (Member member : this.members) {
			soon(() -> assertThat(member.instances()).hasSize(1));
			assertThat(member.issuers()).hasSameBinaryContentAs(first.issuers());
			assertThat(member.answersWithoutTls()).isFalse();
			// The reset of the connection can overtake the alert.
			assertThatThrownBy(() -> member.joinWithoutAKey(trust))
				.isInstanceOfAny(SSLException.class, SocketException.class)
				.isNotInstanceOf(ConnectException.class);
			// The console asks the lock service over HTTPS.
			assertThat(member.get("/api/v1/lock-service/locks").status()).isEqualTo(200);
			assertThat(member.process().output()).doesNotContain(this.secret);
		}
		for (String endpoint : List.of("env", "configprops")) {
			assertThat(first.get("/actuator/" + endpoint).body()).containsPattern("tls-secret|tlsSecret")
				.doesNotContain(this.secret);
		}
		assertThat(first.get("/actuator/prometheus").status()).isEqualTo(200);
		Answer rental = Http.post(application.uri("/bikes/1/rentals"), "{\"rider\":\"ada\"}");
		assertThat(rental.status()).as(rental.body()).isEqualTo(201);
	}

	@Test
	void aRunningEnsembleIsEncryptedAndGetsAnotherSecretWithoutALoss() throws Exception {
		List<String> common = List.of("roster.zookeeper.username=roster",
				"roster.zookeeper.password=" + UUID.randomUUID());
		Member first = this.members.get(0);
		this.members.forEach((member) -> member.launch(common));
		awaitEnsemble();
		String lease = "/api/v1/locks/invoice-42/leases/" + UUID.randomUUID();
		long token = first.acquire(lease);

		restartOneByOne(common, SECRET + this.secret, "roster.embedded.tls=offered");
		assertThat(first.answersWithoutTls()).isTrue();
		Path trusted = Files.copy(first.issuers(), this.folder.resolve("ca.crt"));
		launchApplication(trusted, this.members.toArray(Member[]::new));
		soon(() -> assertThat(first.instances()).hasSize(1));
		List<String> registered = first.instances();
		restartOneByOne(common, SECRET + this.secret, "roster.embedded.tls=preferred");
		restartOneByOne(common, SECRET + this.secret);
		assertThat(first.answersWithoutTls()).isFalse();
		assertThat(first.issuers()).hasSameBinaryContentAs(trusted);
		assertThat(first.acquire(lease)).isEqualTo(token);

		String next = secret();
		restartOneByOne(common, SECRET + this.secret + "," + next);
		Files.write(trusted, Files.readAllBytes(first.issuers()));
		assertThat(first.acquire(lease)).isEqualTo(token);
		restartOneByOne(common, SECRET + next + "," + this.secret);
		restartOneByOne(common, SECRET + next);
		assertThat(first.acquire(lease)).isEqualTo(token);
		assertThat(first.instances()).isEqualTo(registered);
	}

	private void restartOneByOne(List<String> common, String... more) {
		for (Member member : this.members) {
			member.process().stop();
			member.launch(common, more);
			awaitEnsemble();
		}
	}

	/** Each member serves. */
	private void awaitEnsemble() {
		for (Member member : this.members) {
			soon(() -> {
				Answer readiness = member.get("/actuator/health/readiness");
				assertThat(readiness.status()).as("member %d: %s", member.id, readiness.body()).isEqualTo(200);
				assertThat(member.get("/api/v1/ensemble").json().path("members").findValuesAsString("role"))

					.containsExactlyInAnyOrder("leader", "follower", "follower");
			});
		}
	}

	private RunningApplication launchApplication(Path issuers, Member... servers) {
		RunningApplication application = RunningApplication.launch("demo-bikesvc",
				new Host("127.0.0.1", this.withNames), FreePorts.next(), this.folder,
				"spring.cloud.zookeeper.connect-string=" + Stream.of(servers)
					.map((member) -> member.host + ":" + this.clientPort)
					.collect(Collectors.joining(",")),
				"spring.cloud.zookeeper.session-timeout=40s", "roster.zookeeper.username=apps",
				"roster.zookeeper.password=" + this.password, "roster.zookeeper.ssl.bundle=roster",
				"spring.ssl.bundle.pem.roster.truststore.certificate=" + issuers,
				"spring.ssl.bundle.pem.roster.reload-on-update=true", "spring.ssl.bundle.watch.file.quiet-period=100ms",
				"roster.locks.client.urls=" + servers[0].uri(""), "roster.locks.client.token=" + this.key,
				"roster.locks.client.ssl.bundle=roster");
		this.running.add(application);
		return application.awaitReady();
	}

	static SSLContext trust(Path issuers) throws Exception {
		KeyStore store = KeyStore.getInstance("PKCS12");
		store.load(null, null);
		try (InputStream in = Files.newInputStream(issuers)) {
			store.setCertificateEntry("issuer", CertificateFactory.getInstance("X.509").generateCertificate(in));
		}
		TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
		managers.init(store);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(null, managers.getTrustManagers(), null);
		return context;
	}

	private static String secret() {
		return ApiKeys.random().substring("rk_".length());
	}

	private static void soon(ThrowingRunnable assertion) {
		Awaitility.await().atMost(BOUND).pollInterval(Duration.ofMillis(300)).untilAsserted(assertion);
	}

	/** One machine with roster.jar. */
	private final class Member {

		private final int id;

		private final String host;

		private final String address;

		private final int port = FreePorts.next();

		private final int quorumPort = FreePorts.next();

		private final int electionPort = FreePorts.next();

		private @Nullable RunningApplication process;

		Member(int id, String host, String address) {
			this.id = id;
			this.host = host;
			this.address = address;
		}

		void launch(List<String> common, String... more) {
			List<String> all = new ArrayList<>(common);
			all.addAll(List.of(more));
			all.addAll(List.of("members=" + members.stream().map(Member::entry).collect(Collectors.joining(",")),
					"roster.embedded.member-id=" + this.id, "roster.embedded.data-dir=" + issuers().getParent(),
					"roster.zookeeper.clients[0].username=apps", "roster.zookeeper.clients[0].password=" + password));
			ApiKeys.properties(0, "ann", "operator", key).forEach(all::add);
			this.process = RunningApplication.launch("src/server", new Host(this.address, withNames), this.port, folder,
					all.toArray(String[]::new));
			running.add(this.process);
		}

		RunningApplication process() {
			return Objects.requireNonNull(this.process);
		}

		private String entry() {
			return "%s:%d:%d;%s:%d".formatted(this.host, this.quorumPort, this.electionPort, this.host, clientPort);
		}

		Path issuers() {
			return folder.resolve("member-" + this.id).resolve("ca.crt");
		}

		URI uri(String path) {
			return URI.create(scheme + "://" + this.address + ":" + this.port + path);
		}

		/** An id changes if the application loses its session. */
		List<String> instances() {
			return get("/api/v1/services/bikesvc").json()
				.path("instances")
				.valueStream()
				.map((instance) -> instance.path("id").asString())
				.toList();
		}

		long acquire(String lease) {
			Answer answer = send(HttpRequest.newBuilder(uri(lease))
				.header("Content-Type", "application/json")
				.PUT(BodyPublishers.ofString("{\"owner\":\"billing-1\",\"ttl\":\"10m\"}")));
			assertThat(answer.status()).as(answer.body()).isEqualTo(200);
			return answer.json().get("fencingToken").asLong();
		}

		Answer get(String path) {
			return send(HttpRequest.newBuilder(uri(path)));
		}

		private Answer send(HttpRequest.Builder request) {
			try {
				HttpResponse<String> response = http.send(
						request.header("Authorization", "Bearer " + key).timeout(BOUND).build(),
						BodyHandlers.ofString());
				return new Answer(response.statusCode(), response.body());
			}
			catch (IOException ex) {
				return new Answer(0, String.valueOf(ex));
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw new IllegalStateException(ex);
			}
		}

		boolean answersWithoutTls() throws IOException {
			try (Socket socket = new Socket(this.address, clientPort)) {
				socket.setSoTimeout((int) BOUND.toMillis());
				socket.getOutputStream().write("srvr\n".getBytes(StandardCharsets.US_ASCII));
				return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1)
					.contains("Mode:");
			}
		}

		/** With TLS 1.3, a refusal comes after the handshake. */
		void joinWithoutAKey(SSLContext trust) throws IOException {
			try (SSLSocket socket = (SSLSocket) trust.getSocketFactory()
				.createSocket(this.address, this.electionPort)) {
				socket.setSoTimeout((int) BOUND.toMillis());
				socket.startHandshake();
				assertThat(socket.getInputStream().read()).isNegative();
			}
		}

	}

}
