package io.roster.registry;

import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

import io.roster.ensemble.LocalEnsemble;
import io.roster.http.access.EndpointCalls;
import io.roster.http.access.EndpointDeeds;
import io.roster.http.access.TestKey;
import io.roster.http.access.TokenIssuer;
import io.roster.http.stream.EventReader;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Who may call what.
 */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "roster.stream.heartbeat=200ms", "roster.stream.max-open-per-principal=10",
				"roster.stream.max-open=900" })
@Tag("slow")
class AccessTests {

	private static final TestKey viewer = TestKey.make("vic", "viewer");

	private static final TestKey client = TestKey.make("billing", "client");

	private static final TestKey stranger = TestKey.make("rentals", "client");

	private static final TestKey operator = TestKey.make("ann", "operator");

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private static final TokenIssuer issuer = TokenIssuer.start();

	@LocalServerPort
	private int port;

	@Autowired
	private ApplicationContext context;

	@DynamicPropertySource
	static void configure(DynamicPropertyRegistry properties) {
		properties.add("spring.cloud.zookeeper.connect-string", ensemble::connectString);
		properties.add("roster.console.lock-service", () -> "");
		properties.add("roster.zookeeper.shared-roots", () -> "team");
		for (String property : TestKey.properties(viewer, client, stranger, operator)) {
			add(properties, property);
		}
		for (String property : issuer.properties()) {
			add(properties, property);
		}
	}

	private static void add(DynamicPropertyRegistry properties, String property) {
		int equals = property.indexOf('=');
		properties.add(property.substring(0, equals), () -> property.substring(equals + 1));
	}

	@AfterAll
	static void stop() {
		issuer.close();
	}

	@Test
	void everyEndpointAsksForTheRoleThatTheDocumentationSays() throws Exception {
		new EndpointCalls(this.context, issuer).verifyMinimumRoles(EndpointDeeds.ofRegistryServer());
	}

	@Test
	@Tag("variant")
	void everyEndpointAndMethodAsksForTheRoleThatTheDocumentationSays() throws Exception {
		new EndpointCalls(this.context, issuer).verify(EndpointDeeds.ofRegistryServer());
	}

	@ParameterizedTest
	@CsvSource({ "POST, /api/v1/services/x/instances, 400", "PUT, /api/v1/services/x/instances/x1/heartbeat, 410",
			"DELETE, /api/v1/services/x/instances/x1, 204", "POST, /api/v1/znodes, 403",
			"DELETE, /api/v1/services, 403", "PATCH, /api/v1/services/x/instances/x1, 403" })
	void aClientChangesInstancesAndNothingElse(String method, String path, int status) throws Exception {
		assertThat(send(method, path, client, "").statusCode()).isEqualTo(status);
		assertThat(send(method, path, viewer, "").statusCode()).isEqualTo(403);
		assertThat(send(method, path, operator, "").statusCode()).isIn(204, 400, 404, 405, 410, 415);
	}

	@Test
	void onlyTheOwnerOrAnOperatorMayRenewOrDeleteARegistration() throws Exception {
		HttpResponse<String> created = send("POST", "/api/v1/services/owned/instances", client,
				"{\"address\":\"127.0.0.1\",\"port\":9001,\"ttl\":\"10m\"}");
		assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
		String path = created.headers().firstValue("location").orElseThrow();
		assertThat(send("PUT", path + "/heartbeat", client, "").statusCode()).isEqualTo(200);
		Problems.assertProblem(send("PUT", path + "/heartbeat", stranger, ""), 403, "not-yours");
		Problems.assertProblem(send("DELETE", path, stranger, ""), 403, "not-yours");
		assertThat(send("PUT", path + "/heartbeat", operator, "").statusCode()).isEqualTo(200);
		assertThat(send("DELETE", path, operator, "").statusCode()).isEqualTo(204);
		Problems.assertProblem(send("PUT", path + "/heartbeat", client, ""), 410, "instance-gone");
	}

