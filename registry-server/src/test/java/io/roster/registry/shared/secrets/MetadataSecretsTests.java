package io.roster.registry.shared.secrets;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.http.access.TestKey;
import io.roster.http.stream.EventReader;
import io.roster.registry.ApiClient;
import io.roster.registry.Problems;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Each secret of these tests contains {@link #SECRET}. */
@TestInstance(Lifecycle.PER_CLASS)
class MetadataSecretsTests {

	private static final String SECRET = "hunter";

	private static final String METADATA = """
			{"user.name":"ann","user.password":"hunter","tags":"v1,token=hunter,blue",\
			"login":"{\\"password\\":\\"hunter\\"}"}""";

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final TestKey viewer = TestKey.make("vic", "viewer");

	private final TestKey client = TestKey.make("admin", "client");

	private final TestKey operator = TestKey.make("ann", "operator");

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final int port = FreePorts.next();

	private final ApiClient api = new ApiClient(this.port);

	private final HttpClient http = HttpClient.newHttpClient();

	private final ConfigurableApplicationContext server;

	private final String id;

	MetadataSecretsTests() throws Exception {
		List<String> arguments = new ArrayList<>(List.of("--server.port=" + this.port, "--roster.console.lock-service=",
				"--spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString()));
		for (String property : TestKey.properties(this.viewer, this.client, this.operator)) {
			arguments.add("--" + property);
		}
		this.server = new SpringApplicationBuilder(RegistryServerApplication.class)
			.run(arguments.toArray(String[]::new));
		// What the first Eureka list contains is in no delta.
		await().atMost(BOUND).until(() -> this.api.get("/eureka/apps", as(this.client)).statusCode() == 200);
		this.id = register("billing", 1);
		register("billing@canary", 2);
		HttpResponse<String> consul = this.api.send("PUT", "/v1/agent/service/register", """
				{"Name":"mail","Port":4,"Meta":{"password":"hunter"},"Tags":["v1","token=hunter"],
				"Check":{"TTL":"1h","Status":"passing"}}""", as(this.client));
		assertThat(consul.statusCode()).as(consul.body()).isEqualTo(200);
	}

	@AfterAll
	void stop() {
		this.http.close();
		this.server.close();
		this.ensemble.close();
	}

	Stream<String> routes() {
		return Stream.of("/api/v1/services/billing", "/api/v1/services/billing?revision=1&wait=1m",
				"/api/v1/hosts/127.0.0.1", "/api/v1/lanes", "/eureka/apps", "/eureka/v2/apps", "/eureka/apps/delta",
				"/eureka/apps/BILLING", "/eureka/apps/BILLING/" + this.id, "/eureka/instances/" + this.id,
				"/eureka/vips/billing", "/eureka/svips/billing", "/v1/catalog/services", "/v1/catalog/service/billing",
				"/v1/health/service/mail", "/v1/health/service/mail?index=1", "/v1/health/checks/mail",
				"/v1/health/state/any", "/v1/agent/services", "/v1/agent/service/mail", "/v1/agent/checks");
	}

	/** The roles take turns, so that each finds the caches filled by another. */
	@ParameterizedTest
	@MethodSource("routes")
	void onlyAViewerGetsMasks(String route) throws Exception {
		await().atMost(BOUND).until(() -> read(route, this.client, "application/json", "identity").contains(SECRET));
		for (String type : List.of("application/json", "*/*")) {
			for (String encoding : List.of("identity", "gzip")) {
				assertThat(read(route, this.viewer, type, encoding)).contains("token=******").doesNotContain(SECRET);
				for (TestKey key : List.of(this.client, this.operator)) {
					assertThat(read(route, key, type, encoding)).contains("token=" + SECRET)
						.doesNotContain(SecretRule.MASK);
				}
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "/api/v1/services/billing/stream, snapshot, added, 11", "/api/v1/stream, snapshot, added, 12",
			"/api/v1/console/stream, services, instance, 13" })
	void onlyAViewerGetsMasksInAStream(String route, String first, String change, int port) throws Exception {
		try (EventReader masked = this.api.stream(route, as(this.viewer));
				EventReader real = this.api.stream(route, as(this.client))) {
			assertThat(nextWithMetadata(masked, first)).contains(SecretRule.MASK).doesNotContain(SECRET);
			assertThat(nextWithMetadata(real, first)).contains(SECRET);
			register("billing", port);
			assertThat(nextWithMetadata(masked, change)).contains(SecretRule.MASK).doesNotContain(SECRET);
			assertThat(nextWithMetadata(real, change)).contains(SECRET);
		}
	}

	@Test
	void aViewerGetsMasksInTheZnode() throws Exception {
		String route = "/api/v1/znodes?path=/servers/" + this.id;
		assertThat(this.api.get(route, as(this.viewer)).body()).contains(SecretRule.MASK).doesNotContain(SECRET);
		assertThat(this.api.get(route, as(this.operator)).body()).contains(SECRET);
	}

	@Test
	void aViewerFindsNothingByAHiddenTag() throws Exception {
		String route = "/v1/health/service/billing?tag=";
		await().atMost(BOUND).until(() -> !json(route + "token=" + SECRET, this.client).isEmpty());
		assertThat(json(route + "token=" + SECRET, this.viewer)).isEmpty();
		assertThat(json(route + "blue", this.viewer)).isNotEmpty();
	}

	@Test
	void aViewerCannotRevalidateTheListOfAClient() throws Exception {
		String route = "/api/v1/services/billing";
		String etag = this.api.get(route, as(this.client)).headers().firstValue("ETag").orElseThrow();
		assertThat(this.api.get(route, "Authorization", "Bearer " + this.viewer.value(), "If-None-Match", etag)
			.statusCode()).isEqualTo(200);
	}

	@Test
	void theTargetsHaveNoSecretsForAnybody() throws Exception {
		for (TestKey key : List.of(this.viewer, this.operator)) {
			assertThat(this.api.get("/api/v1/prometheus/targets", as(key)).body()).contains("user_name", "v1,blue")
				.doesNotContain(SECRET, SecretRule.MASK, "user_password");
		}
	}

	@Test
	void anEditCannotStoreAMask() throws Exception {
		Problems.assertProblem(this.api.send("PATCH", "/api/v1/services/billing/instances/" + this.id,
				"{\"metadata\":{\"user.password\":\"******\"}}", as(this.operator)), 400, "invalid-request");
		Problems.assertProblem(
				this.api.send("PUT", "/eureka/apps/BILLING/1/metadata?user.password=******", "", as(this.operator)),
				400, "invalid-request");
	}

	private String register(String service, int port) throws Exception {
		String body = "{\"address\":\"127.0.0.1\",\"port\":%d,\"ttl\":\"5m\",\"metadata\":%s}".formatted(port,
				METADATA);
		HttpResponse<String> response = this.api.send("POST", "/api/v1/services/" + service + "/instances", body,
				as(this.client));
		assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
		return ApiClient.json(response).get("id").asString();
	}

	private static String nextWithMetadata(EventReader events, String name) throws InterruptedException {
		while (true) {
			EventReader.Event event = events.nextOfAll();
			if (event.name().equals(name) && event.data().toString().contains("user.password")) {
				return event.data().toString();
			}
		}
	}

	private JsonNode json(String route, TestKey key) throws Exception {
		return ApiClient.json(this.api.get(route, as(key)));
	}

	private String read(String route, TestKey key, String type, String encoding) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + route))
			.headers(as(key))
			.headers("Accept", type, "Accept-Encoding", encoding)
			// Without this cookie, a server that has just started sends an empty delta.
			.header("Cookie", "roster-eureka-as-of=" + (System.currentTimeMillis() + 20_000))
			.timeout(BOUND)
			.build();
		HttpResponse<InputStream> response = this.http.send(request, HttpResponse.BodyHandlers.ofInputStream());
		boolean isCompressed = response.headers().firstValue("Content-Encoding").isPresent();
		try (InputStream body = isCompressed ? new GZIPInputStream(response.body()) : response.body()) {
			return new String(body.readAllBytes(), StandardCharsets.UTF_8);
		}
	}

	private static String[] as(TestKey key) {
		return new String[] { "Authorization", "Bearer " + key.value() };
	}

}
