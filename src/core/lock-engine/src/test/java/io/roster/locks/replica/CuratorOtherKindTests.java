package io.roster.locks.replica;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.locks.AcquireResult;
import io.roster.locks.FindResult;
import io.roster.locks.LeaseState;
import io.roster.locks.LockKind;
import io.roster.locks.contract.Results;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Curator's recipes ignore the nodes of the other kind, so they hold an undeclared lock
 * from the end of its queue. No lease is granted meanwhile.
 */
@Tag("slow")
class CuratorOtherKindTests extends AbstractReplicasTests {

	private final UUID holder = UUID.randomUUID();

	private final UUID waiter = UUID.randomUUID();

	@Test
	void aWaiterIsRefusedWhileCuratorsWriterHoldsBehindIt() throws Exception {
		this.a.held(this.lock, this.holder);
		CompletableFuture<AcquireResult> result = this.b.acquire(this.lock, this.waiter, TestReplica.LONG);
		this.a.awaitPlaces(this.lock, 2);
		InterProcessLock curator = take(readWriteLock().writeLock());
		this.a.release(this.lock, this.holder);
		assertThat(TestReplica.get(result)).isEqualTo(new AcquireResult.WrongKind(LockKind.READ_WRITE));
		curator.release();
		Results.held(TestReplica.get(this.b.acquire(this.lock, UUID.randomUUID(), TestReplica.LONG)));
	}

	@Test
	void aWriterIsRefusedWhileCuratorsMutexHoldsBehindIt() throws Exception {
		Results.held(TestReplica.get(this.a.shared(this.lock, this.holder, Duration.ZERO)));
		CompletableFuture<AcquireResult> result = this.a.acquire(this.lock, this.waiter, TestReplica.LONG);
		this.b.awaitPlaces(this.lock, 2);
		InterProcessLock curator = take(new InterProcessMutex(this.raw, "/locks/" + this.lock));
		this.a.awaitPlaces(this.lock, 3);
		this.a.release(this.lock, this.holder);
		assertThat(TestReplica.get(result)).isEqualTo(new AcquireResult.WrongKind(LockKind.MUTEX));
		curator.release();
	}

	@Test
	void aWaiterThatPollsGetsNoTokenUntilCuratorsReaderHasLeft() throws Exception {
		this.a.held(this.lock, this.holder);
		this.b.waiting(this.lock, this.waiter);
		InterProcessLock curator = take(readWriteLock().readLock());
		this.a.release(this.lock, this.holder);
		assertThat(findWaiter()).isEqualTo(LeaseState.WAITING);
		assertThat(Results.renewed(this.b.renew(this.lock, this.waiter, null)).state()).isEqualTo(LeaseState.WAITING);
		curator.release();
		assertThat(findWaiter()).isEqualTo(LeaseState.HELD);
	}

	@Test
	void aWaiterKeepsItsPlaceIfCuratorLeavesBeforeItsTurn() throws Exception {
		this.a.held(this.lock, this.holder);
		this.b.waiting(this.lock, this.waiter);
		InterProcessLock curator = take(readWriteLock().writeLock());
		this.b.waiting(this.lock, this.waiter);
		curator.release();
		this.a.release(this.lock, this.holder);
		Results.held(TestReplica.get(this.b.acquire(this.lock, this.waiter, TestReplica.LONG)));
	}

	private LeaseState findWaiter() throws Exception {
		return ((FindResult.Found) TestReplica.get(this.b.locks.find(this.lock, this.waiter))).lease().state();
	}

	private InterProcessReadWriteLock readWriteLock() {
		return new InterProcessReadWriteLock(this.raw, "/locks/" + this.lock);
	}

	private static InterProcessLock take(InterProcessLock curator) throws Exception {
		assertThat(curator.acquire(30, TimeUnit.SECONDS)).isTrue();
		return curator;
	}

}
