package io.roster.lockservice;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TestCertificates;
import io.roster.http.access.TestKey;
import io.roster.http.access.TokenIssuer;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.PlainClient.Answer;
import io.roster.lockservice.direct.DirectCalls;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A client cannot tell whether its call was a direct one. */
@Isolated("reads the log of the whole JVM")
class DirectCallsTest {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final int BODY_LIMIT = 3000;

	private static final TestKey billing = TestKey.make("billing", "client");

	private static final TestKey shipping = TestKey.make("shipping", "client");

	private static final TestKey viewer = TestKey.make("vera", "viewer");

	@TempDir
	private static Path folder;

	private static LocalEnsemble ensemble;

	private static TokenIssuer issuer;

	private static TestCertificates certificate;

	private static Replica plain;

	private static Replica tls;

	private final String lock = "direct-" + UUID.randomUUID();

	@BeforeAll
	static void start() throws IOException {
		ensemble = LocalEnsemble.start(1);
		issuer = TokenIssuer.start();
		certificate = TestCertificates.create(folder, "service");
		plain = replica("server.forward-headers-strategy=native");
		tls = replica(
				"server.ssl.certificate="
						+ Files.writeString(folder.resolve("tls.crt"), TestCertificates.certificatesPem(certificate)),
				"server.ssl.certificate-private-key="
						+ Files.writeString(folder.resolve("tls.key"), certificate.keyPem()));
	}

	private static Replica replica(String... more) {
		Replica replica = Replica.start(ensemble.connectString(),
				Stream
					.of(TestKey.properties(billing, shipping, viewer), issuer.properties(), more,
							new String[] { "roster.access.max-body-size=" + BODY_LIMIT + "B" })
					.flatMap(Stream::of)
					.toArray(String[]::new));
		await().atMost(BOUND).until(replica.bean(ZooKeeperLocks.class)::available);
		return replica;
	}

