package io.roster.locks.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.AcquireResult;
import io.roster.locks.Lease;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import io.roster.locks.contract.Results;
import org.apache.zookeeper.data.Stat;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What comes while writes are on their way travels in common transactions, and each has
 * its answer whatever becomes of those. Some creates, of locks of their own, are held
 * back, so that what comes then is collected.
 */
@Tag("slow")
class WriteBatcherTests extends AbstractReplicasTests {

	/** Enough for a batch after which the next one waits. */
	private static final int LOCKS = 20;

	/** Writes that come while fewer are on their way go alone. */
	private static final int FEW = 4;

	private final List<CompletableFuture<AcquireResult>> first = new ArrayList<>();

	private final List<CompletableFuture<AcquireResult>> acquired = new ArrayList<>();

	private final UUID lease = UUID.randomUUID();

	private CompletableFuture<RenewResult> renewed = new CompletableFuture<>();

	private CompletableFuture<ReleaseResult> released = new CompletableFuture<>();

	@BeforeEach
	void knowTheLocks() throws Exception {
		this.first.clear();
		this.acquired.clear();
		List<String> locks = new ArrayList<>(List.of(this.lock));
		for (int i = 0; i < LOCKS; i++) {
			locks.add(lock(i));
			locks.add("first-" + i);
		}
		for (String each : locks) {
			UUID before = UUID.randomUUID();
			this.a.held(each, before);
			this.a.release(each, before);
		}
	}

	@Test
	void queuedWritesAreSentAsOneTransaction() throws Exception {
		UUID given = UUID.randomUUID();
		Lease kept = this.a.held(this.lock, this.lease);
		this.a.held("given", given);
		occupy();
		together(() -> {
			acquireAll();
			this.renewed = this.a.locks.renew(this.lock, this.lease, kept.fencingToken());
			this.released = this.a.locks.release("given", given);
		});
		pass();
		assertHeldByTheirPlaces(this.acquired);
		assertThat(Results.renewed(TestReplica.get(this.renewed)).fencingToken()).isEqualTo(kept.fencingToken());
		assertThat(TestReplica.get(this.released)).isEqualTo(ReleaseResult.RELEASED);
		assertThat(this.a.link.takeRequests()).containsExactly(Link.CREATE, Link.CREATE, Link.CREATE, Link.CREATE,
				Link.MULTI);
	}

	@Test
	void leaseCreatedInABatchIsRenewedAndReleasedWithoutARead() throws Exception {
		occupy();
		together(this::acquireAll);
		pass();
		awaitHeld(this.acquired);
		Lease held = Results.held(TestReplica.get(this.acquired.get(0)));
		this.a.link.takeRequests();
		UUID id = UUID.fromString(held.lease());
		Results.renewed(this.a.renew(lock(0), id, held.fencingToken()));
		this.a.release(lock(0), id);
		assertThat(this.a.link.takeRequests()).containsExactly(Link.WRITE, Link.DELETE);
	}

	@Test
	void placesOfOneLockNeverShareAToken() throws Exception {
		occupy();
		List<UUID> leases = new ArrayList<>();
		List<CompletableFuture<AcquireResult>> queue = new ArrayList<>();
		together(() -> {
			for (int i = 0; i < LOCKS; i++) {
				leases.add(UUID.randomUUID());
				queue.add(this.a.acquire(this.lock, leases.get(i), TestReplica.LONG));
			}
			acquireAll();
		});
		pass();
		long last = 0;
		for (int i = 0; i < LOCKS; i++) {
			Lease held = Results.held(TestReplica.get(queue.get(i)));
			assertThat(token(held)).isGreaterThan(last);
			last = token(held);
			this.a.release(this.lock, leases.get(i));
		}
		assertHeldByTheirPlaces(this.acquired);
		assertThat(this.a.link.takeRequests()).contains(Link.MULTI);
	}

	@Test
	void writesOfARefusedTransactionAreResentIndividually() throws Exception {
		Lease kept = this.a.held(this.lock, this.lease);
		this.b.awaitPlaces(this.lock, 1);
		occupy();
		// The version that it is sent with is an old one when it arrives.
		together(() -> {
			this.renewed = this.a.locks.renew(this.lock, this.lease, kept.fencingToken());
			acquireAll();
		});
		Results.renewed(this.b.renew(this.lock, this.lease, kept.fencingToken()));
		pass();
		assertHeldByTheirPlaces(this.acquired);
		assertThat(Results.renewed(TestReplica.get(this.renewed)).fencingToken()).isEqualTo(kept.fencingToken());
		assertThat(this.a.link.takeRequests())
			.startsWith(Link.CREATE, Link.CREATE, Link.CREATE, Link.CREATE, Link.MULTI)
			.filteredOn((type) -> type == Link.CREATE)
			.hasSize(FEW + LOCKS);
	}

	@Test
	void releaseOfADeletedLeaseDoesNotFailTheRestOfItsBatch() throws Exception {
		this.a.held(this.lock, this.lease);
		this.b.awaitPlaces(this.lock, 1);
		occupy();
		together(() -> {
			this.released = this.a.locks.release(this.lock, this.lease);
			acquireAll();
		});
		assertThat(this.b.release(this.lock, this.lease)).isEqualTo(ReleaseResult.RELEASED);
		pass();
		assertHeldByTheirPlaces(this.acquired);
		assertThat(TestReplica.get(this.released)).isEqualTo(ReleaseResult.GONE);
	}

