package io.roster.registry.config;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import io.roster.http.access.EndpointCalls;
import io.roster.http.access.TestKey;
import io.roster.http.access.TokenIssuer;
import io.roster.registry.ApiClient;
import io.roster.registry.Problems;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static io.roster.registry.ApiClient.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Credentials that may configure some applications. {@code SecretsTests} tries the routes
 * that read.
 */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class ConfigGrantTests {

	private static final String CONFIG = "/api/v1/config/";

	/** A valid body for each route that writes or compares values. */
	private static final Map<String, String> WRITES = Map.of("PUT " + CONFIG + "{application}/{key}",
			body("value", "3"), "DELETE " + CONFIG + "{application}/{key}", "", "POST " + CONFIG + "{application}",
			"{\"changes\":[" + body("key", "size", "value", "3") + "]}",
			"POST " + CONFIG + "{application}/history/undo", body("version", "{latest}"),
			"POST " + CONFIG + "{application}/history/rollback", body("before", "{latest}"),
			"POST " + CONFIG + "{application}/file/diff", body("text", "size: 3"),
			"POST " + CONFIG + "{application}/files/diff", "{\"files\":" + body("{application}.yml", "size: 3") + "}",
			"POST /api/v1/config-files/diff",
			"{\"applications\":{\"{application}\":{\"files\":" + body("{application}.yml", "size: 3") + "}}}");

	private final TestKey pipeline = TestKey.make("pipeline", "viewer");

	private final TestKey viewer = TestKey.make("vic", "viewer");

	private final TestKey operator = TestKey.make("ann", "operator");

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final TokenIssuer issuer = TokenIssuer.start();

	private final ConfigurableApplicationContext server;

	private final ApiClient api;

	ConfigGrantTests() throws Exception {
		List<String> settings = new ArrayList<>(List.of("server.port=0", "roster.console.lock-service=",
				"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
				"roster.access.api-keys[0].applications=orders,app*", "roster.access.jwt.grants[0].group=team-orders",
				"roster.access.jwt.grants[0].applications=orders,app*", "roster.access.jwt.grants[1].group=platform",
				"roster.access.jwt.grants[1].applications=application"));
		settings.addAll(List.of(TestKey.properties(this.pipeline, this.viewer, this.operator)));
		settings.addAll(List.of(this.issuer.properties()));
		this.server = new SpringApplicationBuilder(RegistryServerApplication.class)
			.run(settings.stream().map((setting) -> "--" + setting).toArray(String[]::new));
		this.api = new ApiClient(this.server.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
		await().atMost(Duration.ofSeconds(60))
			.until(() -> send("GET /api/v1/config", "", this.viewer.value()).statusCode() == 200);
	}

	@AfterAll
	void stop() {
		this.server.close();
		this.issuer.close();
		this.ensemble.close();
	}

	@Test
	void eachRouteThatWritesAcceptsOnlyTheNamedApplications() throws Exception {
		assertThat(endpoints().stream().filter((route) -> route.matches("(?!GET ).* /api/v1/config.*")))
			.containsExactlyInAnyOrderElementsOf(WRITES.keySet());
		for (String token : List.of(this.pipeline.value(), this.issuer.token("tom", "viewer", "team-orders"))) {
			for (String route : WRITES.keySet()) {
				for (String own : List.of("orders", "apples")) {
					HttpResponse<String> answer = write(route, own, prepare(own), token);
					assertThat(answer.statusCode()).as("%s: %s", route, answer.body()).isIn(200, 204);
				}
				for (String other : List.of("orders-eu", "application", "billing,orders")) {
					String latest = prepare(other);
					HttpResponse<String> answer = write(route, other, latest, token);
					Problems.assertProblem(answer, 403, "forbidden");
					assertThat(answer.body()).contains("may not configure " + other + ",", "nothing was changed");
					assertThat(ApiClient.json(send("GET " + CONFIG + other, "", token))
						.at("/properties/size/version")
						.asString()).isEqualTo(latest);
				}
			}
		}
	}

	@Test
	void eachOtherRouteKeepsTheRuleOfTheRole() throws Exception {
		List<String> refused = new ArrayList<>();
		for (String route : endpoints().stream().filter((each) -> !WRITES.containsKey(each)).toList()) {
			// A stream has no end.
			String call = route.replaceFirst("^GET", "HEAD").replaceAll("\\{[^}]*}|\\*\\*", "orders");
			String body = call.startsWith("HEAD") ? "" : "{}";
			if (send(call, body, this.viewer.value()).statusCode() == 403) {
				// The lock service checks the grant for a task, and this server has none.
				boolean actsOnTask = route.contains("/lock-service/tasks/");
				assertThat(send(call, body, this.pipeline.value()).statusCode() == 403).as(route)
					.isEqualTo(!actsOnTask);
				refused.add(route);
			}
		}
		assertThat(refused).contains("PUT /api/v1/znodes", "GET /api/v1/ensemble/backup",
				"POST /api/v1/ensemble/restore");
	}

	@Test
	void aNameIncludesItsProfiles() throws Exception {
		for (String context : List.of("orders,prod", "orders%2Cprod", "apples,prod")) {
			assertThat(put(context, "1", this.pipeline.value()).statusCode()).as(context).isEqualTo(200);
		}
		for (String context : List.of("application,prod", "application%2Cprod", "%61pplication")) {
			Problems.assertProblem(put(context, "1", this.pipeline.value()), 403, "forbidden");
		}
	}

	@Test
	void theGroupsOfATokenAddUpAndNeedARole() throws Exception {
		String both = this.issuer.token("tom", "viewer", "team-orders", "platform");
		assertThat(ApiClient.json(send("GET /api/v1/caller", "", both)).get("applications")).hasToString("""
				["app*","application","orders"]""");
		assertThat(put("application,prod", "1", both).statusCode()).isEqualTo(200);
		Problems.assertProblem(put("orders", "1", this.issuer.token("tom", "team-orders")), 403, "forbidden");
	}

	@Test
	void aComparisonOfSeveralApplicationsNamesTheOthers() throws Exception {
		List<String> parts = Stream.of("orders", "billing", "search")
			.map((name) -> "\"%s\":{\"files\":%s}".formatted(name, body(name + ".yml", "size: 3")))
			.toList();
		HttpResponse<String> answer = send("POST /api/v1/config-files/diff",
				"{\"applications\":{" + String.join(",", parts) + "}}", this.pipeline.value());
		Problems.assertProblem(answer, 403, "forbidden");
		assertThat(ApiClient.json(answer).get("detail").asString())
			.startsWith("These credentials may not configure billing, search, but only orders, app*.");
	}

	private Set<String> endpoints() {
		return new EndpointCalls(this.server, this.issuer).endpoints();
	}

	/** Writes two steps, and returns the version of the second. */
	private String prepare(String application) throws Exception {
		put(application, "1", this.operator.value());
		return ApiClient.json(put(application, "2", this.operator.value())).get("version").asString();
	}

	private HttpResponse<String> write(String route, String application, String latest, String token) throws Exception {
		String body = WRITES.getOrDefault(route, "").replace("{application}", application).replace("{latest}", latest);
		return send(route.replace("{application}", application).replace("{key}", "size"), body, token);
	}

	private HttpResponse<String> put(String application, String value, String token) throws Exception {
		return send("PUT " + CONFIG + application + "/size", body("value", value), token);
	}

	private HttpResponse<String> send(String call, String body, String token) throws Exception {
		String[] parts = call.split(" ", 2);
		return this.api.send(parts[0], parts[1], body, "Authorization", "Bearer " + token);
	}

}
