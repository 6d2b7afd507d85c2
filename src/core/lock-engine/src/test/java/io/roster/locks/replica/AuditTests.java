package io.roster.locks.replica;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.roster.ensemble.Loggers;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.AuditPage;
import io.roster.locks.AuditRecord;
import io.roster.locks.EndResult;
import io.roster.locks.Lease;
import io.roster.locks.LeaseState;
import io.roster.locks.LockCounts;
import io.roster.locks.LockEvent;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.ReleaseResult;
import io.roster.locks.contract.Results;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;

/** What is told and recorded of grants, expiries and operators. */
@Isolated("reads the audit log of the whole process")
class AuditTests extends AbstractReplicasTests {

	private final UUID lease = UUID.randomUUID();

	private final List<LockEvent> events = new CopyOnWriteArrayList<>();

	@AfterEach
	void deleteRecords() throws Exception {
		for (String path : List.of("/roster", "/roster/audit")) {
			try {
				this.raw.setACL().withACL(Ids.OPEN_ACL_UNSAFE).forPath(path);
			}
			catch (KeeperException.NoNodeException ex) {
				// There are no records.
			}
		}
		this.raw.delete().quietly().deletingChildrenIfNeeded().forPath("/roster");
	}

	@Test
	void operatorActionsAreListedAtEveryReplicaAndAfterARestart() throws Exception {
		this.a.held(this.lock, this.lease);
		this.a.held("other", UUID.randomUUID());
		TestReplica.get(this.a.locks.revoke(this.lock, this.lease, "first"));
		TestReplica.get(this.b.locks.force(this.lock, this.lease, "second"));
		this.a.close();
		try (TestReplica restarted = TestReplica.start(this.ensemble)) {
			for (TestReplica replica : List.of(this.b, restarted)) {
				AuditPage page = TestReplica.get(replica.locks.audit(this.lock, -1, 10));
				assertThat(page.more()).isFalse();
				assertThat(page.records()).extracting(AuditRecord::change)
					.containsExactly(AuditRecord.Change.REVOKED, AuditRecord.Change.FORCED);
				assertThat(page.records()).extracting(AuditRecord::reason).containsExactly("first", "second");
				assertThat(page.records()).extracting(AuditRecord::lease).containsOnly(this.lease.toString());
				assertThat(page.records()).extracting(AuditRecord::owner).containsOnly("alice");
			}
		}
	}

	@Test
	void anOperatorLearnsAtOnceThatTheRecordsMayNotBeRead() throws Exception {
		this.raw.create()
			.creatingParentsIfNeeded()
			.withACL(List.of(new ACL(Perms.CREATE | Perms.ADMIN, Ids.ANYONE_ID_UNSAFE)))
			.forPath("/roster/audit");
		try (TestReplica restarted = TestReplica.start(this.ensemble)) {
			assertThat(restarted.locks.audit(this.lock, -1, 10)).failsWithin(Duration.ofSeconds(10))
				.withThrowableThat()
				.withCauseInstanceOf(LocksUnavailableException.class)
				.withMessageContaining("/roster/audit");
		}
	}

	@Test
	void recordOfAForcedReleaseDistinguishesWaitersFromHolders() throws Exception {
		this.a.held(this.lock, this.lease);
		List<UUID> waiters = Stream.generate(UUID::randomUUID).limit(5).toList();
		for (UUID waiter : waiters) {
			this.a.locks.acquire(AcquireRequest.exclusive(this.lock, waiter, "bob", TestReplica.TTL, TestReplica.LONG));
			this.a.awaitPlaces(this.lock, waiters.indexOf(waiter) + 2);
		}
		// It learns of the places in any order.
		try (TestReplica restarted = TestReplica.start(this.ensemble)) {
			restarted.awaitPlaces(this.lock, waiters.size() + 1);
			for (UUID waiter : waiters) {
				TestReplica.get(restarted.locks.force(this.lock, waiter, "waits for nothing"));
			}
			TestReplica.get(restarted.locks.force(this.lock, this.lease, "hangs"));
			List<AuditRecord> records = TestReplica.get(restarted.locks.audit(this.lock, -1, 10)).records();
			assertThat(records).extracting(AuditRecord::state)
				.startsWith(LeaseState.WAITING, LeaseState.WAITING, LeaseState.WAITING, LeaseState.WAITING,
						LeaseState.WAITING)
				.endsWith(LeaseState.HELD);
		}
	}

