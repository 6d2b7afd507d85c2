package com.example.gateway;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.sun.net.httpserver.HttpServer;
import io.roster.testing.EmbeddedRoster;
import io.roster.testing.TestServices;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "spring.cloud.loadbalancer.clients.bikes.configurations=api-version",
				"spring.cloud.loadbalancer.clients.bikes.api-version.header=X-API-Version",
				"spring.cloud.loadbalancer.clients.bikes.api-version.default=1",
				"spring.cloud.zookeeper.discovery.metadata.API_VERSION=2", "roster.lanes.allowed=anna" })
@EmbeddedRoster
class ApiVersionTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	/** The answer of the gateway on WebMVC if it finds no instance. */
	private static final String NO_INSTANCE = "status 500";

	private final List<HttpServer> servers = new ArrayList<>();

	@Autowired
	private TestServices services;

	@Autowired
	private DiscoveryClient discovery;

	@LocalServerPort
	private int port;

	@BeforeEach
	void startTwoVersions() throws IOException {
		startInstance("bikes", "1");
		startInstance("bikes", "2");
	}

	@AfterEach
	void stopServers() {
		this.servers.forEach((server) -> server.stop(0));
	}

	@Test
	void anApplicationRegistersItsVersion() {
		awaitVersion("gateway", this.port, "2");
	}

	@Test
	void theHeaderChoosesTheVersion() {
		for (int request = 0; request < 4; request++) {
			assertThat(get("X-API-Version", "1")).isEqualTo("bikes 1");
			assertThat(get("X-API-Version", "2")).isEqualTo("bikes 2");
			assertThat(get("X-API-Version", "2.0")).isEqualTo("bikes 2");
			assertThat(get()).isEqualTo("bikes 1");
		}
	}

	@Test
	void aVersionWithoutInstancesFails() {
		assertThat(get("X-API-Version", "2.1")).isEqualTo(NO_INSTANCE);
	}

	@Test
	void aLaneIgnoresTheVersion() throws IOException {
		startInstance("bikes@anna", "1");
		assertThat(get("X-API-Version", "2", "baggage", "lane=anna")).isEqualTo("bikes@anna 1");
		assertThat(get("X-API-Version", "2")).isEqualTo("bikes 2");
	}

	@Test
	void aReserveGetsOnlyRequestsForItsVersion(@Autowired CuratorFramework zookeeper) throws Exception {
		// In production, registry-server writes this znode.
		String path = "/roster/reserve/bikes/west";
		String reserve = """
				{"west-1": {"address": "127.0.0.1", "port": %d, "metadata": {"API_VERSION": "3"}}}
				""".formatted(startServer("reserve 3"));
		zookeeper.create().creatingParentsIfNeeded().forPath(path, reserve.getBytes(StandardCharsets.UTF_8));
		try {
			await().atMost(PATIENCE).untilAsserted(() -> assertThat(get("X-API-Version", "3")).isEqualTo("reserve 3"));
			assertThat(get("X-API-Version", "2")).isEqualTo("bikes 2");
			assertThat(get("X-API-Version", "4")).isEqualTo(NO_INSTANCE);
		}
		finally {
			zookeeper.delete().forPath(path);
		}
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(get("X-API-Version", "3")).isEqualTo(NO_INSTANCE));
	}

	/** Sends a request with the given names and values of headers through the gateway. */
	private String get(String... headers) {
		var request = RestClient.create("http://127.0.0.1:" + this.port).get().uri("/api/bikes");
		for (int name = 0; name < headers.length; name += 2) {
			request.header(headers[name], headers[name + 1]);
		}
		return request.exchange((sent, response) -> response.getStatusCode().isError()
				? "status " + response.getStatusCode().value() : response.bodyTo(String.class));
	}

	/** Starts an instance that answers with its service and its version. */
	private void startInstance(String service, String version) throws IOException {
		int instancePort = startServer(service + " " + version);
		this.services.register(service, instancePort).metadata(Map.of("API_VERSION", version)).join();
		awaitVersion(service, instancePort, version);
	}

	private void awaitVersion(String service, int instancePort, String version) {
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(this.discovery.getInstances(service)).anySatisfy((instance) -> {
				assertThat(instance.getPort()).isEqualTo(instancePort);
				assertThat(instance.getMetadata()).containsEntry("API_VERSION", version);
			}));
	}

	private int startServer(String answer) throws IOException {
		HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		this.servers.add(server);
		server.createContext("/bikes", (exchange) -> {
			exchange.sendResponseHeaders(200, 0);
			exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
			exchange.close();
		});
		server.start();
		return server.getAddress().getPort();
	}

}
