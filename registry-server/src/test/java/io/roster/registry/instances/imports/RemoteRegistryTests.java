package io.roster.registry.instances.imports;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import com.sun.net.httpserver.HttpServer;
import io.roster.discovery.InstanceData;
import io.roster.registry.instances.imports.ImportProperties.Registry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.ssl.DefaultSslBundleRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A list that has not arrived is unknown, and not empty. */
class RemoteRegistryTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private final CompletableFuture<OutputStream> line = new CompletableFuture<>();

	private HttpServer server;

	private Registry registry;

	private StreamedRegistry streamed;

	private int sent;

	@BeforeEach
	void connect() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		this.server.createContext("/api/v1/stream", (exchange) -> {
			exchange.sendResponseHeaders(200, 0);
			this.line.complete(exchange.getResponseBody());
		});
		this.server.start();
		this.registry = new Registry(URI.create("http://127.0.0.1:" + this.server.getAddress().getPort()), null,
				List.of("*"), "", "west");
		this.streamed = new StreamedRegistry(this.registry, this.registry.createClient(new DefaultSslBundleRegistry()));
		this.streamed.services();
		assertThat(this.line).succeedsWithin(BOUND);
	}

	@AfterEach
	void close() {
		this.streamed.close();
		this.server.stop(0);
	}

	@Test
	void aServiceIsUnknownUntilTheStreamSaysThatItIsComplete() throws IOException {
		heartbeat("{'stale':false,'complete':false}");
		heartbeat("{'stale':false,'complete':false}");
		assertThat(this.streamed.instances("billing")).isNull();
		heartbeat("{'stale':false,'complete':true}");
		assertThat(this.streamed.instances("billing")).isEmpty();
	}

	@Test
	void aTruncatedHeartbeatDoesNotCompleteTheSnapshots() throws IOException {
		heartbeat("{'stale':false,'complete':false}");
		heartbeat("");
		assertThat(this.streamed.instances("billing")).isNull();
	}

	@Test
	void aChangeDoesNotMakeStaleListsCurrent() throws IOException {
		heartbeat("{'stale':false,'complete':true}");
		heartbeat("{'stale':true,'complete':true}");
		assertThat(this.streamed.instances("billing")).isNull();
	}

	@Test
	void aPolledAnswerWithoutAListIsAFailure() {
		this.server.createContext("/api/v1/services", (exchange) -> {
			exchange.sendResponseHeaders(200, -1);
			exchange.close();
		});
		PolledRegistry polled = new PolledRegistry(this.registry,
				this.registry.createClient(new DefaultSslBundleRegistry()));
		assertThat(polled.instances("billing")).isNull();
		assertThat(polled.failures()).containsKey("billing");
	}

	@Test
	void maskedMetadataIsDropped() throws IOException {
		String event = """
				event:added
				data:{"name":"billing","id":"a","address":"127.0.0.1","port":1,"status":"UP","metadata":\
				{"user.name":"ann","user.password":"******","mq":"amqp://a:******@mq","tags":"v1,token=******"}}

				""";
		heartbeat("{'stale':false,'complete':true}");
		this.line.join().write(event.getBytes(StandardCharsets.UTF_8));
		heartbeat("{'stale':false,'complete':true}");
		assertThat(this.streamed.instances("billing")).extractingByKey("a")
			.extracting(InstanceData::metadata)
			.isEqualTo(Map.of("user.name", "ann", "tags", "v1"));
	}

	/** A change of another service follows, which shows that the heartbeat was read. */
	private void heartbeat(String data) throws IOException {
		String other = "other-" + this.sent++;
		String events = "event:heartbeat\ndata:" + data + "\n\nevent:added\ndata:{'name':'" + other
				+ "','id':'a','address':'127.0.0.1','port':1,'status':'UP'}\n\n";
		this.line.join().write(events.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
		this.line.join().flush();
		await().atMost(BOUND).until(() -> this.streamed.services().contains(other));
	}

}