	@Test
	void grantsAndExpiriesAreReadAtTheirReplicaPageByPage() throws Exception {
		this.a.held(this.lock, this.lease);
		CompletableFuture<AcquireResult> next = this.a.acquire(this.lock, UUID.randomUUID(), TestReplica.LONG);
		this.a.awaitPlaces(this.lock, 2);
		TestReplica.get(this.a.locks.force(this.lock, this.lease, "now"));
		Results.held(TestReplica.get(next));
		this.a.time.advance(Duration.ofSeconds(31));
		this.a.awaitPlaces(this.lock, 0);
		AuditPage first = TestReplica.get(this.a.locks.audit(null, -1, 1));
		assertThat(first.more()).isTrue();
		assertThat(first.records()).extracting(AuditRecord::change).startsWith(AuditRecord.Change.GRANTED);
		long after = Long.parseLong(first.records().get(first.records().size() - 1).revision());
		Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			AuditPage rest = TestReplica.get(this.a.locks.audit(null, after, 10));
			assertThat(rest.records()).extracting(AuditRecord::change)
				.containsExactly(AuditRecord.Change.FORCED, AuditRecord.Change.GRANTED, AuditRecord.Change.EXPIRED);
		});
	}

	@Test
	void theLogLinesSayWhoHeldWhatAndWhyItWasTakenAway() throws Exception {
		Logger logger = Loggers.of("io.roster.locks.audit");
		ListAppender<ILoggingEvent> lines = new ListAppender<>();
		lines.start();
		logger.addAppender(lines);
		try {
			AcquireRequest request = AcquireRequest
				.exclusive(this.lock, this.lease, "billing 1\nGRANTED lock=forged", TestReplica.TTL, Duration.ZERO)
				.by("ann");
			Lease held = Results.held(TestReplica.get(this.a.locks.acquire(request)));
			TestReplica.get(this.a.locks.force(this.lock, this.lease, "the \"host\" burns"));
			Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> List.copyOf(lines.list).size() == 2);
			String who = " lock=lock lease=" + this.lease
					+ " owner=\"billing 1\\u000aGRANTED lock=forged\" principal=ann";
			assertThat(lines.list.get(0).getFormattedMessage())
				.isEqualTo("GRANTED" + who + " fencingToken=" + held.fencingToken());
			assertThat(lines.list.get(1).getFormattedMessage()).startsWith("FORCED" + who + " node=_c_")
				.endsWith(" reason=\"the \\\"host\\\" burns\"");
		}
		finally {
			logger.detachAppender(lines);
		}
	}

	@Test
	void aPlaceOfAnotherClientCanBeForcedByItsName() throws Exception {
		String path = foreign("_c_" + UUID.randomUUID() + "-lock-", CreateMode.EPHEMERAL_SEQUENTIAL, "10.0.0.1");
		String node = path.substring(path.lastIndexOf('/') + 1);
		CompletableFuture<AcquireResult> next = this.a.acquire(this.lock, this.lease, TestReplica.LONG);
		this.a.awaitPlaces(this.lock, 2);
		assertThat(TestReplica.get(this.b.locks.forcePlace(this.lock, node, "hangs", "ann"))).isEqualTo(EndResult.DONE);
		Results.held(TestReplica.get(next));
		assertThat(TestReplica.get(this.b.locks.forcePlace(this.lock, node, "hangs", "ann"))).isEqualTo(EndResult.GONE);
		assertThat(TestReplica.get(this.b.locks.forcePlace(this.lock, "nothing", "hangs", "ann")))
			.isEqualTo(EndResult.GONE);
		assertThat(TestReplica.get(this.b.locks.audit(this.lock, -1, 10)).records()).singleElement()
			.satisfies((record) -> {
				assertThat(record.node()).isEqualTo(node);
				assertThat(record.lease()).isNull();
				assertThat(record.by()).isEqualTo("ann");
			});
	}

	@Test
	void aReleaseDoesNotTouchANodeOfASessionThatIsNamedLikeALease() throws Exception {
		foreign("_c_" + this.lease + "-lock-", CreateMode.EPHEMERAL_SEQUENTIAL, "10.0.0.1");
		assertThat(this.a.release(this.lock, this.lease)).isEqualTo(ReleaseResult.GONE);
		assertThat(nodes()).hasSize(1);
	}

	@Test
	void listenerReceivesEachEventOnceDespiteAFailingListener() throws Exception {
		this.a.locks.addListener((event) -> {
			throw new StackOverflowError("an error that this test makes");
		});
		this.a.locks.addListener(this.events::add);
		this.a.held(this.lock, this.lease);
		this.a.held(this.lock, this.lease);
		UUID second = UUID.randomUUID();
		CompletableFuture<AcquireResult> next = this.a.acquire(this.lock, second, TestReplica.LONG);
		this.b.awaitPlaces(this.lock, 2);
		assertThat(this.b.locks.counts()).isEqualTo(new LockCounts(1, 1, 1, 0));
		// This replica shows the place when the call has begun to wait.
		this.a.awaitPlaces(this.lock, 2);
		this.a.release(this.lock, this.lease);
		Results.held(TestReplica.get(next));
		this.a.renew(this.lock, this.lease, null);
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.untilAsserted(
					() -> assertThat(this.events).filteredOn(LockEvent.RenewalRefused.class::isInstance).hasSize(1));
		assertThat(this.events).filteredOn(LockEvent.Granted.class::isInstance)
			.extracting((event) -> ((LockEvent.Granted) event).queued())
			.containsExactly(false, true);
		assertThat(this.events).filteredOn(LockEvent.Ended.class::isInstance).singleElement().satisfies((event) -> {
			LockEvent.Ended ended = (LockEvent.Ended) event;
			assertThat(ended.cause()).isEqualTo(LockEvent.Cause.RELEASED);
			assertThat(ended.held()).isNotNull();
		});
		assertThat(this.events).filteredOn(LockEvent.Answered.class::isInstance)
			.extracting((event) -> ((LockEvent.Answered) event).outcome())
			.containsOnly(LockEvent.Outcome.HELD);
	}

	@Test
	void endOfALeaseIsPublishedBeforeTheNextGrant() throws Exception {
		List<String> told = new CopyOnWriteArrayList<>();
		this.a.locks.addListener((event) -> describe(event).ifPresent(told::add));
		UUID second = UUID.randomUUID();
		UUID third = UUID.randomUUID();
		this.a.held(this.lock, this.lease);
		this.a.time.advance(TestReplica.TTL.minusSeconds(5));
		CompletableFuture<AcquireResult> next = this.a.acquire(this.lock, second, TestReplica.LONG);
		this.a.awaitPlaces(this.lock, 2);
		CompletableFuture<AcquireResult> last = this.a.acquire(this.lock, third, TestReplica.LONG);
		this.a.awaitPlaces(this.lock, 3);
		this.a.time.advance(Duration.ofSeconds(6));
		Results.held(TestReplica.get(next));
		TestReplica.get(this.a.locks.force(this.lock, second, "hangs"));
		Results.held(TestReplica.get(last));
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> told.size() == 5);
		assertThat(told).containsExactly("granted " + this.lease, "EXPIRED " + this.lease, "granted " + second,
				"FORCED " + second, "granted " + third);
	}

	private static Optional<String> describe(LockEvent event) {
		return (event instanceof LockEvent.Granted granted) ? Optional.of("granted " + granted.lease().lease())
				: (event instanceof LockEvent.Ended ended) ? Optional.of(ended.cause() + " " + ended.lease())
						: Optional.empty();
	}

	@Test
	void limitsAreCheckedBeforeAnythingIsWritten() throws Exception {
		LockOptions options = TestReplica.limited(2, 2);
		try (TestReplica limited = TestReplica.start(this.ensemble, options)) {
			limited.held(this.lock, this.lease);
			limited.waiting(this.lock, UUID.randomUUID());
			limited.waiting(this.lock, UUID.randomUUID());
			assertThat(TestReplica.get(limited.acquire(this.lock, UUID.randomUUID(), TestReplica.LONG)))
				.isEqualTo(new AcquireResult.QueueFull(2));
			limited.held("second", UUID.randomUUID());
			limited.link.takeRequests();
			assertThat(TestReplica.get(limited.acquire("third", UUID.randomUUID(), TestReplica.LONG)))
				.isEqualTo(new AcquireResult.TooManyLocks(2));
			assertThat(limited.link.takeRequests()).isEmpty();
			limited.held(this.lock, this.lease);
		}
	}

	@Test
	void anOperatorLearnsAtOnceThatNothingMayBeRecorded() throws Exception {
		this.raw.create().orSetData().forPath("/roster", new byte[0]);
		this.raw.setACL().withACL(List.of(new ACL(Perms.ALL & ~Perms.CREATE, Ids.ANYONE_ID_UNSAFE))).forPath("/roster");
		this.a.held(this.lock, this.lease);
		assertThat(this.a.locks.force(this.lock, this.lease, "hangs")).failsWithin(Duration.ofSeconds(10))
			.withThrowableThat()
			.withCauseInstanceOf(LocksUnavailableException.class)
			.withMessageContaining("/roster");
		assertThat(nodes()).hasSize(1);
	}

}
