package io.roster.locks.replica;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.read.ListAppender;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.znode.Znodes;
import io.roster.ensemble.Loggers;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Deadlock;
import io.roster.locks.LockKind;
import io.roster.locks.deadlock.DeadlockSearch;
import io.roster.locks.store.LockStore;
import io.roster.locks.store.StoreReply;
import io.roster.locks.store.StoreReply.StoredZnode;
import io.roster.locks.store.StoreRequest;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Deadlocks over two replicas. */
class DeadlocksTests extends AbstractReplicasTests {

	private static final String OTHER = "other";

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	private final Logger logger = Loggers.of(DeadlockSearch.class);

	@BeforeEach
	void listen() {
		this.log.list.clear();
		this.log.start();
		this.logger.addAppender(this.log);
	}

	@AfterEach
	void stopListening() {
		this.logger.detachAppender(this.log);
	}

	@Test
	@Tag("slow")
	void eachReplicaLogsADeadlockAndItsEndOnce() throws Exception {
		acquire(this.a, "ann", this.lock).join();
		acquire(this.b, "ben", OTHER).join();
		UUID waiter = UUID.randomUUID();
		CompletableFuture<AcquireResult> waits = this.a.locks
			.acquire(AcquireRequest.exclusive(OTHER, waiter, "ann", TestReplica.TTL, TestReplica.LONG));
		acquire(this.b, "ben", this.lock);
		awaitDeadlocks(this.a, 1);
		awaitDeadlocks(this.b, 1);
		TestReplica.get(this.b.locks.release(OTHER, waiter));
		awaitDeadlocks(this.a, 0);
		awaitDeadlocks(this.b, 0);
		assertThat(waits).succeedsWithin(Duration.ofSeconds(30)).isInstanceOf(AcquireResult.Gone.class);
		String cycle = "ann waits for lock other behind ben, ben waits for lock lock behind ann";
		assertThat(lines(Level.WARN)).containsExactly("Deadlock: " + cycle, "Deadlock: " + cycle);
		assertThat(lines(Level.INFO)).containsExactly("A deadlock is gone: " + cycle, "A deadlock is gone: " + cycle);
		assertThat(this.a.locks.deadlockCount()).isZero();
	}

	@Test
	void aSearchThatTakesLongDoesNotDelayAnExpiry() throws Exception {
		CountDownLatch searching = new CountDownLatch(2);
		CountDownLatch mayReturn = new CountDownLatch(1);
		UnsynchronizedAppenderBase<ILoggingEvent> slowLog = new UnsynchronizedAppenderBase<>() {
			@Override
			protected void append(ILoggingEvent event) {
				searching.countDown();
				try {
					mayReturn.await();
				}
				catch (InterruptedException ex) {
					Thread.currentThread().interrupt();
				}
			}
		};
		slowLog.start();
		this.logger.addAppender(slowLog);
		try {
			this.a.held("third", UUID.randomUUID());
			acquire(this.a, "ann", this.lock).join();
			acquire(this.b, "ben", OTHER).join();
			acquire(this.a, "ann", OTHER);
			acquire(this.b, "ben", this.lock);
			assertThat(searching.await(30, TimeUnit.SECONDS)).isTrue();
			this.a.time.advance(TestReplica.TTL);
			this.a.awaitPlaces("third", 0);
		}
		finally {
			mayReturn.countDown();
			this.logger.detachAppender(slowLog);
		}
	}

	@Test
	void oneOfTwoConcurrentRequestsThatCloseACycleIsRefused() throws Exception {
		for (int round = 0; round < 8; round++) {
			String one = "one-" + round;
			String two = "two-" + round;
			String ann = "ann-" + round;
			String ben = "ben-" + round;
			acquire(this.a, ann, one).join();
			acquire(this.b, ben, two).join();
			TestReplica other = (round % 2 == 0) ? this.b : this.a;
			CompletableFuture<AcquireResult> annWaits = this.a.locks.acquire(refusing(ann, two));
			CompletableFuture<AcquireResult> benWaits = other.locks.acquire(refusing(ben, one));
			Awaitility.await()
				.pollInterval(Duration.ofMillis(5))
				.atMost(Duration.ofSeconds(30))
				.until(() -> annWaits.isDone() || benWaits.isDone());
			CompletableFuture<AcquireResult> refused = annWaits.isDone() ? annWaits : benWaits;
			assertThat(refused.join()).isInstanceOf(AcquireResult.Deadlocked.class);
			assertThat(Stream.of(annWaits, benWaits).filter(CompletableFuture::isDone)).hasSize(1);
		}
	}

