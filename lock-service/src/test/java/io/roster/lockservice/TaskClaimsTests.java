package io.roster.lockservice;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import io.roster.locks.client.LockClient;
import io.roster.locks.client.task.TaskClaims;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@ExtendWith(SharedReplicas.Resolver.class)
@Tag("slow")
class TaskClaimsTests {

	private final String task = "task:" + UUID.randomUUID();

	@Test
	void concurrentClaimsHaveOneWinnerAndLeaveAtMostOneLeasePerPrincipal(SharedReplicas shared) throws Exception {
		ExecutorService threads = Executors.newCachedThreadPool();
		try (LockClient open = shared.replica().client("open");
				LockClient billing = LockClient.builder()
					.url(shared.withCredentials().url())
					.bearerToken(SharedReplicas.BILLING::value)
					.build();
				LockClient shipping = LockClient.builder()
					.url(shared.withCredentials().url())
					.bearerToken(SharedReplicas.SHIPPING::value)
					.build()) {
			for (int second = 1; second <= 20; second++) {
				Instant due = Instant.ofEpochSecond(second);
				List<Boolean> won = new ArrayList<>();
				for (Future<Boolean> claim : threads
					.invokeAll(Stream.of(open, billing, shipping, open, billing, shipping)
						.<Callable<Boolean>>map((client) -> () -> TaskClaims.claim(client, this.task, due))
						.toList())) {
					won.add(claim.get());
				}
				assertThat(won).containsOnlyOnce(true);
			}
			assertThat(TaskClaims.claim(billing, this.task, Instant.ofEpochSecond(3))).isFalse();
			await().untilAsserted(
					() -> assertThat(shared.replica().queue(this.task).json().path("holders").size()).isBetween(1, 3));
		}
		finally {
			threads.shutdownNow();
		}
	}

	@Test
	@Tag("variant")
	void aServiceWithAShorterTtlKeepsClaimsToo(SharedReplicas shared) throws InterruptedException {
		try (Replica replica = Replica.start(shared.connectString(), "roster.locks.max-ttl=10m").awaitReady();
				LockClient client = replica.client("here")) {
			assertThat(TaskClaims.claim(client, this.task, Instant.EPOCH)).isTrue();
			assertThat(TaskClaims.claim(client, this.task, Instant.EPOCH)).isFalse();
		}
	}

}
