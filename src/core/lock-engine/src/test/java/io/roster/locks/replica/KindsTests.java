package io.roster.locks.replica;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.roster.locks.AcquireResult;
import io.roster.locks.DeclareResult;
import io.roster.locks.Lease;
import io.roster.locks.LeaseState;
import io.roster.locks.LockKind;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.Mode;
import io.roster.locks.contract.Results;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** How a lease joins a lock whose kind changes, whoever lags. */
@Tag("slow")
class KindsTests extends AbstractReplicasTests {

	private final UUID lease = UUID.randomUUID();

	private UUID other = UUID.randomUUID();

	@Test
	void aQueueOfAnotherKindIsNotJoined() throws Exception {
		foreign("_c_" + UUID.randomUUID() + "-lock-", CreateMode.EPHEMERAL_SEQUENTIAL, "10.0.0.1");
		AcquireResult result = TestReplica.get(this.a.shared(this.lock, this.lease, TestReplica.LONG));
		assertThat(result).isEqualTo(new AcquireResult.WrongKind(LockKind.MUTEX));
		assertThat(nodes()).hasSize(1);
	}

	@Test
	void exclusiveLeaseJoinsAReadWriteQueueAsAWriter() throws Exception {
		String reader = foreign("_c_" + UUID.randomUUID() + "-__READ__", CreateMode.EPHEMERAL_SEQUENTIAL, "10.0.0.1");
		this.a.awaitPlaces(this.lock, 1);
		CompletableFuture<AcquireResult> writer = this.a.acquire(this.lock, this.lease, TestReplica.LONG);
		awaitNodesOf(this.lease, 1);
		assertThat(nodesOf(this.lease).get(0)).contains("__WRIT__");
		this.raw.delete().forPath(reader);
		Results.held(TestReplica.get(writer));
	}

