package io.roster.registry.instances.check;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpServer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.ApiClient;
import io.roster.registry.Problems;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Instances that send no heartbeats, because registry-server checks them. The tests wait
 * for many checks. So they have an application of their own, and run beside the others.
 */
@Tag("slow")
class CheckTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private static ConfigurableApplicationContext app;

	private static ApiClient api;

	private final List<String> registered = new ArrayList<>();

	@BeforeAll
	static void start() {
		app = new SpringApplicationBuilder(RegistryServerApplication.class).run("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + ensemble.connectString());
		api = new ApiClient(app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
	}

	@AfterAll
	static void stop() {
		app.close();
		ensemble.close();
	}

	/** What fails now would make later failures doubtful. */
	@AfterEach
	void deregister() throws Exception {
		for (String location : this.registered) {
			api.send("DELETE", location);
		}
	}

	@Test
	void anInstanceIsUpWhileItsCheckSucceeds() throws Exception {
		AtomicInteger status = new AtomicInteger(503);
		HttpServer server = server("/health", status);
		try {
			HttpResponse<String> created = register("ch-http", server.getAddress().getPort(),
					"\"check\":{\"http\":\"/health\",\"interval\":\"1s\"}");
			assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
			assertThat(ApiClient.json(created).get("status").asString()).isEqualTo("OUT_OF_SERVICE");
			for (int next : new int[] { 200, 404, 204, 302, 429 }) {
				status.set(next);
				await("status " + next).atMost(BOUND)
					.until(() -> status("ch-http").equals((next < 300 || next == 429) ? "UP" : "OUT_OF_SERVICE"));
			}
			// An operator's status stands above the check.
			String id = api.json("/api/v1/services/ch-http").get("instances").get(0).get("id").asString();
			assertThat(api.send("PATCH", "/api/v1/services/ch-http/instances/" + id, "{\"status\":\"DRAINING\"}")
				.statusCode()).isEqualTo(200);
			status.set(500);
			await().atMost(BOUND)
				.until(() -> api.json("/api/v1/znodes?path=/roster/registrations/" + record(id))
					.get("data")
					.asString()
					.contains("CRITICAL"));
			assertThat(status("ch-http")).isEqualTo("DRAINING");
		}
		finally {
			server.stop(0);
		}
	}

	@Test
	void anOperatorsStatusOverridesTheCheckUntilItIsReset() throws Exception {
		AtomicInteger status = new AtomicInteger(503);
		HttpServer server = server("/health", status);
		try {
			register("ch-operated", server.getAddress().getPort(),
					"\"check\":{\"http\":\"/health\",\"interval\":\"1s\"}");
			await().atMost(BOUND).until(() -> status("ch-operated").equals("OUT_OF_SERVICE"));
			String id = api.json("/api/v1/services/ch-operated").get("instances").get(0).get("id").asString();
			assertThat(patch("ch-operated", id, "OUT_OF_SERVICE")).isEqualTo("OUT_OF_SERVICE");
			status.set(200);
			awaitResult(id, "PASSING");
			assertThat(written(id)).isEqualTo("OUT_OF_SERVICE");
			assertThat(patch("ch-operated", id, "UP")).isEqualTo("UP");
			assertThat(patch("ch-operated", id, "DRAINING")).isEqualTo("DRAINING");
			status.set(500);
			awaitResult(id, "CRITICAL");
			assertThat(written(id)).isEqualTo("DRAINING");
			assertThat(patch("ch-operated", id, "UP")).isEqualTo("OUT_OF_SERVICE");
			status.set(200);
			await().atMost(BOUND).until(() -> status("ch-operated").equals("UP"));
		}
		finally {
			server.stop(0);
		}
	}

	@Test
	void aFailedCheckHasItsResultAndItsTimeAlsoAfterAnUndrainOfItsHost() throws Exception {
		AtomicInteger status = new AtomicInteger(503);
		HttpServer server = server("/health", status);
		try {
			register("ch-why", server.getAddress().getPort(), "\"check\":{\"http\":\"/health\",\"interval\":\"1s\"}");
			JsonNode first = awaitFailure("ch-why", "status 503");
			String id = first.get("instance").asString();
			assertThat(api.json("/api/v1/services/ch-why").at("/instances/0/metadata")).isEmpty();
			patch("ch-why", id, "DRAINING");
			JsonNode line = ApiClient.json(api.send("POST", "/api/v1/hosts/127.0.0.1/undrain", "{}"))
				.at("/instances/0");
			assertThat(line.get("outcome").asString()).isEqualTo("CHANGED");
			assertThat(line.at("/instance/status").asString()).isEqualTo("OUT_OF_SERVICE");
			assertThat(awaitFailure("ch-why", "status 503")).isEqualTo(first);
			status.set(200);
			await().atMost(BOUND).until(() -> status("ch-why").equals("UP"));
			assertThat(reasons("ch-why")).isEmpty();
			server.stop(0);
			JsonNode second = await().atMost(BOUND).until(() -> reasons("ch-why").path(0), (each) -> each.has("check"));
			assertThat(Instant.parse(second.get("since").asString())).isAfter(first.get("since").asString());
		}
		finally {
			server.stop(0);
		}
	}

	private JsonNode awaitFailure(String service, String detail) {
		return await().atMost(BOUND)
			.until(() -> reasons(service).path(0), (reason) -> reason.path("detail").asString("").equals(detail));
	}

	private JsonNode reasons(String service) throws Exception {
		return api.json("/api/v1/status-reasons?service=" + service).get("reasons");
	}

	private String patch(String service, String id, String status) throws Exception {
		HttpResponse<String> patched = api.send("PATCH", "/api/v1/services/" + service + "/instances/" + id,
				"{\"status\":\"" + status + "\",\"metadata\":{\"zone\":\"" + status + "\"}}");
		assertThat(patched.statusCode()).as(patched.body()).isEqualTo(200);
		assertThat(ApiClient.json(patched).get("metadata").get("zone").asString()).isEqualTo(status);
		return ApiClient.json(patched).get("status").asString();
	}

	private void awaitResult(String id, String state) {
		await().atMost(BOUND)
			.until(() -> api.json("/api/v1/znodes?path=/roster/registrations/" + record(id))
				.get("data")
				.asString()
				.contains("\"" + state + "\""));
	}

	/** The status in the znode. */
	private String written(String id) throws Exception {
		return ApiClient.parse(api.json("/api/v1/znodes?path=/servers/" + id).get("data").asString())
			.get("payload")
			.get("metadata")
			.get("instance_status")
			.asString();
	}

	@Test
	void anInstanceWhoseCheckKeepsFailingIsRemoved() throws Exception {
		try (ServerSocket socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
			assertThat(register("ch-tcp", socket.getLocalPort(),
					"\"ttl\":\"10s\",\"check\":{\"tcp\":true,\"interval\":\"1s\"}")
				.statusCode()).isEqualTo(201);
			await().atMost(BOUND).until(() -> status("ch-tcp").equals("UP"));
		}
		await().atMost(BOUND).until(() -> status("ch-tcp").equals("OUT_OF_SERVICE"));
		await().atMost(BOUND).until(() -> status("ch-tcp").isEmpty());
	}

	@Test
	void noRedirectIsFollowed() throws Exception {
		AtomicInteger calls = new AtomicInteger();
		HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		other.createContext("/", (exchange) -> {
			calls.incrementAndGet();
			exchange.sendResponseHeaders(200, -1);
			exchange.close();
		});
		other.start();
		AtomicInteger seen = new AtomicInteger();
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.createContext("/", (exchange) -> {
			seen.incrementAndGet();
			exchange.getResponseHeaders().set("Location", "http://127.0.0.1:" + other.getAddress().getPort() + "/");
			exchange.sendResponseHeaders(302, -1);
			exchange.close();
		});
		server.start();
		try {
			register("ch-redirect", server.getAddress().getPort(),
					"\"check\":{\"http\":\"/health\",\"interval\":\"1s\"}");
			await().atMost(BOUND).until(() -> seen.get() >= 2);
			assertThat(calls).hasValue(0);
			assertThat(status("ch-redirect")).isEqualTo("OUT_OF_SERVICE");
		}
		finally {
			server.stop(0);
			other.stop(0);
		}
	}

	@Test
	void aMassFailureInitiallyTakesOnlyTwoInstancesOutOfService() throws Exception {
		AtomicInteger status = new AtomicInteger(200);
		AtomicInteger calls = new AtomicInteger();
		HttpServer server = server("/", status);
		server.createContext("/last", (exchange) -> {
			calls.incrementAndGet();
			exchange.sendResponseHeaders(status.get(), -1);
			exchange.close();
		});
		try {
			for (String path : List.of("/a", "/b", "/c", "/last")) {
				register("ch-all" + path.substring(1), server.getAddress().getPort(),
						"\"check\":{\"http\":\"" + path + "\",\"interval\":\"1s\"}");
			}
			for (String service : List.of("ch-alla", "ch-allb", "ch-allc", "ch-alllast")) {
				await().atMost(BOUND).until(() -> status(service).equals("UP"));
			}
			status.set(503);
			int before = calls.get();
			await().atMost(BOUND).until(() -> calls.get() > before + 4);
			List<String> left = new ArrayList<>();
			for (String service : List.of("ch-alla", "ch-allb", "ch-allc", "ch-alllast")) {
				left.add(status(service));
			}
			assertThat(left).containsExactlyInAnyOrder("UP", "UP", "OUT_OF_SERVICE", "OUT_OF_SERVICE");
		}
		finally {
			server.stop(0);
		}
	}

	@Test
	void slowInstancesDoNotDelayOthers() throws Exception {
		List<ServerSocket> silent = new ArrayList<>();
		AtomicInteger status = new AtomicInteger(200);
		HttpServer server = server("/", status);
		try {
			for (int i = 0; i < 150; i++) {
				ServerSocket socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
				silent.add(socket);
				register("ch-silent", socket.getLocalPort(),
						"\"check\":{\"http\":\"/\",\"interval\":\"1s\",\"timeout\":\"1m\"}");
			}
			long begin = System.nanoTime();
			register("ch-quick", server.getAddress().getPort(), "\"check\":{\"http\":\"/\",\"interval\":\"1s\"}");
			await().atMost(BOUND).until(() -> status("ch-quick").equals("UP"));
			assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(15));
		}
		finally {
			server.stop(0);
			for (ServerSocket socket : silent) {
				socket.close();
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "{}", "{\"http\":\"/\",\"tcp\":true}", "{\"http\":\"http://10.0.0.1/\"}",
			"{\"http\":\"//10.0.0.1/\"}", "{\"http\":\"/ HTTP/1.1\\r\\nHost: x\"}",
			"{\"http\":\"/\",\"interval\":\"1ms\"}", "{\"tcp\":true,\"port\":0}", "{\"tcp\":true,\"timeout\":\"2h\"}",
			"{\"tcp\":true,\"interval\":\"PT9999999999999999S\"}", "{\"tcp\":true,\"failures\":0}" })
	void anInvalidCheckIsRejected(String check) throws Exception {
		Problems.assertProblem(register("ch-wrong", 9001, "\"check\":" + check), 400, "invalid-request");
		assertThat(status("ch-wrong")).isEmpty();
	}

	private static HttpServer server(String path, AtomicInteger status) throws IOException {
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.createContext(path, (exchange) -> {
			exchange.sendResponseHeaders(status.get(), -1);
			exchange.close();
		});
		server.start();
		return server;
	}

	private HttpResponse<String> register(String service, int port, String more) throws Exception {
		HttpResponse<String> answer = api.send("POST", "/api/v1/services/" + service + "/instances",
				"{\"address\":\"127.0.0.1\",\"port\":" + port + "," + more + "}");
		answer.headers().firstValue("Location").ifPresent(this.registered::add);
		return answer;
	}

	private String record(String id) throws Exception {
		return ApiClient.parse(api.json("/api/v1/znodes?path=/servers/" + id).get("data").asString())
			.get("id")
			.asString();
	}

	/** The status of the only instance, empty if there is none. */
	private String status(String service) throws Exception {
		JsonNode instances = api.json("/api/v1/services/" + service).get("instances");
		return instances.isEmpty() ? "" : instances.get(0).get("status").asString();
	}

}
