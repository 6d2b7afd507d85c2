package io.roster.registry.instances.catalog;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import java.util.zip.GZIPInputStream;

import io.roster.http.stream.EventReader;
import io.roster.registry.AbstractServerTests;
import io.roster.registry.ApiClient;
import io.roster.registry.Nodes;
import io.roster.registry.Problems;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@TestPropertySource(properties = "test.own=services-and-config-repository")
class ServicesTests extends AbstractServerTests {

	@Test
	void listsInstancesWithAllTheirFields() throws Exception {
		String id = this.nodes.add("listed", 9001);
		awaitInstances("listed", 1);
		JsonNode list = this.api.json("/api/v1/services/listed");
		assertThat(list.get("revision").isString()).isTrue();
		assertThat(list.get("stale").asBoolean()).isFalse();
		assertThat(list.get("ageMs").asLong()).isBetween(0L, 10_000L);
		assertThat(list.get("name").asString()).isEqualTo("listed");
		JsonNode instance = list.get("instances").get(0);
		assertThat(instance.propertyNames()).containsExactly("id", "name", "sequence", "path", "address", "port",
				"secure", "status", "metadata", "registeredAt", "layout", "suspect", "registeredBy", "registration",
				"statusSetting");
		assertThat(instance.get("id").asString()).isEqualTo(id);
		assertThat(instance.get("sequence").asInt()).isEqualTo(Integer.parseInt(id.substring("listed".length())));
		assertThat(instance.get("path").asString()).isEqualTo("/servers/" + id);
		assertThat(instance.get("address").asString()).isEqualTo("127.0.0.1");
		assertThat(instance.get("port").asInt()).isEqualTo(9001);
		assertThat(instance.get("status").asString()).isEqualTo("UP");
		assertThat(instance.get("metadata").get("zone").asString()).isEqualTo("a");
		assertThat(Instant.parse(instance.get("registeredAt").asString())).isBetween(Instant.now().minusSeconds(60),
				Instant.now().plusSeconds(60));
		assertThat(instance.get("layout").asString()).isEqualTo("sequential");
	}

	@Test
	void aMemberWithoutAnEndpointIsShownWithoutOne() throws Exception {
		this.nodes.add("no-endpoint", "bikesvc");
		awaitInstances("no-endpoint", 1);
		JsonNode instance = this.api.json("/api/v1/services/no-endpoint").get("instances").get(0);
		assertThat(instance.get("address").isNull()).isTrue();
		assertThat(instance.get("port").isNull()).isTrue();
	}