	@Test
	void repeatedAcquireIsRefusedInACycleThatAnotherOwnerHasClosed() throws Exception {
		acquire(this.a, "ann", this.lock).join();
		acquire(this.b, "ben", OTHER).join();
		AcquireRequest request = AcquireRequest
			.exclusive(OTHER, UUID.randomUUID(), "ann", TestReplica.TTL, Duration.ofMillis(1))
			.refusingDeadlocks();
		assertThat(TestReplica.get(this.a.locks.acquire(request))).isInstanceOf(AcquireResult.Waiting.class);
		acquire(this.b, "ben", this.lock);
		this.a.awaitPlaces(this.lock, 2);
		AcquireRequest again = AcquireRequest
			.exclusive(OTHER, request.lease(), "ann", TestReplica.TTL, TestReplica.LONG)
			.refusingDeadlocks();
		assertThat(TestReplica.get(this.a.locks.acquire(again))).isInstanceOf(AcquireResult.Deadlocked.class);
		// The place is that of the first call.
		this.a.release(OTHER, request.lease());
		this.b.awaitPlaces(OTHER, 1);
	}

	@Test
	@Tag("slow")
	void aCheckThatALossOfTheConnectionHasStoppedIsMadeAgain() throws Exception {
		acquire(this.a, "ann", this.lock).join();
		acquire(this.b, "ben", OTHER).join();
		acquire(this.b, "ben", this.lock);
		this.a.awaitPlaces(this.lock, 2);
		CompletableFuture<AcquireResult> ann = this.a.locks.acquire(refusing("ann", OTHER));
		this.a.link.cut();
		assertThat(TestReplica.get(ann)).isInstanceOf(AcquireResult.Deadlocked.class);
		this.b.awaitPlaces(OTHER, 1);
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void waiterWithARecreatedNodeIsRefusedInACycleThatAnotherOwnerHasClosed() throws Exception {
		TestReplica.get(this.b.locks.acquire(holding("ann", this.lock)));
		TestReplica.get(this.b.locks.acquire(holding("ben", OTHER)));
		CompletableFuture<AcquireResult> ann = this.a.locks.acquire(refusing("ann", OTHER));
		this.b.awaitPlaces(OTHER, 2);
		this.a.link.refuse();
		this.a.awaitUnavailable();
		this.b.time.advance(TestReplica.TTL);
		this.b.awaitPlaces(OTHER, 1);
		CompletableFuture<AcquireResult> ben = this.b.locks.acquire(refusing("ben", this.lock));
		this.b.awaitPlaces(this.lock, 2);
		this.a.time.advance(TestReplica.TTL);
		this.a.link.accepting();
		assertThat(TestReplica.get(ann)).isInstanceOf(AcquireResult.Deadlocked.class);
		assertThat(ben).isNotDone();
	}

	@Test
	void foreignPlacesHaveNoOwner() throws Exception {
		foreign("_c_" + UUID.randomUUID() + "-lock-", CreateMode.EPHEMERAL_SEQUENTIAL,
				"{\"owner\":\"ann\",\"mode\":\"EXCLUSIVE\",\"ttlMs\":30000}");
		acquire(this.b, "ben", OTHER).join();
		acquire(this.a, "ben", this.lock);
		acquire(this.a, "ann", OTHER);
		this.b.awaitPlaces(this.lock, 2);
		this.b.awaitPlaces(OTHER, 2);
		assertNoDeadlock();
	}

	@Test
	void semaphoreWithAnUnblockedHolderIsNoDeadlockAtAnotherReplica() throws Exception {
		TestReplica.get(this.a.locks.declare(OTHER, LockKind.SEMAPHORE, 2));
		acquire(this.a, "ben", OTHER).join();
		acquire(this.a, "free", OTHER).join();
		acquire(this.a, "ann", this.lock).join();
		acquire(this.a, "ann", OTHER);
		acquire(this.a, "ben", this.lock);
		this.b.awaitPlaces(OTHER, 3);
		this.b.awaitPlaces(this.lock, 2);
		assertNoDeadlock();
	}

	/** One that comes later, and is found, has been looked for since. */
	private void assertNoDeadlock() throws Exception {
		acquire(this.a, "cat", "third").join();
		acquire(this.b, "dan", "fourth").join();
		acquire(this.a, "cat", "fourth");
		acquire(this.b, "dan", "third");
		for (TestReplica replica : List.of(this.a, this.b)) {
			Awaitility.await()
				.pollInterval(Duration.ofMillis(20))
				.atMost(Duration.ofSeconds(30))
				.until(() -> replica.locks.deadlockCount() > 0);
			assertThat(TestReplica.get(replica.locks.deadlocks()).deadlocks()).extracting(Deadlock::owners)
				.containsExactly(List.of("cat", "dan"));
		}
	}

	@Test
	void batchedReadMarksMissingNodesAndReturnsTheOthers() throws Exception {
		acquire(this.a, "ann", this.lock).join();
		String there = "/locks/" + this.lock + "/" + nodes().get(0);
		List<StoreReply> replies = new CopyOnWriteArrayList<>();
		SerialExecutor executor = new SerialExecutor(() -> {
		});
		Mirror mirror = this.a.coordination.mirror("/locks", MirrorOptions.namesOnly());
		try (LockStore store = new LockStore(mirror, () -> Znodes.inStepWith(mirror), true)) {
			store.open(executor, (event) -> {
			});
			mirror.firstSnapshot().get(30, TimeUnit.SECONDS);
			executor.execute(
					() -> store.send(new StoreRequest.Read(List.of(there + "0", there, there + "1")), replies::add));
			Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> replies.size() == 1);
		}
		List<StoredZnode> answers = replies.get(0).znodes();
		assertThat(answers).extracting(StoredZnode::path).containsExactly(there + "0", there, there + "1");
		assertThat(answers).extracting(StoredZnode::isMissing).containsExactly(true, false, true);
		assertThat(answers.get(1).data()).isEqualTo(this.raw.getData().forPath(there));
	}