	@AfterAll
	static void stop() {
		tls.close();
		plain.close();
		issuer.close();
		ensemble.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theAnswersAreTheSame(boolean encrypted) throws IOException {
		Replica replica = encrypted ? tls : plain;
		String held = path();
		String own = Replica.lease(this.lock + "-own", UUID.randomUUID());
		try (PlainClient other = connect(replica)) {
			assertThat(other.call(request(shipping.value(), "PUT", held, "{}")).status()).isEqualTo(200);
		}
		List<String> requests = List.of(request("PUT", own, "{\"owner\":\"a\"}"), request("POST", own + "/renew", ""),
				request("DELETE", own, ""), request("DELETE", own, ""), request("POST", own + "/renew", "{}"),
				request("PUT", path(), "{\"wait\":\"0s\"}"), request("DELETE", held, ""),
				request("POST", held + "/renew", ""), request("PUT", path(), "{\"ttl\":\"soon\"}"),
				request("PUT", path(), "{\"ttl\""), request("PUT", path(), "{\"tll\":1}"),
				request("DELETE", held + "abc", ""));
		List<Answer> whole = new ArrayList<>();
		for (String request : requests) {
			try (PlainClient client = connect(replica)) {
				whole.add(client.call(request));
			}
		}
		assertThat(whole).extracting(Answer::status)
			.containsExactly(200, 200, 200, 200, 410, 409, 403, 403, 400, 400, 400, 400);
		String next = UUID.randomUUID().toString();
		for (int i = 0; i < requests.size(); i++) {
			try (PlainClient client = known(replica, billing.value())) {
				Answer direct = directly(replica, client,
						requests.get(i).replace(own.substring(own.length() - 36), next));
				assertThat(lasting(direct)).as(requests.get(i))
					.containsExactlyInAnyOrderElementsOf(lasting(whole.get(i)));
				assertThat(direct.status() != 400 || client.isAtItsEnd()).isTrue();
			}
		}
	}

	/** Without what is different in each answer. */
	private static List<String> lasting(Answer answer) {
		return Stream
			.concat(answer.head().stream().filter((line) -> !line.matches("(Date|Content-Length):.*")),
					Stream.of(answer.body().replaceAll("[0-9a-f-]{36}", "id").replaceAll("[\\d.]+", "0")))
			.toList();
	}

	@Test
	void whatTheFiltersRefuseIsRefusedAfterAnAllowedCall() throws IOException {
		String put = request("PUT", path(), "{}");
		String delete = request("DELETE", path(), "");
		assertWholeWay(401, put.replace(billing.value(), "rk_unknown"));
		assertWholeWay(401, put.replaceFirst("Authorization: .*\r\n", ""));
		assertWholeWay(403, put.replace(billing.value(), viewer.value()));
		assertWholeWay(403, delete.replace(billing.value(), viewer.value()));
		assertWholeWay(403, delete.replace(" HTTP", "?force=true&reason=mine HTTP"));
		assertWholeWay(403, request("POST", path() + "/revoke", "{}"));
		assertWholeWay(403, request("PUT", "/api/v1/locks/" + this.lock, "{}"));
		assertWholeWay(403, request("PUT", path() + "/renew", "{}"));
		assertWholeWay(413, request("PUT", path(), "{}" + " ".repeat(BODY_LIMIT)));
		assertWholeWay(415, put.replace("application/json", "text/plain"));
		assertWholeWay(400, put.replace("/leases", ";a/leases"));
		assertWholeWay(400, put.replace(this.lock, ".."));
		assertWholeWay(400, put.replace("Content-Length: 2", "Content-Length: 2\r\nContent-Length: 0"));
		assertWholeWay(400, put.replace("Content-Length:", "Content-Length :"));
	}

	private void assertWholeWay(int status, String request) throws IOException {
		try (PlainClient client = known(plain, billing.value())) {
			long before = served(plain);
			assertThat(client.call(request).status()).as(request).isEqualTo(status);
			assertThat(served(plain)).as(request).isEqualTo(before);
		}
	}

	@Test
	void twoPrincipalsOnOneConnectionStayTwo() throws IOException {
		try (PlainClient client = known(plain, billing.value())) {
			introduce(plain, client, shipping.value());
			String lease = path();
			assertThat(directly(plain, client, request("PUT", lease, "{}")).status()).isEqualTo(200);
			assertThat(directly(plain, client, request(shipping.value(), "DELETE", lease, "")).status()).isEqualTo(403);
			assertThat(directly(plain, client, request("DELETE", lease, "")).body()).contains("RELEASED");
		}
	}

	@Test
	void aRepeatedRequestDoesNotEvictOtherRequests() throws IOException {
		try (PlainClient client = known(plain, billing.value())) {
			// Tomcat serves a name with an escape, and the filters allow each call again.
			for (int i = 0; i < 20; i++) {
				client.call(request("DELETE", Replica.lease("a%20b", UUID.randomUUID()), ""));
			}
			await().atMost(BOUND).pollInSameThread().pollInterval(Duration.ofMillis(2)).until(() -> {
				long before = served(plain);
				client.call(request("DELETE", path(), ""));
				return served(plain) > before;
			});
			assertThat(directly(plain, client, request("PUT", path(), "{}")).status()).isEqualTo(200);
		}
	}

	@Test
	void aTokenIsCheckedAgainWhenItHasExpired() throws IOException {
		String valid = issuer.sign(TokenIssuer.claims("job", Duration.ofMinutes(5), List.of("client")));
		try (PlainClient client = known(plain, valid)) {
			assertThat(directly(plain, client, request(valid, "PUT", path(), "{}")).status()).isEqualTo(200);
		}
		// Clocks may differ by a minute, so the filters still accept it.
		String old = issuer.sign(TokenIssuer.claims("job", Duration.ofSeconds(-1), List.of("client")));
		long before = served(plain);
		try (PlainClient client = connect(plain)) {
			for (int i = 0; i < 20; i++) {
				assertThat(client.call(request(old, "DELETE", path(), "")).status()).isEqualTo(200);
			}
		}
		assertThat(served(plain)).isEqualTo(before);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aDirectCallIsInTheAuditLogAndInTheMetrics(CapturedOutput log) throws IOException {
		String lease = path();
		try (PlainClient client = known(plain, billing.value())) {
			long before = refusals();
			directly(plain, client, request("PUT", path(), "{}"));
			directly(plain, client, request("PUT", lease, "{\"wait\":\"0s\"}"));
			await().atMost(BOUND).until(() -> refusals() == before + 1);
			assertThat(log).contains("PUT " + lease + " by billing (client) from 127.0.0.1: 409 refused");
			String passedOn = request("DELETE", lease, "").replace("Host:", "X-Forwarded-For: 192.0.2.7\r\nHost:");
			client.call(passedOn);
			client.call(passedOn);
			await().atMost(BOUND)
				.until(() -> log.getAll().split(lease + " by billing \\(client\\) from 192.0.2.7", -1).length == 3);
		}
	}

	private static long refusals() {
		return plain.bean(MeterRegistry.class)
			.find("http.server.requests")
			.tags("status", "409", "method", "PUT", "uri", "/api/v1/locks/{lock}/leases/{lease}")
			.timers()
			.stream()
			.mapToLong(Timer::count)
			.sum();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("slow")
	void requestsInAnyPiecesAreAnsweredInTheirOrder(boolean encrypted) throws IOException {
		Replica replica = encrypted ? tls : plain;
		Random random = new Random(38);
		long before = served(replica);
		try (PlainClient client = known(replica, billing.value())) {
			for (int round = 0; round < 60; round++) {
				StringBuilder text = new StringBuilder();
				List<String> expected = new ArrayList<>();
				for (int i = random.nextInt((round % 10 == 9) ? 30 : 3); i >= 0; i--) {
					String lease = path();
					text.append(request("PUT", lease, "{}" + " ".repeat(random.nextInt(4) * 700)));
					expected.add(lease.substring(lease.length() - 36));
					if (random.nextInt(4) == 0) {
						text.append(request("GET", "/api/v1/locks/" + this.lock, ""));
						expected.add("holders");
					}
					text.append(request("DELETE", lease, ""));
					expected.add("RELEASED");
				}
				for (int begin = 0, end; begin < text.length(); begin = end) {
					end = Math.min(text.length(), begin + 1 + random.nextInt(random.nextBoolean() ? 400 : 9000));
					client.send(text.substring(begin, end));
				}
				for (String part : expected) {
					assertThat(client.read().body()).as("round %d", round).contains(part);
				}
			}
		}
		assertThat(served(replica)).isGreaterThan(before);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("slow")
	void whoClosesItsConnectionLeavesTheQueue(boolean encrypted) throws IOException {
		Replica replica = encrypted ? tls : plain;
		try (PlainClient holder = connect(plain)) {
			holder.call(request("PUT", path(), "{\"ttl\":\"10m\"}"));
			String queue = request("GET", "/api/v1/locks/" + this.lock, "");
			try (PlainClient client = known(replica, billing.value())) {
				begin(replica, client, request("PUT", path(), "{\"ttl\":\"5s\",\"wait\":\"5m\"}"));
				await().atMost(BOUND).until(() -> holder.call(queue).body().contains("\"waiters\":[{"));
			}
			await().atMost(BOUND).until(() -> holder.call(queue).body().contains("\"waiters\":[]"));
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	@Tag("slow")
	void halfABodyIsRefusedWhenItsTimeIsOver(CapturedOutput log) throws IOException {
		String lease = path();
		try (PlainClient whole = connect(plain); PlainClient direct = known(plain, billing.value())) {
			direct.send(request("PUT", lease, "{\"owner\":\"a\"}").replace("\"a\"}", ""));
			Answer expected = whole.call(request("PUT", path(), "{\"owner\":\"a\"}").replace("\"a\"}", ""));
			long refused = System.nanoTime();
			assertThat(expected.status()).isEqualTo(408);
			assertThat(lasting(direct.read())).containsExactlyInAnyOrderElementsOf(lasting(expected));
			assertThat(Duration.ofNanos(System.nanoTime() - refused)).as("less than a second time-out")
				.isLessThan(Duration.ofSeconds(9));
			assertThat(direct.isAtItsEnd()).isTrue();
		}
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(log).contains(lease + " by billing (client) from 127.0.0.1: 408 refused"));
	}

	@Test
	@Tag("slow")
	void aDirectCallCountsAmongThoseThatWait() throws IOException {
		try (Replica limited = replica("roster.locks.max-waits-per-principal=1");
				PlainClient whole = connect(limited);
				PlainClient holder = connect(limited);
				PlainClient waiter = known(limited, billing.value())) {
			holder.call(request("PUT", path(), "{\"ttl\":\"10m\"}"));
			begin(limited, waiter, request("PUT", path(), "{\"wait\":\"5m\"}"));
			String tooMany = request("PUT", path(), "{\"wait\":\"5m\"}");
			Answer expected = whole.call(tooMany);
			assertThat(expected.status()).isEqualTo(429);
			try (PlainClient direct = known(limited, billing.value())) {
				assertThat(lasting(directly(limited, direct, tooMany)))
					.containsExactlyInAnyOrderElementsOf(lasting(expected));
			}
		}
	}

	@Test
	@Tag("slow")
	void aReplicaThatStopsTellsAWaiterThatItKeepsItsPlace() throws IOException {
		try (Replica stopping = replica();
				PlainClient holder = connect(plain);
				PlainClient client = known(stopping, billing.value())) {
			holder.call(request("PUT", path(), "{\"ttl\":\"10m\"}"));
			begin(stopping, client, request("PUT", path(), "{\"wait\":\"5m\"}"));
			String queue = request("GET", "/api/v1/locks/" + this.lock, "");
			await().atMost(BOUND).until(() -> holder.call(queue).body().contains("\"waiters\":[{"));
			stopping.close();
			assertThat(client.read().status()).isEqualTo(202);
		}
	}

	private String path() {
		return Replica.lease(this.lock, UUID.randomUUID());
	}

	private static String request(String method, String path, String body) {
		return request(billing.value(), method, path, body);
	}

	private static String request(String token, String method, String path, String body) {
		return method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token
				+ "\r\nConnection: keep-alive\r\nX-Request-Id: " + UUID.randomUUID()
				+ "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
	}

	/** A connection on which all three calls are served directly. */
	private static PlainClient known(Replica replica, String token) throws IOException {
		PlainClient client = connect(replica);
		introduce(replica, client, token);
		return client;
	}

	/**
	 * Repeats the three calls until all are served directly. One round is not enough: a
	 * call is not remembered if ZooKeeper answers before the filter returns. And Tomcat
	 * keeps a connection whose next request arrives before Tomcat has let go.
	 */
	private static void introduce(Replica replica, PlainClient client, String token) {
		await().atMost(BOUND).pollInSameThread().pollInterval(Duration.ofMillis(2)).until(() -> {
			long before = served(replica);
			acquireRenewAndRelease(client, token);
			return served(replica) == before + 3;
		});
	}

	private static void acquireRenewAndRelease(PlainClient client, String token) throws IOException {
		String lease = Replica.lease("first-" + UUID.randomUUID(), UUID.randomUUID());
		String body = "{}" + " ".repeat(BODY_LIMIT - 100);
		assertThat(client.call(request(token, "PUT", lease, body)).status()).isEqualTo(200);
		assertThat(client.call(request(token, "POST", lease + "/renew", body)).status()).isEqualTo(200);
		assertThat(client.call(request(token, "DELETE", lease, "")).status()).isEqualTo(200);
	}

	private static Answer directly(Replica replica, PlainClient client, String request) throws IOException {
		begin(replica, client, request);
		return client.read();
	}

	/** Sends a request, and fails unless it is served directly. */
	private static void begin(Replica replica, PlainClient client, String request) throws IOException {
		long before = served(replica);
		client.send(request);
		await().atMost(Duration.ofSeconds(15)).pollInterval(Duration.ofMillis(2)).until(() -> served(replica) > before);
	}

	private static long served(Replica replica) {
		return replica.bean(DirectCalls.class).served();
	}

	private static PlainClient connect(Replica replica) throws IOException {
		String host = replica.url().getHost();
		int port = replica.url().getPort();
		return new PlainClient(replica.equals(tls)
				? TestCertificates.withoutKey(certificate).getSocketFactory().createSocket(host, port)
				: new Socket(host, port));
	}

}