	@Test
	void aLockThatGoesAwayMeanwhileIsMadeAgain() throws Exception {
		occupy();
		together(this::acquireAll);
		this.raw.delete().forPath("/locks/" + lock(0));
		pass();
		assertHeldByTheirPlaces(this.acquired);
	}

	@Test
	void createInAnUnknownLockDoesNotFailTheRestOfItsBatch() throws Exception {
		occupy();
		List<CompletableFuture<AcquireResult>> unknown = new ArrayList<>();
		together(() -> {
			unknown.add(this.a.acquire("unknown", this.lease, TestReplica.LONG));
			acquireAll();
		});
		pass();
		awaitHeld(unknown);
		assertHeldByTheirPlaces(this.acquired);
		assertThat(this.a.link.takeRequests()).filteredOn((type) -> type == Link.MULTI).hasSize(1);
	}

	@Test
	void writesThatAreLostWithTheConnectionAreMadeOnceAfterTheResync() throws Exception {
		occupy();
		together(this::acquireAll);
		this.a.link.cut();
		awaitHeld(this.first);
		assertHeldByTheirPlaces(this.acquired);
	}

	@Test
	void aTransactionWhoseAnswerIsLostIsFoundAgain() throws Exception {
		occupy();
		together(this::acquireAll);
		// The first ones are to be answered, and the answer to the transaction to be
		// lost.
		this.a.link.hold(Link.MULTI);
		awaitHeld(this.first);
		this.a.awaitRequest(Link.MULTI);
		this.a.link.holdAnswers();
		this.a.link.passRequests();
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.atMost(Duration.ofSeconds(30))
			.until(() -> this.raw.getChildren().forPath("/locks/" + lock(0)).size() == 1);
		long made = stat(lock(0)).getCzxid();
		this.a.link.cut();
		assertHeldByTheirPlaces(this.acquired);
		assertThat(stat(lock(0)).getCzxid()).isEqualTo(made);
	}

	@Test
	void nextBatchIsSentBeforeASlowEnsembleReplies() throws Exception {
		this.a.link.takeRequests();
		this.a.link.holdAnswers();
		acquireFew();
		together(this::acquireAll);
		this.a.awaitRequest(Link.MULTI);
		this.a.link.passAnswers();
		awaitHeld(this.first);
		assertHeldByTheirPlaces(this.acquired);
	}

	@Test
	void singleWriteAfterALargeBatchIsStillSent() throws Exception {
		occupy();
		together(this::acquireAll);
		CompletableFuture<AcquireResult> next = this.acquired.get(0)
			.thenCompose((answered) -> this.a.acquire(this.lock, this.lease, TestReplica.LONG));
		pass();
		Results.held(TestReplica.get(next));
		assertThat(this.a.link.takeRequests()).endsWith(Link.MULTI, Link.CREATE);
	}

	@Test
	void switchedOffEachWriteGoesAlone() throws Exception {
		LockOptions alone = new LockOptions("/locks", 0, Duration.ofSeconds(20), LockLimits.defaults(), true, false);
		try (TestReplica off = TestReplica.start(this.ensemble, alone)) {
			off.link.hold(Link.CREATE);
			List<CompletableFuture<AcquireResult>> acquired = new ArrayList<>();
			for (int i = 0; i < LOCKS; i++) {
				acquired.add(off.acquire(lock(i), UUID.randomUUID(), TestReplica.LONG));
			}
			off.awaitRequest(Link.CREATE);
			off.link.passRequests();
			assertHeldByTheirPlaces(acquired);
			assertThat(off.link.takeRequests()).doesNotContain(Link.MULTI)
				.filteredOn((type) -> type == Link.CREATE)
				.hasSize(LOCKS);
		}
	}

	/** From now on what comes is collected. */
	private void occupy() {
		this.a.link.takeRequests();
		this.a.link.hold(Link.CREATE);
		acquireFew();
		this.a.awaitRequest(Link.CREATE);
	}

	private void acquireFew() {
		for (int i = 0; i < FEW; i++) {
			this.first.add(this.a.acquire("first-" + i, UUID.randomUUID(), TestReplica.LONG));
		}
	}

	private void pass() throws Exception {
		this.a.link.passRequests();
		awaitHeld(this.first);
	}

	/** Makes calls at the same time, so that none is sent before all are there. */
	private void together(Runnable calls) {
		this.a.locks.replica().executor.execute(calls);
	}

	private void acquireAll() {
		for (int i = 0; i < LOCKS; i++) {
			this.acquired.add(this.a.acquire(lock(i), UUID.randomUUID(), TestReplica.LONG));
		}
	}

	private static void awaitHeld(List<CompletableFuture<AcquireResult>> acquired) throws Exception {
		for (CompletableFuture<AcquireResult> each : acquired) {
			Results.held(TestReplica.get(each));
		}
	}

	private void assertHeldByTheirPlaces(List<CompletableFuture<AcquireResult>> acquired) throws Exception {
		for (int i = 0; i < LOCKS; i++) {
			Lease held = Results.held(TestReplica.get(acquired.get(i)));
			assertTokenOf(held, stat(lock(i)).getCzxid());
		}
	}

	/** Of the only place of a lock. */
	private Stat stat(String name) throws Exception {
		List<String> places = this.raw.getChildren().forPath("/locks/" + name);
		assertThat(places).hasSize(1);
		return this.raw.checkExists().forPath("/locks/" + name + "/" + places.get(0));
	}

	private static String lock(int number) {
		return "lock-" + number;
	}

}