	@Test
	void listsServicesWithTheirSizes() throws Exception {
		this.nodes.add("sized", 9001);
		this.nodes.add("sized", 9002);
		await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			JsonNode services = this.api.json("/api/v1/services");
			assertThat(services.get("revision").isString()).isTrue();
			assertThat(services.get("services")
				.valueStream()
				.filter((service) -> service.get("name").asString().equals("sized"))
				.map((service) -> service.get("instances").asInt())).containsExactly(2);
		});
	}

	@Test
	void aListHasAContentLength() throws Exception {
		this.nodes.add("long", 9001);
		awaitInstances("long", 1);
		for (String service : List.of("long", "nobody")) {
			HttpResponse<String> list = this.api.get("/api/v1/services/" + service);
			assertThat(list.headers().firstValueAsLong("Content-Length")).hasValue(list.body().length());
			assertThat(ApiClient.json(list).propertyNames()).containsExactly("revision", "stale", "ageMs", "name",
					"instances");
		}
	}

	@Test
	void aClientThatAcceptsAnotherCharsetGetsTheWholeListInUtf8() throws Exception {
		this.nodes.add("charset", 9001);
		awaitInstances("charset", 1);
		HttpResponse<String> list = this.api.get("/api/v1/services/charset", "Accept",
				"application/json;charset=UTF-16BE");
		assertThat(list.headers().firstValue("Content-Type")).hasValue("application/json");
		assertThat(ApiClient.json(list).get("instances")).hasSize(1);
	}

	@Test
	void halfACharacterInOneInstanceBreaksNoList() throws Exception {
		String data = Nodes.instance("half", 9001, "UP").replace("\"zone\":\"a\"", "\"k\":\"v\\ud800\"");
		this.nodes.add("half", data);
		awaitInstances("half", 1);
		String metadata = "{\"k\":\"v\uFFFD\"}";
		assertThat(this.api.json("/api/v1/services/half").get("instances").get(0).get("metadata").toString())
			.isEqualTo(metadata);
		try (EventReader reader = this.api.stream("/api/v1/services/half/stream")) {
			JsonNode list = reader.next("snapshot").data();
			assertThat(list.get("instances").get(0).get("metadata").toString()).isEqualTo(metadata);
		}
		for (String path : List.of("/v1/health/service/half", "/eureka/apps/half")) {
			assertThat(this.api.get(path, "Accept", "application/json").body()).contains(metadata);
		}
	}

	@Test
	void anUnknownServiceHasNoInstancesAndIsNoError() throws Exception {
		JsonNode list = this.api.json("/api/v1/services/nobody");
		assertThat(list.get("instances")).isEmpty();
		assertThat(list.get("name").asString()).isEqualTo("nobody");
	}

	@Test
	void aMatchingEtagReturnsNotModified() throws Exception {
		this.nodes.add("tagged", 9001);
		awaitInstances("tagged", 1);
		HttpResponse<String> first = this.api.get("/api/v1/services/tagged");
		String etag = first.headers().firstValue("etag").orElseThrow();
		HttpResponse<String> again = this.api.get("/api/v1/services/tagged", "If-None-Match", etag);
		assertThat(again.statusCode()).isEqualTo(304);
		assertThat(again.body()).isEmpty();
		this.nodes.add("tagged", 9002);
		awaitInstances("tagged", 2);
		assertThat(this.api.get("/api/v1/services/tagged", "If-None-Match", etag).statusCode()).isEqualTo(200);
	}

	@Test
	void aWaitEndsWithTheChange() throws Exception {
		String revision = revision("awaited");
		CompletableFuture<HttpResponse<String>> later = this.api
			.getLater("/api/v1/services/awaited?revision=" + revision + "&wait=15s");
		String id = this.nodes.add("awaited", 9001);
		JsonNode list = ApiClient.json(later.get(30, TimeUnit.SECONDS));
		assertThat(list.get("instances").get(0).get("id").asString()).isEqualTo(id);
		assertThat(list.get("revision").asString()).isNotEqualTo(revision);
	}

	@Test
	void aWaitForAnotherRevisionIsOverAtOnce() throws Exception {
		HttpResponse<String> response = this.api.getLater("/api/v1/services/awaited2?revision=12345&wait=5m")
			.get(30, TimeUnit.SECONDS);
		assertThat(response.statusCode()).isEqualTo(200);
	}

	@ParameterizedTest
	@CsvSource({ "300ms", "PT0.3S", "0s", "1us" })
	void aWaitEndsWithTheSameListWhenNothingChanges(String wait) throws Exception {
		String revision = revision("quiet");
		JsonNode list = this.api.json("/api/v1/services/quiet?revision=" + revision + "&wait=" + wait);
		assertThat(list.get("revision").asString()).isEqualTo(revision);
	}

	@ParameterizedTest
	@CsvSource({ "x, wait", "-1s, wait", "6m, wait", "1h, wait", "PT-1S, wait", "30, wait",
			"99999999999999999999d, wait" })
	void anInvalidWaitIsRefused(String wait, String field) throws Exception {
		HttpResponse<String> response = this.api.get("/api/v1/services/quiet?revision=1&wait=" + wait);
		Problems.assertProblem(response, 400, "invalid-request");
		assertThat(ApiClient.json(response).get("field").asString()).isEqualTo(field);
		assertThat(ApiClient.json(response).get("detail").asString()).contains("'" + wait + "'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "revision=x&wait=1s", "revision=-1&wait=1s", "revision=&wait=1s", "revision=1.5&wait=1s",
			"revision=123456789012345678901&wait=1s", "wait=1s" })
	void anInvalidRevisionIsRefused(String query) throws Exception {
		HttpResponse<String> response = this.api.get("/api/v1/services/quiet?" + query);
		Problems.assertProblem(response, 400, "invalid-request");
		assertThat(ApiClient.json(response).get("field").asString()).isEqualTo("revision");
	}

	@ParameterizedTest
	@ValueSource(strings = { "%F0%9F%9A%B2", "a%01b" })
	void aNameThatNoZnodeCanHaveIsRefused(String name) throws Exception {
		for (String path : List.of("/api/v1/services/" + name, "/api/v1/services/" + name + "/stream")) {
			HttpResponse<String> response = this.api.get(path);
			Problems.assertProblem(response, 400, "invalid-request");
			assertThat(ApiClient.json(response).get("field").asString()).isEqualTo("name");
		}
	}

	@Test
	void aServiceThatAnotherProgramHasNamedIsReadLikeAnyOther() throws Exception {
		String path = "/api/v1/services/minus-";
		String id = this.nodes.add("minus-", 9001);
		awaitInstances("minus-", 1);
		assertThat(this.api.json("/api/v1/services").get("services").toString()).contains("\"minus-\"");
		assertThat(this.api.json(path + "?revision=1&wait=1s").get("instances")).hasSize(1);
		try (EventReader reader = this.api.stream(path + "/stream")) {
			assertThat(reader.next("snapshot").data().get("instances")).hasSize(1);
		}
		assertThat(this.api.send("PATCH", path + "/instances/" + id, "{\"status\":\"DRAINING\"}").statusCode())
			.isEqualTo(200);
		Problems.assertProblem(this.api.send("DELETE", path + "/instances/" + id), 409, "foreign-instance");
		Problems.assertProblem(this.api.send("PUT", path + "/instances/" + id + "/heartbeat"), 409, "foreign-instance");
	}

	@Test
	void keepsNoListOfAServiceThatIsGone(@Autowired ApplicationContext context) throws Exception {
		HttpResponse<String> registered = this.api.send("POST", "/api/v1/services/leaving/instances",
				"{\"address\":\"127.0.0.1\",\"port\":9001}");
		awaitInstances("leaving", 1);
		var kept = assertThat(context.getBean("serviceViewCache")).extracting("serializedInstances.values")
			.asInstanceOf(InstanceOfAssertFactories.MAP);
		kept.containsKey("leaving");
		this.api.send("DELETE", registered.headers().firstValue("Location").orElseThrow());
		await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> kept.doesNotContainKey("leaving"));
	}

	private String revision(String service) throws IOException, InterruptedException {
		return this.api.json("/api/v1/services/" + service).get("revision").asString();
	}

	private void awaitInstances(String service, int count) {
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(
					() -> assertThat(this.api.json("/api/v1/services/" + service).get("instances")).hasSize(count));
	}

	@Test
	void prometheusFindsItsTargets() throws Exception {
		String id = this.nodes.add("scraped", 9001);
		this.nodes.add("unscraped", "no endpoint");
		await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			JsonNode groups = this.api.json("/api/v1/prometheus/targets");
			JsonNode mine = StreamSupport.stream(groups.spliterator(), false)
				.filter((group) -> group.get("labels").get("__meta_roster_service").asString().equals("scraped"))
				.findFirst()
				.orElseThrow(() -> new AssertionError(groups.toString()));
			assertThat(mine.get("targets").get(0).asString()).isEqualTo("127.0.0.1:9001");
			assertThat(mine.get("labels").get("__meta_roster_instance").asString()).isEqualTo(id);
			assertThat(mine.get("labels").get("__meta_roster_metadata_zone").asString()).isEqualTo("a");
			assertThat(mine.get("labels").get("__scheme__").asString()).isEqualTo("http");
		});
		assertThat(this.api.json("/api/v1/prometheus/targets").toString()).doesNotContain("unscraped");
		URI targets = this.api.send("GET", "/api/v1/prometheus/targets", "").uri();
		HttpResponse<InputStream> compressed = HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(targets).header("Accept-Encoding", "gzip").build(),
					HttpResponse.BodyHandlers.ofInputStream());
		assertThat(compressed.headers().firstValue("Content-Encoding")).hasValue("gzip");
		try (InputStream plain = new GZIPInputStream(compressed.body())) {
			assertThat(plain).asString(StandardCharsets.UTF_8).contains(id);
		}
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource(delimiter = '|', value = {
			"~management.port~:~9002~,~management.context-path~:~/admin/manage~,~management.scheme~:~https~ | 9002 | https | /admin/manage/prometheus",
			"~management.context-path~:~/actuator~ | 9001 | http | /actuator/prometheus",
			"~management.port~:~9002~,~management.context-path~:~/~ | 9002 | http | /prometheus",
			"~management.scheme~:~HTTPS~ | 9001 | https |",
			"~management.port~:~none~,~management.scheme~:~tls~ | 9001 | http |" })
	void anActuatorOnAPortOfItsOwnIsWhatPrometheusScrapes(String metadata, int port, String scheme,
			@Nullable String path) throws Exception {
		HttpResponse<String> registered = this.api.send("POST", "/api/v1/services/managed/instances",
				("{~address~:~127.0.0.1~,~port~:9001,~metadata~:{" + metadata + "}}").replace('~', '"'));
		String id = ApiClient.json(registered).get("id").asString();
		await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			JsonNode group = this.api.json("/api/v1/prometheus/targets")
				.valueStream()
				.filter((each) -> each.get("labels").get("__meta_roster_instance").asString().equals(id))
				.findFirst()
				.orElseThrow();
			assertThat(group.get("targets").get(0).asString()).isEqualTo("127.0.0.1:" + port);
			assertThat(group.get("labels").get("__scheme__").asString()).isEqualTo(scheme);
			assertThat(group.get("labels").path("__metrics_path__").asString(null)).isEqualTo(path);
		});
	}

}
