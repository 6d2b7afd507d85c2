package io.roster.locks.lease;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.roster.coordination.znode.RequestOutcome;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Claim;
import io.roster.locks.FindResult;
import io.roster.locks.LockEvent;
import io.roster.locks.Mode;
import io.roster.locks.RenewResult;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.store.StoreReply;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The rules for those who keep a lease, and for leases that nobody keeps. */
class RenewalRulesTests extends AbstractOneLeaseTests {

	@Test
	void theLastRenewalLetsTheLeaseEndHoweverLongItsTtlWas() {
		held(List.of("a"));
		PendingRequest.Renew last = add(
				new PendingRequest.Renew(new Claim("a", this.id, null), null, Duration.ofSeconds(5)));
		written(ask(Step.Renew.class));
		Step.Answer<?> answer = (Step.Answer<?>) next();
		assertThat(answer.request()).isEqualTo(last);
		this.state.remove(this.lease, last);
		PendingRequest.Renew late = renew(null, "a");
		assertThat(next()).isEqualTo(new Step.Answer<>(late, new RenewResult.Gone()));
		this.state.remove(this.lease, late);
		PendingRequest.Acquire lateAcquire = acquire(Duration.ZERO, "a");
		assertThat(next()).isEqualTo(new Step.Answer<>(lateAcquire, new AcquireResult.Gone()));
		this.state.remove(this.lease, lateAcquire);
		this.now += 5 * SECOND;
		Step.Delete delete = ask(Step.Delete.class);
		reply(delete, StoreReply.done(List.of()));
		assertThat(this.events).singleElement()
			.isInstanceOfSatisfying(LockEvent.Ended.class,
					(ended) -> assertThat(ended.cause()).isEqualTo(LockEvent.Cause.RELEASED));
	}

	/** An older call of the client has made another node at another replica. */
	@Test
	void aLeaseThatEndsLeavesNoOtherNodeBehind() {
		held(List.of("a"));
		node(this.id, "a", data("a"));
		PendingRequest.Renew last = add(
				new PendingRequest.Renew(new Claim("a", this.id, null), null, Duration.ofSeconds(5)));
		written(ask(Step.Renew.class));
		this.state.remove(this.lease, last);
		this.now += 5 * SECOND;
		reply(ask(Step.Delete.class), StoreReply.done(List.of()));
		assertThat(ask(Step.Delete.class).reason()).isEqualTo(Step.Reason.RELEASED);
	}

	@Test
	void findSyncsAndReadsWithoutWriting() {
		held(List.of("a"));
		write(last());
		add(new PendingRequest.Find(new Claim(this.id, null)));
		synced();
		read(ask(Step.Read.class));
		assertThat(((Step.Answer<?>) next()).result()).isInstanceOf(FindResult.Found.class);
	}

	/** Its call arrived long ago, and this replica has kept its place since. */
	@Test
	void findReportsTheRemainingTtlOfAWaiter() {
		node(new UUID(0, 8), "a", null);
		acquire(Duration.ofMinutes(1), "a");
		created(ask(Step.Create.class));
		((Step.BeginWait) next()).request().beginWait(this.resyncs);
		for (int i = 0; i < 4; i++) {
			this.now += 10 * SECOND;
			written(ask(Step.Renew.class));
		}
		this.now += SECOND;
		assertThat(find().expiresInMs()).isEqualTo(29_000);
	}

	@Test
	void findIgnoresATtlWrittenBeforeTheEnsembleWasRestored() {
		acquire(Duration.ofSeconds(1), "a");
		created(ask(Step.Create.class));
		this.lease.remove(this.lease.acquires.get(0));
		resync(true);
		declare("a", LockConfig.NONE);
		add(new PendingRequest.Find(new Claim(this.id, null)));
		read(ask(Step.Read.class));
		synced();
		assertThat(((FindResult.Found) ((Step.Answer<?>) next()).result()).lease().expiresInMs()).isZero();
	}

	@Test
	void findIgnoresATtlWrittenToOtherNodesOfTheLease() {
		acquire(Duration.ofSeconds(1), "a");
		Step.Create create = ask(Step.Create.class);
		node(this.id, "a", data("a"));
		created(create);
		reply(ask(Step.Delete.class), StoreReply.done(List.of()));
		assertThat(find().expiresInMs()).isZero();
	}

