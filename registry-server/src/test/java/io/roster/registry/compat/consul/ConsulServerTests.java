package io.roster.registry.compat.consul;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.ApiClient;
import io.roster.registry.Nodes;
import io.roster.registry.RegistryServerApplication;
import io.roster.registry.compat.Programs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A registry server beside a real Consul server, where Consul is installed.
 * {@link ConsulPeerTests} tests the rest.
 */
@TestInstance(Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
@Tag("slow")
@Tag("variant")
class ConsulServerTests {

	/** Shorter than the time after which a silent instance is removed on either side. */
	private static final Duration BOUND = Duration.ofSeconds(40);

	private static final String SERVICES = "service_prefix \"\" { policy = \"write\" }";

	/** As src/docs/how-to/move-from-consul.md says. */
	private static final String RULES = SERVICES + " node_prefix \"\" { policy = \"read\" }";

	@SuppressWarnings("NullAway.Init")
	private ConsulServer consul;

	@SuppressWarnings("NullAway.Init")
	private LocalEnsemble ensemble;

	@SuppressWarnings("NullAway.Init")
	private ConfigurableApplicationContext app;

	@SuppressWarnings("NullAway.Init")
	private ApiClient api;

	@SuppressWarnings("NullAway.Init")
	private Nodes nodes;

	@BeforeAll
	void start(@TempDir Path folder) throws Exception {
		this.consul = new ConsulServer(Programs.findConsul(), folder.resolve("consul.log"));
		this.consul.allow(RULES);
		this.ensemble = LocalEnsemble.start(1);
		this.nodes = new Nodes(this.ensemble.connectString());
		startRegistry();
	}

	private void startRegistry() {
		this.app = new SpringApplicationBuilder(RegistryServerApplication.class).run("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
				"--roster.consul.peer=http://any:" + ConsulServer.TOKEN + "@127.0.0.1:" + this.consul.port());
		this.api = new ApiClient(this.app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
	}

	@AfterAll
	void stop() {
		if (this.app != null) {
			this.app.close();
			this.nodes.close();
			this.ensemble.close();
		}
		if (this.consul != null) {
			this.consul.close();
		}
	}

	@Test
	void eachSideShowsTheInstancesOfTheOther() throws Exception {
		add("cs-here",
				"""
						"address":"127.0.0.1","metadata":{"tags":"v1,blue","management.port":"9002","zone":"a","weight":"0"}""");
		awaitInConsul("cs-here", 1);
		JsonNode there = this.consul.get("/v1/health/service/cs-here?passing=1").get(0).get("Service");
		assertThat(there.get("Port").asInt()).isEqualTo(9001);
		assertThat(there.get("Tags").valueStream().map(JsonNode::asString)).containsExactly("v1", "blue");
		assertThat(there.get("Meta").propertyNames()).containsExactlyInAnyOrder("registered-by", "weight", "zone");

		register("""
				{"Name":"cs-there","Port":9001,"Tags":["a,b","c"],"Meta":{"zone":"b"},
				"Checks":[{"CheckID":"one","TTL":"10m","Status":"passing"},{"CheckID":"two","TTL":"10m"}]}""");
		awaitHere("cs-there", "OUT_OF_SERVICE");
		this.consul.send("PUT", "/v1/agent/check/pass/two", "");
		awaitHere("cs-there", "UP");
		JsonNode here = here("cs-there").get(0);
		assertThat(here.get("address").asString()).isEqualTo("127.0.0.1");
		assertThat(here.get("metadata").get("zone").asString()).isEqualTo("b");
		assertThat(this.api.json("/v1/catalog/service/cs-there").get(0).get("ServiceTags").get(0).asString())
			.isEqualTo("a,b");
		this.consul.send("PUT", "/v1/agent/service/deregister/cs-there", "");
		await().atMost(BOUND).until(() -> here("cs-there").isEmpty());
	}

	@Test
	void theCopyOfALaneHasNoTagsForProxies() throws Exception {
		add("cs-shop@anna", """
				"address":"127.0.0.1","metadata":{"tags":"traefik.enable=true,urlprefix-/shop"}""");
		awaitInConsul("cs-shop@anna", 1);
		assertThat(this.consul.get("/v1/catalog/services").get("cs-shop@anna").valueStream().map(JsonNode::asString))
			.containsExactly("traefik.enable=false");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			127.0.0.1                       | {}
			probe:sesame@localhost          | {}
			probe@localhost                 | {}
			pr%C3%B6be:a+b%40:%FF@localhost | {}
			probe:sesame@localhost          | {"Authorization":["Bearer x"],"Host":["shop.test"],"Accept":["a/b"]}
			""")
	void aCheckSendsTheSameHeadersAsConsul(String authority, String headers) throws Exception {
		Map<Boolean, Headers> byIsRoster = new ConcurrentHashMap<>();
		HttpServer instance = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		instance.createContext("/", (exchange) -> {
			Headers sent = exchange.getRequestHeaders();
			byIsRoster.put("Roster".equals(sent.getFirst("User-Agent")), sent);
			exchange.sendResponseHeaders(200, -1);
			exchange.close();
		});
		instance.start();
		try {
			String service = """
					{"Name":"cs-checked","Address":"127.0.0.1","Port":%1$d,
					"Check":{"HTTP":"http://%2$s:%1$d/","Interval":"1s","Header":%3$s}}"""
				.formatted(instance.getAddress().getPort(), authority, headers);
			assertThat(this.api.send("PUT", "/v1/agent/service/register", service).statusCode()).isEqualTo(200);
			register(service.replace("cs-checked", "cs-oracle"));
			await().atMost(BOUND).until(() -> byIsRoster.size() == 2);
			for (String name : List.of("Authorization", "Host", "Accept")) {
				assertThat(byIsRoster.values().stream().map((sent) -> sent.get(name)).distinct()).as(name).hasSize(1);
			}
		}
		finally {
			this.api.send("PUT", "/v1/agent/service/deregister/cs-checked");
			this.consul.send("PUT", "/v1/agent/service/deregister/cs-oracle", "");
			instance.stop(0);
		}
	}

	/** After a minute, Consul would remove a service whose check fails. */
	@Test
	void anInstanceThatIsOutOfServiceLeavesConsul() throws Exception {
		String id = this.nodes.add("cs-drained", 9001);
		awaitInConsul("cs-drained", 1);
		setStatus(id, "DRAINING");
		await().atMost(BOUND).until(() -> this.consul.get("/v1/catalog/service/cs-drained").isEmpty());
		setStatus(id, "UP");
		awaitInConsul("cs-drained", 1);
	}

	private void setStatus(String id, String status) throws Exception {
		assertThat(
				this.api.send("PATCH", "/api/v1/services/cs-drained/instances/" + id, ApiClient.body("status", status))
					.statusCode())
			.isEqualTo(200);
	}

	@Test
	void instancesRemovedWhileNoReplicaRunsAreRemovedFromTheOtherRegistry() throws Exception {
		String left = this.nodes.add("cs-left-here", 9001);
		register("{\"Name\":\"cs-left-there\",\"Port\":9001}");
		awaitInConsul("cs-left-here", 1);
		awaitHere("cs-left-there", "UP");
		this.app.close();
		this.nodes.remove(left);
		this.consul.send("PUT", "/v1/agent/service/deregister/cs-left-there", "");
		startRegistry();
		await().atMost(BOUND).until(() -> this.consul.get("/v1/catalog/service/cs-left-here").isEmpty());
		await().atMost(BOUND).until(() -> here("cs-left-there").isEmpty());
	}

	@Test
	void anInstanceThatConsulHasRejectedLeaves(CapturedOutput output) throws Exception {
		String odd = add("cs-odd", "\"address\":\"0.0.0.0\"");
		await().atMost(BOUND).until(() -> output.toString().contains("of cs-odd: 400 Invalid service address"));
		assertThat(this.api.send("DELETE", "/api/v1/services/cs-odd/instances/" + odd).statusCode()).isEqualTo(204);
		await().atMost(BOUND).until(() -> here("cs-odd").isEmpty());
		register("{\"Name\":\"cs-after\",\"Port\":9001}");
		awaitHere("cs-after", "UP");
	}

	@Test
	void aConsulServerWithoutItsDataGetsTheInstancesAgain() throws Exception {
		String instance = this.nodes.add("cs-again", 9001);
		awaitInConsul("cs-again", 1);
		this.consul.restart();
		this.consul.allow(RULES);
		awaitInConsul("cs-again", 1);
		this.consul.send("PUT", "/v1/agent/service/deregister/roster-" + instance, "");
		awaitInConsul("cs-again", 1);
	}

	@ParameterizedTest
	@ValueSource(strings = { SERVICES, "" })
	void aTokenThatMayNotReadAllIsLoggedAndTheInstancesStay(String rules, CapturedOutput output) throws Exception {
		register("{\"Name\":\"cs-kept\",\"Port\":9001}");
		awaitHere("cs-kept", "UP");
		this.consul.allowInstead(rules);
		await().atMost(BOUND).until(() -> output.toString().contains("node_prefix"));
		assertThat(here("cs-kept")).hasSize(1);
		this.consul.allowInstead(RULES);
		await().atMost(BOUND).until(() -> output.toString().contains("Instances are exchanged"));
		assertThat(here("cs-kept")).hasSize(1);
	}

	private void register(String service) {
		this.consul.send("PUT", "/v1/agent/service/register", service);
	}

	private void awaitInConsul(String service, int instances) {
		await().atMost(BOUND)
			.until(() -> this.consul.get("/v1/health/service/" + service + "?passing=1").size() == instances);
	}

	private void awaitHere(String service, String status) {
		await().atMost(BOUND)
			.until(() -> here(service).valueStream()
				.anyMatch((instance) -> instance.get("status").asString().equals(status)));
	}

	private JsonNode here(String service) throws IOException, InterruptedException {
		return this.api.json("/api/v1/services/" + service).get("instances");
	}

	private String add(String service, String fields) throws Exception {
		return ApiClient.json(this.api.send("POST", "/api/v1/services/" + service + "/instances",
				"{\"port\":9001,\"ttl\":\"10m\"," + fields + "}"))
			.get("id")
			.asString();
	}

}
