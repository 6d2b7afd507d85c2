package io.roster.lockservice;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.client.LeaderElection;
import io.roster.locks.client.Leadership;
import io.roster.locks.client.LeadershipListener;
import io.roster.locks.client.LockClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests the meters of waits that last longer than one call. */
@Tag("slow")
class LongWaitTests {

	private static LocalEnsemble ensemble;

	private static Replica replica;

	private static MeterRegistry meters;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		replica = Replica.start(ensemble.connectString()).awaitReady();
		meters = replica.bean(MeterRegistry.class);
	}

	@AfterAll
	static void stop() {
		replica.close();
		ensemble.close();
	}

	@Test
	void aGrantRecordsTheWaitOfAllCalls() {
		UUID holder = UUID.randomUUID();
		UUID waiter = UUID.randomUUID();
		replica.acquire("granted", holder, "1m", "0s");
		replica.acquire("granted", waiter, "1m", "10ms");
		replica.acquire("granted", waiter, "1m", "1s");
		replica.release("granted", holder);
		Timer waits = meters.get("roster.locks.wait").timer();
		double before = waits.totalTime(TimeUnit.SECONDS);

		assertThat(replica.acquire("granted", waiter, "1m", "30s").status()).isEqualTo(200);

		await().untilAsserted(() -> assertThat(waits.totalTime(TimeUnit.SECONDS) - before).isGreaterThan(0.9));
	}

	@Test
	void theGaugeShowsAWaiterButNoCandidateForLeadership() {
		replica.acquire("dispatch", UUID.randomUUID(), "1m", "0s");
		try (LockClient client = replica.client("standby");
				LeaderElection election = new LeaderElection(client, "dispatch", Duration.ofMinutes(1), new NoJob())) {
			election.start();
			await().until(() -> replica.queue("dispatch").text().contains("standby"));
			assertThat(longestWait()).isZero();
			assertThat(summary("dispatch")).contains("\"onlyStandbys\":true", "waitingMs");

			UUID waiter = UUID.randomUUID();
			replica.acquire("dispatch", waiter, "1m", "10ms");
			await().until(() -> longestWait() > 0.2);
			assertThat(summary("dispatch")).contains("waitingMs").doesNotContain("onlyStandbys");

			replica.release("dispatch", waiter);
			await().until(() -> longestWait() == 0);
		}
	}

	private static String summary(String lock) {
		return replica.get("/api/v1/locks?search=" + lock).text();
	}

	private static double longestWait() {
		return meters.get("roster.locks.waiting.longest").timeGauge().value(TimeUnit.SECONDS);
	}

	private static final class NoJob implements LeadershipListener {

		@Override
		public void granted(Leadership leadership) {
		}

		@Override
		public void revoked(Leadership leadership) {
		}

	}

}
