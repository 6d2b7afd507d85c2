package io.roster.registry.instances.check;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.sun.net.httpserver.HttpServer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.http.access.TestKey;
import io.roster.registry.ApiClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The checks of one client do not delay those of another one. The ensemble belongs to
 * this test: another application would share the checks with this one, and they would
 * stop when Spring pauses the other application.
 */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "roster.checks.allow-loopback=true")
@DirtiesContext
@Tag("slow")
@Tag("variant")
class CheckSharesTests {

	private static final TestKey greedy = TestKey.make("greedy", "client");

	private static final TestKey modest = TestKey.make("modest", "client");

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final ApiClient api;

	CheckSharesTests(@LocalServerPort int port) {
		this.api = new ApiClient(port);
	}

	@DynamicPropertySource
	static void configure(DynamicPropertyRegistry properties) {
		properties.add("spring.cloud.zookeeper.connect-string", ensemble::connectString);
		properties.add("roster.console.lock-service", () -> "");
		for (String property : TestKey.properties(greedy, modest)) {
			int equals = property.indexOf('=');
			properties.add(property.substring(0, equals), () -> property.substring(equals + 1));
		}
	}

	@Test
	void slowChecksOfOneClientDelayNoOther() throws Exception {
		Queue<Socket> connections = new ConcurrentLinkedQueue<>();
		AtomicInteger status = new AtomicInteger(200);
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(status.get(), -1);
			exchange.close();
		});
		server.start();
		try (ServerSocket silent = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress())) {
			Thread accepting = new Thread(() -> accept(silent, connections));
			accepting.start();
			for (int i = 0; i < 20; i++) {
				register(silent.getLocalPort(), i);
			}
			await().atMost(Duration.ofSeconds(30)).until(() -> connections.size() > 100);
			HttpResponse<String> created = this.api.send("POST", "/api/v1/services/ch-modest/instances",
					"{\"address\":\"127.0.0.1\",\"port\":" + server.getAddress().getPort()
							+ ",\"check\":{\"http\":\"/\",\"interval\":\"1s\"}}",
					"Authorization", "Bearer " + modest.value());
			assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
			for (int next : new int[] { 200, 503, 200 }) {
				status.set(next);
				await("status " + next).atMost(Duration.ofSeconds(30))
					.until(() -> this.api.get("/api/v1/services/ch-modest", "Authorization", "Bearer " + modest.value())
						.body()
						.contains((next == 200) ? "\"UP\"" : "\"OUT_OF_SERVICE\""));
			}
		}
		finally {
			server.stop(0);
			for (Socket connection : connections) {
				connection.close();
			}
		}
	}

	/** Registers one instance with as many checks as it may have. */
	private void register(int port, int instance) throws Exception {
		String checks = IntStream.range(0, 20)
			.mapToObj((i) -> "{\"HTTP\":\"http://127.0.0.1:" + port + "/" + i
					+ "\",\"Interval\":\"1s\",\"Timeout\":\"1m\"}")
			.collect(Collectors.joining(","));
		HttpResponse<String> registered = this.api.send("PUT", "/v1/agent/service/register",
				"{\"Name\":\"ch-greedy\",\"ID\":\"greedy-" + instance
						+ "\",\"Address\":\"127.0.0.1\",\"Port\":9001,\"Checks\":[" + checks + "]}",
				"X-Consul-Token", greedy.value());
		assertThat(registered.statusCode()).as(registered.body()).isEqualTo(200);
	}

	private static void accept(ServerSocket silent, Queue<Socket> connections) {
		try {
			while (true) {
				connections.add(silent.accept());
			}
		}
		catch (IOException ex) {
			// The test is over.
		}
	}

}
