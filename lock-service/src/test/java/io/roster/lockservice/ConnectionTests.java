package io.roster.lockservice;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.http.access.TestKey;
import io.roster.http.access.TokenIssuer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The connection for many calls, as a program without the lock client uses it.
 */
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
@ExtendWith(SharedReplicas.Resolver.class)
class ConnectionTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final HttpClient http = HttpClient.newHttpClient();

	private static final TestKey client = SharedReplicas.BILLING;

	private static final TestKey crowd = SharedReplicas.CROWD;

	private static final TestKey viewer = SharedReplicas.VIEWER;

	private static String connectString;

	private static TokenIssuer issuer;

	private static Replica replica;

	private final String lock = "connection-" + UUID.randomUUID();

	private final UUID lease = UUID.randomUUID();

	private final List<Line> opened = new ArrayList<>();

	@BeforeAll
	static void start(SharedReplicas shared) {
		connectString = shared.connectString();
		issuer = shared.issuer();
		replica = shared.withCredentials();
	}

	/** A principal has few connections, and other test classes use the same key. */
	@AfterEach
	void closeConnections() {
		this.opened.forEach((line) -> line.socket.abort());
	}

	@Test
	void callsOfOneMessageAreAnsweredIndependently(CapturedOutput output) throws Exception {
		Line line = open(client.value());
		UUID second = UUID.randomUUID();
		line.send(call(1, "PUT", lease(this.lease), "{}"));
		JsonNode held = line.answer();
		assertThat(held.path("status").intValue()).isEqualTo(200);
		assertThat(held.path("body").path("state").asString()).isEqualTo("HELD");
		line.send(call(2, "PUT", lease(second), "{\"wait\":\"60s\"}"),
				call(3, "POST", lease(this.lease) + "/renew", null));
		assertThat(line.answer().path("id").intValue()).isEqualTo(3);
		line.send(call(4, "DELETE", lease(this.lease), null));
		assertThat(List.of(line.answer().path("id").intValue(), line.answer().path("id").intValue()))
			.containsExactlyInAnyOrder(2, 4);
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(output)
				.contains("DELETE " + lease(this.lease) + " by billing (client) from 127.0.0.1: 200 done"));
		assertThat(replica.bean(MeterRegistry.class)
			.get("http.server.requests")
			.tag("uri", "/api/v1/locks/{lock}/leases/{lease}/renew")
			.timer()
			.count()).isPositive();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			PUT    | /api/v1/locks/a/leases/none     | {}                | 400 | invalid-request
			PUT    | LEASE                           | {"ttl":"1"}       | 400 | invalid-request
			PUT    | LEASE                           | {"tll":"1s"}      | 400 | invalid-request
			PUT    | LEASE                           | ["ttl"]           | 400 | invalid-request
			POST   | /api/v1/multi-locks             |                   | 400 | invalid-request
			POST   | /api/v1/multi-locks             | {"locks":[".."]}  | 400 | invalid-request
			POST   | LEASE/renew                     |                   | 410 | lease-gone
			DELETE | LEASE?force=true                |                   | 404 | not-found
			DELETE | /api/v1/locks/a;b/leases/none   |                   | 404 | not-found
			GET    | LEASE                           |                   | 404 | not-found
			PUT    | /api/v1/locks/a                 | {}                | 404 | not-found
			""")
	void aRefusalIsTheSameProblemAsOverHttp(String method, String path, @Nullable String body, int status, String type)
			throws Exception {
		Line line = open(client.value());
		line.send(call(7, method, path.replace("LEASE", lease(this.lease)), body));
		JsonNode answer = line.answer();
		assertThat(answer.path("id").intValue()).isEqualTo(7);
		assertThat(answer.path("status").intValue()).as(answer.toString()).isEqualTo(status);
		assertThat(answer.path("body").path("type").asString()).isEqualTo("urn:roster:problem:" + type);
	}

	@Test
	void aLongMessageIsTakenAndATooLongOneEndsTheConnection() throws Exception {
		Line line = open(client.value());
		String metadata = "{\"metadata\":{\"text\":\"%s\"}}".formatted("x".repeat(2_000));
		String[] calls = new String[20];
		for (int i = 0; i < calls.length; i++) {
			calls[i] = call(i, "PUT", "/api/v1/locks/%s-%d/leases/%s".formatted(this.lock, i, UUID.randomUUID()),
					metadata);
		}
		assertThat(String.join(",", calls).length()).isGreaterThan(40_000);
		line.send(calls);
		for (int i = 0; i < calls.length; i++) {
			assertThat(line.answer().path("status").intValue()).isEqualTo(200);
		}
		line.socket.sendText(" ".repeat(70_000), true).join();
		assertThat(line.closed).succeedsWithin(BOUND).isEqualTo(1009);
	}

	@ParameterizedTest
	@ValueSource(strings = { "hello", "null", "[null]", "{\"id\":1}", "[{\"id\":1,\"method\":\"PUT\"}]",
			"[{\"id\":1,\"method\":\"TAKE\",\"path\":\"/a\"}]", "[{\"id\":1,\"method\":\"PUT\",\"path\":\"/a\\nb\"}]",
			"[{\"id\":1,\"method\":\"PUT\",\"path\":\"/\u00e4\"}]" })
	void aMessageThatIsNoListOfCallsEndsTheConnection(String message) {
		Line line = open(client.value());
		line.socket.sendText(message, true).join();
		assertThat(line.closed).succeedsWithin(BOUND).isEqualTo(1003);
	}

	@Test
	@Tag("slow")
	void aClientThatLeavesLeavesTheQueue() throws Exception {
		Line holder = open(client.value());
		holder.send(call(1, "PUT", lease(this.lease), "{\"ttl\":\"10m\"}"));
		holder.answer();
		Line line = open(client.value());
		line.send(call(1, "PUT", lease(UUID.randomUUID()), "{\"ttl\":\"5s\",\"wait\":\"5m\"}"));
		awaitWaiters(1);
		line.socket.abort();
		awaitWaiters(0);
		holder.send(call(2, "DELETE", lease(this.lease), null));
		assertThat(holder.answer().path("body").path("state").asString()).isEqualTo("RELEASED");
	}

	@Test
	void aReleaseIsCarriedOutWhenItsClientLeavesAtOnce() throws Exception {
		Line line = open(client.value());
		line.send(call(1, "PUT", lease(this.lease), "{\"ttl\":\"10m\"}"));
		assertThat(line.answer().path("status").intValue()).isEqualTo(200);
		line.send(call(2, "DELETE", lease(this.lease), null));
		line.socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
		Line next = open(client.value());
		next.send(call(1, "PUT", lease(UUID.randomUUID()), "{\"wait\":\"10s\"}"));
		assertThat(next.answer().path("status").intValue()).isEqualTo(200);
	}

	@Test
	void refusalIsSentWhenTheHoldersOwnerHasAnUnpairedSurrogate() throws Exception {
		Line line = open(client.value());
		line.send(call(1, "PUT", lease(this.lease), "{\"owner\":\"\\ud83d\"}"));
		assertThat(line.answer().path("status").intValue()).isEqualTo(200);
		line.send(call(2, "PUT", lease(UUID.randomUUID()), "{\"wait\":\"0s\"}"));
		assertThat(line.answer().path("status").intValue()).isEqualTo(409);
	}

	@Test
	@Tag("slow")
	void refusalsThatNameManyLongOwnersComeInSeveralMessages() throws Exception {
		Line line = open(client.value());
		String body = "{\"mode\":\"SHARED\",\"owner\":\"%s\"}".formatted("\\u0001".repeat(2_048));
		int holders = 20;
		for (int i = 0; i < holders; i++) {
			line.send(call(i, "PUT", lease(UUID.randomUUID()), body));
			assertThat(line.answer().path("status").intValue()).isEqualTo(200);
		}
		String[] calls = new String[100];
		for (int i = 0; i < calls.length; i++) {
			calls[i] = call(i, "PUT", lease(UUID.randomUUID()), "{\"wait\":\"0s\"}");
		}
		line.send(calls);
		for (int i = 0; i < calls.length; i++) {
			JsonNode answer = line.answer();
			assertThat(answer.path("status").intValue()).isEqualTo(409);
			assertThat(answer.path("body").path("holderCount").intValue()).isEqualTo(holders);
			assertThat(answer.path("body").path("holders").path(0).path("owner").asString()).hasSize(2_048);
		}
		assertThat(line.longest).isLessThan(200_000);
	}

	@Test
	void connectionsOfAPrincipalAreLimitedToAThirdOfItsWaitLimit() {
		List<Line> lines = Stream.generate(() -> open(crowd.value())).limit(SharedReplicas.MAX_WAITS / 3 + 1).toList();
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(lines).filteredOn((line) -> line.closed.isDone())
				.extracting((line) -> line.closed.join())
				.containsExactly(1013));
	}

	private void awaitWaiters(int count) {
		await().atMost(BOUND)
			.until(() -> replica
				.send(replica.request("/api/v1/locks/" + this.lock).header("Authorization", "Bearer " + viewer.value()))
				.json()
				.path("waiters")
				.size() == count);
	}

	@Test
	@Tag("slow")
	void credentialsAreCheckedAndExpire() throws Exception {
		assertThat(refused(open(http.newWebSocketBuilder()))).isEqualTo(401);
		assertThat(refused(open(authorized(viewer.value())))).isEqualTo(403);
		assertThat(refused(open(authorized(client.value()).header("Origin", replica.url().toString())))).isEqualTo(403);
		// A token is taken for a minute after its end.
		Line line = open(issuer.sign(TokenIssuer.claims("late", Duration.ofSeconds(-52), List.of("client"))));
		line.send(call(1, "PUT", lease(this.lease), "{}"));
		assertThat(line.answer().path("status").intValue()).isEqualTo(200);
		await().pollDelay(Duration.ofSeconds(9)).atMost(BOUND).until(() -> {
			var unused = line.socket.sendText("[]", true);
			return line.closed.isDone();
		});
		assertThat(line.closed.join()).isEqualTo(1008);
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void aReplicaThatStopsClosesItsConnections() throws Exception {
		Replica stopping = Replica.start(connectString).awaitReady();
		Line line = new Line(stopping, http.newWebSocketBuilder());
		// The handshake is answered before the replica is given the connection.
		line.send(call(1, "POST", lease(this.lease) + "/renew", null));
		assertThat(line.answer().path("status").intValue()).isEqualTo(410);
		// Whoever comes back at once comes too late.
		CompletableFuture<Line> again = line.closed
			.thenApplyAsync((code) -> new Line(stopping, http.newWebSocketBuilder()));
		stopping.close();
		assertThat(line.closed).succeedsWithin(BOUND).isEqualTo(1001);
		assertThat(again).failsWithin(BOUND);
	}

	private static URI address(Replica of) {
		return URI.create(of.url().toString().replace("http:", "ws:") + "/api/v1/connection");
	}

	private static WebSocket.Builder authorized(String key) {
		return http.newWebSocketBuilder().header("Authorization", "Bearer " + key);
	}

	private static CompletableFuture<WebSocket> open(WebSocket.Builder builder) {
		return builder.buildAsync(address(replica), new WebSocket.Listener() {
		});
	}

	private static int refused(CompletableFuture<WebSocket> handshake) {
		assertThat(handshake).failsWithin(BOUND)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(WebSocketHandshakeException.class);
		return handshake.handle((socket, failure) -> (failure.getCause() instanceof WebSocketHandshakeException refusal)
				? refusal.getResponse().statusCode() : 0)
			.join();
	}

	private Line open(String key) {
		Line line = new Line(replica, authorized(key));
		this.opened.add(line);
		return line;
	}

	private String lease(UUID id) {
		return Replica.lease(this.lock, id);
	}

	private static String call(int id, String method, String path, @Nullable String body) {
		return "{\"id\":%d,\"method\":\"%s\",\"path\":\"%s\"%s}".formatted(id, method, path,
				(body != null) ? ",\"body\":" + body : "");
	}

	/** The client's end of a connection. */
	private static final class Line implements WebSocket.Listener {

		private final BlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>();

		private final CompletableFuture<Integer> closed = new CompletableFuture<>();

		private final StringBuilder message = new StringBuilder();

		/** Of the messages that came, in characters. */
		private volatile int longest;

		private final WebSocket socket;

		Line(Replica to, WebSocket.Builder handshake) {
			this.socket = handshake.buildAsync(address(to), this).join();
		}

		void send(String... calls) {
			this.socket.sendText("[" + String.join(",", calls) + "]", true).join();
		}

		JsonNode answer() throws InterruptedException {
			JsonNode answer = this.answers.poll(BOUND.toSeconds(), TimeUnit.SECONDS);
			assertThat(answer).as("an answer").isNotNull();
			return answer;
		}

		@Override
		public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
			from.request(1);
			this.message.append(part);
			if (last) {
				this.longest = Math.max(this.longest, this.message.length());
				JsonMapper.shared().readTree(this.message.toString()).forEach(this.answers::add);
				this.message.setLength(0);
			}
			return null;
		}

		@Override
		public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
			this.closed.complete(code);
			return null;
		}

		@Override
		public void onError(WebSocket from, Throwable failure) {
			this.closed.completeExceptionally(failure);
		}

	}

}
