package io.roster.lockservice;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockRefusedException;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** What the client does when a queue cannot guarantee mutual exclusion. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnsafeQueueTests {

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final Coordination other = Coordination.connect(this.ensemble.connectString(), Duration.ofSeconds(30));

	private final Replica replica = Replica.start(this.ensemble.connectString()).awaitReady();

	private final LockClient client = this.replica.client("billing");

	@AfterAll
	void stop() {
		this.client.close();
		this.replica.close();
		this.other.close();
		this.ensemble.close();
	}

	@Test
	void theClientNamesTheCuratorSemaphoreThatUsesTheLock() throws Exception {
		new InterProcessSemaphoreMutex(this.other.client(), "/locks/gate").acquire();
		assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> this.client.acquire("gate"))
			.withMessageContainingAll("InterProcessSemaphoreMutex", "/locks/gate/leases")
			.satisfies((refusal) -> assertThat(refusal.status()).isEqualTo(409));
	}

	@Test
	void aWaitingClientGetsAnExhaustedLockAfterItsQueueHasDrained() throws Exception {
		String holder = this.other.client().create().creatingParentsIfNeeded().forPath("/locks/busy/lock-2147483000");
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> this.replica.queue("busy").toString().contains("lock-2147483000"));
		assertThat(this.replica.acquire("busy", UUID.randomUUID(), "30s", "0s").status()).isEqualTo(429);
		var waiting = this.client.tryAcquireAsync("busy", AcquireOptions.defaults().withMaxWait(Duration.ofMinutes(1)));
		assertThatExceptionOfType(LockRefusedException.class)
			.isThrownBy(() -> this.client.tryAcquire("busy", Duration.ZERO))
			.withMessageContaining("busy has used up ZooKeeper's sequence numbers");
		assertThat(waiting).isNotDone();
		this.other.client().delete().forPath(holder);
		assertThat(waiting.get(1, TimeUnit.MINUTES)).isPresent();
	}

}
