package io.roster.registry.instances.imports;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Services of two other registries, of which one sends the beginning of an answer and no
 * end.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class ImportsTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final CountDownLatch end = new CountDownLatch(1);

	private final ExecutorService threads = Executors.newCachedThreadPool();

	/** What the registry answers; {@code null} for an error. */
	private volatile String billing = instances("10.0.0.1");

	private volatile String maps = instances("10.0.1.1");

	@SuppressWarnings("NullAway.Init")
	private HttpServer registry;

	@SuppressWarnings("NullAway.Init")
	private LocalEnsemble ensemble;

	@SuppressWarnings("NullAway.Init")
	private ConfigurableApplicationContext app;

	@BeforeAll
	void start() throws IOException {
		this.registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.registry.setExecutor(this.threads);
		this.registry.createContext("/api/v1/services/billing",
				(exchange) -> answer(exchange, this.billing.isEmpty() ? 503 : 200, this.billing));
		this.registry.createContext("/api/v1/services/maps", (exchange) -> answer(exchange, 200, this.maps));
		this.registry.createContext("/api/v1/services/large", (exchange) -> answer(exchange, 200,
				instances("10.0.0.8").replace("{}", "{\"text\":\"%s\"}".formatted("x".repeat(200_000)))));
		this.registry.createContext("/slow/api/v1/services/rides", (exchange) -> {
			exchange.sendResponseHeaders(200, 100);
			exchange.getResponseBody().write('{');
			exchange.getResponseBody().flush();
			awaitEnd();
		});
		this.registry.start();
		this.ensemble = LocalEnsemble.start(1);
		this.app = run();
	}

	private void awaitEnd() {
		try {
			this.end.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private ConfigurableApplicationContext run() {
		String url = "http://127.0.0.1:" + this.registry.getAddress().getPort();
		return new SpringApplicationBuilder(RegistryServerApplication.class).run("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
				"--roster.imports[0].url=" + url + "/slow", "--roster.imports[0].services=rides",
				"--roster.imports[1].url=" + url, "--roster.imports[1].services=large,billing,maps");
	}

	@AfterAll
	void stop() {
		this.app.close();
		this.ensemble.close();
		this.end.countDown();
		this.registry.stop(0);
		this.threads.shutdownNow();
	}

	private static void answer(HttpExchange exchange, int status, String body) throws IOException {
		byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
		exchange.sendResponseHeaders(status, (bytes.length != 0) ? bytes.length : -1);
		exchange.getResponseBody().write(bytes);
		exchange.close();
	}

	private static String instances(String address) {
		return "{\"instances\":[{\"id\":\"%1$s\",\"address\":\"%1$s\",\"port\":80,\"status\":\"UP\",\"metadata\":{}}]}"
			.formatted(address);
	}

	private ApiClient api() {
		return new ApiClient(this.app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
	}

	private JsonNode maps() throws Exception {
		return api().json("/api/v1/services/maps").path("instances");
	}

	private List<String> addresses() throws Exception {
		return api().json("/api/v1/services/billing")
			.path("instances")
			.valueStream()
			.map((instance) -> instance.path("address").asString())
			.toList();
	}

	@Test
	void anOperatorsStatusStaysWhenTheOtherRegistryGivesANewId() throws Exception {
		await().atMost(BOUND).until(() -> maps().size() == 1);
		String first = maps().path(0).path("id").asString();
		assertThat(api().send("PATCH", "/api/v1/services/maps/instances/" + first, "{\"status\":\"DRAINING\"}")
			.statusCode()).isEqualTo(200);
		this.maps = instances("10.0.1.1").replace("\"id\":\"", "\"id\":\"second-");
		await().atMost(BOUND).until(() -> maps().size() == 1 && !maps().toString().contains(first));
		assertThat(maps().path(0).path("status").asString()).isEqualTo("DRAINING");
		this.maps = "{\"instances\":[]}";
		await().atMost(BOUND).until(() -> maps().isEmpty());
		this.maps = instances("10.0.1.1").replace("\"id\":\"", "\"id\":\"third-");
		await().atMost(BOUND).until(() -> maps().size() == 1);
		assertThat(maps().path(0).path("status").asString()).isEqualTo("DRAINING");
	}

	@Test
	void theLastInstancesStayWhileTheirRegistryIsAwayEvenAfterARestart() throws Exception {
		await().atMost(BOUND).untilAsserted(() -> assertThat(addresses()).containsExactly("10.0.0.1"));
		this.billing = instances("10.0.0.2");
		await().atMost(BOUND).untilAsserted(() -> assertThat(addresses()).containsExactly("10.0.0.2"));
		this.billing = "";
		this.app.close();
		this.app = run();
		await().atMost(BOUND).untilAsserted(() -> assertThat(addresses()).containsExactly("10.0.0.2"));
		this.billing = instances("10.0.0.3");
		await().atMost(BOUND).untilAsserted(() -> assertThat(addresses()).containsExactly("10.0.0.3"));
	}

}
