package io.roster.registry.compat.consul;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.roster.discovery.InstanceFormat;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A registry server beside a Consul agent, with ids that are unique in the whole
 * registry. The agent here only has Consul's rules for registrations, so that these tests
 * run without Consul. {@link ConsulServerTests} has a real one.
 */
@TestInstance(Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
@Tag("slow")
class ConsulPeerTests {

	private static final Duration BOUND = Duration.ofSeconds(40);

	private static final String INSTANCES = entry("10.0.0.1", "") + "," + entry("10.0.0.2", "");

	/** What the agent has accepted, by id. */
	private final Map<String, JsonNode> accepted = new ConcurrentHashMap<>();

	private final AtomicInteger rejected = new AtomicInteger();

	private final AtomicInteger heartbeats = new AtomicInteger();

	/** How often registry-server has read the services of the datacenter. */
	private final AtomicInteger rounds = new AtomicInteger();

	/** How often registry-server has read the services of the agent. */
	private final AtomicInteger comparisons = new AtomicInteger();

	/** The instances of the datacenter. */
	private volatile String instances = INSTANCES;

	@SuppressWarnings("NullAway.Init")
	private HttpServer agent;

	@SuppressWarnings("NullAway.Init")
	private LocalEnsemble ensemble;

	@SuppressWarnings("NullAway.Init")
	private ConfigurableApplicationContext app;

	@SuppressWarnings("NullAway.Init")
	private ApiClient api;

	@BeforeAll
	void start() throws IOException {
		this.agent = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.agent.createContext("/", this::answer);
		this.agent.start();
		this.ensemble = LocalEnsemble.start(1);
		this.app = new SpringApplicationBuilder(RegistryServerApplication.class).run("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
				"--roster.consul.peer=http://127.0.0.1:" + this.agent.getAddress().getPort(),
				"--roster.consul.unique-ids=true", "--server.forward-headers-strategy=native");
		this.api = new ApiClient(this.app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
	}

	@AfterAll
	void stop() {
		this.app.close();
		this.ensemble.close();
		this.agent.stop(0);
	}

	private void answer(HttpExchange exchange) throws IOException {
		String path = exchange.getRequestURI().getPath();
		byte[] body = exchange.getRequestBody().readAllBytes();
		int status = 200;
		String answer = "";
		if (path.equals("/v1/catalog/services")) {
			this.rounds.incrementAndGet();
			answer = "{\"pe-agents\":[]}";
		}
		else if (path.startsWith("/v1/health/service/")) {
			answer = "[" + this.instances + "]";
		}
		else if (path.equals("/v1/agent/service/register")) {
			JsonNode service = ApiClient.parse(new String(body, StandardCharsets.UTF_8));
			String name = service.get("Name").asString();
			if (name.equals("pe-refused") || !isAccepted(service)) {
				this.rejected.incrementAndGet();
				status = 400;
				answer = "Invalid Service Meta";
			}
			else {
				this.accepted.put(service.get("ID").asString(), service);
			}
		}
		else if (path.equals("/v1/agent/services")) {
			this.comparisons.incrementAndGet();
			answer = JsonNodeFactory.instance.objectNode().setAll(this.accepted).toString();
		}
		else if (!this.accepted.containsKey(path.replaceFirst(".*[/:]", ""))) {
			status = 500;
			answer = "Unknown service";
		}
		else if (path.startsWith("/v1/agent/service/deregister/")) {
			this.accepted.remove(path.replaceFirst(".*/", ""));
		}
		else if (path.startsWith("/v1/agent/check/pass/")) {
			this.heartbeats.incrementAndGet();
		}
		byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
		exchange.sendResponseHeaders(status, (bytes.length > 0) ? bytes.length : -1);
		exchange.getResponseBody().write(bytes);
		exchange.close();
	}

	private static boolean isAccepted(JsonNode service) {
		return service.get("Weights").get("Passing").asInt() >= 1 && service.get("Meta").size() <= 64
				&& service.get("Meta")
					.properties()
					.stream()
					.allMatch((entry) -> entry.getKey().matches("[a-zA-Z0-9_-]{1,128}")
							&& !entry.getKey().startsWith("consul-") && entry.getValue().asString().length() <= 512);
	}

	/** Spring's default id is the same on each machine. */
	private static String entry(String address, String text) {
		return """
				{"Node":{"Address":"%s"},"Service":{"ID":"pe-agents-8080","Service":"pe-agents","Address":"","Port":8080,
				"Meta":{"text":"%s"}},
				"Checks":[{"Status":"passing"}]}"""
			.formatted(address, text);
	}

	@Test
	void exportedMetadataAndWeightsStayWithinConsulsLimits() throws Exception {
		add("pe-dotted", """
				"management.port":"9002","consul-x":"1","zone":"a","text":"%s","weight":"0\""""
			.formatted("x".repeat(513)));
		JsonNode service = awaitAccepted("pe-dotted");
		assertThat(service.get("Meta").propertyNames()).containsExactlyInAnyOrder("zone", "weight", "registered-by");
		assertThat(service.get("Weights").get("Passing").asInt()).isEqualTo(1);
	}

	@Test
	@Tag("variant")
	void anInstanceThatConsulRejectsIsLoggedOnce(CapturedOutput output) throws Exception {
		add("pe-refused", "");
		await().atMost(BOUND).until(() -> output.toString().contains("of pe-refused: 400 Invalid Service Meta"));
		int before = this.rejected.get();
		await().atMost(BOUND).until(() -> this.rejected.get() > before);
		assertThat(output.toString()).containsOnlyOnce("of pe-refused:");
	}

	@Test
	@Tag("variant")
	void heartbeatsToTheAgentContinueDuringAZooKeeperOutage() throws Exception {
		add("pe-kept", "");
		assertThat(awaitAccepted("pe-kept")).isNotNull();
		this.ensemble.stop(1);
		try {
			await().atMost(BOUND).until(() -> this.api.json("/api/v1/services/pe-kept").get("stale").asBoolean());
			int before = this.heartbeats.get();
			await().atMost(BOUND).until(() -> this.heartbeats.get() > before);
		}
		finally {
			this.ensemble.start(1, false);
			await().atMost(BOUND).until(() -> !this.api.json("/api/v1/services/pe-kept").get("stale").asBoolean());
		}
	}

	@Test
	void onlyServicesThatRosterExportedAreDeregisteredFromTheAgent() {
		this.accepted.put("roster-planning-8080", ApiClient.parse("{\"Name\":\"pe-planning\",\"Meta\":{}}"));
		this.accepted.put("roster-left",
				ApiClient.parse("{\"Name\":\"pe-left\",\"Meta\":{\"registered-by\":\"roster\"}}"));
		await().atMost(BOUND).until(() -> !this.accepted.containsKey("roster-left"));
		assertThat(this.accepted).containsKey("roster-planning-8080");
	}

	@Test
	@Tag("variant")
	void anAgentThatHidesItsInstancesIsNotResynchronizedInEveryRound() {
		this.instances = "";
		try {
			int before = this.rounds.get();
			await().atMost(BOUND).until(() -> this.rounds.get() > before);
			int compared = this.comparisons.get();
			await().atMost(BOUND).until(() -> this.rounds.get() > before + 5);
			assertThat(this.comparisons.get() - compared).isLessThan(4);
		}
		finally {
			this.instances = INSTANCES;
		}
	}

	@Test
	@Tag("variant")
	void anInstanceThatIsTooLargeIsLoggedOnce(CapturedOutput output) {
		this.instances = INSTANCES + "," + entry("10.0.0.3", "x".repeat(InstanceFormat.LARGEST));
		try {
			String warning = "The instance pe-agents-8080 cannot be registered here";
			await().atMost(BOUND).until(() -> output.toString().contains(warning));
			int before = this.rounds.get();
			await().atMost(BOUND).until(() -> this.rounds.get() > before + 2);
			assertThat(output.toString()).containsOnlyOnce(warning);
		}
		finally {
			this.instances = INSTANCES;
		}
	}

	@Test
	void instancesWithTheSameIdAtSeveralAgentsAreAllShown() {
		await().atMost(BOUND).until(() -> this.api.json("/v1/health/service/pe-agents").size() == 2);
	}

	@Test
	void aHeartbeatForASharedCheckIdAppliesToTheCallersInstance() throws Exception {
		for (String client : List.of("10.0.1.1", "10.0.1.2")) {
			assertThat(put(client, "/v1/agent/service/register", """
					{"ID":"%s","Name":"pe-alive","Address":"%s","Port":9001,"Check":{"CheckID":"alive","TTL":"10m"}}"""
				.formatted(client, client)).statusCode()).isEqualTo(200);
		}
		await().atMost(BOUND).until(() -> this.api.json("/v1/health/checks/pe-alive").size() == 2);
		for (String client : List.of("10.0.1.1", "10.0.1.2")) {
			assertThat(put(client, "/v1/agent/check/pass/alive", "").statusCode()).isEqualTo(200);
		}
		await().atMost(BOUND).until(() -> this.api.json("/v1/health/service/pe-alive?passing=1").size() == 2);
		HttpResponse<String> answer = put("10.0.1.3", "/v1/agent/check/fail/alive", "");
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
	}

	@Test
	void anIdThatMovesToAnotherAddressIsLogged(CapturedOutput output) throws Exception {
		String service = "{\"ID\":\"pe-same\",\"Name\":\"pe-same\",\"Port\":8080}";
		put("10.0.2.1", "/v1/agent/service/register", service);
		await().atMost(BOUND).until(() -> this.api.json("/v1/health/service/pe-same").size() == 1);
		put("10.0.2.1", "/v1/agent/service/register", service);
		assertThat(output.toString()).doesNotContain("pe-same");
		put("10.0.2.2", "/v1/agent/service/register", service);
		assertThat(output.toString()).contains("'pe-same' has moved from 10.0.2.1 to 10.0.2.2");
	}

	private JsonNode awaitAccepted(String service) {
		return await().atMost(BOUND)
			.until(() -> this.accepted.values()
				.stream()
				.filter((each) -> each.get("Name").asString().equals(service))
				.findFirst(), Optional::isPresent)
			.orElseThrow();
	}

	private void add(String service, String metadata) throws Exception {
		HttpResponse<String> answer = this.api.send("POST", "/api/v1/services/" + service + "/instances",
				"{\"address\":\"127.0.0.1\",\"port\":9001,\"ttl\":\"10m\",\"metadata\":{" + metadata + "}}");
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
	}

	private HttpResponse<String> put(String client, String path, String body) throws Exception {
		return this.api.send("PUT", path, body, "X-Forwarded-For", client);
	}

}
