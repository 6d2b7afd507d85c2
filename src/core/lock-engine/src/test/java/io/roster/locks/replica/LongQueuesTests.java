package io.roster.locks.replica;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.coordination.Subscription;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.LockKind;
import io.roster.locks.QueueEvent;
import io.roster.locks.contract.Results;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;

/** Queues so long that nothing may be done for each place under the lock. */
@Isolated("looks at the heap of the whole JVM")
@Tag("slow")
class LongQueuesTests extends AbstractReplicasTests {

	private static final int HOLDERS = 3_000;

	private static final int LOOKERS = 4;

	private static final int READERS = 300;

	/** Each took seconds where each place was compared with all before it. */
	private static final int RENEWALS = 10;

	@Test
	void viewsOfALongQueueDoNotDelayRenewals() throws Exception {
		UUID lease = holdAll();
		AtomicBoolean over = new AtomicBoolean();
		ExecutorService lookers = Executors.newFixedThreadPool(LOOKERS);
		try {
			List<CompletableFuture<Void>> looking = new ArrayList<>();
			for (int i = 0; i < LOOKERS; i++) {
				looking.add(CompletableFuture.runAsync(() -> {
					while (!over.get()) {
						this.a.locks.view(this.lock).join();
						this.a.locks.view(this.lock, 1).join();
						this.a.acquire(this.lock, UUID.randomUUID(), Duration.ZERO).join();
					}
				}, lookers));
			}
			List<Duration> renewals = new ArrayList<>();
			for (int i = 0; i < RENEWALS; i++) {
				long start = System.nanoTime();
				Results.renewed(this.a.renew(this.lock, lease, null));
				renewals.add(Duration.ofNanos(System.nanoTime() - start));
			}
			// The median, because the machine may stand still during one of them.
			assertThat(renewals.stream().sorted().toList().get(RENEWALS / 2)).isLessThan(Duration.ofSeconds(1));
			assertThat(looking).noneMatch(CompletableFuture::isDone);
		}
		finally {
			over.set(true);
			lookers.shutdown();
		}
	}

	/** Each snapshot took a millisecond of the serial executor, and a megabyte. */
	@Test
	void readersOfAStreamDelayNoLeaseAndKeepNoCopyOfTheQueue() throws Exception {
		UUID lease = holdAll();
		long begin = System.nanoTime();
		for (int i = 0; i < READERS; i++) {
			TestReplica.get(this.a.locks.view(this.lock));
		}
		Duration looks = Duration.ofNanos(System.nanoTime() - begin);
		Queue<QueueEvent> unread = new ConcurrentLinkedQueue<>();
		List<Subscription> readers = new ArrayList<>();
		MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
		memory.gc();
		long before = memory.getHeapMemoryUsage().getUsed();
		Duration delay = looks;
		// Again, if the machine has stood still.
		for (int tries = 0; tries < 5 && delay.compareTo(looks.dividedBy(2)) >= 0; tries++) {
			readers.forEach(Subscription::close);
			readers.clear();
			unread.clear();
			long start = System.nanoTime();
			for (int i = 0; i < READERS; i++) {
				readers.add(this.a.locks.watch(this.lock, null, unread::add));
			}
			Results.renewed(this.a.renew(this.lock, lease, null));
			delay = Duration.ofNanos(System.nanoTime() - start);
		}
		assertThat(delay).isLessThan(looks.dividedBy(2));
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> unread.size() >= READERS);
		memory.gc();
		assertThat(memory.getHeapMemoryUsage().getUsed() - before).isLessThan(40_000_000);
		assertThat(unread)
			.allSatisfy((event) -> assertThat(((QueueEvent.Snapshot) event).view().holders()).hasSize(HOLDERS));
		readers.forEach(Subscription::close);
	}

	/** The id of one of the leases. */
	private UUID holdAll() throws Exception {
		TestReplica.get(this.a.locks.declare(this.lock, LockKind.SEMAPHORE, HOLDERS));
		List<CompletableFuture<AcquireResult>> acquired = new ArrayList<>();
		for (int i = 0; i < HOLDERS; i++) {
			acquired.add(this.a.locks.acquire(
					AcquireRequest.exclusive(this.lock, UUID.randomUUID(), "alice", TestReplica.LONG, Duration.ZERO)));
		}
		for (CompletableFuture<AcquireResult> each : acquired) {
			Results.held(TestReplica.get(each));
		}
		return UUID.fromString(Results.held(acquired.get(0).join()).lease());
	}

}
