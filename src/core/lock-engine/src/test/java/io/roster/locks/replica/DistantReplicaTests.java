package io.roster.locks.replica;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import io.roster.ensemble.UnreportedDisconnect;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Lease;
import io.roster.locks.contract.Results;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A replica is far from ZooKeeper, while another grants locks without a pause. */
@Tag("slow")
class DistantReplicaTests {

	private final List<Lease> keptLeases = new CopyOnWriteArrayList<>();

	@Test
	@Tag("variant")
	void startsAndReconnectsUnderLoad() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				TcpProxy link = new TcpProxy(ensemble.connectString());
				TestReplica near = TestReplica.start(ensemble)) {
			link.delay(Duration.ofMillis(50));
			keepNewLock(near);
			FutureTask<Boolean> distantWork = new FutureTask<>(() -> {
				try (TestReplica distant = TestReplica.start(link.connectString())) {
					assertGrantsOnlyFreeLocks(distant);
					link.cut();
					distant.awaitUnavailable();
					link.mend();
					distant.awaitAvailable();
					assertGrantsOnlyFreeLocks(distant);
					return true;
				}
			});
			new Thread(distantWork, "distant-replica").start();
			Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(20)).until(() -> {
				UUID lease = UUID.randomUUID();
				near.held("busy", lease);
				keepNewLock(near);
				near.release("busy", lease);
				return distantWork.isDone();
			});
			distantWork.get();
		}
	}

	@Test
	void grantsALockThatWasReleasedDuringADisconnectThatTheClientDoesNotReport() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				TcpProxy link = new TcpProxy(ensemble.connectString());
				TestReplica near = TestReplica.start(ensemble);
				TestReplica distant = TestReplica.start(link.connectString())) {
			UUID holder = UUID.randomUUID();
			UUID waiter = UUID.randomUUID();
			near.held("invoice", holder);
			distant.waiting("invoice", waiter);
			new UnreportedDisconnect(distant.coordination.client().getZookeeperClient().getZooKeeper(), link).cut();
			near.release("invoice", holder);
			link.mend();
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.until(() -> TestReplica.get(distant.acquire("invoice", waiter, Duration.ofSeconds(20))),
						AcquireResult.Held.class::isInstance);
		}
	}

	private void keepNewLock(TestReplica replica) throws Exception {
		AcquireRequest request = AcquireRequest.exclusive("kept-" + this.keptLeases.size(), UUID.randomUUID(), "bob",
				TestReplica.LONG, Duration.ZERO);
		this.keptLeases.add(Results.held(TestReplica.get(replica.locks.acquire(request))));
	}

	private void assertGrantsOnlyFreeLocks(TestReplica replica) throws Exception {
		List<Lease> kept = List.copyOf(this.keptLeases);
		List<CompletableFuture<AcquireResult>> attempts = kept.stream()
			.map((lease) -> replica.acquire(lease.lock(), UUID.randomUUID(), Duration.ZERO))
			.toList();
		for (CompletableFuture<AcquireResult> attempt : attempts) {
			assertThat(TestReplica.get(attempt)).isInstanceOf(AcquireResult.Refused.class);
		}
		Lease free = replica.held("free-" + UUID.randomUUID(), UUID.randomUUID());
		assertThat(kept).allMatch((lease) -> AbstractReplicasTests.token(lease) < AbstractReplicasTests.token(free));
	}

}
