package io.roster.locks.replica;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Coordination;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Lease;
import io.roster.locks.Mode;
import io.roster.locks.contract.Results;
import io.roster.locks.queue.FencingFloor;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/** Most raises of the floor are needless, and must do no harm. */
@SuppressWarnings("NullAway.Init")
class FloorKeeperTests {

	private static LocalEnsemble ensemble;

	private static Coordination coordination;

	private final CuratorFramework raw = coordination.client();

	private final String root = "/" + UUID.randomUUID();

	private final UUID holder = UUID.randomUUID();

	private final List<TestReplica> replicas = new ArrayList<>();

	@BeforeAll
	static void startEnsemble() {
		ensemble = LocalEnsemble.start(1);
		coordination = Coordination.connect(ensemble.connectString(), Duration.ofSeconds(30));
	}

	@AfterAll
	static void stopEnsemble() {
		coordination.close();
		ensemble.close();
	}

	@AfterEach
	void stopReplicas() throws Exception {
		for (TestReplica replica : this.replicas) {
			replica.close();
		}
	}

	@Test
	void aHolderKeepsItsTokenAtReplicasThatStartLater() throws Exception {
		String token = start().held("lock", this.holder).fencingToken();
		for (int i = 0; i < 3; i++) {
			TestReplica later = start();
			assertThat(TestReplica.get(later.locks.view("lock")).holders().get(0).fencingToken()).isEqualTo(token);
			assertThat(Results.renewed(later.renew("lock", this.holder, null)).fencingToken()).isEqualTo(token);
			assertThat(later.held("lock", this.holder).fencingToken()).isEqualTo(token);
		}
	}

	/** A lagging replica creates the second node when the client repeats its acquire. */
	@ParameterizedTest
	@EnumSource(Mode.class)
	void aHolderWithASecondNodeKeepsItsTokenWhenTheFloorRises(Mode mode) throws Exception {
		TestReplica first = start();
		TestReplica lagging = start();
		AcquireRequest request = new AcquireRequest("lock", this.holder, "alice", mode, TestReplica.TTL, Duration.ZERO,
				Map.of(), null);
		lagging.link.holdAnswers();
		long token = token(Results.held(TestReplica.get(first.locks.acquire(request))));
		CompletableFuture<AcquireResult> repeated = lagging.locks.acquire(request);
		first.awaitPlaces("lock", 2);

		// Each start raises the floor.
		start();
		lagging.link.passAnswers();
		assertThat(token(Results.held(TestReplica.get(repeated)))).isEqualTo(token);
	}

	@Test
	@Tag("slow")
	void tokensGrowAlongAQueueWhoseHoldersUseOldAndNewReplicas() throws Exception {
		TestReplica first = start();
		List<UUID> queue = List.of(this.holder, UUID.randomUUID(), UUID.randomUUID(), UUID.randomUUID());
		first.held("lock", this.holder);
		for (UUID waiter : queue.subList(1, queue.size())) {
			first.waiting("lock", waiter);
		}
		List<Long> tokens = new ArrayList<>();
		for (UUID lease : queue) {
			TestReplica later = start();
			tokens.add(token(later.held("lock", lease)));
			assertThat(token(first.held("lock", lease))).isEqualTo(tokens.get(tokens.size() - 1));
			first.release("lock", lease);
		}
		assertThat(tokens).isSorted().doesNotHaveDuplicates();
	}

	/** The replica has not seen the raise, or the grant that came after it. */
	@Test
	void aLaggingReplicaDoesNotHandOverFromALeaseThatWasGrantedElsewhere() throws Exception {
		TestReplica lagging = start();
		UUID second = UUID.randomUUID();
		lagging.held("lock", this.holder);
		lagging.waiting("lock", second);
		CompletableFuture<AcquireResult> third = lagging.acquire("lock", UUID.randomUUID(), TestReplica.LONG);
		lagging.awaitPlaces("lock", 3);
		lagging.awaitReplies();
		lagging.link.holdAnswers();

		TestReplica other = start();
		CompletableFuture<?> released = lagging.locks.release("lock", this.holder);
		long before = token(Results.held(TestReplica.get(other.acquire("lock", second, TestReplica.LONG))));
		CompletableFuture<?> releasedToo = lagging.locks.release("lock", second);
		lagging.link.passAnswers();
		TestReplica.get(CompletableFuture.allOf(released, releasedToo));
		assertThat(token(Results.held(TestReplica.get(third)))).isGreaterThan(before);
	}

