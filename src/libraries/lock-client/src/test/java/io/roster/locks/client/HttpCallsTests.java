package io.roster.locks.client;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import com.sun.net.httpserver.HttpExchange;
import io.roster.ensemble.TcpProxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The calls of a client that gets no WebSocket. */
class HttpCallsTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final ScriptedReplica.Step RELEASED = ScriptedReplica.answers(200, "{\"state\":\"RELEASED\"}");

	@Test
	void refusedWebSocketHandshakeIsNotRepeated() throws InterruptedException {
		try (ScriptedReplica replica = new ScriptedReplica(ScriptedReplica.holds("7"), RELEASED);
				LockClient client = LockClient.builder().url(replica.url()).build()) {
			client.acquire("a").close();
			assertThat(replica.calls()).hasSize(2);
			await().atMost(BOUND).until(() -> replica.handshakes() == 1);
		}
	}

	@Test
	void anAnswerThatIsCutOffIsAskedForAgain() throws InterruptedException {
		ScriptedReplica.Step cut = (exchange) -> {
			exchange.sendResponseHeaders(200, 60);
			exchange.close();
		};
		try (ScriptedReplica replica = new ScriptedReplica(cut, ScriptedReplica.holds("7"), RELEASED);
				LockClient client = LockClient.builder().url(replica.url()).build();
				HeldLock held = client.acquire("a")) {
			assertThat(held.fencingToken()).isEqualTo(7);
		}
	}

	@Test
	void cancellationDoesNotWaitForAStalledResponse() throws Exception {
		CountDownLatch begun = new CountDownLatch(1);
		CountDownLatch free = new CountDownLatch(1);
		ScriptedReplica.Step stalls = (exchange) -> {
			exchange.sendResponseHeaders(200, 60);
			exchange.getResponseBody().write('{');
			exchange.getResponseBody().flush();
			begun.countDown();
			awaitQuietly(free);
			exchange.close();
		};
		try (ScriptedReplica replica = new ScriptedReplica(stalls, RELEASED);
				LockClient client = LockClient.builder()
					.url(replica.url())
					.answerTimeout(BOUND.multipliedBy(2))
					.build()) {
			CompletableFuture<?> waiting = client.tryAcquireAsync("a", client.defaults());
			assertThat(begun.await(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
			CompletableFuture<?> given = CompletableFuture.runAsync(() -> waiting.cancel(true));
			given.get(BOUND.toSeconds(), TimeUnit.SECONDS);
			free.countDown();
		}
	}

	/** The patience does not suffice to try each pooled connection. */
	@Test
	@Tag("slow")
	void oneTimeoutDiscardsAllPooledConnections() throws InterruptedException {
		int pooled = 30;
		CountDownLatch arrived = new CountDownLatch(pooled);
		ScriptedReplica.Step grantsTogether = (exchange) -> {
			arrived.countDown();
			awaitQuietly(arrived);
			ScriptedReplica.holds("7").answer(exchange);
		};
		AcquireOptions lasting = AcquireOptions.defaults().withTtl(Duration.ofMinutes(10));
		try (ScriptedReplica replica = new ScriptedReplica(grantsTogether);
				TcpProxy firewall = new TcpProxy(replica.url().getAuthority());
				LockClient client = LockClient.builder()
					.url(URI.create("http://" + firewall.connectString()))
					.answerTimeout(Duration.ofSeconds(1))
					.patience(Duration.ofSeconds(20))
					.build()) {
			List<CompletableFuture<Optional<HeldLock>>> grants = IntStream.range(0, pooled)
				.mapToObj((i) -> client.tryAcquireAsync("a" + i, lasting))
				.toList();
			assertThat(grants).allSatisfy((grant) -> assertThat(grant).succeedsWithin(BOUND));
			assertThat(firewall.stall()).isGreaterThanOrEqualTo(pooled);
			try (HeldLock held = client.acquire("b", lasting.withMaxWait(Duration.ZERO))) {
				assertThat(held.fencingToken()).isEqualTo(7);
			}
		}
	}

	private static void awaitQuietly(CountDownLatch latch) {
		try {
			assertThat(latch.await(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Test
	void aCallEndsWithItsCaller() throws Exception {
		CountDownLatch begun = new CountDownLatch(1);
		CountDownLatch ended = new CountDownLatch(1);
		ScriptedReplica.Step endless = (exchange) -> {
			exchange.sendResponseHeaders(200, 0);
			begun.countDown();
			await().atMost(BOUND).until(() -> isClosed(exchange));
			ended.countDown();
		};
		try (ScriptedReplica replica = new ScriptedReplica(endless, RELEASED);
				LockClient client = LockClient.builder()
					.url(replica.url())
					.answerTimeout(BOUND.multipliedBy(2))
					.build()) {
			CompletableFuture<?> waiting = client.tryAcquireAsync("a", client.defaults());
			assertThat(begun.await(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
			waiting.cancel(true);
			assertThat(ended.await(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
		}
	}

	private static boolean isClosed(HttpExchange exchange) {
		try {
			exchange.getResponseBody().write(' ');
			exchange.getResponseBody().flush();
			return false;
		}
		catch (IOException ex) {
			return true;
		}
	}

}
