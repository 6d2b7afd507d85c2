package io.roster.locks.lease;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import io.roster.coordination.znode.RequestOutcome;
import io.roster.locks.Claim;
import io.roster.locks.EndResult;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.QueueNodeName;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.store.StoreEvent;
import io.roster.locks.store.StoreReply;
import io.roster.locks.store.StoreRequest;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The rules for all requests, and for those who end a lease. */
class LeaseProtocolTests extends AbstractOneLeaseTests {

	@Test
	void aRequestThatIsLateFails() {
		acquire(Duration.ofSeconds(1), "a");
		this.now += 66 * SECOND;
		assertThat(next()).isInstanceOf(Step.Fail.class);
	}

	@Test
	void leaseHasOneStoreRequestInFlightAndSendsNoneWhileOutOfSync() {
		acquire(Duration.ZERO, "a");
		Step.StoreStep create = ask(Step.Create.class);
		this.replyHandler.beforeSend(this.lease, create, this.resyncs);
		assertThat(next()).isInstanceOf(Step.Sleep.class);
		reply(create, new StoreReply(RequestOutcome.LOST, null));
		assertThat(next()).isInstanceOf(Step.Sleep.class);
		this.resyncs++;
		assertThat(next()).isInstanceOf(Step.Create.class);
		this.isInSync = false;
		assertThat(next()).isInstanceOf(Step.Sleep.class);
	}

	@Test
	void youngerNodesThatWereMadeHereAreDeletedIfNobodyHasWrittenToThem() {
		acquire(Duration.ofSeconds(1), "a");
		Step.Create create = ask(Step.Create.class);
		node(this.id, "a", null);
		created(create);
		assertThat(ask(Step.Delete.class)).satisfies((delete) -> {
			assertThat(delete.version()).isZero();
			assertThat(delete.reason()).isEqualTo(Step.Reason.YOUNGER);
			assertThat(delete.nodes()).singleElement().extracting(QueueNode::czxid).isEqualTo(this.zxid);
		});
	}

	@Test
	void unreadNodeIsReadBeforeARenewal() {
		node(this.id, "a", null);
		renew(null, "a");
		assertThat(ask(Step.Read.class).nodes()).hasSize(1);
	}

	@Test
	void forcedReleaseReadsSyncsAndEndsAllNodes() {
		node(this.id, List.of("a", "b"), null);
		PendingRequest.End end = add(new PendingRequest.End("b", "why", null, true));
		read(ask(Step.Read.class));
		synced();
		Step.EndByOperator step = ask(Step.EndByOperator.class);
		assertThat(step.nodes()).hasSize(2);
		reply(step, StoreReply.done(List.of()));
		assertThat(next()).isEqualTo(new Step.Answer<>(end, EndResult.DONE));
	}

	@Test
	void anOperatorFindsNothingInAnotherLock() {
		held(List.of("a"));
		PendingRequest.End end = add(new PendingRequest.End("b", "why", null, true));
		synced();
		assertThat(next()).isEqualTo(new Step.Answer<>(end, EndResult.GONE));
	}

	@Test
	void anIdIsForOneAcquisition() {
		held(List.of("a"));
		acquire(Duration.ZERO, "b");
		synced();
		assertThat(next()).isInstanceOf(Step.Fail.class);
	}

	@Test
	void aRenewalOfAnotherLockIsGoneAndOfOneOfSeveralIsRefused() {
		held(List.of("a"));
		PendingRequest.Renew renewal = renew(null, "b");
		synced();
		assertThat(next()).isEqualTo(new Step.Answer<>(renewal, new RenewResult.Gone()));
		this.state.remove(this.lease, renewal);
		node(new UUID(0, 8), List.of("a", "b"), LeaseData.of(request(Duration.ZERO, "a", "b")));
		this.lease = lease(new UUID(0, 8));
		add(new PendingRequest.Renew(new Claim("a", new UUID(0, 8), null), null, null));
		synced();
		assertThat(next()).isInstanceOf(Step.Fail.class);
	}

	@Test
	void releaseByAnotherPrincipalReturnsNotYours() {
		node(this.id, List.of("a"), LeaseData.of(request(Duration.ZERO, "a").by("ann")));
		PendingRequest.Release release = release("a");
		assertThat(next()).isEqualTo(new Step.Answer<>(release, ReleaseResult.NOT_YOURS));
	}

	@Test
	void releaseDeletesAnyVersionAndSyncsBeforeReturningGone() {
		held(List.of("a"));
		PendingRequest.Release release = release("a");
		Step.Delete delete = ask(Step.Delete.class);
		assertThat(delete.version()).isEqualTo(StoreRequest.ANY_VERSION);
		reply(delete, StoreReply.done(List.of()));
		assertThat(next()).isEqualTo(new Step.Answer<>(release, ReleaseResult.RELEASED));
		this.state.remove(this.lease, release);
		PendingRequest.Release again = release("a");
		synced();
		assertThat(next()).isEqualTo(new Step.Answer<>(again, ReleaseResult.GONE));
	}

	@Test
	void changedDeclarationIsReadBeforeAnAcquire() {
		this.eventHandler.handle(new StoreEvent.Written(++this.zxid, new StoreEvent.Znode("a", null, 101), null));
		acquire(Duration.ZERO, "a");
		assertThat(ask(Step.Read.class).locks()).containsExactly("a");
	}

	@Test
	void renewalOfAnUnknownLeaseReturnsGoneAfterASync() {
		PendingRequest.Renew renewal = renew(null, "a");
		synced();
		assertThat(next()).isEqualTo(new Step.Answer<>(renewal, new RenewResult.Gone()));
	}

	@Test
	void multiLockWithAMissingNodeIsDeletedAfterASync() {
		held(List.of("a", "b"));
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, znode(last())));
		renew(null);
		synced();
		assertThat(ask(Step.Delete.class).reason()).isEqualTo(Step.Reason.INCOMPLETE);
	}

	/** ZooKeeper does not tell of the end of a node that this replica may not read. */
	@Test
	void nothingIsLeftOfALockThatIsDeletedAfterItsHiddenNodes() {
		long lock = Objects.requireNonNull(this.state.queues().find("a")).czxid();
		QueueNodeName hidden = Objects.requireNonNull(QueueNodeName.parse("hidden-0000000000"));
		this.state.add(QueueNode.created("a", hidden, QueueNode.UNKNOWN_CZXID, this.now));
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, new StoreEvent.Znode("a", null, lock)));
		assertThat(this.state.queues().find("a")).isNull();
	}

	/** Another replica was first. */
	@Test
	void nothingIsLeftOfALockThatIsDeletedBeforeTheReplyToAnExpiry() {
		held(List.of("a"));
		long lock = Objects.requireNonNull(this.state.queues().find("a")).czxid();
		this.now += TTL.toNanos();
		Step.Delete expiry = ask(Step.Delete.class);
		this.replyHandler.beforeSend(this.lease, expiry, this.resyncs);
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, znode(last())));
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, new StoreEvent.Znode("a", null, lock)));
		this.replyHandler.handle(this.lease, new StoreReply(RequestOutcome.NO_NODE, null), false);
		assertThat(this.state.queues().find("a")).isNull();
		assertThat(this.lease.isIdle()).isTrue();
	}

}
