package io.roster.lockservice;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TestCertificates;
import io.roster.http.access.TestKey;
import io.roster.http.access.TokenIssuer;
import io.roster.http.limit.HeapBudget;
import io.roster.http.stream.OpenRequestLimit;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.PlainClient.Answer;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.context.support.ServletRequestHandledEvent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A client cannot tell whether the first filter or Spring MVC has served its call. */
@Isolated("reads the log of the whole JVM")
@Tag("slow")
class EntrancesTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final String ID = "\\p{XDigit}{8}-[\\p{XDigit}-]{27}";

	private static final int BODY_LIMIT = 3000;

	private static final TestKey billing = TestKey.make("billing", "client");

	private static final TestKey shipping = TestKey.make("shipping", "client");

	private static final TestKey viewer = TestKey.make("vera", "viewer");

	private static final TestKey operator = TestKey.make("olga", "operator");

	@TempDir
	private static Path folder;

	private static LocalEnsemble ensemble;

	private static TokenIssuer issuer;

	private static TestCertificates certificate;

	private static Replica plain;

	private static Replica tls;

	private final String lock = "entrance_" + UUID.randomUUID();

	@BeforeAll
	static void start() throws IOException {
		ensemble = LocalEnsemble.start(1);
		issuer = TokenIssuer.start();
		certificate = TestCertificates.create(folder, "service");
		plain = replica("server.forward-headers-strategy=native", "management.observations.key-values.region=north");
		tls = replica("server.forward-headers-strategy=framework",
				"server.ssl.certificate="
						+ Files.writeString(folder.resolve("tls.crt"), TestCertificates.certificatesPem(certificate)),
				"server.ssl.certificate-private-key="
						+ Files.writeString(folder.resolve("tls.key"), certificate.keyPem()));
	}

	private static Replica replica(String... more) {
		Replica replica = Replica.start(ensemble.connectString(),
				Stream
					.of(TestKey.properties(billing, shipping, viewer, operator), issuer.properties(), more,
							new String[] { "roster.access.max-body-size=" + BODY_LIMIT + "B" })
					.flatMap(Stream::of)
					.toArray(String[]::new));
		await().atMost(BOUND).until(replica.bean(ZooKeeperLocks.class)::isAvailable);
		routineLogger().setLevel(Level.DEBUG);
		return replica;
	}

	private static Logger routineLogger() {
		return (Logger) LoggerFactory.getLogger("io.roster.audit.routine");
	}

	@AfterAll
	static void stop() {
		routineLogger().setLevel(null);
		tls.close();
		plain.close();
		issuer.close();
		ensemble.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@ExtendWith(OutputCaptureExtension.class)
	void answersAuditLinesAndMetersAreTheSame(boolean encrypted, CapturedOutput log) throws IOException {
		Replica replica = encrypted ? tls : plain;
		String held = path();
		assertThat(call(replica, request(shipping.value(), "PUT", held, "{}")).status()).isEqualTo(200);
		List<String> byFilter = table(held);
		List<String> byMvc = table(held);
		List<Integer> statuses = new ArrayList<>();
		for (int i = 0; i < byFilter.size(); i++) {
			Seen filter = see(replica, byFilter.get(i), log);
			// Spring MVC serves a request with parameters.
			Seen mvc = see(replica, byMvc.get(i).replaceFirst(" HTTP", "?a=b HTTP"), log);
			assertThat(filter).as(byFilter.get(i)).isEqualTo(mvc);
			statuses.add(filter.status());
		}
		assertThat(statuses).containsExactly(200, 200, 200, 200, 410, 409, 403, 403, 200, 200, 200, 400, 400, 400, 400,
				400, 400, 400, 200, 200);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void routineCallsAreLoggedOnlyAtDebugLevel(CapturedOutput log) throws IOException {
		String claims = "task:" + this.lock + ":0123abcd";
		String claim = Replica.lease(claims, UUID.randomUUID());
		String due = "{\"owner\":\"2026-01-31T04:00:00Z\",\"mode\":\"SHARED\"}";
		assertLogged("DEBUG", 200, request("PUT", claim, due), log);
		assertLogged("DEBUG", 409, request("PUT", Replica.lease(claims, UUID.randomUUID()), "{}"), log);
		assertLogged("INFO", 403, request(viewer.value(), "PUT", claim, due), log);
		assertLogged("INFO", 403, request(shipping.value(), "DELETE", claim, ""), log);
		assertLogged("DEBUG", 200, request("DELETE", claim, ""), log);
		assertLogged("INFO", 200, request(operator.value(), "DELETE", claim + "?force=true&reason=stuck", ""), log);

		String run = path();
		assertLogged("DEBUG", 200, request("PUT", run, "{\"metadata\":{\"roster.application\":\"billing\"}}"), log);
		assertLogged("INFO", 409, request("PUT", path(), "{}"), log);
		assertLogged("DEBUG", 200, request("DELETE", run, ""), log);

		String ordinary = path();
		assertLogged("INFO", 200, request("PUT", ordinary, "{}"), log);
		assertLogged("DEBUG", 200, request("POST", ordinary + "/renew", ""), log);
		assertLogged("DEBUG", 200, request("POST", ordinary + "/renew?a=b", ""), log);
		assertLogged("INFO", 200, request("DELETE", ordinary, ""), log);
		assertLogged("INFO", 410, request("POST", ordinary + "/renew", ""), log);
	}

	private static void assertLogged(String level, int status, String request, CapturedOutput log) throws IOException {
		int logged = log.getAll().length();
		assertThat(call(plain, request).status()).as(request).isEqualTo(status);
		await().atMost(BOUND)
			.pollInterval(Duration.ofMillis(5))
			.until(() -> log.getAll().indexOf(") from 127.0.0.1: ", logged) >= 0);
		assertThat(log.getAll().substring(logged).lines()).as(request)
			.filteredOn((line) -> line.contains(") from 127.0.0.1: "))
			.allMatch((line) -> line.contains(level));
	}

	private List<String> table(String held) {
		String own = Replica.lease("own_" + UUID.randomUUID(), UUID.randomUUID());
		String several = "/api/v1/multi-locks";
		UUID id = UUID.randomUUID();
		return List.of(request("PUT", own, "{\"owner\":\"a\"}"), request("POST", own + "/renew", ""),
				request("DELETE", own, ""), request("DELETE", own, ""), request("POST", own + "/renew", "{}"),
				request("PUT", path(), "{\"wait\":\"0s\"}"), request("DELETE", held, ""),
				request("POST", held + "/renew", ""),
				request("POST", several, "{\"lease\":\"%1$s\",\"locks\":[\"a%1$s\",\"b%1$s\"]}".formatted(id)),
				request("POST", several + "/" + id + "/renew", ""), request("DELETE", several + "/" + id, ""),
				request("POST", several, "{\"locks\":[\"..\"]}"), request("PUT", path(), "{\"ttl\":\"soon\"}"),
				request("PUT", path(), "{\"ttl\""), request("PUT", path(), "{\"tll\":1}"), request("PUT", path(), "[]"),
				request("PUT", path(), " "), request("DELETE", held + "abc", ""),
				request("PUT", Replica.lease("a%2500%250a" + id, UUID.randomUUID()), "null"),
				request("PUT", Replica.lease("%E9%94%81%2F" + id, UUID.randomUUID()), ""));
	}

	private static Seen see(Replica replica, String request, CapturedOutput log) throws IOException {
		Map<String, Long> before = counts(replica);
		int logged = log.getAll().length();
		Answer answer = call(replica, request);
		await().atMost(BOUND)
			.pollInterval(Duration.ofMillis(5))
			.until(() -> !counts(replica).equals(before) && log.getAll().indexOf(" by billing", logged) >= 0);
		Map<String, Long> counted = counts(replica);
		counted.entrySet().removeAll(before.entrySet());
		String line = log.getAll()
			.substring(logged)
			.lines()
			.filter((one) -> one.contains(" by billing"))
			.findFirst()
			.orElseThrow();
		return new Seen(answer.status(), Set.copyOf(lasting(answer)),
				line.replaceFirst(".*?(PUT|POST|DELETE) ", "$1 ").replaceAll(ID, "id"), counted.keySet());
	}

	/** By the tags of each meter. */
	private static Map<String, Long> counts(Replica replica) {
		return replica.bean(MeterRegistry.class)
			.find("http.server.requests")
			.timers()
			.stream()
			.filter((timer) -> timer.count() > 0)
			.collect(Collectors.toMap((timer) -> timer.getId().getTags().toString(), Timer::count));
	}

	@ParameterizedTest
	@ValueSource(strings = { "Accept: */*", "Accept: application/json, text/plain, */*",
			"Accept: application/json, application/problem+json", "X-Forwarded-For: 192.0.2.7" })
	void theRequestsOfUsualClientsDoNotReachSpringMvc(String header) throws IOException {
		List<ApplicationEvent> served = new CopyOnWriteArrayList<>();
		String lease = path();
		((ConfigurableApplicationContext) plain.context()).addApplicationListener((event) -> {
			if (event instanceof ServletRequestHandledEvent handled && handled.getRequestUrl().equals(lease)) {
				served.add(event);
			}
		});
		try (PlainClient client = connect(plain)) {
			assertThat(client
				.call(request("PUT", lease, "{}").replace("Host:", header + "\r\nHost:")
					.replace("Type: application/json", "Type: application/json; charset=UTF-8"))
				.status()).isEqualTo(200);
			assertThat(client.call(request("GET", lease, "")).status()).isEqualTo(200);
		}
		await().atMost(BOUND).until(() -> !served.isEmpty());
		assertThat(served).allMatch((event) -> ((ServletRequestHandledEvent) event).getMethod().equals("GET"));
	}

	/** Without what is different in each answer. */
	private static List<String> lasting(Answer answer) {
		return Stream
			.concat(answer.head().stream().filter((line) -> !line.matches("(Date|Content-Length):.*")),
					Stream.of(answer.body().replaceAll(ID, "id").replaceAll("[\\d.]+", "0")))
			.toList();
	}

	@Test
	void unauthorizedAndMalformedLeaseCallsAreRefused() throws IOException {
		String put = request("PUT", path(), "{}");
		String delete = request("DELETE", path(), "");
		assertRefused(401, put.replace(billing.value(), "rk_unknown"));
		assertRefused(401, put.replaceFirst("Authorization: .*\r\n", ""));
		assertRefused(403, put.replace(billing.value(), viewer.value()));
		assertRefused(403, delete.replace(billing.value(), viewer.value()));
		assertRefused(403, delete.replace(" HTTP", "?force=true&reason=mine HTTP"));
		assertRefused(403, request("POST", path() + "/revoke", "{}"));
		assertRefused(403, request("PUT", "/api/v1/locks/" + this.lock, "{}"));
		assertRefused(403, request("PUT", path() + "/renew", "{}"));
		assertRefused(413, request("PUT", path(), "{}" + " ".repeat(BODY_LIMIT)));
		assertRefused(415, put.replace("application/json", "text/plain"));
		assertRefused(406, put.replace("Host:", "Accept: text/plain\r\nHost:"));
		assertThat(call(plain, request("GET", "/api/v1/locks/" + this.lock, "")).body()).contains("\"holders\":[]");
		assertRefused(400, put.replace("/leases", "/leases;a"));
		assertRefused(403, put.replace("/leases", ";a/leases").replace(billing.value(), viewer.value()));
		assertRefused(403, delete.replace("/leases", ";a/leases").replace(" HTTP", "?force=true&reason=mine HTTP"));
		assertRefused(400, put.replace(this.lock, ".."));
		assertRefused(400, put.replace("Content-Length: 2", "Content-Length: 2\r\nContent-Length: 0"));
		assertRefused(400, put.replace("Content-Length:", "Content-Length :"));
	}

	private static void assertRefused(int status, String request) throws IOException {
		assertThat(call(plain, request).status()).as(request).isEqualTo(status);
	}

	@Test
	void fewerCallsMayWaitWithTlsWhichTakesMoreMemory() {
		assertThat(tls.bean(OpenRequestLimit.class)).extracting("max", InstanceOfAssertFactories.INTEGER)
			.isLessThan(HeapBudget.OPEN_REQUESTS_OF_LOCK_SERVICE.countFitting(150 * 1024));
	}

	@Test
	void eachCallOnAConnectionHasItsOwnCredentials() throws IOException {
		try (PlainClient client = connect(plain)) {
			String lease = path();
			assertThat(client.call(request("PUT", lease, "{}")).status()).isEqualTo(200);
			assertThat(client.call(request(shipping.value(), "DELETE", lease, "")).status()).isEqualTo(403);
			String namesake = issuer.sign(TokenIssuer.claims("billing", Duration.ofMinutes(5), List.of("client")));
			assertThat(client.call(request(namesake, "DELETE", lease, "")).status()).isEqualTo(403);
			String expired = issuer.sign(TokenIssuer.claims("billing", Duration.ofMinutes(-2), List.of("client")));
			assertThat(client.call(request(expired, "DELETE", lease, "")).status()).isEqualTo(401);
			assertThat(client.call(request("DELETE", lease, "")).body()).contains("RELEASED");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@ExtendWith(OutputCaptureExtension.class)
	void theAuditLogHasTheAddressThatAProxyNames(boolean bySpring, CapturedOutput log) throws IOException {
		String lease = path();
		call(bySpring ? tls : plain,
				request("DELETE", lease, "").replace("Host:", "X-Forwarded-For: 192.0.2.7\r\nHost:"));
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(log).contains(lease + " by billing (client) from 192.0.2.7"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("variant")
	void requestsInAnyPiecesAreAnsweredInTheirOrder(boolean encrypted) throws IOException {
		Replica replica = encrypted ? tls : plain;
		Random random = new Random(38);
		try (PlainClient client = connect(replica)) {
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
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("variant")
	void waiterThatClosesItsConnectionLeavesTheQueue(boolean encrypted) throws IOException {
		Replica replica = encrypted ? tls : plain;
		try (PlainClient holder = connect(plain)) {
			holder.call(request("PUT", path(), "{\"ttl\":\"10m\"}"));
			String queue = request("GET", "/api/v1/locks/" + this.lock, "");
			try (PlainClient client = connect(replica)) {
				client.send(request("PUT", path(), "{\"ttl\":\"5s\",\"wait\":\"5m\"}"));
				await().atMost(BOUND).until(() -> holder.call(queue).body().contains("\"waiters\":[{"));
			}
			await().atMost(BOUND).until(() -> holder.call(queue).body().contains("\"waiters\":[]"));
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	@Tag("variant")
	void halfABodyIsRefusedWhenItsTimeIsOver(CapturedOutput log) throws IOException {
		String lease = path();
		try (PlainClient client = connect(plain)) {
			assertThat(client.call(request("PUT", lease, "{\"owner\":\"a\"}").replace("\"a\"}", "")).status())
				.isEqualTo(408);
			assertThat(client.isAtItsEnd()).isTrue();
		}
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(log).contains(lease + " by billing (client) from 127.0.0.1: 408 refused"));
	}

	@Test
	@Tag("variant")
	void stoppingReplicaAnswersAWaiterWith202() throws IOException {
		try (Replica stopping = replica();
				PlainClient holder = connect(plain);
				PlainClient client = connect(stopping)) {
			holder.call(request("PUT", path(), "{\"ttl\":\"10m\"}"));
			client.send(request("PUT", path(), "{\"wait\":\"5m\"}"));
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

	private static Answer call(Replica replica, String request) throws IOException {
		try (PlainClient client = connect(replica)) {
			return client.call(request);
		}
	}

	private static PlainClient connect(Replica replica) throws IOException {
		String host = replica.url().getHost();
		int port = replica.url().getPort();
		return new PlainClient(replica.equals(tls)
				? TestCertificates.withoutKey(certificate).getSocketFactory().createSocket(host, port)
				: new Socket(host, port));
	}

	private record Seen(int status, Set<String> answer, String auditLine, Set<String> meters) {
	}

}
