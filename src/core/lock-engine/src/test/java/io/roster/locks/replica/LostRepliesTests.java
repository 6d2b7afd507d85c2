package io.roster.locks.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Claim;
import io.roster.locks.EndResult;
import io.roster.locks.LockEvent;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.ReleaseResult;
import io.roster.locks.contract.Results;
import io.roster.locks.lease.LeaseProtocol;
import io.roster.locks.lease.PendingRequest;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.QueueNodeName;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What becomes of a request to the ensemble whose client leaves, or whose reply is lost.
 * The test passes each request, event and reply itself.
 */
class LostRepliesTests {

	private static final Duration TTL = Duration.ofSeconds(30);

	private static final Duration LONG = Duration.ofMinutes(5);

	private static final String LOCK = "lock";

	private final MemoryEnsemble ensemble = new MemoryEnsemble();

	private final MemoryConnection connection = new MemoryConnection(this.ensemble, true);

	private final UUID lease = UUID.randomUUID();

	private final List<LockEvent> events = new ArrayList<>();

	private long now = Duration.ofHours(1).toNanos();

	private final Replica replica = MemoryReplica.over(this.connection, () -> this.now, LeaseProtocol::next);

	@BeforeEach
	void start() {
		this.replica.listeners.add(this.events::add);
		this.replica.open();
		this.connection.passAll();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aCallThatDoesNotWantToWaitLeavesNoPlaceIfItsClientLeaves(boolean isCreated) {
		CompletableFuture<AcquireResult> call = acquire(Duration.ZERO);
		if (isCreated) {
			passUntil(() -> !places().isEmpty());
		}
		call.cancel(false);
		this.connection.passAll();
		assertThat(places()).isEmpty();
		assertThat(outcomes()).containsExactly(LockEvent.Outcome.ABANDONED);
	}

	@Test
	void aPlaceThatIsCreatedAfterItsCallHasFailedIsDeleted() {
		CompletableFuture<AcquireResult> call = acquire(Duration.ZERO);
		this.now += LockOptions.defaults().answerWithin().toNanos();
		this.replica.tick();
		assertThat(call).isCompletedExceptionally();
		this.connection.passAll();
		assertThat(places()).isEmpty();
		assertThat(outcomes()).containsExactly(LockEvent.Outcome.UNAVAILABLE);
	}

	@Test
	void thePlaceOfACallThatWaitsIsKeptIfItsClientLeaves() {
		CompletableFuture<AcquireResult> call = acquire(LONG);
		call.cancel(false);
		this.connection.passAll();
		assertThat(places()).hasSize(1);
		assertThat(outcomes()).containsExactly(LockEvent.Outcome.ABANDONED);
	}

	@Test
	void holderKeepsItsLeaseWhenItsRepeatedAcquireIsCancelled() {
		CompletableFuture<AcquireResult> first = acquire(Duration.ZERO);
		this.connection.passAll();
		Results.held(first.join());
		CompletableFuture<AcquireResult> again = acquire(Duration.ZERO);
		this.connection.passRequest();
		again.cancel(false);
		this.connection.passAll();
		assertThat(places()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void expiryIsPublishedIfOnlyItsReplyIsLost(int answers) {
		acquire(Duration.ZERO);
		this.connection.passAll();
		this.now += TTL.toNanos();
		this.replica.tick();
		assertThat(this.connection.requests()).isNotEmpty().allMatch((request) -> request.startsWith("commit"));
		this.connection.passRequest();
		for (int i = 0; i < answers; i++) {
			this.connection.passAnswer();
		}
		reconnect();
		assertThat(places()).isEmpty();
		assertThat(causes()).containsExactly(LockEvent.Cause.EXPIRED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void releaseIsPublishedOnceIfItsReplyIsLost(boolean isDone) {
		acquire(Duration.ZERO);
		this.connection.passAll();
		CompletableFuture<ReleaseResult> released = this.replica.driver.submit(this.lease,
				new PendingRequest.Release(new Claim(LOCK, this.lease, null)));
		if (isDone) {
			this.connection.passRequest();
		}
		reconnect();
		assertThat(released).isCompletedWithValue(ReleaseResult.RELEASED);
		assertThat(places()).isEmpty();
		assertThat(causes()).containsExactly(LockEvent.Cause.RELEASED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aPlaceWithoutALeaseIsRemovedAfterTheReplyIsLost(boolean isDone) {
		CompletableFuture<EndResult> forced = forceForeignPlace();
		if (isDone) {
			passUntil(() -> places().isEmpty());
		}
		reconnect();
		assertThat(forced).isCompletedWithValue(EndResult.DONE);
		assertThat(places()).isEmpty();
		assertThat(causes()).containsExactly(LockEvent.Cause.FORCED);
	}

	@Test
	void closingEndsTheCallOfAnOperatorAboutAPlaceWithoutALease() {
		CompletableFuture<EndResult> forced = forceForeignPlace();
		this.replica.close();
		assertThat(forced).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withCauseInstanceOf(LocksUnavailableException.class);
	}

	@Test
	void forcedReleaseFailsAsUnavailableIfItsReadIsLost() {
		CompletableFuture<EndResult> forced = force(foreignPlace("_c_" + this.lease + "-lock-"));
		passUntil(() -> isSent("read"));
		reconnect();
		assertThat(forced).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withCauseInstanceOf(LocksUnavailableException.class);
	}

	private CompletableFuture<EndResult> forceForeignPlace() {
		CompletableFuture<EndResult> forced = force(foreignPlace("lock-"));
		passUntil(() -> isSent("commit"));
		return forced;
	}

	@Test
	void aWaiterStaysIfItGetsTheLockWhileItsRemovalIsOnTheWay() {
		String holder = foreignPlace("lock-");
		CompletableFuture<AcquireResult> call = acquire(LONG);
		this.connection.passAll();
		CompletableFuture<EndResult> removal = this.replica.driver.submit(this.lease,
				new PendingRequest.End(LOCK, "deadlock", null, true).onlyIfWaiting());
		passUntil(() -> isSent("commit"));

		MemoryConnection other = new MemoryConnection(this.ensemble, true);
		other.znodes().delete("/locks/" + LOCK + "/" + holder);
		other.passAll();
		this.connection.passAll();

		assertThat(removal).isCompletedWithValue(EndResult.HELD);
		Results.held(call.getNow(null));
		assertThat(places()).hasSize(1);
	}

	private String foreignPlace(String prefix) {
		Znodes znodes = this.connection.znodes();
		znodes.ensure("/locks/" + LOCK, ZnodeGrant.SHARED);
		znodes.create("/locks/" + LOCK + "/" + prefix, new byte[0], ZnodeGrant.READABLE,
				CreateMode.PERSISTENT_SEQUENTIAL);
		this.connection.passAll();
		return places().get(0);
	}

	private CompletableFuture<EndResult> force(String place) {
		QueueNodeName name = Objects.requireNonNull(QueueNodeName.parse(place));
		return this.replica.driver.submit(new NodeKey(LOCK, name), new PendingRequest.End(LOCK, "hangs", null, true));
	}

	private void passUntil(BooleanSupplier condition) {
		while (!condition.getAsBoolean()) {
			assertThat(this.connection.passRequest() || this.connection.passAnswer()).isTrue();
		}
	}

	private boolean isSent(String request) {
		return this.connection.requests().stream().anyMatch((sent) -> sent.startsWith(request));
	}

	private void reconnect() {
		this.connection.disconnect();
		this.connection.reconnect(false);
		this.connection.passAll();
	}

	private CompletableFuture<AcquireResult> acquire(Duration wait) {
		return this.replica.driver.submit(this.lease,
				new PendingRequest.Acquire(AcquireRequest.exclusive(LOCK, this.lease, "alice", TTL, wait)));
	}

	private List<String> places() {
		return this.ensemble.names("/locks/" + LOCK);
	}

	private List<LockEvent.Outcome> outcomes() {
		return this.events.stream()
			.filter(LockEvent.Answered.class::isInstance)
			.map((event) -> ((LockEvent.Answered) event).outcome())
			.toList();
	}

	private List<LockEvent.Cause> causes() {
		return this.events.stream()
			.filter(LockEvent.Ended.class::isInstance)
			.map((event) -> ((LockEvent.Ended) event).cause())
			.toList();
	}

}