	@Test
	void aLockThatBecomesAnotherKindBehindALaggingReplicaIsJoinedAsThatKind() throws Exception {
		this.b.held(this.lock, this.other);
		this.b.release(this.lock, this.other);
		this.other = UUID.randomUUID();
		this.a.held(this.lock, this.other);
		this.a.release(this.lock, this.other);
		this.a.link.holdAnswers();
		this.other = UUID.randomUUID();
		TestReplica.get(this.b.shared(this.lock, this.other, Duration.ZERO));
		CompletableFuture<AcquireResult> late = this.a.acquire(this.lock, this.lease, TestReplica.LONG);
		awaitNodesOf(this.lease, 1);
		assertThat(nodesOf(this.lease).get(0)).contains("-lock-");
		this.a.link.passAnswers();
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(nodesOf(this.lease)).singleElement().asString().contains("__WRIT__"));
		assertThat(late).isNotDone();
		this.b.release(this.lock, this.other);
		Results.held(TestReplica.get(late));
	}

	@Test
	void aReaderWaitsBehindTheWriterOfALaggingReplica() throws Exception {
		lagBehindAnEmptyQueue();
		Results.held(TestReplica.get(this.b.shared(this.lock, this.other, Duration.ZERO)));
		CompletableFuture<AcquireResult> writer = this.a.acquire(this.lock, this.lease, TestReplica.LONG);
		awaitNodesOf(this.lease, 1);
		UUID second = UUID.randomUUID();
		CompletableFuture<AcquireResult> reader = this.b.shared(this.lock, second, TestReplica.LONG);
		assertThat(TestReplica.get(this.b.shared(this.lock, UUID.randomUUID(), Duration.ZERO)))
			.isInstanceOf(AcquireResult.Refused.class);
		assertThat(reader).isNotDone();
		this.a.link.passAnswers();
		Results.held(TestReplica.get(reader));
		this.b.release(this.lock, this.other);
		assertThat(writer).isNotDone();
		this.b.release(this.lock, second);
		Results.held(TestReplica.get(writer));
	}

	@Test
	void aMutexIsJoinedBehindAReaderThatIsNotRefusedYet() throws Exception {
		lagBehindAnEmptyQueue();
		this.b.held(this.lock, this.other);
		UUID refused = UUID.randomUUID();
		CompletableFuture<AcquireResult> reader = this.a.shared(this.lock, refused, TestReplica.LONG);
		awaitNodesOf(refused, 1);
		this.b.waiting(this.lock, this.lease);
		this.a.link.passAnswers();
		assertThat(TestReplica.get(reader)).isEqualTo(new AcquireResult.WrongKind(LockKind.MUTEX));
		this.b.release(this.lock, this.other);
		this.b.held(this.lock, this.lease);
	}

	@Test
	void aDeclaredLockIsJoinedBehindANodeOfItsFormerKind() throws Exception {
		lagBehindAnEmptyQueue();
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.READ_WRITE));
		CompletableFuture<AcquireResult> late = this.a.acquire(this.lock, this.lease, TestReplica.LONG);
		awaitNodesOf(this.lease, 1);
		this.b.waiting(this.lock, this.other);
		this.a.link.passAnswers();
		Results.held(TestReplica.get(this.b.acquire(this.lock, this.other, TestReplica.LONG)));
		this.b.release(this.lock, this.other);
		Results.held(TestReplica.get(late));
	}

	@Test
	void aWaitingWriterKeepsItsPlaceWhenTheLockBecomesAMutex() throws Exception {
		UUID writer = UUID.randomUUID();
		CompletableFuture<AcquireResult> write = waitBehindAMisplacedWriter(writer);
		List<String> before = nodesOf(writer);
		this.b.release(this.lock, this.other);
		// A find lets all rules look at the lease.
		TestReplica.get(this.b.locks.find(this.lock, writer));
		this.b.release(this.lock, this.lease);
		Results.held(TestReplica.get(write));
		this.a.link.passAnswers();
		assertThat(nodesOf(writer)).isEqualTo(before);
	}

	@Test
	void aNodeThatADeclarationWillMoveIsNotCalledTheHolder() throws Exception {
		lagBehindAnEmptyQueue();
		try (TestReplica third = TestReplica.start(this.ensemble)) {
			TestReplica.get(third.locks.declare(this.lock, LockKind.READ_WRITE));
		}
		CompletableFuture<AcquireResult> late = this.a.acquire(this.lock, this.lease, TestReplica.LONG);
		awaitNodesOf(this.lease, 1);
		Lease renewed = Results.renewed(this.b.renew(this.lock, this.lease, null));
		this.a.link.passAnswers();
		assertThat(renewed.state()).isEqualTo(LeaseState.WAITING);
		Results.held(TestReplica.get(late));
	}

	@Test
	void aRepeatedCallOfAReaderLeavesNothingInADeclaredMutex() throws Exception {
		lagBehindAnEmptyQueue();
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.MUTEX));
		CompletableFuture<AcquireResult> first = this.a.shared(this.lock, this.lease, TestReplica.LONG);
		awaitNodesOf(this.lease, 1);
		this.b.awaitPlaces(this.lock, 1);
		AcquireResult repeated = TestReplica.get(this.b.shared(this.lock, this.lease, TestReplica.LONG));
		this.a.link.passAnswers();
		TestReplica.get(first);
		assertThat(repeated).isEqualTo(new AcquireResult.WrongKind(LockKind.MUTEX));
		assertThat(nodes()).isEmpty();
	}

	/** Another replica may have seen the queue go on, and have granted the lease. */
	@Test
	void aRepeatedCallDoesNotMoveItsWriter() throws Exception {
		misplaceAWriterBehindAReader();
		UUID writer = UUID.randomUUID();
		this.b.waiting(this.lock, writer);
		List<String> before = nodesOf(writer);
		this.b.release(this.lock, this.other);
		this.b.waiting(this.lock, writer);
		this.a.link.passAnswers();
		assertThat(nodesOf(writer)).isEqualTo(before);
	}

	@Test
	void aQueueOfTwoKindsIsNotHandedOver() throws Exception {
		CompletableFuture<AcquireResult> write = waitBehindAMisplacedWriter(UUID.randomUUID());
		this.b.link.holdAnswers();
		CompletableFuture<?> releases = CompletableFuture.allOf(this.b.locks.release(this.lock, this.other),
				this.b.locks.release(this.lock, this.lease));
		awaitNodesOf(this.other, 0);
		assertThat(write).isNotDone();
		this.b.link.passAnswers();
		TestReplica.get(releases);
		Results.held(TestReplica.get(write));
		this.a.link.passAnswers();
	}

	@Test
	void waitingReaderKeepsItsPlaceWhenTheLockBecomesAMutex() throws Exception {
		misplaceAWriterBehindAReader();
		UUID reader = UUID.randomUUID();
		Results.waiting(TestReplica.get(this.b.shared(this.lock, reader, Duration.ofMillis(1))));
		this.b.release(this.lock, this.other);
		Results.waiting(TestReplica.get(this.b.shared(this.lock, reader, Duration.ofMillis(1))));
		this.b.release(this.lock, this.lease);
		Results.held(TestReplica.get(this.b.shared(this.lock, reader, Duration.ZERO)));
		this.a.link.passAnswers();
	}

	/** The queue has a reader, a writer that is named as a mutex, and this writer. */
	private CompletableFuture<AcquireResult> waitBehindAMisplacedWriter(UUID writer) throws Exception {
		misplaceAWriterBehindAReader();
		CompletableFuture<AcquireResult> write = this.b.acquire(this.lock, writer, TestReplica.LONG);
		assertThat(TestReplica.get(this.b.acquire(this.lock, UUID.randomUUID(), Duration.ZERO)))
			.isInstanceOf(AcquireResult.Refused.class);
		return write;
	}

	private void misplaceAWriterBehindAReader() throws Exception {
		lagBehindAnEmptyQueue();
		Results.held(TestReplica.get(this.b.shared(this.lock, this.other, Duration.ZERO)));
		CompletableFuture<AcquireResult> unused = this.a.acquire(this.lock, this.lease, TestReplica.LONG);
		awaitNodesOf(this.lease, 1);
	}

	/** Replica a knows the lock as unused, and hears nothing more. */
	private void lagBehindAnEmptyQueue() throws Exception {
		UUID first = UUID.randomUUID();
		this.a.held(this.lock, first);
		this.a.release(this.lock, first);
		this.a.link.holdAnswers();
	}

	@Test
	void aKindDeclaredBehindALaggingReplicaIsSeenBeforeAnythingIsGranted() throws Exception {
		this.a.held(this.lock, this.other);
		this.a.release(this.lock, this.other);
		this.a.link.holdAnswers();
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.READ_WRITE));
		CompletableFuture<AcquireResult> late = this.a.acquire(this.lock, this.lease, TestReplica.LONG);
		awaitNodesOf(this.lease, 1);
		assertThat(nodesOf(this.lease).get(0)).contains("-lock-");
		this.a.link.passAnswers();
		Results.held(TestReplica.get(late));
		assertThat(nodesOf(this.lease)).singleElement().asString().contains("__WRIT__");
	}

	@Test
	void aKindThatIsNoLongerDeclaredRefusesNoMode() throws Exception {
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.MUTEX));
		assertThat(TestReplica.get(this.a.shared(this.lock, this.lease, TestReplica.LONG)))
			.isEqualTo(new AcquireResult.WrongKind(LockKind.MUTEX));
		this.a.link.holdAnswers();
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.READ_WRITE));
		CompletableFuture<AcquireResult> reader = this.a.shared(this.lock, this.lease, TestReplica.LONG);
		this.a.link.passAnswers();
		Results.held(TestReplica.get(reader));
	}

	@Test
	void fewerPermitsDeclaredBehindALaggingReplicaAreSeenBeforeAnythingIsGranted() throws Exception {
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.SEMAPHORE, 3));
		this.a.held(this.lock, this.other);
		this.a.release(this.lock, this.other);
		this.b.awaitPlaces(this.lock, 0);
		this.a.link.holdAnswers();
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.SEMAPHORE, 1));
		UUID holder = UUID.randomUUID();
		this.b.held(this.lock, holder);
		CompletableFuture<AcquireResult> late = this.a.acquire(this.lock, this.lease, TestReplica.LONG);
		awaitNodesOf(this.lease, 1);
		this.a.link.passAnswers();
		this.a.awaitPlaces(this.lock, 2);
		assertThat(TestReplica.get(this.a.locks.view(this.lock)).permits()).isOne();
		assertThat(late).isNotDone();
		this.b.release(this.lock, holder);
		Results.held(TestReplica.get(late));
	}

	@Test
	void aLockThatBecomesASemaphoreBehindALaggingReplicaIsJoinedAsOne() throws Exception {
		TestReplica.get(this.b.shared(this.lock, this.other, Duration.ZERO));
		this.a.awaitPlaces(this.lock, 1);
		this.b.release(this.lock, this.other);
		this.a.awaitPlaces(this.lock, 0);
		this.a.link.holdAnswers();
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.SEMAPHORE, 2));
		CompletableFuture<AcquireResult> late = this.a.shared(this.lock, this.lease, TestReplica.LONG);
		awaitNodesOf(this.lease, 1);
		assertThat(nodesOf(this.lease).get(0)).contains("__READ__");
		this.a.link.passAnswers();
		assertThat(Results.held(TestReplica.get(late)).mode()).isEqualTo(Mode.SHARED);
		assertThat(nodesOf(this.lease)).singleElement().asString().contains("-lock-");
	}

	@Test
	void permitsThatAReplicaHasMissedGrantItsWaiterAfterTheResync() throws Exception {
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.SEMAPHORE, 1));
		this.b.held(this.lock, this.other);
		CompletableFuture<AcquireResult> waiter = this.a.acquire(this.lock, this.lease, TestReplica.LONG);
		this.b.awaitPlaces(this.lock, 2);
		this.a.link.refuse();
		this.a.awaitUnavailable();
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.SEMAPHORE, 2));
		this.a.link.accepting();
		Results.held(TestReplica.get(waiter));
	}

	@Test
	void aDeclarationWhoseAnswerIsLostIsUnavailable() throws Exception {
		this.a.link.hold(Link.SYNC);
		this.a.link.takeRequests();
		CompletableFuture<DeclareResult> declared = this.a.locks.declare(this.lock, LockKind.SEMAPHORE, 2);
		this.a.awaitRequest(Link.SYNC);
		this.a.link.cut();
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> TestReplica.get(declared))
			.withCauseInstanceOf(LocksUnavailableException.class);
	}

	@Test
	void permitsAreRaisedDespiteAConcurrentAcquire() throws Exception {
		TestReplica.get(this.a.locks.declare(this.lock, LockKind.SEMAPHORE, 1));
		this.a.link.takeRequests();
		this.a.link.hold(Link.MULTI);
		CompletableFuture<DeclareResult> raise = this.a.locks.declare(this.lock, LockKind.SEMAPHORE, 2);
		this.a.awaitRequest(Link.MULTI);
		this.b.held(this.lock, this.other);
		this.a.link.passRequests();
		assertThat(TestReplica.get(raise)).isEqualTo(new DeclareResult.Declared(LockKind.SEMAPHORE, 2));
		this.b.held(this.lock, this.lease);
	}

	@Test
	void nodeOfACuratorMutexTakesOnePermitOfASemaphore() throws Exception {
		TestReplica.get(this.b.locks.declare(this.lock, LockKind.SEMAPHORE, 2));
		foreign("_c_" + UUID.randomUUID() + "-lock-", CreateMode.EPHEMERAL_SEQUENTIAL, "10.0.0.1");
		this.a.awaitPlaces(this.lock, 1);
		this.a.held(this.lock, this.lease);
		assertThat(TestReplica.get(this.b.acquire(this.lock, this.other, Duration.ZERO)))
			.isInstanceOf(AcquireResult.Refused.class);
	}

	@Test
	void anEmptyQueueWhoseCounterIsHighStartsOverWithItsKindAndGrowingTokens() throws Exception {
		try (TestReplica low = TestReplica.start(this.ensemble, 3)) {
			TestReplica.get(low.locks.declare(this.lock, LockKind.READ_WRITE));
			UUID waiting = UUID.randomUUID();
			long token = 0;
			for (int i = 0; i < 3; i++) {
				this.other = UUID.randomUUID();
				token = token(low.held(this.lock, this.other));
				low.release(this.lock, this.other);
			}
			low.held(this.lock, this.lease);
			low.waiting(this.lock, waiting);
			long made = this.raw.checkExists().forPath("/locks/" + this.lock).getCzxid();
			low.release(this.lock, this.lease);
			assertThat(this.raw.checkExists().forPath("/locks/" + this.lock).getCzxid()).isEqualTo(made);
			low.release(this.lock, waiting);
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.until(() -> this.raw.checkExists().forPath("/locks/" + this.lock).getCzxid() > made);
			UUID last = UUID.randomUUID();
			Lease held = Results.held(TestReplica.get(this.b.acquire(this.lock, last, TestReplica.LONG)));
			assertThat(token(held)).isGreaterThan(token);
			assertThat(nodesOf(last)).singleElement().asString().endsWith("__WRIT__0000000000");
		}
	}

	@Test
	void aQueueInWhichSomebodyMixedTheKindsIsNotJoined() throws Exception {
		this.a.held(this.lock, this.lease);
		foreign("_c_" + UUID.randomUUID() + "-__READ__", CreateMode.EPHEMERAL_SEQUENTIAL, "10.0.0.1");
		AcquireResult result = TestReplica.get(this.a.acquire(this.lock, this.other, Duration.ZERO));
		assertThat(result).isEqualTo(new AcquireResult.WrongKind(LockKind.READ_WRITE));
		assertThat(nodesOf(this.other)).isEmpty();
		Results.renewed(this.a.renew(this.lock, this.lease, null));
	}

}
