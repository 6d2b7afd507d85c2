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

import com.sun.management.ThreadMXBean;
import io.roster.coordination.Subscription;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.LockKind;
import io.roster.locks.Place;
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
@Tag("variant")
class LongQueuesTests extends AbstractReplicasTests {

	private static final int HOLDERS = 3_000;

	private static final int READERS = 300;

	/** A view that needed the serial executor would delay renewals. */
	@Test
	void aViewIsBuiltWhileTheSerialExecutorIsBusy() throws Exception {
		holdAll();
		// The first view may have to read nodes.
		TestReplica.get(this.a.locks.view(this.lock));
		CompletableFuture<Boolean> busy = new CompletableFuture<>();
		CompletableFuture<Boolean> finished = new CompletableFuture<>();
		ExecutorService threads = Executors.newCachedThreadPool();
		try {
			threads.execute(() -> this.a.locks.replica().executor.execute(() -> {
				busy.complete(true);
				finished.join();
			}));
			TestReplica.get(busy);
			for (int limit : List.of(1, HOLDERS)) {
				CompletableFuture<List<Place>> holders = CompletableFuture
					.supplyAsync(() -> List.copyOf(this.a.locks.view(this.lock, limit).join().holders()), threads);
				assertThat(TestReplica.get(holders)).hasSize(limit);
			}
		}
		finally {
			finished.complete(true);
			threads.shutdown();
		}
	}

	/** The serial executor builds a refusal, so its size must not grow with the queue. */
	@Test
	void aRefusalListsOnlyTheFirstHolders() throws Exception {
		holdAll();
		AcquireResult result = TestReplica.get(this.a.acquire(this.lock, UUID.randomUUID(), Duration.ZERO));
		assertThat(result).isInstanceOfSatisfying(AcquireResult.Refused.class, (refused) -> {
			assertThat(refused.holders()).hasSize(AcquireResult.Refused.MOST_HOLDERS);
			assertThat(refused.holderCount()).isEqualTo(HOLDERS);
		});
	}

	/**
	 * The serial executor runs a subscription on the calling thread. Unlike elapsed time,
	 * the memory that this thread allocates does not depend on the load of the machine.
	 */
	@Test
	void readersOfAStreamDoNotCopyTheQueue() throws Exception {
		UUID lease = holdAll();
		Queue<QueueEvent> unread = new ConcurrentLinkedQueue<>();
		List<Subscription> readers = new ArrayList<>();
		MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
		memory.gc();
		long before = memory.getHeapMemoryUsage().getUsed();
		ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
		long allocatedBefore = threads.getCurrentThreadAllocatedBytes();
		for (int i = 0; i < READERS; i++) {
			readers.add(this.a.locks.watch(this.lock, null, unread::add));
		}
		long bytesPerReader = (threads.getCurrentThreadAllocatedBytes() - allocatedBefore) / READERS;
		assertThat(bytesPerReader).as("less than one reference for each holder").isBetween(1L, 4L * HOLDERS);
		Results.renewed(this.a.renew(this.lock, lease, null));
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