	@Test
	void eurekasPathsNeedTheSameRolesWithAFinalSlash() throws Exception {
		String instance = "{\"instance\":{\"instanceId\":\"slash:1\",\"hostName\":\"127.0.0.1\",\"port\":9001}}";
		for (String base : List.of("/eureka", "/eureka/v2")) {
			String app = base + "/apps/EU-SLASH/";
			assertThat(eureka("POST", app, viewer, instance).statusCode()).isEqualTo(403);
			assertThat(eureka("POST", app, client, instance).statusCode()).isEqualTo(204);
			assertThat(eureka("POST", base + "/peerreplication/batch/", client, "{}").statusCode()).isEqualTo(403);
			for (String path : List.of("/apps/", "/apps/delta/", "/apps/EU-SLASH/", "/apps/EU-SLASH/slash:1/",
					"/instances/slash:1/", "/vips/eu-slash/", "/svips/eu-slash/")) {
				assertThat(new ApiClient(this.port).get(base + path).statusCode()).as(path).isEqualTo(401);
				assertThat(eureka("GET", base + path, viewer, "").statusCode()).as(path).isEqualTo(200);
			}
			for (String call : List.of("PUT /", "PUT /status/?value=DOWN", "PUT /metadata/?a=b", "DELETE /status/",
					"DELETE /")) {
				String[] parts = call.split(" ", 2);
				String path = app + "slash%3A1" + parts[1];
				assertThat(eureka(parts[0], path, viewer, "").statusCode()).as(call).isEqualTo(403);
				Problems.assertProblem(eureka(parts[0], path, stranger, ""), 403, "not-yours");
				assertThat(eureka(parts[0], path, client, "").statusCode()).as(call).isEqualTo(200);
			}
		}
	}

	@Test
	void anEurekaClientSendsItsKeyAsAPassword() throws Exception {
		String instance = "{\"instance\":{\"hostName\":\"127.0.0.1\",\"port\":{\"$\":9001,\"@enabled\":\"true\"}}}";
		HttpResponse<String> registered = eureka("POST", "/eureka/apps/EU-OWNED", client, instance);
		assertThat(registered.statusCode()).as(registered.body()).isEqualTo(204);
		Problems.assertProblem(eureka("POST", "/eureka/apps/EU-OWNED", stranger, instance), 403, "not-yours");
		for (String call : List.of("PUT /eureka/apps/EU-OWNED/127.0.0.1",
				"PUT /eureka/apps/EU-OWNED/127.0.0.1/status?value=OUT_OF_SERVICE",
				"PUT /eureka/apps/EU-OWNED/127.0.0.1/metadata?a=b", "DELETE /eureka/apps/EU-OWNED/127.0.0.1/status",
				"DELETE /eureka/apps/EU-OWNED/127.0.0.1")) {
			String[] parts = call.split(" ", 2);
			Problems.assertProblem(eureka(parts[0], parts[1], stranger, ""), 403, "not-yours");
			assertThat(eureka(parts[0], parts[1], parts[0].equals("PUT") ? client : operator, "").statusCode()).as(call)
				.isEqualTo(200);
		}
	}