	/** The second holder gets its grant from both replicas, with different floors. */
	@Test
	void tokensRiseWhenACutOffReplicaHasGrantedTheReleasedLeaseToo() throws Exception {
		TestReplica cutOff = start();
		UUID second = UUID.randomUUID();
		cutOff.time.stop();
		cutOff.held("lock", this.holder);
		CompletableFuture<AcquireResult> lostAnswer = cutOff.acquire("lock", second, TestReplica.LONG);
		CompletableFuture<AcquireResult> third = cutOff.acquire("lock", UUID.randomUUID(), TestReplica.LONG);
		cutOff.awaitPlaces("lock", 3);
		cutOff.awaitReplies();
		cutOff.link.holdAnswers();

		TestReplica other = start();
		CompletableFuture<?> released = cutOff.locks.release("lock", this.holder);
		long lower = token(Results.held(TestReplica.get(lostAnswer)));
		long higher = token(Results.held(TestReplica.get(other.acquire("lock", second, TestReplica.LONG))));
		assertThat(higher).isGreaterThan(lower);
		cutOff.time.resume();
		CompletableFuture<?> releasedToo = cutOff.locks.release("lock", second);
		cutOff.link.passAnswers();
		TestReplica.get(CompletableFuture.allOf(released, releasedToo));
		assertThat(token(Results.held(TestReplica.get(third)))).isGreaterThan(higher);
	}

	@Test
	void aRaiseDelaysOnlyTheGrantsOfOlderLeases() throws Exception {
		TestReplica replica = start();
		replica.time.stop();
		String token = replica.held("lock", this.holder).fencingToken();
		CompletableFuture<AcquireResult> older = replica.acquire("lock", UUID.randomUUID(), TestReplica.LONG);
		replica.awaitPlaces("lock", 2);
		start();

		replica.held("other", UUID.randomUUID());
		Results.renewed(replica.renew("lock", this.holder, token));
		replica.release("lock", this.holder);
		replica.awaitReplies();
		assertThat(older).isNotDone();
		replica.time.advance(Duration.ofSeconds(1));
		Results.held(TestReplica.get(older));
	}

	@Test
	void basesAreDeletedWhenNoLeaseCanUseThem() throws Exception {
		start();
		TestReplica replica = start();
		awaitBases(1);
		replica.held("lock", this.holder);
		start();
		start();
		awaitBases(3);
		replica.release("lock", this.holder);
		start();
		awaitBases(1);
	}

	@ParameterizedTest
	@CsvSource({ "true, true, 3", "true, false, 3", "false, true, 2", "false, false, 1" })
	@Tag("slow")
	void theOldestLeaseDecidesWhichBasesAreKept(boolean keepsOlder, boolean keepsNewer, int bases) throws Exception {
		UUID newer = UUID.randomUUID();
		TestReplica first = start();
		first.held("older", this.holder);
		TestReplica second = start();
		second.held("newer", newer);
		if (!keepsOlder) {
			first.release("older", this.holder);
		}
		if (!keepsNewer) {
			second.release("newer", newer);
		}
		start();
		awaitBases(bases);
	}

