package io.roster.locks.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Mode;
import io.roster.locks.Place;
import io.roster.locks.store.LockStore;
import io.roster.locks.store.StoreReply;
import io.roster.locks.store.StoreRequest;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An answer that exceeds the client's {@code jute.maxbuffer}, 1 MB by default, costs the
 * connection: a replica that asked for the same again would never be ready.
 */
@Tag("slow")
class LargeDataTests extends AbstractReplicasTests {

	private static final int CHARS = 100_000;

	private static final int COUNT = 15;

	@Test
	void aNewReplicaGetsReadyWhereOwnersAreLarge() throws Exception {
		LockLimits limits = new LockLimits(Duration.ofSeconds(1), Duration.ofHours(1), TestReplica.LONG, 1_000, 1_000,
				200, CHARS, CHARS);
		try (TestReplica large = TestReplica.start(this.ensemble,
				TestReplica.options(Duration.ofSeconds(20), limits))) {
			List<CompletableFuture<AcquireResult>> waiting = new ArrayList<>();
			for (int i = 0; i < COUNT; i++) {
				waiting.add(large.locks.acquire(new AcquireRequest(this.lock, UUID.randomUUID(), "o".repeat(CHARS),
						Mode.EXCLUSIVE, Duration.ofMinutes(10), TestReplica.LONG, Map.of(), null)));
			}
			this.a.awaitPlaces(this.lock, COUNT);
			try (TestReplica next = TestReplica.start(this.ensemble)) {
				Awaitility.await()
					.atMost(Duration.ofSeconds(60))
					.ignoreExceptions()
					.untilAsserted(() -> assertThat(owners(next)).hasSize(COUNT - 1)
						.allSatisfy((owner) -> assertThat(owner).hasSize(CHARS)));
				next.held("another", UUID.randomUUID());
			}
			waiting.forEach((each) -> each.cancel(true));
		}
	}

	private List<String> owners(TestReplica replica) throws Exception {
		return TestReplica.get(replica.locks.view(this.lock)).waiters().stream().map(Place::owner).toList();
	}

	@Test
	void idleLocksAreRemovedWhereTheZnodesOfOthersAreLarge() throws Exception {
		UUID lease = UUID.randomUUID();
		this.a.held("idle", lease);
		this.a.release("idle", lease);
		for (int i = 0; i < COUNT; i++) {
			this.raw.create().forPath("/locks/large-" + i, new byte[CHARS]);
		}
		this.a.time.advance(Duration.ofSeconds(61));
		Awaitility.await()
			.atMost(Duration.ofSeconds(60))
			.until(() -> this.raw.checkExists().forPath("/locks/idle") == null);
		assertThat(lockNames()).hasSize(COUNT);
	}

	@Test
	@Tag("variant")
	void afterLostReadsManyZnodesAreReadTogetherAgain() throws Exception {
		for (int i = 0; i < COUNT; i++) {
			this.raw.create().creatingParentsIfNeeded().forPath("/locks/lock-" + i);
		}
		List<String> paths = IntStream.range(0, COUNT).mapToObj((i) -> "/locks/lock-" + i).toList();
		SerialExecutor executor = new SerialExecutor(() -> {
		});
		Mirror mirror = this.a.coordination.mirror("/locks", MirrorOptions.namesOnly());
		try (LockStore store = new LockStore(mirror, () -> Znodes.inStepWith(mirror), true)) {
			store.open(executor, (event) -> {
			});
			mirror.firstSnapshot().get(30, TimeUnit.SECONDS);
			this.a.link.refuse();
			Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !store.isConnected());
			for (int i = 0; i < 5; i++) {
				assertThat(read(store, executor, paths).isLost()).isTrue();
				assertThat(read(store, executor, paths.subList(0, 1)).isLost()).isTrue();
			}
			this.a.link.accepting();
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.until(() -> store.isConnected() && read(store, executor, paths).isDone());
			this.a.link.takeRequests();
			assertThat(read(store, executor, paths).znodes()).hasSize(COUNT);
			assertThat(this.a.link.requests()).doesNotContain(Link.READ);
		}
	}

	@Test
	@Tag("variant")
	void largeZnodesBehindSmallOnesAreRead() throws Exception {
		List<String> paths = IntStream.range(0, 16).mapToObj((i) -> "/locks/lock-%02d".formatted(i)).toList();
		for (String path : paths) {
			int size = (paths.indexOf(path) < 8) ? 1 : 150_000;
			this.raw.create().creatingParentsIfNeeded().forPath(path, new byte[size]);
		}
		SerialExecutor executor = new SerialExecutor(() -> {
		});
		Mirror mirror = this.a.coordination.mirror("/locks", MirrorOptions.namesOnly());
		try (LockStore store = new LockStore(mirror, () -> Znodes.inStepWith(mirror), true)) {
			store.open(executor, (event) -> {
			});
			mirror.firstSnapshot().get(30, TimeUnit.SECONDS);
			assertThat(read(store, executor, paths).isLost()).isTrue();
			Awaitility.await().atMost(Duration.ofSeconds(30)).until(store::isConnected);
			assertThat(read(store, executor, paths).znodes()).hasSize(16);
			assertThat(read(store, executor, paths).isDone()).isTrue();
		}
	}

	private static StoreReply read(LockStore store, SerialExecutor executor, List<String> paths) throws Exception {
		CompletableFuture<StoreReply> reply = new CompletableFuture<>();
		executor.execute(() -> store.send(new StoreRequest.Read(paths), reply::complete));
		return TestReplica.get(reply);
	}

}
