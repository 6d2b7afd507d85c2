package io.roster.locks.client;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.roster.locks.client.ScriptedReplica.holds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests with a token supplier that hangs on all threads but that of the test. */
@Tag("slow")
class HangingSupplierTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final Duration TTL = Duration.ofMillis(300);

	private final Thread caller = Thread.currentThread();

	private final CompletableFuture<String> token = new CompletableFuture<>();

	private final Set<Thread> hanging = ConcurrentHashMap.newKeySet();

	private final MovedTime time = new MovedTime();

	private final ScriptedReplica replica = new ScriptedReplica(holds("7"));

	// The timers are real, but no deadline passes until the test moves the time.
	private final LockClient client = LockClient.builder()
		.url(this.replica.url())
		.ticker(this.time::now)
		.answerTimeout(BOUND)
		.defaults(AcquireOptions.defaults().withTtl(TTL))
		.bearerToken(this::supply)
		.build();

	@AfterEach
	void stop() {
		this.token.complete("late");
		this.client.close();
		this.replica.close();
	}

	@Test
	void allLossesAreReportedEvenIfTheListenersCloseTheirLocks() throws InterruptedException {
		List<LostLock> lost = new CopyOnWriteArrayList<>();
		for (int i = 0; i < 10; i++) {
			HeldLock held = this.client.acquire("lock-" + i);
			held.onLost((loss) -> {
				var unused = held.closeAsync();
				lost.add(loss);
			});
		}
		await().atMost(BOUND).until(() -> !this.hanging.isEmpty());
		this.time.jump(TTL);
		await().atMost(BOUND).untilAsserted(() -> assertThat(lost).hasSize(10));
		assertThat(this.hanging).hasSizeLessThanOrEqualTo(ClientThreads.SENDERS);
	}

	@Test
	void aHangingReleaseDoesNotBlockTheCheckOfTheDeadline() throws InterruptedException {
		HeldLock held = this.client.acquire("a");
		Thread closing = new Thread(held::close);
		closing.start();
		await().atMost(BOUND).until(() -> this.hanging.contains(closing));
		assertThat(CompletableFuture.supplyAsync(held::isHeld)).succeedsWithin(BOUND).isEqualTo(false);
	}

	@Test
	void theCallingThreadSuppliesTheTokenOfItsOwnCalls() throws InterruptedException {
		this.token.complete("background");
		try (HeldLock held = this.client.acquire("a", this.client.defaults().withTtl(Duration.ofHours(1)))) {
			held.renew();
			held.extend(Duration.ofHours(2));
		}
		assertThat(this.replica.credentials()).hasSize(4).containsOnly("Bearer caller");
	}

	private String supply() {
		if (Thread.currentThread() == this.caller) {
			return "caller";
		}
		this.hanging.add(Thread.currentThread());
		return this.token.join();
	}

}
