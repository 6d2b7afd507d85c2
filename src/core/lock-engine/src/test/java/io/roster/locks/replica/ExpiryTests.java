package io.roster.locks.replica;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.znode.Znodes;
import io.roster.ensemble.Loggers;
import io.roster.locks.AcquireResult;
import io.roster.locks.EndResult;
import io.roster.locks.Lease;
import io.roster.locks.Place;
import io.roster.locks.RenewResult;
import io.roster.locks.contract.Results;
import io.roster.locks.lease.StoreReplyHandler;
import io.roster.locks.store.LockStore;
import io.roster.locks.store.StoreEvent;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Leases that nobody keeps go away, and no others. */
class ExpiryTests extends AbstractReplicasTests {

	private final UUID lease = UUID.randomUUID();

	@Test
	void aRevocationExtendsNoLeaseAtAnyReplica() throws Exception {
		this.a.held(this.lock, this.lease);
		this.b.awaitPlaces(this.lock, 1);
		for (TestReplica replica : List.of(this.a, this.b)) {
			replica.time.advance(Duration.ofSeconds(20));
		}
		// This one has seen the lease for less time, as after a restart.
		try (TestReplica late = TestReplica.start(this.ensemble)) {
			assertThat(TestReplica.get(late.locks.revoke(this.lock, this.lease, "why"))).isEqualTo(EndResult.DONE);
			Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
				List<Place> holders = TestReplica.get(this.b.locks.view(this.lock)).holders();
				assertThat(holders).extracting(Place::revoked).containsExactly("why");
			});
			assertThat(TestReplica.get(this.b.locks.view(this.lock)).holders()).singleElement()
				.satisfies((place) -> assertThat(place.expiresInMs()).isBetween(0L, 10_000L));
			this.b.time.advance(Duration.ofSeconds(10));
			awaitNodesOf(this.lease, 0);
		}
	}

	@Test
	@Tag("slow")
	void holderIsNotifiedOfALeaseEndThatItsDisconnectedReplicaMissed() throws Exception {
		UUID other = UUID.randomUUID();
		this.a.held(this.lock, this.lease);
		this.a.held("other", other);
		BlockingQueue<UUID> ended = new LinkedBlockingQueue<>();
		this.a.locks.setLeaseEndListener(other, ended::add);
		this.a.locks.setLeaseEndListener(this.lease, ended::add);
		this.a.link.refuse();
		this.a.awaitUnavailable();
		assertThat(TestReplica.get(this.b.locks.force(this.lock, this.lease, "why"))).isEqualTo(EndResult.DONE);
		this.a.link.accepting();
		assertThat(ended.poll(30, TimeUnit.SECONDS)).isEqualTo(this.lease);
		TestReplica.get(this.b.locks.force("other", other, "why"));
		assertThat(ended.poll(30, TimeUnit.SECONDS)).isEqualTo(other);
	}

	@Test
	void aLeaseLivesForItsTtlAndNotLonger() throws Exception {
		this.a.time.stop();
		this.b.time.stop();
		this.a.held(this.lock, this.lease);
		this.b.awaitPlaces(this.lock, 1);
		this.a.time.advance(Duration.ofSeconds(24));
		assertStays();
		this.a.time.advance(Duration.ofSeconds(7));
		this.b.awaitPlaces(this.lock, 0);
	}

	@Test
	void replicaExpiresTheLeasesOfAStoppedReplica() throws Exception {
		this.a.held(this.lock, this.lease);
		this.b.awaitPlaces(this.lock, 1);
		this.a.close();
		// The first second is real: the version must be read in it.
		awaitRequest(this.b, Link.READ);
		this.b.time.advance(Duration.ofSeconds(31));
		this.b.awaitPlaces(this.lock, 0);
		assertThat(nodes()).isEmpty();
	}

	@Test
	void aRenewalAtAnotherReplicaStartsTheClockAnew() throws Exception {
		Lease held = this.a.held(this.lock, this.lease);
		this.a.time.advance(Duration.ofSeconds(25));
		Results.renewed(this.b.renew(this.lock, this.lease, held.fencingToken()));
		awaitRequest(this.a, Link.READ);
		this.a.time.advance(Duration.ofSeconds(25));
		assertStays();
		this.a.time.advance(Duration.ofSeconds(6));
		this.b.awaitPlaces(this.lock, 0);
	}

	@Test
	void replicaThatMissedARenewalDoesNotExpireTheLease() throws Exception {
		Lease held = this.a.held(this.lock, this.lease);
		this.a.link.takeRequests();
		this.a.link.holdAnswers();
		Results.renewed(this.b.renew(this.lock, this.lease, held.fencingToken()));
		this.a.time.advance(Duration.ofSeconds(31));
		awaitRequest(this.a, Link.DELETE);
		assertStays();
		this.a.link.passAnswers();
		this.a.awaitReplies();
		this.a.time.advance(Duration.ofSeconds(20));
		// With the new version, a second delete would succeed.
		awaitRequest(this.a, Link.READ);
		this.a.awaitReplies();
		assertStays();
		assertThat(this.a.renew(this.lock, this.lease, held.fencingToken())).isInstanceOf(RenewResult.Renewed.class);
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void anExpiryThatTheEnsembleRefusesIsTriedAgainAndLoggedOnce() throws Exception {
		Logger logger = Loggers.of(StoreReplyHandler.class);
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		log.start();
		logger.addAppender(log);
		this.a.held(this.lock, this.lease);
		this.b.close();
		this.raw.setACL()
			.withACL(List.of(new ACL(ZooDefs.Perms.ALL & ~ZooDefs.Perms.DELETE, ZooDefs.Ids.ANYONE_ID_UNSAFE)))
			.forPath("/locks/" + this.lock);
		this.a.link.takeRequests();
		this.a.time.advance(Duration.ofSeconds(31));
		awaitRequest(this.a, Link.DELETE);
		awaitRequest(this.a, Link.DELETE);
		awaitRequest(this.a, Link.DELETE);
		assertThat(nodes()).hasSize(1);
		this.raw.setACL().withACL(ZooDefs.Ids.OPEN_ACL_UNSAFE).forPath("/locks/" + this.lock);
		this.a.awaitPlaces(this.lock, 0);
		logger.detachAppender(log);
		assertThat(log.list).filteredOn((line) -> line.getFormattedMessage().contains(this.lease.toString()))
			.hasSize(1);
	}

	/** From then on, TTLs stand still. */
	@Test
	@Tag("slow")
	@Tag("variant")
	void disconnectEventHasTheTimeSinceTheLastContact() throws Exception {
		Duration silence = Duration.ofMillis(1_500);
		BlockingQueue<StoreEvent> events = new LinkedBlockingQueue<>();
		Mirror mirror = this.a.coordination.mirror("/locks", MirrorOptions.namesOnly());
		try (LockStore store = new LockStore(mirror, () -> Znodes.inStepWith(mirror), true)) {
			store.open(new SerialExecutor(() -> {
			}), events::add);
			assertThat(events.poll(30, TimeUnit.SECONDS)).isInstanceOf(StoreEvent.Resynced.class);
			this.a.link.holdAnswers();
			Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> mirror.age().compareTo(silence) > 0);
			this.a.link.cut();
			assertThat(events.poll(30, TimeUnit.SECONDS)).isInstanceOfSatisfying(StoreEvent.Disconnected.class,
					(event) -> assertThat(event.age()).isGreaterThan(silence));
		}
	}

	@Test
	void concurrentExpiryAtTwoReplicasRemovesOnlyTheExpiredLease() throws Exception {
		this.a.held(this.lock, this.lease);
		CompletableFuture<AcquireResult> waiter = this.b.acquire(this.lock, UUID.randomUUID(), TestReplica.LONG);
		this.a.awaitPlaces(this.lock, 2);
		awaitRequest(this.b, Link.READ);
		this.a.time.advance(Duration.ofSeconds(20));
		this.b.time.advance(Duration.ofSeconds(20));
		awaitWaiterKept(this.a);
		this.a.link.holdAnswers();
		this.a.time.advance(Duration.ofSeconds(11));
		awaitRequest(this.a, Link.DELETE);
		this.b.time.advance(Duration.ofSeconds(11));
		Results.held(TestReplica.get(waiter));
		this.a.link.passAnswers();
		this.a.awaitPlaces(this.lock, 1);
		assertThat(nodes()).hasSize(1);
	}

	@Test
	void aRestartedReplicaGivesALeaseItsWholeTtlAgain() throws Exception {
		Lease held = this.a.held(this.lock, this.lease);
		this.b.close();
		this.a.close();
		try (TestReplica restarted = TestReplica.start(this.ensemble)) {
			restarted.awaitPlaces(this.lock, 1);
			restarted.time.advance(Duration.ofSeconds(24));
			assertThat(Results.renewed(restarted.renew(this.lock, this.lease, held.fencingToken())).fencingToken())
				.isEqualTo(held.fencingToken());
		}
	}

	@Test
	void aRevokedLeaseEndsWithItsTtlAndTheNextIsGranted() throws Exception {
		Lease held = this.a.held(this.lock, this.lease);
		CompletableFuture<AcquireResult> next = this.a.acquire(this.lock, UUID.randomUUID(), TestReplica.LONG);
		this.a.awaitPlaces(this.lock, 2);
		TestReplica.get(this.a.locks.revoke(this.lock, this.lease, "why"));
		assertThat(this.b.renew(this.lock, this.lease, held.fencingToken())).isEqualTo(new RenewResult.Revoked("why"));
		this.a.time.advance(Duration.ofSeconds(16));
		awaitWaiterKept(this.a);
		assertThat(next).isNotDone();
		this.a.time.advance(Duration.ofSeconds(16));
		Results.held(TestReplica.get(next));
		assertThat(this.a.renew(this.lock, this.lease, held.fencingToken())).isEqualTo(new RenewResult.Gone());
	}

	@Test
	void foreignNodesNeverExpire() throws Exception {
		foreign("_c_" + UUID.randomUUID() + "-lock-", CreateMode.EPHEMERAL_SEQUENTIAL, "10.0.0.1");
		foreign("_c_" + UUID.randomUUID() + "-lock-", CreateMode.PERSISTENT_SEQUENTIAL, "not a lease");
		foreign("_c_" + UUID.randomUUID() + "-lock-", CreateMode.PERSISTENT_SEQUENTIAL, "{\"ttlMs\":0}");
		foreign("lock-", CreateMode.PERSISTENT_SEQUENTIAL, "{\"mode\":\"EXCLUSIVE\",\"ttlMs\":1000}");
		foreign("_c_" + UUID.randomUUID() + "-lock-", CreateMode.EPHEMERAL_SEQUENTIAL,
				"{\"mode\":\"EXCLUSIVE\",\"ttlMs\":1000}");
		this.a.awaitPlaces(this.lock, 5);
		this.b.awaitPlaces(this.lock, 5);
		this.a.time.advance(Duration.ofHours(25));
		this.b.time.advance(Duration.ofHours(25));
		assertStays();
		assertThat(nodes()).hasSize(5);
	}

	@Test
	void aClientThatHasGoneLeavesTheQueueWithItsTtl() throws Exception {
		this.b.held(this.lock, this.lease);
		UUID gone = UUID.randomUUID();
		CompletableFuture<AcquireResult> waiter = this.a.acquire(this.lock, gone, TestReplica.LONG);
		this.a.awaitPlaces(this.lock, 2);
		waiter.cancel(true);
		this.a.time.advance(Duration.ofSeconds(31));
		Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(nodesOf(gone)).isEmpty());
	}

	@Test
	void aLongWaitIsKeptAliveAndItsHolderMustRenewBeforeUse() throws Exception {
		this.b.held(this.lock, this.lease);
		UUID id = UUID.randomUUID();
		CompletableFuture<AcquireResult> waiter = this.a.acquire(this.lock, id, TestReplica.LONG);
		this.a.awaitPlaces(this.lock, 2);
		this.a.link.takeRequests();
		for (int third = 0; third < 4; third++) {
			this.a.time.advance(Duration.ofSeconds(12));
			Results.renewed(this.b.renew(this.lock, this.lease, null));
			awaitRequest(this.a, Link.WRITE);
		}
		this.b.release(this.lock, this.lease);
		assertThat(Results.held(TestReplica.get(waiter)).expiresInMs()).isZero();
		Stat granted = this.raw.checkExists().forPath("/locks/" + this.lock + "/" + nodesOf(id).get(0));
		assertThat(granted.getVersion()).isEqualTo(4);
		assertThat(Results.renewed(this.a.renew(this.lock, id, null)).expiresInMs()).isGreaterThan(20_000);
	}

	@Test
	void thePlaceOfAWaitThatHasPassedIsKeptForAWholeTtl() throws Exception {
		this.b.held(this.lock, this.lease);
		UUID id = UUID.randomUUID();
		CompletableFuture<AcquireResult> waiter = this.a.acquire(this.lock, id, Duration.ofSeconds(9));
		this.a.awaitPlaces(this.lock, 2);
		this.a.time.advance(Duration.ofSeconds(9));
		assertThat(Results.waiting(TestReplica.get(waiter)).expiresInMs()).isGreaterThan(21_000);
		Results.renewed(this.b.renew(this.lock, this.lease, null));
		awaitHolderKept(this.a);
		this.a.time.advance(Duration.ofSeconds(20));
		assertStays();
		assertThat(nodesOf(id)).hasSize(1);
	}

	/** Waits until a replica has seen the renewal of the holder. */
	private void awaitHolderKept(TestReplica replica) {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.atMost(30, TimeUnit.SECONDS)
			.untilAsserted(() -> assertThat(TestReplica.get(replica.locks.view(this.lock)).holders()).singleElement()
				.satisfies((place) -> assertThat(place.expiresInMs()).isGreaterThan(21_500)));
	}

	/** Waits until a replica has seen the renewal of the only waiter. */
	private void awaitWaiterKept(TestReplica replica) {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.atMost(30, TimeUnit.SECONDS)
			.untilAsserted(() -> assertThat(TestReplica.get(replica.locks.view(this.lock)).waiters()).singleElement()
				.satisfies((place) -> assertThat(place.expiresInMs()).isGreaterThan(20_000)));
	}

	private void assertStays() {
		Awaitility.await()
			.during(Duration.ofMillis(300))
			.atMost(Duration.ofSeconds(30))
			.until(() -> !nodes().isEmpty());
	}

	private static void awaitRequest(TestReplica replica, int type) {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.atMost(30, TimeUnit.SECONDS)
			.until(() -> replica.link.takeRequests().contains(type));
	}

}
