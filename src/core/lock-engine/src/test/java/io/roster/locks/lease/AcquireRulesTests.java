package io.roster.locks.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import io.roster.coordination.znode.RequestOutcome;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.QueueNodeName;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.store.StoreEvent;
import io.roster.locks.store.StoreReply;
import io.roster.locks.store.StoreReply.StoredZnode;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The rules for those who take locks. */
class AcquireRulesTests extends AbstractOneLeaseTests {

	/** It would fail for ever, and nothing else would happen at this replica. */
	@Test
	void failedRequestIsKeptForCleanupOnlyOnce() {
		PendingRequest.Acquire request = add(
				new PendingRequest.Acquire(AcquireRequest.exclusive("a", this.id, null, TTL, Duration.ZERO)));
		request.ownVersion = 0;
		assertThat(this.lease.keepForCleanup(request)).isTrue();
		assertThat(this.lease.keepForCleanup(request)).isFalse();
	}

	@Test
	void aLeaseKeepsItsMode() {
		held(List.of("a"));
		PendingRequest.Acquire shared = add(new PendingRequest.Acquire(
				new AcquireRequest("a", this.id, null, Mode.SHARED, TTL, Duration.ZERO, Map.of(), null)));
		assertThat(next()).isEqualTo(new Step.Answer<>(shared, new AcquireResult.OtherMode(Mode.EXCLUSIVE)));
	}

	@Test
	void aRefusedRequestDeletesTheNodeThatWasMadeForIt() {
		node(new UUID(0, 8), List.of("a"), LeaseData.of(request(Duration.ZERO, "a")));
		PendingRequest.Acquire refused = refuse();
		Step.Delete delete = ask(Step.Delete.class);
		assertThat(delete.reason()).isEqualTo(Step.Reason.REFUSED);
		assertThat(delete.version()).isZero();
		reply(delete, StoreReply.done(List.of()));
		assertThat(next()).isEqualTo(Step.Answer.ended(refused));
	}

	@Test
	void refusedRequestKeepsTheNodeThatALaterRequestUses() {
		node(new UUID(0, 8), List.of("a"), LeaseData.of(request(Duration.ZERO, "a")));
		PendingRequest.Acquire refused = refuse();
		acquire(Duration.ofSeconds(1), "a");
		assertStillWaits(refused);
	}

	/** Another replica has renewed the lease for a call that may be a later one. */
	@Test
	void aRefusedRequestWhoseDeleteFailsStillWaits() {
		node(new UUID(0, 8), List.of("a"), LeaseData.of(request(Duration.ZERO, "a")));
		PendingRequest.Acquire refused = refuse();
		Step.Delete delete = ask(Step.Delete.class);
		write(last());
		reply(delete, new StoreReply(RequestOutcome.BAD_VERSION, null));
		assertStillWaits(refused);
	}

	/** Nobody but the client knows which of its calls was the last. */
	@Test
	void acquireWithoutWaitIsReportedAsWaitingIfItsLeaseIsAlreadyQueued() {
		waiting();
		PendingRequest.Acquire impatient = acquire(Duration.ZERO, "a");
		written(ask(Step.Renew.class));
		assertStillWaits(impatient);
	}

	/** Too many wait already: refused calls must not load the ensemble. */
	@Test
	void aRequestForALockOnlyIfItIsFreeIsRefusedWithoutAWrite() {
		node(new UUID(0, 8), "a", null);
		PendingRequest.Acquire request = onlyIfFree();
		assertThat(next()).isEqualTo(new Step.Answer<>(request, new AcquireResult.Refused(List.of(), 0)));
		this.state.remove(this.lease, request);
		resync(false, "a");
		onlyIfFree();
		assertThat(next()).isInstanceOf(Step.Create.class);
	}