	@Test
	void aLeaseOutlivesTheBaseOfItsToken() throws Exception {
		String token = start().held("lock", this.holder).fencingToken();
		long base = floor().base();
		for (int i = 1; i <= 120; i++) {
			this.raw.create().forPath(new FencingFloor(0, base + i).paths(this.root).get(0));
		}
		start();
		awaitBases(100);
		assertThat(Results.renewed(start().renew("lock", this.holder, token)).fencingToken()).isEqualTo(token);
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(ints = { 1970, 2075, 2093, 2099, 2200 })
	void aWrongClockRaisesTheFloorByTheLeastStep(int year) throws Exception {
		long before = token(start().held("first", UUID.randomUUID()));
		long base = floor().base();
		assertThat(token(startIn(year).held("second", this.holder))).isGreaterThan(before);
		assertThat(floor().base()).isEqualTo(base + 1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1970, 2093, 2200 })
	void aWrongClockGivesANewEnsembleTheLowestFloor(int year) throws Exception {
		startIn(year).held("lock", this.holder);
		assertThat(floor().base()).isOne();
	}

	@Test
	void locksThatWereUsedWithoutAFloorGetOne() throws Exception {
		this.raw.create().creatingParentsIfNeeded().forPath(this.root + "/idle");
		this.raw.delete().forPath(this.root + "/idle");
		long token = token(start().held("lock", this.holder));
		assertThat(floor().date()).isCloseTo(Instant.now(), within(1, ChronoUnit.HOURS));
		assertThat(token).isGreaterThan(floor().base() << 32);
	}

	/**
	 * Data of 0.1.0-preview has no floor: a token is the czxid plus the configured epoch.
	 */
	@ParameterizedTest
	@CsvSource({ "0, 0", "3, 3", "3, 0", "30000, 30000" })
	@Tag("slow")
	void aLeaseInDataWithoutAFloorKeepsItsTokenAndTheNextTokenIsGreater(int epochOfLease, int epoch) throws Exception {
		UUID waiter = UUID.randomUUID();
		long token = ((long) epochOfLease << 48) + storeQueueWithoutFloor(waiter);
		TestReplica first = startWithEpoch(epoch);
		assertThat(floor().base()).isPositive();
		if (epoch == epochOfLease) {
			assertThat(token(Results.renewed(first.renew("lock", this.holder, null)))).isEqualTo(token);
		}
		TestReplica second = startWithEpoch(epoch);
		for (TestReplica replica : List.of(first, second)) {
			assertThat(token(Results.renewed(replica.renew("lock", this.holder, Long.toString(token)))))
				.isEqualTo(token);
		}
		long reported = token(Results.renewed(second.renew("lock", this.holder, null)));
		assertThat(reported).isGreaterThanOrEqualTo(token);

		first.release("lock", this.holder);
		long next = token(first.held("lock", waiter));
		assertThat(next).isGreaterThan(reported);
		first.release("lock", waiter);
		// The epoch is stored now, so a replica without the property follows it.
		assertThat(token(start().held("lock", UUID.randomUUID()))).isGreaterThan(next);
	}

	/** Returns the czxid of the holder's node. */
	private long storeQueueWithoutFloor(UUID waiter) throws Exception {
		try (TestReplica writer = TestReplica.start(ensemble, TestReplica.below(this.root))) {
			writer.held("lock", this.holder);
			writer.waiting("lock", waiter);
		}
		this.raw.delete().forPath(floor().paths(this.root).get(0));
		assertThat(floor()).isEqualTo(FencingFloor.NONE);
		String node = this.raw.getChildren()
			.forPath(this.root + "/lock")
			.stream()
			.filter((name) -> name.contains(this.holder.toString()))
			.findFirst()
			.orElseThrow();
		return this.raw.checkExists().forPath(this.root + "/lock/" + node).getCzxid();
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void aRefusedRaiseStopsNoLockAndIsRepeated() throws Exception {
		TestReplica first = start();
		long before = token(first.held("lock", this.holder));
		first.release("lock", this.holder);
		FencingFloor floor = floor();
		List<ACL> readOnly = new ArrayList<>(List.of(new ACL(Perms.READ | Perms.ADMIN, Ids.ANYONE_ID_UNSAFE)));
		this.raw.setACL().withACL(readOnly).forPath(this.root);
		TestReplica refused = start();
		assertThat(token(refused.held("lock", UUID.randomUUID()))).isGreaterThan(before);
		assertThat(floor()).isEqualTo(floor);

		this.raw.setACL().withACL(Ids.OPEN_ACL_UNSAFE).forPath(this.root);
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> floor().base() > floor.base());
	}

	private TestReplica start() throws Exception {
		return start(Duration.ZERO);
	}

	private TestReplica startIn(int year) throws Exception {
		return start(Duration.between(Instant.now(), Instant.parse(year + "-06-01T00:00:00Z")));
	}

	private TestReplica startWithEpoch(int epoch) throws Exception {
		LockOptions usual = TestReplica.below(this.root);
		return start(new LockOptions(this.root, epoch, usual.answerWithin(), usual.limits(), usual.handToHand(),
				usual.writesTogether()), Duration.ZERO);
	}

	private TestReplica start(Duration later) throws Exception {
		return start(TestReplica.below(this.root), later);
	}

	private TestReplica start(LockOptions options, Duration later) throws Exception {
		TestReplica replica = TestReplica.startLater(ensemble, options, later);
		this.replicas.add(replica);
		return replica;
	}

	private FencingFloor floor() throws Exception {
		FencingFloor floor = FencingFloor.NONE;
		for (String name : this.raw.getChildren().forPath(this.root)) {
			floor = floor.with(name);
		}
		return floor;
	}

	private void awaitBases(int count) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.untilAsserted(
					() -> assertThat(this.raw.getChildren().forPath(this.root)).filteredOn(FencingFloor::isFloorZnode)
						.hasSize(count));
	}

	private static long token(Lease lease) {
		return Long.parseLong(lease.fencingToken());
	}

}