	@Test
	void aRenewalIsAnsweredAfterAWriteThatWasMadeForIt() {
		held(List.of("a"));
		PendingRequest.Renew renewal = renew(last().czxid(), "a");
		written(ask(Step.Renew.class));
		Step.Answer<?> answer = (Step.Answer<?>) next();
		assertThat(answer.request()).isEqualTo(renewal);
		assertThat(answer.result()).isInstanceOf(RenewResult.Renewed.class);
	}

	@Test
	void aRenewalWithTheTokenOfAnEarlierLeaseIsNotWritten() {
		held(List.of("a"));
		PendingRequest.Renew late = add(new PendingRequest.Renew(new Claim("a", this.id, null), 1L, Duration.ZERO));
		PendingRequest.Renew renewal = renew(last().czxid(), "a");
		synced();
		assertThat(next()).isEqualTo(new Step.Answer<>(late, new RenewResult.Gone()));
		this.state.remove(this.lease, late);
		Step.Renew write = ask(Step.Renew.class);
		assertThat(write.requests()).containsExactly(renewal);
		assertThat(write.data().ends()).isFalse();
	}

	/** The token may be that of nodes which this replica has not seen yet. */
	@Test
	void aReplicaCatchesUpBeforeItRefusesAToken() {
		held(List.of("a"));
		renew(last().czxid() + 1, "a");
		assertThat(next()).isInstanceOf(Step.Sync.class);
	}

	@Test
	void anExtensionInAnotherModeIsNotWritten() {
		held(List.of("a"));
		add(new PendingRequest.Renew(
				new AcquireRequest("a", this.id, "alice", Mode.SHARED, TTL, Duration.ZERO, Map.of(), null)
					.withFencingToken(Long.toString(last().czxid()))));
		assertThat(next()).isInstanceOfSatisfying(Step.Answer.class,
				(answer) -> assertThat(AcquireResult.of((RenewResult) answer.result(), Mode.SHARED))
					.isEqualTo(new AcquireResult.OtherMode(Mode.EXCLUSIVE)));
	}

	@Test
	void theLastRenewalIsNotRefusedBecauseAnotherHasComeDuringItsWrite() {
		held(List.of("a"));
		add(new PendingRequest.Renew(new Claim("a", this.id, null), null, Duration.ofSeconds(5)));
		Step.Renew write = ask(Step.Renew.class);
		renew(null, "a");
		written(write);
		assertThat(((Step.Answer<?>) next()).result()).isInstanceOf(RenewResult.Renewed.class);
	}

	@Test
	void aRevokedLeaseIsNeitherRenewedNorGranted() {
		node(this.id, List.of("a"), LeaseData.of(request(Duration.ZERO, "a")).revoked("why"));
		PendingRequest.Renew renewal = renew(null, "a");
		PendingRequest.Acquire acquire = acquire(Duration.ZERO, "a");
		assertThat(next()).isEqualTo(new Step.Answer<>(renewal, new RenewResult.Revoked("why")));
		this.state.remove(this.lease, renewal);
		assertThat(next()).isEqualTo(new Step.Answer<>(acquire, new AcquireResult.Revoked("why")));
	}

	@Test
	void unrenewedNodeIsReadAndThenDeletedByVersionAfterItsTtl() {
		held(List.of("a"));
		write(last());
		assertThat(next()).isEqualTo(new Step.Sleep(this.now + ExpiryRules.READ_DELAY_NANOS));
		this.now += ExpiryRules.READ_DELAY_NANOS;
		read(ask(Step.Read.class));
		assertThat(next()).isEqualTo(new Step.Sleep(this.now - ExpiryRules.READ_DELAY_NANOS + TTL.toNanos()));
		this.now += TTL.toNanos();
		Step.Delete delete = ask(Step.Delete.class);
		assertThat(delete.reason()).isEqualTo(Step.Reason.EXPIRED);
		assertThat(delete.version()).isEqualTo(7);
		reply(delete, new StoreReply(RequestOutcome.REFUSED, new IllegalStateException("an ACL")));
		assertThat(next()).isEqualTo(new Step.Sleep(this.now + SECOND));
		this.now += SECOND;
		reply(ask(Step.Delete.class), new StoreReply(RequestOutcome.BAD_VERSION, null));
		assertThat(next()).isEqualTo(new Step.Sleep(this.now + ExpiryRules.READ_DELAY_NANOS));
	}

}
