package io.roster.locks.replica;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.DeclareResult;
import io.roster.locks.LockKind;
import io.roster.locks.lease.LeaseProtocol;
import io.roster.locks.lease.PendingRequest;
import io.roster.locks.queue.LockConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The first acquire of a lock sends two requests: the lock's znode and the queue node.
 * Another replica acts before, between or after them.
 */
class NewLockTests {

	private static final String LOCK = "invoice-1";

	private static final String PATH = "/locks/" + LOCK;

	private long now;

	private final MovedTime time = new MovedTime();

	private final MemoryEnsemble ensemble = new MemoryEnsemble();

	private final MemoryConnection connection = new MemoryConnection(this.ensemble, true);

	private final Replica replica = MemoryReplica.over(this.connection, () -> this.now, LeaseProtocol::next);

	private final Replica other = MemoryReplica.over(new MemoryConnection(this.ensemble, false), this.time,
			LeaseProtocol::next);

	@BeforeEach
	void open() {
		this.time.stop();
		this.other.open();
		this.replica.open();
		this.connection.passAll();
	}

	@Test
	void isGrantedAfterOneRoundTrip() {
		CompletableFuture<AcquireResult> result = acquireAndPass(2);
		while (this.connection.passAnswer()) {
			assertThat(this.connection.requests()).isEmpty();
		}
		assertHeld(result);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2 })
	void isGrantedToOneOfTwoReplicas(int passed) {
		CompletableFuture<AcquireResult> result = acquireAndPass(passed);
		CompletableFuture<AcquireResult> rival = acquire(this.other);
		this.connection.passAll();
		boolean isFirst = passed == 2;
		assertHeld(isFirst ? result : rival);
		assertRefused(isFirst ? rival : result);
		assertThat(this.ensemble.names(PATH)).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void followsADeclarationThatOvertakesTheNode(int passed) {
		CompletableFuture<AcquireResult> result = acquireAndPass(passed);
		CompletableFuture<DeclareResult> declared = this.other.callWithTimeout(
				(call) -> this.other.declarations.declare(LOCK, new LockConfig(LockKind.SEMAPHORE, 2), call));
		assertThat(declared).isCompletedWithValue(new DeclareResult.Declared(LockKind.SEMAPHORE, 2));
		assertHeld(acquire(this.other));
		this.connection.passAll();
		assertHeld(result);
		assertRefused(acquire(this.other));
	}

	@Test
	void isCreatedAgainIfTheCleanerOvertakesTheNode() {
		CompletableFuture<AcquireResult> result = acquireAndPass(1);
		assertThat(this.ensemble.node(PATH)).isNotNull();
		this.time.advance(Duration.ofMinutes(1));
		this.other.executor.execute(new IdleLockCleaner(this.other)::cleanUp);
		assertThat(this.ensemble.node(PATH)).isNull();
		this.connection.passAll();
		assertHeld(result);
		assertRefused(acquire(this.other));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2 })
	void hasOneNodeAfterALostConnection(int passed) {
		CompletableFuture<AcquireResult> result = acquireAndPass(passed);
		this.connection.disconnect();
		this.connection.reconnect(false);
		this.connection.passAll();
		// A reconnection raises the floor, which delays the grant of an older node.
		this.now += Duration.ofSeconds(1).toNanos();
		this.replica.tick();
		this.connection.passAll();
		assertHeld(result);
		assertThat(this.ensemble.names(PATH)).hasSize(1);
	}

	private CompletableFuture<AcquireResult> acquireAndPass(int requests) {
		CompletableFuture<AcquireResult> result = acquire(this.replica);
		assertThat(this.connection.requests()).hasSize(2);
		for (int i = 0; i < requests; i++) {
			this.connection.passRequest();
		}
		return result;
	}

	private static CompletableFuture<AcquireResult> acquire(Replica replica) {
		UUID lease = UUID.randomUUID();
		AcquireRequest request = AcquireRequest.exclusive(LOCK, lease, "alice", TestReplica.TTL, Duration.ZERO);
		return replica.driver.submit(lease, new PendingRequest.Acquire(request));
	}

	private static void assertHeld(CompletableFuture<AcquireResult> result) {
		assertThat(result).isCompletedWithValueMatching(AcquireResult.Held.class::isInstance);
	}

	private static void assertRefused(CompletableFuture<AcquireResult> result) {
		assertThat(result).isCompletedWithValueMatching(AcquireResult.Refused.class::isInstance);
	}

}
