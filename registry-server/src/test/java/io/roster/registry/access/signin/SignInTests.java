package io.roster.registry.access.signin;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.read.ListAppender;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.Loggers;
import io.roster.ensemble.TestCertificates;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.util.UriComponentsBuilder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The sign-in at an issuer with the company's certificate, which signs with ES256. Its
 * user info endpoint answers 404 by default.
 */
@Tag("slow")
class SignInTests {

	private static final String CLIENT = "--spring.security.oauth2.client.";

	private static final String KEEP_ROLE = "roster.access.session.keep-unreported-role=true";

	private volatile String idToken = "";

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	private final ECKey key = new ECKeyGenerator(Curve.P_256).keyID("one").generate();

	private final String sessionKey = UUID.randomUUID().toString();

	private final String refreshToken = UUID.randomUUID().toString();

	private String issuer = "";

	private volatile int tokenStatus = 200;

	SignInTests() throws JOSEException {
	}

	@Test
	void peopleSignInAndTheirIdTokensOpenNothing(@TempDir Path folder) throws Exception {
		TestCertificates company = TestCertificates.create(folder, "company");
		HttpsServer server = startIssuer(company);
		List<Logger> loggers = List.of(Loggers.of("io.roster.audit"), Loggers.of("io.roster.registry.access.signin"));
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext app = run(ensemble, company)) {
			this.log.start();
			loggers.forEach((logger) -> logger.addAppender(this.log));
			ApiClient api = new ApiClient(app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));

			HttpResponse<String> ann = signIn(api, "ann", List.of("platform-team"));
			assertThat(ann.statusCode()).as(ann.body()).isEqualTo(200);
			assertThat(caller(api, ApiClient.json(ann).get("token").asString()).body()).contains("ann", "operator");
			await().atMost(Duration.ofMinutes(1))
				.untilAsserted(
						() -> assertThat(lines()).anyMatch((line) -> line.contains("sign-in by ann (operator)")));
			assertThat(caller(api, this.idToken).statusCode()).isEqualTo(401);
			assertThat(caller(api, sign(Map.of("sub", "billing", "groups", "platform-team"))).statusCode())
				.isEqualTo(200);

			assertThat(signIn(api, "pat", "Printer platform-team").body()).contains("no role",
					"'Printer platform-team'");
			assertThat(lines()).anyMatch((line) -> line.contains("'pat'") && line.contains("'Printer platform-team'"));

