package io.roster.registry.compat.consul;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.registry.AbstractServerTests;
import io.roster.registry.ApiClient;
import org.assertj.core.api.InstanceOfAssertFactories;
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

/**
 * Consul's calls, as its clients were recorded to make them. The clients themselves are
 * in src/tests/acceptance.
 */
@TestPropertySource(properties = "test.own=consul")
class ConsulTests extends AbstractServerTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@Test
	@Tag("slow")
	void aServiceWithATtlIsKeptByItsClient() throws Exception {
		register("""
				{"ID":"co-kept-1","Name":"co-kept","Address":"127.0.0.1","Port":9414,"Tags":["v1","blue"],
				"Meta":{"zone":"a","secure":"false"},"Checks":null,"EnableTagOverride":null,
				"Check":{"TTL":"5s","HTTP":null,"Interval":null,"Header":{},"Timeout":null}}""");
		await().atMost(BOUND).untilAsserted(() -> {
			assertThat(health("co-kept", "")).hasSize(1);
			assertThat(health("co-kept", "?passing")).isEmpty();
		});
		assertThat(listed("co-kept").get("status").asString()).isEqualTo("OUT_OF_SERVICE");
		put("/v1/agent/check/pass/service:co-kept-1?note=fine", 200);
		await().atMost(BOUND).until(() -> health("co-kept", "?passing=true").size() == 1);
		JsonNode instance = listed("co-kept");
		assertThat(instance.get("status").asString()).isEqualTo("UP");
		assertThat(instance.get("registeredBy").asString()).isEqualTo("consul");
		assertThat(instance.get("metadata").toString())
			.isEqualTo("{\"zone\":\"a\",\"secure\":\"false\",\"tags\":\"v1,blue\"}");
		// Silence, and the next heartbeat repairs it.
		await().atMost(BOUND).until(() -> health("co-kept", "?passing=1").isEmpty());
		assertThat(health("co-kept", "").get(0).get("Checks").get(0).get("Output").asString()).isEqualTo("TTL expired");
		put("/v1/agent/check/pass/service:co-kept-1", 200);
		await().atMost(BOUND).until(() -> health("co-kept", "?passing=1").size() == 1);
		put("/v1/agent/service/deregister/co-kept-1", 200);
		put("/v1/agent/service/deregister/co-kept-1", 404);
		put("/v1/agent/check/pass/service:co-kept-1", 404);
		await().atMost(BOUND).until(() -> health("co-kept", "").isEmpty());
	}

	@Test
	void clientsGetBackWhatTheyHaveSent() throws Exception {
		register("""
				{"name":"co-back","id":"back-1","address":"10.0.0.7","port":9422,"tags":["a","b,c"],
				"meta":{"weight_of":"1"},"weights":{"passing":3},"enable_tag_override":false}""");
		await().atMost(BOUND).until(() -> health("co-back", "?passing=1").size() == 1);
		JsonNode entry = health("co-back", "").get(0);
		JsonNode service = entry.get("Service");
		assertThat(service.get("ID").asString()).isEqualTo("back-1");
		assertThat(service.get("Service").asString()).isEqualTo("co-back");
		assertThat(service.get("Address").asString()).isEqualTo("10.0.0.7");
		assertThat(service.get("Port").asInt()).isEqualTo(9422);
		assertThat(service.get("Tags").toString()).isEqualTo("[\"a\",\"b,c\"]");
		assertThat(service.get("Weights").get("Passing").asInt()).isEqualTo(3);
		assertThat(service.get("Meta").get("weight_of").asString()).isEqualTo("1");
		JsonNode catalog = this.api.json("/v1/catalog/service/co-back?tag=a&tag=b,c").get(0);
		assertThat(catalog.get("ServiceID").asString()).isEqualTo("back-1");
		assertThat(catalog.get("ID")).isEqualTo(entry.get("Node").get("ID"));
		assertThat(catalog.get("ServicePort").asInt()).isEqualTo(9422);
		assertThat(this.api.json("/v1/catalog/service/co-back?tag=a&tag=x")).isEmpty();
		assertThat(this.api.json("/v1/catalog/service/co-back?tag=b,c")).hasSize(1);
		assertThat(health("co-back", "?tag=b,c")).hasSize(1);
		assertThat(health("co-back", "?tag=a,a")).isEmpty();
		assertThat(this.api.json("/v1/catalog/services").get("co-back").toString()).isEqualTo("[\"a\",\"b,c\"]");
		assertThat(this.api.json("/v1/agent/services").get("back-1").get("Port").asInt()).isEqualTo(9422);
		assertThat(this.api.json("/v1/agent/service/back-1").get("Service").asString()).isEqualTo("co-back");
		assertThat(this.api.json("/v1/catalog/nodes").findValuesAsString("Node")).contains("127.0.0.1");
	}

	@Test
	void aLaneIsFoundOnlyByItsName() throws Exception {
		register("""
				{"ID":"co-laptop","Name":"co-shop@anna","Port":9001,"Tags":["urlprefix-/shop"],
				"Check":{"TTL":"10m","Status":"passing"}}""");
		await().atMost(BOUND).until(() -> health("co-shop@anna", "?passing&tag=urlprefix-/shop").size() == 1);
		for (String path : List.of("catalog/services", "health/state/any", "health/state/passing",
				"health/service/co-shop")) {
			assertThat(this.api.json("/v1/" + path).toString()).as(path).doesNotContain("co-shop");
		}
		for (String path : List.of("catalog/service/co-shop@anna", "health/checks/co-shop@anna", "agent/services",
				"agent/checks")) {
			assertThat(this.api.json("/v1/" + path).toString()).as(path).contains("co-shop@anna");
		}
		put("/v1/agent/service/deregister/co-laptop", 200);
	}

	@Test
	void theChecksInAStateFollowEachChange() throws Exception {
		register("{\"ID\":\"co-state\",\"Name\":\"co-state\",\"Port\":9001,\"Check\":{\"TTL\":\"10m\"}}");
		await().atMost(BOUND).until(() -> checksInState("critical").contains("co-state"));
		put("/v1/agent/check/pass/service:co-state", 200);
		await().atMost(BOUND).until(() -> checksInState("passing").contains("co-state"));
		put("/v1/agent/check/warn/service:co-state?note=little-disk", 200);
		await().atMost(BOUND).until(() -> checksInState("warning").contains("little-disk"));
		assertThat(checksInState("passing") + checksInState("critical")).doesNotContain("co-state");
		put("/v1/agent/service/deregister/co-state", 200);
		await().atMost(BOUND).until(() -> !checksInState("any").contains("co-state"));
	}

	@Test
	void aSecondClientWithTheSameIdBehindAProxyIsRefusedUntilTheFirstHasFailed() throws Exception {
		String body = "{\"Name\":\"co-twin\",\"Address\":\"%s\",\"Port\":8080,\"Check\":{\"TTL\":\"10m\"}}";
		assertThat(registerThroughProxy("192.0.2.1", body.formatted("192.0.2.1")).statusCode()).isEqualTo(200);
		HttpResponse<String> second = registerThroughProxy("192.0.2.2", body.formatted("192.0.2.2"));
		assertThat(second.statusCode()).isEqualTo(400);
		assertThat(second.body()).contains("192.0.2.1", "'co-twin'", "server.forward-headers-strategy=native");
		assertThat(listed("co-twin").get("address").asString()).isEqualTo("192.0.2.1");

		put("/v1/agent/check/fail/service:co-twin", 200);
		assertThat(registerThroughProxy("192.0.2.2", body.formatted("192.0.2.2")).statusCode()).isEqualTo(200);
		await().atMost(BOUND).until(() -> listed("co-twin").get("address").asString().equals("192.0.2.2"));
		put("/v1/agent/service/deregister/co-twin", 200);
		assertThat(registerThroughProxy("192.0.2.1", body.formatted("192.0.2.1")).statusCode()).isEqualTo(200);
		put("/v1/agent/service/deregister/co-twin", 200);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			192.0.2.1           | "Address":"192.0.2.1","Port":1 | "Address":"192.0.2.1","Port":2,"Tags":["a"] | 200
			192.0.2.1           | "Address":"192.0.2.1","Port":1 | "Address":"192.0.2.9","Port":1              | 200
			192.0.2.1, 10.0.0.1 | "Port":1                       | "Port":2                                    | 200
			192.0.2.2           | "Address":"192.0.2.1","Port":1 | "Address":"192.0.2.1","Port":1              | 200
			192.0.2.2           | "Address":"192.0.2.1","Port":1 | "Address":"192.0.2.2","Port":1              | 400
			192.0.2.2           | "Port":1                       | "Port":1                                    | 400
			""")
	@Tag("slow")
	void behindAProxyOnlyAnotherInstanceIsRefused(String secondClient, String first, String second, int status)
			throws Exception {
		String body = "{\"Name\":\"co-again\",%s}";
		assertThat(registerThroughProxy("192.0.2.1", body.formatted(first)).statusCode()).isEqualTo(200);
		assertThat(registerThroughProxy(secondClient, body.formatted(second)).statusCode()).isEqualTo(status);
		put("/v1/agent/service/deregister/co-again", 200);
	}

	private HttpResponse<String> registerThroughProxy(String client, String body) throws Exception {
		return this.api.send("PUT", "/v1/agent/service/register", body, "X-Forwarded-For", client);
	}

	private String checksInState(String state) throws Exception {
		return this.api.json("/v1/health/state/" + state).toString();
	}

	/** Some clients write the id into the path as it is, and others encode it. */
	@ParameterizedTest
	@ValueSource(strings = { "co-slash/a/1", "co-slash%2Fa%2F1" })
	void anIdMayHaveSlashes(String id) throws Exception {
		register("{\"ID\":\"co-slash/a/1\",\"Name\":\"co-slash\",\"Port\":9001,\"Check\":{\"TTL\":\"10m\"}}");
		put("/v1/agent/check/pass/service:" + id, 200);
		await().atMost(BOUND).until(() -> health("co-slash", "?passing=1").size() == 1);
		assertThat(this.api.json("/v1/agent/service/" + id).get("ID").asString()).isEqualTo("co-slash/a/1");
		put("/v1/agent/service/maintenance/" + id + "?enable=true", 200);
		put("/v1/agent/check/deregister/service:" + id, 200);
		put("/v1/agent/service/deregister/" + id, 200);
		put("/v1/agent/service/deregister/" + id, 404);
		await().atMost(BOUND).until(() -> health("co-slash", "").isEmpty());
	}

	/** As a program in Go writes structures in which nothing is set. */
	@ParameterizedTest
	@ValueSource(
			strings = { "\"Check\":{}", "\"Check\":{\"TTL\":\"\",\"HTTP\":\"\",\"Header\":{},\"TLSSkipVerify\":false}",
					"\"Connect\":{\"Native\":false,\"SidecarService\":null}" })
	void emptyFieldsOfARegistrationAreIgnored(String field) throws Exception {
		register("{\"ID\":\"co-empty\",\"Name\":\"co-empty\",\"Port\":9001," + field + "}");
		await().atMost(BOUND).until(() -> health("co-empty", "?passing=1").size() == 1);
		assertThat(health("co-empty", "").get(0).get("Checks")).isEmpty();
		put("/v1/agent/service/deregister/co-empty", 200);
	}

	@Test
	void instancesRegisteredByOtherProtocolsAreListed() throws Exception {
		String id = this.nodes.add("co-other", 9001);
		String body = "{\"address\":\"::1\",\"port\":9002,\"secure\":true,\"metadata\":{\"tags\":\"v2, green\"}}";
		assertThat(this.api.send("POST", "/api/v1/services/co-other/instances", body).statusCode()).isEqualTo(201);
		await().atMost(BOUND).until(() -> health("co-other", "?passing=1").size() == 2);
		JsonNode secure = health("co-other", "?tag=green").get(0).get("Service");
		assertThat(secure.get("Address").asString()).isEqualTo("::1");
		assertThat(secure.get("Meta").get("secure").asString()).isEqualTo("true");
		assertThat(health("co-other", "").get(0).get("Service").get("ID").asString()).isEqualTo(id);
		assertThat(this.api.send("PATCH", "/api/v1/services/co-other/instances/" + id, "{\"status\":\"DRAINING\"}")
			.statusCode()).isEqualTo(200);
		await().atMost(BOUND).until(() -> health("co-other", "?passing=1").size() == 1);
		JsonNode check = this.api.json("/v1/health/checks/co-other").get(0);
		assertThat(check.get("Name").asString()).isEqualTo("Service Maintenance Mode");
		assertThat(check.get("Status").asString()).isEqualTo("critical");
	}

	@Test
	void aServiceInMaintenanceStaysThereWhenItRegistersAgain() throws Exception {
		String service = "{\"ID\":\"co-maintained\",\"Name\":\"co-maintained\",\"Port\":9001}";
		register(service);
		await().atMost(BOUND).until(() -> health("co-maintained", "?passing=1").size() == 1);
		put("/v1/agent/service/maintenance/co-maintained?enable=true&reason=disk", 200);
		register(service);
		await().atMost(BOUND).until(() -> health("co-maintained", "?passing=1").isEmpty());
		assertThat(listed("co-maintained").get("status").asString()).isEqualTo("OUT_OF_SERVICE");
		assertThat(this.api.json("/v1/health/state/critical").findValuesAsString("CheckID"))
			.contains("_service_maintenance:co-maintained");
		assertThat(health("co-maintained", "").at("/0/Checks/0/Output").asString()).endsWith(" disk");
		assertThat(listed("co-maintained").at("/statusSetting/reason").asString()).isEqualTo("disk");
		put("/v1/agent/service/maintenance/co-maintained?enable=F", 200);
		await().atMost(BOUND).until(() -> health("co-maintained", "?passing=1").size() == 1);
		put("/v1/agent/service/maintenance/nobody?enable=true", 404);
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void eachCheckNeedsItsOwnHeartbeats() throws Exception {
		String service = """
				{"ID":"co-two","Name":"co-two","Port":9001,"Checks":[{"TTL":"5s","Status":"passing"},
				{"CheckID":"disk","TTL":"10m","Status":"passing"}]}""";
		register(service);
		await().atMost(BOUND).until(() -> health("co-two", "?passing=1").size() == 1);
		await().atMost(BOUND).until(() -> {
			put("/v1/agent/check/pass/disk", 200);
			return states("co-two").equals(List.of("service:co-two:1 critical", "disk passing"));
		});
		put("/v1/agent/check/pass/service:co-two:1", 200);
		put("/v1/agent/check/warn/disk", 200);
		await().atMost(BOUND).until(() -> states("co-two").get(1).equals("disk warning"));
		// Others still call it, and a client that asks for passing instances does not.
		assertThat(health("co-two", "?passing=1")).isEmpty();
		String other = "{\"ServiceID\":\"co-two\",\"CheckID\":\"more\",\"Name\":\"more\",\"TTL\":\"10m\"}";
		assertThat(this.api.send("PUT", "/v1/agent/check/register", other).statusCode()).isEqualTo(200);
		await().atMost(BOUND).until(() -> states("co-two").contains("more critical"));
		String update = "{\"Status\":\"passing\",\"Output\":\"all is well\"}";
		assertThat(this.api.send("PUT", "/v1/agent/check/update/more", update).statusCode()).isEqualTo(200);
		await().atMost(BOUND).until(() -> states("co-two").contains("more passing"));
		register(service);
		assertThat(states("co-two")).contains("more passing", "disk warning");
		assertThat(
				this.api.send("PUT", "/v1/agent/service/register?replace-existing-checks=true", service).statusCode())
			.isEqualTo(200);
		await().atMost(BOUND).until(() -> states("co-two").size() == 2);
		put("/v1/agent/check/deregister/disk", 200);
		await().atMost(BOUND).until(() -> states("co-two").size() == 1);
		put("/v1/agent/check/pass/disk", 404);
	}

	@Test
	void aBlockingQueryWaitsForTheNextChangeOfItsService() throws Exception {
		HttpResponse<String> first = this.api.get("/v1/health/service/co-watched");
		long index = index(first);
		assertThat(index).isPositive();
		assertThat(first.headers().firstValue("X-Consul-KnownLeader")).hasValue("true");
		CompletableFuture<HttpResponse<String>> change = this.api
			.getLater("/v1/health/service/co-watched?wait=15s&index=" + index);
		CompletableFuture<HttpResponse<String>> all = this.api
			.getLater("/v1/catalog/services?wait=15s&index=" + index(this.api.get("/v1/catalog/services")));
		HttpResponse<String> same = this.api.get("/v1/health/service/co-nothing?wait=300ms&index=" + index);
		assertThat(same.body()).isEqualTo("[]");
		this.nodes.add("co-watched", 9001);
		assertThat(index(change.get(30, TimeUnit.SECONDS))).isGreaterThan(index);
		assertThat(ApiClient.json(change.join())).hasSize(1);
		assertThat(all.get(30, TimeUnit.SECONDS).statusCode()).isEqualTo(200);
		// In Consul, 0 is the usual time. A client that repeats the call must not spin.
		CompletableFuture<HttpResponse<String>> usual = this.api
			.getLater("/v1/health/service/co-watched?wait=0s&index=" + index(change.join()));
		// Without a change, the number stays.
		long next = index(change.join());
		assertThat(index(this.api.get("/v1/health/service/co-watched?wait=200ms&index=" + next))).isEqualTo(next);
		assertThat(usual).isNotDone();
		this.nodes.add("co-watched", 9002);
		assertThat(ApiClient.json(usual.get(30, TimeUnit.SECONDS))).hasSize(2);
	}

	@Test
	@Tag("slow")
	void anIndexOfALostEnsembleIsAnsweredSoonWithALowerOne() throws Exception {
		long lost = 1L << 50;
		HttpResponse<String> answer = this.api.get("/v1/catalog/services?wait=10m&index=" + lost);
		assertThat(index(answer)).isBetween(1L, lost - 1);
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "GET, /v1/kv/config/app, 501", "PUT, /v1/session/create, 501", "PUT, /v1/kv/locks/a?acquire=x, 501",
			"GET, /v1/agent/check/pass/x, 405", "GET, /v1/health/service/x?filter=Service.Port==1, 400",
			"GET, /v1/agent/services?filter=Service==x, 400", "GET, /v1/agent/checks?filter=Status==critical, 400",
			"GET, /v1/health/service/x?dc=other, 400", "GET, /v1/health/service/x?index=x, 400",
			"GET, /v1/health/service/x?wait=soon, 400", "GET, /v1/health/service/x?index=1&wait=60, 400",
			"GET, /v1/health/state/good, 400", "GET, /v1/agent/service/nobody, 404",
			"PUT, /v1/agent/check/update/x, 400" })
	void anUnsupportedRequestGetsAnErrorStatusAndAMessage(String method, String path, int status) throws Exception {
		HttpResponse<String> answer = this.api.send(method, path);
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
		assertThat(answer.body()).isNotBlank();
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "", "[]", "no JSON", "{}", "{\"Name\":\"a/b\"}",
			"{\"Name\":\"x\",\"Meta\":{\"k\":\"\\ud800\"}}", "{\"Name\":\"x\",\"Port\":70000}",
			"{\"Name\":\"x\",\"Port\":\"http\"}", "{\"Name\":\"x\",\"Address\":\"a b\"}",
			"{\"Name\":\"x\",\"Address\":\"0.0.0.0\",\"Port\":80}", "{\"Name\":\"x\",\"Kind\":\"connect-proxy\"}",
			"{\"Name\":\"x\",\"Check\":{\"TTL\":\"soon\"}}", "{\"Name\":\"x\",\"Check\":{\"Interval\":\"10s\"}}",
			"{\"Name\":\"x\",\"Check\":{\"HTTP\":\"http://x/\"}}",
			"{\"Name\":\"x\",\"Check\":{\"Args\":[\"rm\"],\"Interval\":\"10s\"}}",
			"{\"Name\":\"x\",\"Check\":{\"HTTP\":\"file:///etc/passwd\",\"Interval\":\"10s\"}}",
			"{\"Name\":\"x\",\"Check\":{\"HTTP\":\"http://x/\",\"Method\":\"DELETE\",\"Interval\":\"10s\"}}",
			"{\"Name\":\"x\",\"Check\":{\"HTTP\":\"http://x/\",\"Header\":{\"A\":[\"b\\r\\nC: d\"]},\"Interval\":\"10s\"}}" })
	void anInvalidRegistrationIsRejected(String body) throws Exception {
		HttpResponse<String> answer = this.api.send("PUT", "/v1/agent/service/register", body);
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
		assertThat(answer.headers().firstValue("Content-Type").orElse("")).startsWith("text/plain");
		assertThat(this.api.json("/v1/catalog/services").has("x")).isFalse();
	}

	@Test
	@Tag("slow")
	void aServiceThatIsGoneIsForgottenAndItsIndexNeverGoesBack(@Autowired ApplicationContext context) throws Exception {
		var numbered = assertThat(context.getBean("consulIndex")).extracting("indexByService")
			.asInstanceOf(InstanceOfAssertFactories.MAP);
		long last = 0;
		for (int i = 0; i < 3; i++) {
			register("{\"ID\":\"co-returning\",\"Name\":\"co-returning\",\"Port\":9001}");
			long before = last;
			await().atMost(BOUND).ignoreExceptions().untilAsserted(() -> {
				assertThat(health("co-returning", "")).hasSize(1);
				assertThat(index(this.api.get("/v1/health/service/co-returning"))).isGreaterThan(before);
				numbered.containsKey("co-returning");
			});
			long there = index(this.api.get("/v1/health/service/co-returning"));
			put("/v1/agent/service/deregister/co-returning", 200);
			await().atMost(BOUND).untilAsserted(() -> numbered.doesNotContainKey("co-returning"));
			last = index(this.api.get("/v1/health/service/co-returning"));
			assertThat(last).isGreaterThan(there);
		}
	}

	@Test
	@Tag("slow")
	void clientsWithOtherTagsGetOtherEntries() throws Exception {
		for (String tag : List.of("a", "b")) {
			register("{\"ID\":\"co-tag-" + tag + "\",\"Name\":\"co-tagged\",\"Port\":9001,\"Tags\":[\"" + tag
					+ "\",\"c\"],\"Check\":{\"TTL\":\"10m\",\"Status\":\"passing\"}}");
		}
		await().atMost(BOUND).until(() -> health("co-tagged", "?tag=c").size() == 2);
		assertThat(health("co-tagged", "?tag=a&tag=c&passing").get(0).get("Service").get("ID").asString())
			.isEqualTo("co-tag-a");
		assertThat(this.api.json("/v1/catalog/service/co-tagged?tag=b")).hasSize(1);
		assertThat(this.api.json("/v1/catalog/service/co-tagged?tag=a&tag=b")).isEmpty();
		for (String state : List.of("PASS", "passing")) {
			assertThat(this.api.json("/v1/health/state/" + state)
				.valueStream()
				.filter((check) -> check.get("ServiceName").asString().equals("co-tagged"))).as(state).hasSize(2);
		}
	}

	/** As the indexes of Consul's catalog and its filter of tags. */
	@Test
	void namesOfServicesAndTagsAreFoundInAnyCase() throws Exception {
		long index = index(this.api.get("/v1/health/service/co-ordersERVICE"));
		CompletableFuture<HttpResponse<String>> change = this.api
			.getLater("/v1/health/service/CO-orderservice?wait=15s&index=" + index);
		register("{\"ID\":\"co-case-1\",\"Name\":\"co-OrderService\",\"Port\":9001,\"Tags\":[\"Blue\",\"v1\"]}");
		assertThat(index(change.get(30, TimeUnit.SECONDS))).isGreaterThan(index);
		register("{\"ID\":\"co-case-2\",\"Name\":\"co-orderservice\",\"Port\":9002,\"Tags\":[\"blue\"],"
				+ "\"Check\":{\"TTL\":\"10m\"}}");
		await().atMost(BOUND).until(() -> health("CO-ORDERSERVICE", "").size() == 2);
		for (String name : List.of("co-orderservice", "co-OrderService")) {
			assertThat(health(name, "?tag=BLUE")).hasSize(2);
			assertThat(health(name, "?passing=1&tag=blue&tag=V1").get(0).get("Service").get("Service").asString())
				.isEqualTo("co-OrderService");
			assertThat(this.api.json("/v1/catalog/service/" + name + "?tag=bLue")).hasSize(2);
			assertThat(this.api.json("/v1/health/checks/" + name)).hasSize(1);
		}
		assertThat(this.api.json("/v1/catalog/services").propertyNames()).contains("co-OrderService",
				"co-orderservice");
		put("/v1/agent/service/deregister/co-case-1", 200);
		await().atMost(BOUND).until(() -> health("co-OrderService", "").size() == 1);
	}

	/** For a client, 404 says that its service is not registered. */
	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "GET, agent/members", "GET, agent/host", "GET, agent/version", "GET, agent/metrics",
			"GET, agent/metrics/stream", "GET, agent/monitor", "PUT, agent/maintenance?enable=true",
			"PUT, agent/reload", "PUT, agent/join/10.0.0.7", "PUT, agent/leave", "PUT, agent/force-leave/x",
			"PUT, agent/token/agent", "GET, agent/health/service/id/x", "GET, agent/health/service/name/x",
			"GET, agent/connect/ca/roots", "POST, agent/connect/authorize", "PUT, catalog/register",
			"PUT, catalog/deregister", "GET, catalog/node/x", "GET, catalog/node-services/x", "GET, catalog/connect/x",
			"GET, catalog/gateway-services/x", "GET, health/node/x", "GET, health/connect/x", "GET, health/ingress/x",
			"GET, status/peers", "GET, coordinate/nodes", "GET, discovery-chain/x", "GET, exported-services",
			"GET, imported-services", "GET, internal/ui/services", "GET, operator/raft/configuration",
			"POST, peering/token", "GET, peerings", "GET, snapshot", "PUT, config", "GET, query", "PUT, txn" })
	void unsupportedConsulEndpointsReturnNotImplemented(String method, String call) throws Exception {
		HttpResponse<String> answer = this.api.send(method, "/v1/" + call);
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(501);
		assertThat(answer.body()).startsWith("Roster does not offer /v1/" + call.split("\\?", 2)[0]);
	}

	@Test
	void theAgentReportsItsDatacenterAndLeader() throws Exception {
		assertThat(this.api.json("/v1/agent/self").get("Config").get("Datacenter").asString()).isEqualTo("dc1");
		assertThat(this.api.json("/v1/catalog/datacenters").toString()).isEqualTo("[\"dc1\"]");
		assertThat(this.api.get("/v1/status/leader").body()).matches("\"127.0.0.1:\\d+\"");
	}

	private static long index(HttpResponse<String> answer) {
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
		return Long.parseLong(answer.headers().firstValue("X-Consul-Index").orElseThrow());
	}

	private List<String> states(String service) throws Exception {
		return this.api.json("/v1/health/checks/" + service)
			.valueStream()
			.map((check) -> check.get("CheckID").asString() + " " + check.get("Status").asString())
			.toList();
	}

	private JsonNode health(String service, String query) throws Exception {
		return this.api.json("/v1/health/service/" + service + query);
	}

	private JsonNode listed(String service) throws Exception {
		return this.api.json("/api/v1/services/" + service).get("instances").get(0);
	}

	private void register(String body) throws Exception {
		HttpResponse<String> answer = this.api.send("PUT", "/v1/agent/service/register", body);
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
		assertThat(answer.body()).isEmpty();
	}

	private void put(String path, int status) throws Exception {
		HttpResponse<String> answer = this.api.send("PUT", path);
		assertThat(answer.statusCode()).as(path + ": " + answer.body()).isEqualTo(status);
	}

}