	@Test
	void aRequestForALockOnlyIfItIsFreeKeepsThePlaceOfAnEarlierOne() {
		this.state.remove(this.lease, waiting());
		PendingRequest.Acquire request = onlyIfFree();
		written(ask(Step.Renew.class));
		assertStillWaits(request);
	}

	private PendingRequest.Acquire onlyIfFree() {
		return add(new PendingRequest.Acquire(request(Duration.ZERO, "a"), true));
	}

	private PendingRequest.Acquire refuse() {
		PendingRequest.Acquire request = acquire(Duration.ZERO, "a");
		created(ask(Step.Create.class));
		Step.Refuse refuse = (Step.Refuse) next();
		refuse.request().refuse(refuse.refusal());
		return request;
	}

	private void assertStillWaits(PendingRequest.Acquire request) {
		assertThat(next()).isInstanceOfSatisfying(Step.Answer.class, (answer) -> {
			assertThat(answer.request()).isEqualTo(request);
			assertThat(answer.result()).isInstanceOf(AcquireResult.Waiting.class);
		});
	}

	/** Its delete was done, and then the client has called another replica. */
	@Test
	void aRefusedRequestLeavesNodesThatAnotherReplicaHasMadeSince() {
		node(new UUID(0, 8), List.of("a"), LeaseData.of(request(Duration.ZERO, "a")));
		PendingRequest.Acquire refused = refuse();
		Step.Delete delete = ask(Step.Delete.class);
		this.replyHandler.beforeSend(this.lease, delete, this.resyncs);
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, znode(last())));
		held(List.of("a"));
		reply(delete, new StoreReply(RequestOutcome.NO_NODE, null));
		assertStillWaits(refused);
	}

	@Test
	void nodesThatSomebodyHasRemovedAreNotCreatedAgainUnlessTheyMayHaveExpired() {
		PendingRequest.Acquire acquire = waiting();
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, znode(last())));
		assertThat(next()).isEqualTo(new Step.Answer<>(acquire, new AcquireResult.Gone()));
		this.now += TTL.toNanos();
		assertThat(next()).isInstanceOf(Step.Create.class);
	}

	/** An older call of the client arrives at another replica, and creates it. */
	@Test
	void requestWhoseNodeWasDeletedDoesNotAdoptALaterNode() {
		PendingRequest.Acquire acquire = waiting();
		StoreEvent.Znode own = znode(last());
		node(this.id, "a", data("a"));
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, own));
		assertThat(next()).isEqualTo(new Step.Answer<>(acquire, new AcquireResult.Gone()));
	}

	@Test
	void aWaitThatEndsDoesNotLetAReleasedNodeBeCreatedAgain() {
		PendingRequest.Acquire acquire = waiting();
		this.now += 20 * SECOND;
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, znode(last())));
		assertThat(next()).isEqualTo(new Step.Answer<>(acquire, new AcquireResult.Gone()));
	}

	@Test
	void limitsAreCheckedBeforeAnythingIsWritten() {
		node(new UUID(0, 8), "a", null);
		node(new UUID(0, 9), "a", null);
		node(new UUID(0, 10), "a", null);
		PendingRequest.Acquire full = acquire(Duration.ZERO, "a");
		assertThat(next()).isEqualTo(new Step.Answer<>(full, new AcquireResult.QueueFull(2)));
		this.state.remove(this.lease, full);
		node(new UUID(0, 11), "b", null);
		PendingRequest.Acquire tooMany = acquire(Duration.ZERO, "c");
		assertThat(next()).isEqualTo(new Step.Answer<>(tooMany, new AcquireResult.TooManyLocks(2)));
	}

	@Test
	void declaredMutexRefusesSharedModeAfterASync() {
		declare("a", new LockConfig(LockKind.MUTEX, 1));
		PendingRequest.Acquire shared = add(new PendingRequest.Acquire(
				new AcquireRequest("a", this.id, null, Mode.SHARED, TTL, Duration.ZERO, Map.of(), null)));
		synced();
		assertThat(next()).isEqualTo(new Step.Answer<>(shared, new AcquireResult.WrongKind(LockKind.MUTEX)));
	}

	@Test
	void oneCreateServesAllRequestsForTheSameLocks() {
		PendingRequest.Acquire first = acquire(Duration.ZERO, "b", "a");
		PendingRequest.Acquire same = acquire(Duration.ZERO, "a", "b");
		acquire(Duration.ZERO, "a");
		Step.Create create = ask(Step.Create.class);
		assertThat(create.requests()).containsExactly(first, same);
		assertThat(create.prefixes()).containsOnlyKeys("a", "b");
	}

	@Test
	void aNodeThatIsGoneBeforeItsReplyIsNotCreatedAgain() {
		PendingRequest.Acquire acquire = acquire(Duration.ofSeconds(1), "a");
		StoredZnode gone = new StoredZnode("/locks/a/lock-0000000001", QueueNode.UNKNOWN_CZXID, 0, false, null);
		reply(ask(Step.Create.class), StoreReply.done(List.of(gone)));
		assertThat(next()).isEqualTo(new Step.Answer<>(acquire, new AcquireResult.Gone()));
	}

	@Test
	void nodeIsRecreatedWhenTheKindOfItsLockChanges() {
		PendingRequest.Acquire acquire = acquire(Duration.ofSeconds(1), "a");
		created(ask(Step.Create.class));
		declare("a", new LockConfig(LockKind.READ_WRITE, 1));
		Step.Delete delete = ask(Step.Delete.class);
		assertThat(delete.reason()).isEqualTo(Step.Reason.MISPLACED);
		reply(delete, StoreReply.done(List.of()));
		assertThat(ask(Step.Create.class).prefixes().get("a")).contains("__WRIT__");
		assertThat(acquire.future()).isNotDone();
	}

	@Test
	void aQueueOfAnotherKindIsNotJoined() {
		this.eventHandler.handle(new StoreEvent.Created(++this.zxid,
				new StoreEvent.Znode("a", "__READ__%010d".formatted(number("a")), this.zxid)));
		acquire(Duration.ofSeconds(1), "a");
		this.eventHandler.handle(new StoreEvent.Created(++this.zxid,
				new StoreEvent.Znode("a", "lock-%010d".formatted(number("a")), this.zxid)));
		created(ask(Step.Create.class));
		assertThat(((Step.Refuse) next()).refusal()).isEqualTo(new AcquireResult.WrongKind(LockKind.MUTEX));
	}

	@Test
	void aReplicaThatWasSuspendedWritesBeforeItGrants() {
		acquire(Duration.ofMinutes(1), "a");
		created(ask(Step.Create.class));
		this.now += 11 * SECOND;
		written(ask(Step.Renew.class));
		assertThat(((Step.Answer<?>) next()).result()).isInstanceOf(AcquireResult.Held.class);
	}

	@Test
	void aReplicaThatHasNotWrittenToALeaseDoesSoBeforeItGrantsAlsoWithAClockBelowZero() {
		this.now = -1_000 * SECOND;
		held(List.of("a"));
		acquire(Duration.ZERO, "a");
		written(ask(Step.Renew.class));
		assertThat(((Step.Answer<?>) next()).result()).isInstanceOf(AcquireResult.Held.class);
	}

	@Test
	void ttlCountsFromTheLatestRequestWhenTheClockOverflows() {
		this.now = Long.MAX_VALUE;
		acquire(Duration.ZERO, "a");
		this.now += SECOND;
		acquire(Duration.ZERO, "a");
		created(ask(Step.Create.class));
		assertThat(find().expiresInMs()).isEqualTo(TTL.toMillis());
	}

	/** It may be about to delete the node, at the version that it has written. */
	@Test
	void aNodeToWhichAnotherReplicaHasWrittenIsWrittenToBeforeItIsGranted() {
		waiting();
		QueueNode holder = Objects.requireNonNull(this.state.queues().find("a")).firstHoldersAndWaiters(1).get(0);
		write(last());
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, znode(holder)));
		read(ask(Step.Read.class));
		written(ask(Step.Renew.class));
		assertThat(((Step.Answer<?>) next()).result()).isInstanceOf(AcquireResult.Held.class);
	}

	@Test
	void ifANumberIsMissingTheNamesAreListedBeforeTheGrant() {
		number("a");
		acquire(Duration.ZERO, "a");
		created(ask(Step.Create.class));
		Step.ListNames list = ask(Step.ListNames.class);
		String hidden = "lock-0000000000";
		reply(list, listed(hidden, last().name().text()));
		Step.Read holders = ask(Step.Read.class);
		assertThat(holders.nodes()).singleElement().hasToString("a/" + hidden);
		reply(holders, new StoreReply(RequestOutcome.REFUSED, new IllegalStateException("an ACL")));
		assertThat(next()).isInstanceOf(Step.Refuse.class);
	}

	private static StoreReply listed(String... names) {
		return StoreReply.done(Stream.of(names)
			.map((name) -> new StoredZnode("/locks/a/" + name, QueueNode.UNKNOWN_CZXID, 0, false, null))
			.toList());
	}

	/** The hidden node is read once a second, however many calls wait behind it. */
	@Test
	void theNamesAreNotListedForEachCallBehindAHiddenNodeThatIsNamedLikeALease() {
		number("a");
		acquire(Duration.ofSeconds(1), "a");
		created(ask(Step.Create.class));
		String hidden = QueueNodeName.prefix(new UUID(0, 8), LockKind.MUTEX, Mode.EXCLUSIVE) + "0000000000";
		reply(ask(Step.ListNames.class), listed(hidden, last().name().text()));
		acquire(Duration.ofSeconds(1), "a");
		written(ask(Step.Renew.class));
		assertThat(next()).isInstanceOf(Step.BeginWait.class);
	}

	@Test
	void acquireWithoutWaitReadsTheHoldersOnceBeforeItIsRefused() {
		node(new UUID(0, 8), "a", null);
		acquire(Duration.ZERO, "a");
		created(ask(Step.Create.class));
		Step.Read holders = ask(Step.Read.class);
		reply(holders, new StoreReply(RequestOutcome.REFUSED, new IllegalStateException("an ACL")));
		assertThat(((Step.Refuse) next()).refusal()).isInstanceOfSatisfying(AcquireResult.Refused.class,
				(refused) -> assertThat(refused.holderCount()).isOne());
	}

	@Test
	void acquireWithoutWaitIsGrantedWhenTheNodeOfARefusedRequestIsDeleted() {
		TrackedLease refused = refused("lock-");
		acquire(Duration.ZERO, "a");
		created(ask(Step.Create.class));
		assertThat(next()).isEqualTo(new Step.Sleep(this.now + SECOND));
		awake();
		answerDelete(refused, StoreReply.done(List.of()));
		assertThat(awake()).contains(this.lease);
		assertThat(((Step.Answer<?>) next()).result()).isInstanceOf(AcquireResult.Held.class);
	}

	/** It fails if another replica has renewed the lease meanwhile. */
	@Test
	void theNodeOfARefusedRequestHoldsTheLockOnlyIfItsDeleteFails() {
		TrackedLease refused = refused("lock-");
		acquire(Duration.ZERO, "a");
		created(ask(Step.Create.class));
		assertThat(next()).isInstanceOf(Step.Sleep.class);
		answerDelete(refused, new StoreReply(RequestOutcome.BAD_VERSION, null));
		this.state.remove(refused, refused.acquires.get(0));
		read(ask(Step.Read.class));
		assertThat(next()).isInstanceOf(Step.Refuse.class);
	}

	@Test
	void acquireWithoutWaitIsRefusedIfPendingDeletesTakeASecond() {
		refused("lock-");
		acquire(Duration.ZERO, "a");
		created(ask(Step.Create.class));
		assertThat(next()).isInstanceOf(Step.Sleep.class);
		this.now += SECOND;
		assertThat(((Step.Refuse) next()).refusal()).isInstanceOfSatisfying(AcquireResult.Refused.class,
				(refusal) -> assertThat(refusal.holderCount()).isOne());
	}

	@Test
	void aReaderWaitsForTheDeleteOfARefusedWriterBehindOtherReaders() {
		declare("a", new LockConfig(LockKind.READ_WRITE, 1));
		foreign("__READ__");
		TrackedLease refused = refused("__WRIT__");
		PendingRequest.Acquire writer = acquire(Duration.ZERO, "a");
		created(ask(Step.Create.class));
		assertThat(next()).as("a writer").isInstanceOf(Step.Read.class);
		this.state.remove(this.lease, writer);
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, znode(last())));
		add(new PendingRequest.Acquire(
				new AcquireRequest("a", this.id, null, Mode.SHARED, TTL, Duration.ZERO, Map.of(), null)));
		created(ask(Step.Create.class));
		assertThat(next()).as("a reader").isInstanceOf(Step.Sleep.class);
		awake();
		answerDelete(refused, StoreReply.done(List.of()));
		assertThat(awake()).contains(this.lease);
		assertThat(((Step.Answer<?>) next()).result()).isInstanceOf(AcquireResult.Held.class);
	}

	@Test
	void aRefusedRequestInFrontOfAnotherHolderTakesNoPermit() {
		declare("a", new LockConfig(LockKind.SEMAPHORE, 2));
		TrackedLease refused = refused("lock-");
		foreign("lock-");
		acquire(Duration.ZERO, "a");
		created(ask(Step.Create.class));
		assertThat(next()).isInstanceOf(Step.Sleep.class);
		awake();
		answerDelete(refused, StoreReply.done(List.of()));
		assertThat(awake()).contains(this.lease);
		assertThat(((Step.Answer<?>) next()).result()).isInstanceOf(AcquireResult.Held.class);
	}

	private QueueNode foreign(String prefix) {
		String name = "%s%010d".formatted(prefix, number("a"));
		this.eventHandler.handle(new StoreEvent.Created(++this.zxid, new StoreEvent.Znode("a", name, this.zxid)));
		return Objects.requireNonNull(this.state.queues().find("a")).line().lastEntry().getValue();
	}

	/** A lease whose request was refused, and whose node is about to be deleted. */
	private TrackedLease refused(String prefix) {
		UUID other = new UUID(0, 8);
		QueueNode node = foreign("_c_" + other + "-" + prefix);
		this.state.put(node.withData(this.zxid, 0, false, data("a"), this.now));
		PendingRequest.Acquire request = new PendingRequest.Acquire(request(Duration.ZERO, "a"));
		request.recordCreation(this.zxid, true);
		request.refuse(new AcquireResult.Gone());
		this.state.add(other, request);
		return lease(other);
	}

	private void answerDelete(TrackedLease refused, StoreReply reply) {
		List<QueueNode> nodes = refused.nodes.stream().map(this.state.queues()::find).toList();
		this.replyHandler.beforeSend(refused, new Step.Delete(nodes, 0, Step.Reason.REFUSED, List.of()), this.resyncs);
		this.replyHandler.handle(refused, reply, false);
	}

	private List<TrackedLease> awake() {
		List<TrackedLease> leases = new ArrayList<>();
		for (TrackedLease next = this.state.pollAwake(); next != null; next = this.state.pollAwake()) {
			leases.add(next);
		}
		return leases;
	}

	@Test
	void deadlocksAreSearchedAfterEachResyncUntilASearchEndsAndAWaiterIsKeptByWrites() {
		node(new UUID(0, 8), "a", null);
		PendingRequest.Acquire acquire = add(
				new PendingRequest.Acquire(request(Duration.ofSeconds(60), "a").refusingDeadlocks()));
		created(ask(Step.Create.class));
		((Step.BeginWait) next()).request().beginWait(this.resyncs);
		assertThat(next()).isEqualTo(new Step.Sleep(this.now + TTL.toNanos() / 3));
		this.resyncs++;
		((Step.BeginWait) next()).request().beginWait(this.resyncs);
		acquire.completeDeadlockSearch(null);
		this.resyncs++;
		assertThat(next()).isEqualTo(new Step.Sleep(this.now + TTL.toNanos() / 3));
		this.now += 10 * SECOND;
		written(ask(Step.Renew.class));
		assertThat(next()).isInstanceOf(Step.Sleep.class);
	}

	@Test
	void aDeadlockIsSearchedAgainWhenTheNodeIsCreatedAgain() {
		node(new UUID(0, 8), "a", null);
		PendingRequest.Acquire acquire = add(
				new PendingRequest.Acquire(request(Duration.ofMinutes(5), "a").refusingDeadlocks()));
		created(ask(Step.Create.class));
		((Step.BeginWait) next()).request().beginWait(this.resyncs);
		acquire.completeDeadlockSearch(null);
		this.now += TTL.toNanos();
		written(ask(Step.Renew.class));
		this.now += TTL.toNanos();
		this.eventHandler.handle(new StoreEvent.Deleted(++this.zxid, znode(last())));
		created(ask(Step.Create.class));
		QueueNode own = last();
		assertThat(next()).isInstanceOf(Step.BeginWait.class);
		node(new UUID(0, 9), "a", null);
		QueueNode later = Objects.requireNonNull(this.state.queues().find("a")).line().lastEntry().getValue();
		assertThat(acquire.beganWaitingAfter(own, later)).isFalse();
	}

	@Test
	void whenTheWaitIsOverTheNodeIsWrittenToOnceMore() {
		PendingRequest.Acquire acquire = waiting();
		this.now += 2 * SECOND;
		written(ask(Step.Renew.class));
		Step.Answer<?> answer = (Step.Answer<?>) next();
		assertThat(answer.request()).isEqualTo(acquire);
		assertThat(answer.result()).isInstanceOfSatisfying(AcquireResult.Waiting.class,
				(waiting) -> assertThat(waiting.lease().expiresInMs()).isEqualTo(TTL.toMillis()));
	}

	@Test
	void aNodeThatWasCreatedBeforeTheQueuesAreInSyncAgainIsFoundThen() {
		acquire(Duration.ZERO, "a");
		Step.Create create = ask(Step.Create.class);
		String name = create.prefixes().get("a") + "0000000000";
		this.replyHandler.beforeSend(this.lease, create, this.resyncs);
		this.isInSync = false;
		StoredZnode unseen = new StoredZnode("/locks/a/" + name, 999, 0, false, null);
		assertThat(this.replyHandler.handle(this.lease, StoreReply.done(List.of(unseen)), true)).isNull();
		assertThat(next()).isInstanceOf(Step.Sleep.class);
		this.eventHandler.handle(new StoreEvent.Created(999, new StoreEvent.Znode("a", name, 999)));
		this.resyncs++;
		this.isInSync = true;
		assertThat(next()).isInstanceOf(Step.Read.class);
	}

	@Test
	void aCreatedNodeThatIsNotShownIsNotCreatedAgain() {
		acquire(Duration.ZERO, "a");
		Step.Create create = ask(Step.Create.class);
		this.replyHandler.beforeSend(this.lease, create, this.resyncs);
		StoredZnode unseen = new StoredZnode("/locks/a/lock-0000000001", 999, 0, false, null);
		assertThat(this.replyHandler.handle(this.lease, StoreReply.done(List.of(unseen)), false))
			.hasMessageContaining("/locks/a/lock-0000000001");
	}

}
