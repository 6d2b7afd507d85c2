package io.roster.locks.replica;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.LockKind;
import io.roster.locks.lease.PendingRequest;
import io.roster.locks.queue.LockConfig;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A queue changes after each request of a replica's full read. A client whose nodes are
 * hidden holds the lock, so the replica must not grant it.
 */
class CatchingUpTests {

	private static final String LOCK = "lock";

	private static final String QUEUE = "/locks/" + LOCK;

	private final MemoryEnsemble ensemble = new MemoryEnsemble();

	private final Znodes stranger = new MemoryConnection(this.ensemble, false).znodes();

	private final MemoryConnection slowLink = new MemoryConnection(this.ensemble, true);

	private final UUID waiter = UUID.randomUUID();

	private Replica near;

	private Replica far;

	@BeforeEach
	void start() {
		this.ensemble.hide("hidden-");
		MemoryReplica.storeHighestFloor(this.stranger);
		this.stranger.ensure(QUEUE, new LockConfig(LockKind.READ_WRITE, 1).bytes(), ZnodeGrant.SHARED).join();
		// This queue keeps the read going after it has found the other one empty.
		this.stranger.ensure("/locks/other/lock-0000000000", ZnodeGrant.SHARED).join();
		this.near = open(new MemoryConnection(this.ensemble, false));
		this.far = open(this.slowLink);
	}

	@AfterEach
	void stop() {
		this.near.close();
		this.far.close();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4 })
	void aWaiterWaitsBehindAHolderThatCameWithIt(int requests) {
		reconnect(requests);
		String holder = createHidden("hidden-__WRIT__", CreateMode.PERSISTENT_SEQUENTIAL);
		assertThat(acquire(this.near)).isNotDone();
		assertThatFarReplicaWaitsFor(holder);
	}

	/** A downgrade gives the reader's node the number of the writer's node. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4, 5 })
	void aWaiterWaitsBehindAWriterThatBecameAReader(int requests) {
		String writer = createHidden("hidden-__WRIT__", CreateMode.PERSISTENT_SEQUENTIAL);
		assertThat(acquire(this.near)).isNotDone();
		reconnect(requests);
		String reader = createHidden("hidden-__READ__0000000000", CreateMode.PERSISTENT);
		this.stranger.delete(writer).join();
		assertThatFarReplicaWaitsFor(reader);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aQueueThatDidNotChangeDuringTheReadIsNotListedAgain(boolean isWritten) {
		if (isWritten) {
			byte[] config = new LockConfig(LockKind.READ_WRITE, 1).bytes();
			this.stranger.commit(List.of(Op.setData(QUEUE, config, Znodes.ANY_VERSION))).join();
		}
		assertThat(acquire(this.near)).isDone();
		reconnect(0);
		this.slowLink.passAll();
		CompletableFuture<AcquireResult> repeated = acquire(this.far);
		do {
			assertThat(this.slowLink.requests()).noneMatch((request) -> request.startsWith("list"));
		}
		while (this.slowLink.passRequest() || this.slowLink.passAnswer());
		assertThat(repeated).isCompletedWithValueMatching(AcquireResult.Held.class::isInstance);
	}

	private void assertThatFarReplicaWaitsFor(String holder) {
		this.slowLink.passAll();
		CompletableFuture<AcquireResult> repeated = acquire(this.far);
		this.slowLink.passAll();
		assertThat(repeated).isNotDone();
		this.stranger.delete(holder).join();
		CompletableFuture<AcquireResult> last = acquire(this.far);
		this.slowLink.passAll();
		assertThat(last).isCompletedWithValueMatching(AcquireResult.Held.class::isInstance);
	}

	/** Lets the far replica reconnect, and ZooKeeper answer its first requests. */
	private void reconnect(int requests) {
		this.slowLink.passAll();
		this.slowLink.disconnect();
		this.slowLink.reconnectAndReadInSteps();
		for (int i = 0; i < requests; i++) {
			this.slowLink.passAnswer();
			this.slowLink.passRequest();
		}
	}

	private String createHidden(String name, CreateMode mode) {
		return this.stranger.create(QUEUE + "/" + name, new byte[0], ZnodeGrant.READABLE, mode).join().node().path();
	}

	private CompletableFuture<AcquireResult> acquire(Replica replica) {
		Duration minute = Duration.ofMinutes(1);
		return replica.driver.submit(this.waiter,
				new PendingRequest.Acquire(AcquireRequest.exclusive(LOCK, this.waiter, "waiter", minute, minute)));
	}

	private static Replica open(MemoryConnection connection) {
		Replica replica = MemoryReplica.over(connection, () -> 0, Fault.NONE);
		replica.open();
		connection.passAll();
		return replica;
	}

}