			this.idToken = "none";
			for (int i = 0; i < 30; i++) {
				assertThat(api
					.send("POST", "/api/v1/sign-in",
							ApiClient.body("code", "x", "page", "x", "nonce", "x", "codeVerifier", "x"))
					.statusCode()).isEqualTo(403);
			}
			assertThat(lines()).filteredOn((line) -> line.startsWith("A sign-in has failed")).hasSizeBetween(10, 20);
		}
		finally {
			loggers.forEach((logger) -> logger.detachAppender(this.log));
			server.stop(0);
		}
	}

	/** For a moment, no log reaches the console, where other tests wait for lines. */
	@Test
	@ResourceLock(Resources.SYSTEM_OUT)
	void aSessionFollowsTheIssuerAndEndsAtEveryReplica(@TempDir Path folder) throws Exception {
		TestCertificates company = TestCertificates.create(folder, "company");
		HttpsServer server = startIssuer(company);
		Logger root = Loggers.of(Logger.ROOT_LOGGER_NAME);
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext first = run(ensemble, company);
				ConfigurableApplicationContext second = run(ensemble, company)) {
			ApiClient one = new ApiClient(
					first.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
			ApiClient two = new ApiClient(
					second.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
			JsonNode session = traced(root, () -> {
				JsonNode begun = ApiClient.json(signIn(one, "ann", List.of("platform-team")));
				assertThat(caller(two, begun.get("token").asString()).body()).contains("operator");
				assertThat(two.get("/v1/catalog/services?token=" + begun.get("token").asString()).statusCode())
					.isEqualTo(200);
				this.idToken = sign(Map.of("sub", "7", "preferred_username", "ann", "groups", "readers"));
				return ApiClient.json(renew(two, begun));
			});
			String token = session.get("token").asString();
			assertThat(caller(one, token).body()).contains("ann", "viewer");
			assertThat(lines()).anyMatch((line) -> line.contains("token=<hidden>"))
				.noneMatch((line) -> line.matches("(?s).*eyJ\\w{16}.*") || line.contains(this.refreshToken));

			this.tokenStatus = 400;
			assertThat(renew(one, session).statusCode()).as("disabled").isEqualTo(403);
			this.tokenStatus = 502;
			assertThat(renew(one, session).statusCode()).as("the issuer is away").isEqualTo(503);
			this.tokenStatus = 429;
			assertThat(renew(one, session).statusCode()).as("the issuer is busy").isEqualTo(503);
			this.tokenStatus = 200;
			this.idToken = sign(Map.of("sub", "7", "preferred_username", "ann", "groups", "others"));
			assertThat(renew(one, session).body()).contains("no role");
			this.idToken = sign(Map.of("sub", "8", "preferred_username", "ann", "groups", "readers"));
			assertThat(renew(one, session).body()).contains("another person");

			String other = ApiClient.json(signIn(one, "ann", "readers")).get("token").asString();
			assertThat(signOut(one, token).statusCode()).isEqualTo(204);
			assertThat(caller(one, token).statusCode()).isEqualTo(401);
			await().atMost(Duration.ofMinutes(1)).until(() -> caller(two, token).statusCode() == 401);
			assertThat(renew(two, session).body()).contains("The session has ended");
			assertThat(caller(two, other).statusCode()).isEqualTo(200);

			ensemble.stop(1);
			assertThat(signOut(one, other).statusCode()).as("without ZooKeeper").isEqualTo(503);
			assertThat(caller(one, other).statusCode()).isEqualTo(401);
			assertThat(signIn(two, "ann", "readers").statusCode()).isEqualTo(200);
			ensemble.start(1, false);
			await().atMost(Duration.ofMinutes(1)).until(() -> caller(two, other).statusCode() == 401);
		}
		finally {
			server.stop(0);
		}
	}

	@Test
	@Tag("variant")
	void aRefreshWithoutAnIdTokenChecksTheRoleAtTheUserInfoEndpoint(@TempDir Path folder) throws Exception {
		TestCertificates company = TestCertificates.create(folder, "company");
		HttpsServer server = startIssuer(company);
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext app = run(ensemble, company)) {
			ApiClient api = new ApiClient(app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
			JsonNode session = ApiClient.json(signIn(api, "ann", "platform-team"));
			server.removeContext("/token");
			answer(server, "/token", () -> Map.of("access_token", "opaque", "token_type", "Bearer"));
			assertThat(renew(api, session).statusCode()).as("without user info").isEqualTo(403);

			Map<String, Object> user = new ConcurrentHashMap<>(Map.of("sub", "7", "groups", "readers"));
			answer(server, "/user", () -> user);
			JsonNode renewed = ApiClient.json(renew(api, session));
			assertThat(caller(api, renewed.get("token").asString()).body()).contains("ann", "viewer");
			user.remove("groups");
			assertThat(renew(api, renewed).body()).contains("no role", KEEP_ROLE);
			user.putAll(Map.of("sub", "8", "groups", "readers"));
			assertThat(renew(api, renewed).body()).contains("another person");
		}
		finally {
			server.stop(0);
		}
	}

	@Test
	@Tag("variant")
	void onlyAnUnreportedRoleIsKeptOnRequest(@TempDir Path folder) throws Exception {
		TestCertificates company = TestCertificates.create(folder, "company");
		HttpsServer server = startIssuer(company);
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext app = run(ensemble, company, KEEP_ROLE)) {
			ApiClient api = new ApiClient(app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
			Map<String, Object> user = new ConcurrentHashMap<>(Map.of("sub", "7", "groups", "platform-team"));
			answer(server, "/user", () -> user);
			JsonNode reported = ApiClient.json(signIn(api, "ann", "platform-team"));
			user.remove("groups");
			JsonNode session = ApiClient.json(signIn(api, "ann", "platform-team"));
			this.idToken = sign(Map.of("sub", "7"));
			assertThat(renew(api, session).body()).as("an ID token without roles").contains("no role");
			this.tokenStatus = 400;
			assertThat(renew(api, session).statusCode()).as("disabled").isEqualTo(403);
			this.tokenStatus = 200;

			server.removeContext("/token");
			answer(server, "/token", () -> Map.of("access_token", "opaque", "token_type", "Bearer"));
			JsonNode renewed = ApiClient.json(renew(api, session));
			assertThat(caller(api, renewed.get("token").asString()).body()).contains("ann", "operator");
			assertThat(renew(api, reported).body()).as("a claim that has vanished").contains("no role");
			user.put("sub", "8");
			assertThat(renew(api, renewed).body()).contains("another person");
			user.putAll(Map.of("sub", "7", "groups", List.of()));
			assertThat(renew(api, renewed).body()).contains("no role").doesNotContain(KEEP_ROLE);
		}
		finally {
			server.stop(0);
		}
	}

	@Test
	@Tag("variant")
	void theAnswerToATokenThatIsTooLargeNamesTheLimit(@TempDir Path folder) throws Exception {
		TestCertificates company = TestCertificates.create(folder, "company");
		HttpsServer server = startIssuer(company);
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext app = run(ensemble, company)) {
			ApiClient api = new ApiClient(app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
			HttpResponse<String> response = caller(api, sign(Map.of("sub", "7", "groups", "readers ".repeat(800))));
			assertThat(response.statusCode()).isEqualTo(400);
			assertThat(response.body()).contains("server.max-http-request-header-size");
		}
		finally {
			server.stop(0);
		}
	}

	/** Collects all that is logged, at every level, and shows none of it. */
	private <T> T traced(Logger root, Callable<T> calls) throws Exception {
		List<Appender<ILoggingEvent>> usual = new ArrayList<>();
		root.iteratorForAppenders().forEachRemaining(usual::add);
		Level before = root.getLevel();
		this.log.start();
		root.addAppender(this.log);
		usual.forEach(root::detachAppender);
		root.setLevel(Level.TRACE);
		try {
			return calls.call();
		}
		finally {
			root.setLevel(before);
			usual.forEach(root::addAppender);
			root.detachAppender(this.log);
		}
	}

	private static HttpResponse<String> renew(ApiClient api, JsonNode session) throws Exception {
		return api.send("POST", "/api/v1/sign-in/renew", ApiClient.body("token", session.get("renewal").asString()));
	}

	private static HttpResponse<String> signOut(ApiClient api, String token) throws Exception {
		return api.send("POST", "/api/v1/sign-out", ApiClient.body("token", token));
	}

	private List<String> lines() {
		synchronized (this.log) {
			return this.log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
		}
	}

	private static HttpResponse<String> caller(ApiClient api, String token) throws IOException, InterruptedException {
		return api.get("/api/v1/caller", "Authorization", "Bearer " + token);
	}

	private HttpResponse<String> signIn(ApiClient api, String name, Object groups) throws Exception {
		JsonNode offer = api.json("/api/v1/sign-in?page=http://127.0.0.1/");
		String nonce = UriComponentsBuilder.fromUriString(offer.get("location").asString())
			.build()
			.getQueryParams()
			.getFirst("nonce");
		this.idToken = (sign(Map.of("sub", "7", "preferred_username", name, "groups", groups, "nonce",
				Objects.requireNonNull(nonce))));
		return api.send("POST", "/api/v1/sign-in", ApiClient.body("code", "c", "page", "http://127.0.0.1/", "nonce",
				offer.get("nonce").asString(), "codeVerifier", offer.get("codeVerifier").asString()));
	}

	private String sign(Map<String, Object> claims) throws JOSEException {
		long now = Instant.now().getEpochSecond();
		Map<String, Object> all = new HashMap<>(claims);
		all.putAll(Map.of("iss", this.issuer, "aud", "roster", "iat", now, "exp", now + 600));
		JWSObject token = new JWSObject(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("one").build(),
				new Payload(all));
		token.sign(new ECDSASigner(this.key));
		return token.serialize();
	}

	private HttpsServer startIssuer(TestCertificates certificate) throws Exception {
		HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
		this.issuer = "https://127.0.0.1:" + server.getAddress().getPort();
		answer(server, "/.well-known/openid-configuration",
				() -> Map.of("issuer", this.issuer, "authorization_endpoint", this.issuer + "/auth", "token_endpoint",
						this.issuer + "/token", "userinfo_endpoint", this.issuer + "/user", "jwks_uri",
						this.issuer + "/keys", "response_types_supported", List.of("code"), "subject_types_supported",
						List.of("public"), "id_token_signing_alg_values_supported", List.of("ES256")));
		answer(server, "/keys", () -> new JWKSet(this.key).toJSONObject());
		answer(server, "/token",
				() -> (this.tokenStatus != 200) ? Map.of("error", "invalid_grant") : Map.of("access_token", "opaque",
						"token_type", "Bearer", "id_token", this.idToken, "refresh_token", this.refreshToken));
		server.start();
		return server;
	}

	private void answer(HttpsServer server, String path, Supplier<Object> json) {
		server.createContext(path, (exchange) -> {
			exchange.getRequestBody().readAllBytes();
			byte[] body = JsonMapper.shared().writeValueAsString(json.get()).getBytes(StandardCharsets.UTF_8);
			exchange.getResponseHeaders().set("Content-Type", "application/json");
			exchange.sendResponseHeaders(path.equals("/token") ? this.tokenStatus : 200, body.length);
			exchange.getResponseBody().write(body);
			exchange.close();
		});
	}

	private ConfigurableApplicationContext run(LocalEnsemble ensemble, TestCertificates company, String... properties) {
		return new SpringApplicationBuilder(RegistryServerApplication.class).properties(properties)
			.run("--server.port=0", "--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
					CLIENT + "provider.login.issuer-uri=" + this.issuer, CLIENT + "registration.login.client-id=roster",
					CLIENT + "registration.login.client-secret=" + UUID.randomUUID(),
					"--spring.security.oauth2.resourceserver.jwt.issuer-uri=" + this.issuer,
					"--spring.security.oauth2.resourceserver.jwt.audiences=roster",
					"--roster.access.jwt.roles-claim=groups", "--roster.access.jwt.groups.operator=platform-team",
					"--roster.access.jwt.groups.viewer=readers", "--roster.access.session.key=" + this.sessionKey,
					"--roster.access.issuer-ssl-bundle=company",
					"--spring.ssl.bundle.pem.company.truststore.certificate="
							+ TestCertificates.certificatesPem(company));
	}

}