	@Test
	void aViewerCannotReadThePasswordOfACheck() throws Exception {
		ApiClient api = new ApiClient(this.port);
		String service = """
				{"Name":"co-private","Port":%1$d,"Check":{"HTTP":"http://probe:sesame@127.0.0.1:%1$d/","Interval":"1s"}}"""
			.formatted(this.port);
		assertThat(
				api.send("PUT", "/v1/agent/service/register", service, "X-Consul-Token", client.value()).statusCode())
			.isEqualTo(200);
		String[] asViewer = { "Authorization", "Bearer " + viewer.value() };
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> api.get("/v1/health/checks/co-private", asViewer).body().contains("GET / at"));
		String inBase64 = "cHJvYmU6c2VzYW1l";
		for (String path : List.of("/v1/health/service/co-private", "/v1/agent/checks", "/v1/agent/services",
				"/api/v1/services/co-private")) {
			assertThat(api.get(path, asViewer).body()).contains("co-private").doesNotContain("sesame", inBase64);
		}
		assertThat(api.get("/api/v1/znodes?path=/roster/registrations", asViewer).statusCode()).isEqualTo(403);
		api.send("PUT", "/v1/agent/service/deregister/co-private", "", "X-Consul-Token", client.value());
	}

	@Test
	void aWatchOfConsulsCatalogNeedsAToken() throws Exception {
		ApiClient api = new ApiClient(this.port);
		String index = api.get("/v1/catalog/services?index=0").headers().firstValue("X-Consul-Index").orElseThrow();
		String watch = "/v1/catalog/services?wait=1ms&index=" + index;
		assertThat(api.get(watch).statusCode()).isEqualTo(401);
		assertThat(api.get(watch, "X-Consul-Token", viewer.value()).statusCode()).isEqualTo(200);
	}

	@Test
	void aClientOfConsulSendsItsKeyInAHeaderOrAParameterOfItsOwn() throws Exception {
		ApiClient api = new ApiClient(this.port);
		String register = "/v1/agent/service/register";
		String service = "{\"Name\":\"co-owned\",\"Port\":9001,\"Check\":{\"TTL\":\"10m\"}}";
		assertThat(api.send("PUT", register, service, "X-Consul-Token", client.value()).statusCode()).isEqualTo(200);
		assertThat(api.send("PUT", register, service, "X-Consul-Token", stranger.value()).statusCode()).isEqualTo(403);
		assertThat(api.send("PUT", register, service, "X-Consul-Token", viewer.value()).statusCode()).isEqualTo(403);
		assertThat(api.send("PUT", register, service, "X-Consul-Token", "").statusCode()).isEqualTo(401);
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> api.get("/v1/catalog/services", "X-Consul-Token", viewer.value()).body().contains("co-owned"));
		String pass = "/v1/agent/check/pass/service:co-owned?token=";
		assertThat(api.send("PUT", pass + client.value()).statusCode()).isEqualTo(200);
		assertThat(api.send("PUT", pass + stranger.value()).statusCode()).isEqualTo(403);
		assertThat(api.send("PUT", pass).statusCode()).isEqualTo(401);
		for (String path : List.of("/v1/agent/service/maintenance/co-owned?enable=true",
				"/v1/agent/service/deregister/co-owned")) {
			assertThat(api.send("PUT", path, "", "Authorization", "Bearer " + stranger.value()).statusCode())
				.isEqualTo(403);
			assertThat(api.send("PUT", path, "", "Authorization", "Bearer " + client.value()).statusCode())
				.isEqualTo(200);
		}
		assertThat(api.get("/v1/catalog/services").body()).isEqualTo("{}");
		// A proxy may have credentials of its own, and a token for Consul counts first.
		for (String other : List.of("Basic cHJveHk6c2VjcmV0", "Basic ?", "Bearer " + stranger.value())) {
			assertThat(
					api.get("/v1/catalog/nodes", "X-Consul-Token", viewer.value(), "Authorization", other).statusCode())
				.as(other)
				.isEqualTo(200);
			assertThat(api.get("/v1/catalog/nodes?token=" + viewer.value(), "Authorization", other).statusCode())
				.isEqualTo(200);
			assertThat(api.send("PUT", register, service, "X-Consul-Token", viewer.value(), "Authorization", other)
				.statusCode()).isEqualTo(403);
		}
		assertThat(eureka("GET", "/v1/catalog/nodes", viewer, "").statusCode()).isEqualTo(200);
		assertThat(api.get("/v1/catalog/nodes", "Authorization", "Basic cHJveHk6c2VjcmV0").statusCode()).isEqualTo(401);
		// In other URLs, keys would be written to the logs of proxies.
		assertThat(api.get("/api/v1/services?token=" + client.value()).statusCode()).isEqualTo(401);
	}

	/** Behind a proxy on this machine, clients are elsewhere. */
	@Test
	void withCredentialsNoClientMakesTheServerCallItsOwnMachine() throws Exception {
		ApiClient api = new ApiClient(this.port);
		String service = "{\"Name\":\"co-local\",\"Port\":9001,\"Check\":{\"TCP\":\"localhost:" + this.port
				+ "\",\"Interval\":\"1s\"}}";
		assertThat(
				api.send("PUT", "/v1/agent/service/register", service, "X-Consul-Token", client.value()).statusCode())
			.isEqualTo(200);
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> api.get("/v1/health/checks/co-local", "X-Consul-Token", viewer.value())
				.body()
				.contains("registry-server does not call this address"));
		assertThat(api.send("PUT", "/v1/agent/service/deregister/co-local", "", "X-Consul-Token", client.value())
			.statusCode()).isEqualTo(200);
	}

	private HttpResponse<String> eureka(String method, String path, TestKey key, String body) throws Exception {
		String credentials = Base64.getEncoder()
			.encodeToString(("any:" + key.value()).getBytes(StandardCharsets.UTF_8));
		return new ApiClient(this.port).send(method, path, body, "Authorization", "Basic " + credentials);
	}

	@Test
	void theTreeShowsLeasesAndRostersOwnRecordsToOperatorsAlone() throws Exception {
		try (Nodes nodes = new Nodes(ensemble.connectString())) {
			nodes.write("/locks/invoice/_c_secret-lock-0000000000", "secret");
			nodes.write("/roster/audit/record-0000000000", "secret");
			nodes.write("/team/seen", "1");
			for (String path : List.of("/locks", "/locks/invoice", "/locks/invoice/_c_secret-lock-0000000000",
					"/roster", "/roster/audit/record-0000000000")) {
				for (String call : List.of("/api/v1/znodes?path=", "/api/v1/znodes?encoding=base64&path=",
						"/api/v1/znodes/stream?recursive=true&path=")) {
					Problems.assertProblem(send("GET", call + path, viewer, ""), 403, "forbidden");
					Problems.assertProblem(send("GET", call + path, client, ""), 403, "forbidden");
				}
				assertThat(send("HEAD", "/api/v1/znodes?path=" + path, client, "").statusCode()).isEqualTo(403);
				assertThat(send("GET", "/api/v1/znodes?path=" + path, operator, "").statusCode()).isEqualTo(200);
			}
			assertThat(send("GET", "/api/v1/znodes?path=/", viewer, "").statusCode()).isEqualTo(200);
			try (EventReader events = new ApiClient(this.port).stream("/api/v1/znodes/stream?recursive=true&path=/",
					"Authorization", "Bearer " + viewer.value())) {
				EventReader.Event event = events.nextOfAll();
				while (event.data().get("stale").asBoolean()) {
					event = events.nextOfAll();
				}
				nodes.write("/locks/invoice/_c_secret-lock-0000000001", "secret");
				nodes.write("/team/seen", "2");
				assertThat(events.next("changed").data().get("path").asString()).isEqualTo("/team/seen");
			}
		}
	}

	@Test
	void aSearchFindsLeasesAndRostersOwnRecordsForOperatorsAlone() throws Exception {
		try (Nodes nodes = new Nodes(ensemble.connectString())) {
			nodes.write("/locks/hidden-lock/one", "secret");
			nodes.write("/team/hidden-team", "1");
			String search = "/api/v1/znodes/search?text=hidden-";
			assertThat(paths(send("GET", search, operator, ""))).containsExactly("/locks/hidden-lock",
					"/team/hidden-team");
			assertThat(paths(send("GET", search, viewer, ""))).containsExactly("/team/hidden-team");
			Problems.assertProblem(send("GET", search + "&path=/locks", viewer, ""), 403, "forbidden");
		}
	}

	private static List<String> paths(HttpResponse<String> found) {
		return ApiClient.json(found).get("paths").valueStream().map(JsonNode::asString).toList();
	}

	@Test
	void aChangeNamesItsPrincipalAndZnodeChangesAreHiddenFromViewers() throws Exception {
		assertThat(
				send("PUT", "/api/v1/config/named/x", operator, "{\"value\":\"1\",\"reason\":\"a test\"}").statusCode())
			.isEqualTo(200);
		assertThat(send("POST", "/api/v1/znodes", operator, "{\"path\":\"/named\"}").statusCode()).isEqualTo(201);
		Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			JsonNode latest = ApiClient.json(send("GET", "/api/v1/changes", operator, "")).at("/changes/0");
			assertThat(latest.path("path").asString("")).isEqualTo("/named");
			assertThat(latest.path("by").asString("")).isEqualTo("ann");
		});
		JsonNode seen = ApiClient.json(send("GET", "/api/v1/changes", viewer, "")).get("changes");
		assertThat(seen.get(0).get("reason").asString()).isEqualTo("a test");
		assertThat(seen.valueStream().map((change) -> change.get("area").asString())).doesNotContain("ZNODE");
	}

	@Test
	void viewersDoNotSeeWhoHasChangedTheZnodeOfAnInstance() throws Exception {
		try (Nodes nodes = new Nodes(ensemble.connectString())) {
			String id = nodes.add("ac-forced", 9001);
			String body = ApiClient.body("data", Nodes.instance("ac-forced", 9001, "DRAINING"), "reason", "a secret");
			assertThat(send("PUT", "/api/v1/znodes?force=true&path=/servers/" + id, operator, body).statusCode())
				.isEqualTo(200);
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.until(() -> send("GET", "/api/v1/changes", operator, "").body().contains("a secret"));
			// With its next event, the history is read together with the changes.
			nodes.add("ac-later", 9001);
			try (EventReader events = new ApiClient(this.port).stream("/api/v1/console/stream", "Authorization",
					"Bearer " + viewer.value())) {
				Awaitility.await()
					.atMost(Duration.ofSeconds(30))
					.until(() -> !activity(events, "ac-later").isEmpty()
							&& activity(events, "ac-forced").contains("DRAINING"));
				assertThat(activity(events, "ac-forced")).doesNotContain("a secret", "ann");
			}
		}
	}

	private static String activity(EventReader events, String service) {
		return events.unread()
			.filter((event) -> event.name().equals("activity"))
			.flatMap((event) -> event.data().get("changed").valueStream())
			.filter((line) -> line.get("subject").get(0).asString().equals(service))
			.map(JsonNode::toString)
			.collect(Collectors.joining());
	}

	@Test
	void streamsAndLongPollsAreLimitedForEachPrincipal() throws Exception {
		List<EventReader> readers = new ArrayList<>();
		ApiClient api = new ApiClient(this.port);
		String[] greedy = { "Authorization", "Bearer " + stranger.value() };
		for (int i = 0; i < 10; i++) {
			readers.add(api.stream("/api/v1/services/open/stream", greedy));
		}
		for (String path : List.of("/api/v1/stream", "/api/v1/console/stream", "/api/v1/znodes/stream?path=/")) {
			HttpResponse<String> refused = api.get(path, greedy);
			Problems.assertProblem(refused, 429, "too-many-waits");
			assertThat(refused.headers().firstValue("Retry-After")).isPresent();
		}
		String revision = ApiClient.json(api.get("/api/v1/services/open", greedy)).get("revision").asString();
		String wait = "/api/v1/services/open?wait=1ms&revision=" + revision;
		Problems.assertProblem(api.get(wait, greedy), 429, "too-many-waits");
		assertThat(api.get(wait, "Authorization", "Bearer " + viewer.value()).statusCode()).isEqualTo(200);
		for (EventReader reader : readers) {
			reader.close();
		}
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> api.get(wait, greedy).statusCode() == 200);
	}

	/** A client may give up long before its wait is over, and ask again. */
	@ParameterizedTest
	@CsvSource({ "/api/v1/services/left, revision, ETag", "/v1/health/service/left, index, X-Consul-Index" })
	void aLongPollStopsCountingWhenItsClientDisconnects(String path, String parameter, String header) throws Exception {
		ApiClient api = new ApiClient(this.port);
		String token = issuer.token(parameter, "viewer");
		String[] credentials = { "Authorization", "Bearer " + token };
		String known = api.get(path, credentials).headers().firstValue(header).orElseThrow().replaceAll("\\D", "");
		String wait = path + "?" + parameter + "=" + known + "&wait=";
		List<Socket> clients = new ArrayList<>();
		// The short wait below may take the place of a long one, so clients come until
		// none is left.
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> {
			Socket client = new Socket("127.0.0.1", this.port);
			clients.add(client);
			client.getOutputStream()
				.write("GET %s5m HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n".formatted(wait, token)
					.getBytes(StandardCharsets.US_ASCII));
			return clients.size() >= 10 && api.get(wait + "1ms", credentials).statusCode() == 429;
		});
		for (Socket client : clients) {
			client.close();
		}
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> api.get(wait + "1ms", credentials).statusCode() == 200);
	}

	@Test
	void theConnectorLimitsConcurrentRequests() {
		assertThat(((WebServerApplicationContext) this.context).getWebServer()).isInstanceOfSatisfying(
				TomcatWebServer.class,
				(server) -> assertThat(server.getTomcat().getConnector().getProperty("maxRequests")).isEqualTo(1_400));
	}

	@Test
	void anOversizedBodyIsRejected() throws Exception {
		HttpResponse<String> response = send("POST", "/api/v1/services/x/instances", client,
				"x".repeat(2 * 1024 * 1024 + 1));
		Problems.assertProblem(response, 413, "body-too-large");
	}

	@Test
	void aStreamEndsWhenItsReadersCredentialsHaveExpired() throws Exception {
		String token = issuer.sign(TokenIssuer.claims("tom", Duration.ofSeconds(-58), List.of("viewer")));
		try (EventReader events = new ApiClient(this.port).stream("/api/v1/stream", "Authorization",
				"Bearer " + token)) {
			events.awaitEnd();
		}
	}

	@Test
	void theConsolesPageIsOpenAndShowsNothing() throws Exception {
		HttpResponse<String> page = new ApiClient(this.port).get("/");
		assertThat(page.statusCode()).isEqualTo(200);
		assertThat(page.headers().firstValue("Content-Security-Policy")).isPresent();
		assertThat(new ApiClient(this.port).get("/swagger-ui/index.html").statusCode()).isEqualTo(200);
	}

	private HttpResponse<String> send(String method, String path, TestKey key, String body) throws Exception {
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + path))
				.timeout(Duration.ofMinutes(3))
				.version(HttpClient.Version.HTTP_1_1)
				.header("Authorization", "Bearer " + key.value())
				.header("Content-Type", "application/json")
				.method(method, HttpRequest.BodyPublishers.ofString(body))
				.build(), HttpResponse.BodyHandlers.ofString());
	}

	/** Takes tokens that have expired lately, for a stream that ends soon. */
	@TestConfiguration(proxyBeanMethods = false)
	static class LenientDecoder {

		@Bean
		NimbusJwtDecoder jwtDecoder() {
			NimbusJwtDecoder decoder = NimbusJwtDecoder.withJwkSetUri(issuer.keys()).build();
			decoder.setJwtValidator(new JwtTimestampValidator(Duration.ofMinutes(4)));
			return decoder;
		}

	}

}
