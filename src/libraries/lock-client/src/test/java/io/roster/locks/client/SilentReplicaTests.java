package io.roster.locks.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Calls to a replica that does not answer. No call times out within these tests.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class SilentReplicaTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final Duration LASTING = Duration.ofMinutes(10);

	private static final ScriptedReplica.Step RELEASED = ScriptedReplica.answers(200, "{\"state\":\"RELEASED\"}");

	private final CompletableFuture<Void> resumed = new CompletableFuture<>();

	/** The kernel accepts its connections, and nothing reads them. */
	private ServerSocket frozen;

	@BeforeEach
	void freeze() throws IOException {
		this.frozen = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
	}

	@AfterEach
	void resume() throws IOException {
		this.resumed.complete(null);
		this.frozen.close();
	}

	@Test
	void acquireOfANewClientSkipsAllFrozenReplicas() {
		try (ScriptedReplica working = new ScriptedReplica(ScriptedReplica.holds("7"), RELEASED);
				LockClient client = client(frozenUrl(), frozenUrl(), working.url())) {
			assertGranted(client.tryAcquireAsync("a", client.defaults()));
			assertThat(client.isReachable()).isTrue();
		}
	}

	@Test
	void releaseMovesToAnotherReplica() throws InterruptedException {
		try (ScriptedReplica freezing = new ScriptedReplica(ScriptedReplica.holds("7"), afterResume(RELEASED));
				ScriptedReplica working = new ScriptedReplica(RELEASED);
				LockClient client = client(freezing.url(), working.url())) {
			working.onProbe(ScriptedReplica.answers(503, "{}"));
			HeldLock held = client.acquire("a");
			freezing.onProbe(afterResume(RELEASED));
			working.onProbe(ScriptedReplica.answers(200, "{}"));
			held.close();
			await().atMost(BOUND)
				.until(() -> working.calls().contains("DELETE /api/v1/locks/a/leases/" + held.lease()));
		}
	}

	@Test
	void callStaysAtASlowReplicaIfNoOtherWorks() {
		try (ScriptedReplica slow = new ScriptedReplica(afterResume(ScriptedReplica.holds("7")), RELEASED);
				ScriptedReplica broken = new ScriptedReplica(RELEASED);
				LockClient client = client(slow.url(), frozenUrl(), broken.url())) {
			slow.onProbe(afterResume(RELEASED));
			broken.onProbe(ScriptedReplica.answers(404, "{}"));
			CompletableFuture<Optional<HeldLock>> acquired = client.tryAcquireAsync("a", client.defaults());
			await().atMost(BOUND).until(() -> broken.probes() >= 2);
			assertThat(slow.calls()).hasSize(1);
			this.resumed.complete(null);
			assertGranted(acquired);
			assertThat(broken.calls()).isEmpty();
		}
	}

	@Test
	void waiterStaysAtAReplicaThatAnswersProbes() {
		try (ScriptedReplica busy = new ScriptedReplica(afterResume(ScriptedReplica.holds("7")), RELEASED);
				ScriptedReplica other = new ScriptedReplica(RELEASED);
				LockClient client = client(busy.url(), other.url())) {
			other.onProbe(afterResume(ScriptedReplica.answers(404, "{}")));
			CompletableFuture<Optional<HeldLock>> acquired = client.tryAcquireAsync("a", client.defaults());
			await().atMost(BOUND).until(() -> busy.probes() >= 1);
			other.onProbe(ScriptedReplica.answers(200, "{}"));
			await().atMost(BOUND).until(() -> busy.probes() >= 3);
			this.resumed.complete(null);
			assertGranted(acquired);
			assertThat(other.calls()).isEmpty();
		}
	}

	private ScriptedReplica.Step afterResume(ScriptedReplica.Step step) {
		return (exchange) -> {
			this.resumed.join();
			step.answer(exchange);
		};
	}

	private URI frozenUrl() {
		return URI.create("http://127.0.0.1:" + this.frozen.getLocalPort());
	}

	private static LockClient client(URI... urls) {
		return LockClient.builder()
			.urls(List.of(urls))
			.answerTimeout(LASTING)
			.defaults(AcquireOptions.defaults().withTtl(LASTING).withMaxWait(LASTING))
			.build();
	}

	private static void assertGranted(CompletableFuture<Optional<HeldLock>> acquired) {
		assertThat(acquired).succeedsWithin(BOUND)
			.satisfies((held) -> assertThat(held.orElseThrow().fencingToken()).isEqualTo(7));
	}

}
