package io.roster.locks.replica;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.AcquireResult;
import io.roster.locks.Lease;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import io.roster.locks.contract.Results;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Requests that come right after a replica has lost its connection. Its clock stands
 * still.
 */
@Tag("slow")
class DelayedRequestsTests extends AbstractReplicasTests {

	private final UUID before = UUID.randomUUID();

	private final UUID meanwhile = UUID.randomUUID();

	private Lease held;

	@BeforeEach
	void loseTheConnection() throws Exception {
		this.held = this.a.held(this.lock, this.before);
		this.a.time.stop();
		this.a.link.refuse();
		this.a.awaitUnavailable();
	}

	@Test
	void delayedRequestsAreServedAfterAReconnect() throws Exception {
		CompletableFuture<RenewResult> renewed = this.a.locks.renew(this.lock, this.before, this.held.fencingToken());
		CompletableFuture<AcquireResult> acquired = this.a.acquire(this.lock, this.meanwhile, TestReplica.LONG);
		this.a.link.accepting();
		Results.renewed(TestReplica.get(renewed));
		assertThat(this.a.release(this.lock, this.before)).isEqualTo(ReleaseResult.RELEASED);
		assertThat(token(Results.held(TestReplica.get(acquired)))).isGreaterThan(token(this.held));
	}

	@Test
	void delayedRequestsAreRefusedWithoutEffectAfterTheMaximumDelay() throws Exception {
		CompletableFuture<ReleaseResult> released = this.a.locks.release(this.lock, this.before);
		CompletableFuture<AcquireResult> acquired = this.a.acquire(this.lock, this.meanwhile, TestReplica.LONG);
		assertThat(acquired).isNotDone();
		this.a.time.advance(DelayedRequests.MAX_DELAY);
		assertRefused(released);
		assertRefused(acquired);
		assertRefused(this.a.acquire(this.lock, this.meanwhile, TestReplica.LONG));
		assertOnlyTheFirstLeaseIsThere();
	}

	@Test
	@Tag("variant")
	void shortAnswerTimeoutLimitsTheDelay() throws Exception {
		Duration due = DelayedRequests.MAX_DELAY.dividedBy(4);
		try (TestReplica hasty = TestReplica.start(this.ensemble, TestReplica.options(due, LockLimits.defaults()))) {
			hasty.time.stop();
			hasty.link.refuse();
			hasty.awaitUnavailable();
			CompletableFuture<ReleaseResult> released = hasty.locks.release(this.lock, this.before);
			hasty.time.advance(due);
			assertRefused(released);
		}
	}

	@Test
	void viewReturnsTheLastKnownStateWithoutDelay() {
		assertThat(this.a.locks.view(this.lock)).isCompletedWithValueMatching((view) -> view.holders().size() == 1);
	}

	@Test
	@Tag("variant")
	void cancelledDelayedRequestCreatesNoLease() throws Exception {
		assertThat(this.a.acquire(this.lock, this.meanwhile, TestReplica.LONG).cancel(false)).isTrue();
		assertOnlyTheFirstLeaseIsThere();
	}

	@Test
	@Tag("variant")
	void stoppingReplicaRefusesDelayedRequests() {
		CompletableFuture<AcquireResult> acquired = this.a.acquire(this.lock, this.meanwhile, TestReplica.LONG);
		this.a.locks.close();
		assertRefused(acquired);
	}

	private static void assertRefused(CompletableFuture<?> answer) {
		assertThat(answer).failsWithin(Duration.ofSeconds(30))
			.withThrowableThat()
			.withCauseInstanceOf(LocksUnavailableException.class);
	}

	private void assertOnlyTheFirstLeaseIsThere() throws Exception {
		this.a.link.accepting();
		this.a.awaitAvailable();
		Results.renewed(this.a.renew(this.lock, this.before, this.held.fencingToken()));
		assertThat(nodes()).hasSize(1).isEqualTo(nodesOf(this.before));
	}

}