	@Test
	@Tag("slow")
	void deadlockIsFoundBehindAHundredWaitersOfAnotherReplica() throws Exception {
		acquire(this.a, "ann", this.lock).join();
		for (int i = 0; i < 100; i++) {
			acquire(this.a, "waiter-" + i, this.lock);
		}
		this.b.awaitPlaces(this.lock, 101);
		acquire(this.b, "ben", OTHER).join();
		acquire(this.b, "ann", OTHER);
		acquire(this.b, "ben", this.lock);
		awaitDeadlocks(this.b, 1);
	}

	private CompletableFuture<AcquireResult> acquire(TestReplica replica, String owner, String lock) {
		return replica.locks
			.acquire(AcquireRequest.exclusive(lock, UUID.randomUUID(), owner, TestReplica.TTL, TestReplica.LONG));
	}

	/** For longer than the time is moved on. */
	private static AcquireRequest holding(String owner, String lock) {
		return AcquireRequest.exclusive(lock, UUID.randomUUID(), owner, TestReplica.LONG, Duration.ZERO);
	}

	private static AcquireRequest refusing(String owner, String lock) {
		return AcquireRequest.exclusive(lock, UUID.randomUUID(), owner, TestReplica.TTL, TestReplica.LONG)
			.refusingDeadlocks();
	}

	private static void awaitDeadlocks(TestReplica replica, int count) {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(20))
			.atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(TestReplica.get(replica.locks.deadlocks()).deadlocks()).hasSize(count));
	}

	/** Without those of other tests that run at the same time. */
	private List<String> lines(Level level) {
		return List.copyOf(this.log.list)
			.stream()
			.filter((line) -> line.getLevel() == level)
			.map(ILoggingEvent::getFormattedMessage)
			.filter((message) -> message.contains(" lock " + OTHER + " "))
			.toList();
	}

}
