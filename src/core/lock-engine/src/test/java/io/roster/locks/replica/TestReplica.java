package io.roster.locks.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Lease;
import io.roster.locks.LockView;
import io.roster.locks.Mode;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import io.roster.locks.contract.Results;
import io.roster.locks.store.StoreReply;
import io.roster.locks.store.StoreRequest;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One replica, with a link to its ensemble that can fail and a clock that can be moved.
 */
final class TestReplica implements AutoCloseable {

	static final Duration TTL = Duration.ofSeconds(30);

	static final Duration LONG = Duration.ofMinutes(5);

	final Link link;

	final MovedTime time = new MovedTime();

	final MovedDate date = new MovedDate();

	final Coordination coordination;

	final ZooKeeperLocks locks;

	private TestReplica(String server, LockOptions options, Duration session, long highCounter, Duration later)
			throws Exception {
		this.date.pass(later);
		this.link = new Link(server);
		this.coordination = Coordination.connect(this.link.connectString(), session);
		this.locks = ZooKeeperLocks.create(this.coordination, options, this.time, this.date, highCounter);
		// Any task makes the replica notice at once that a timer has come near.
		this.time.afterAdvance(() -> this.locks.replica().executor.execute(() -> {
		}));
		this.locks.started().get(30, TimeUnit.SECONDS);
		// The replica raises the floor, and then deletes its old znodes.
		awaitReplies();
		awaitReplies();
		this.link.takeRequests();
	}

	/** Waits until the ensemble has answered all that this replica has sent. */
	void awaitReplies() throws Exception {
		Replica replica = this.locks.replica();
		CompletableFuture<StoreReply> synced = new CompletableFuture<>();
		replica.executor.execute(() -> replica.store.send(new StoreRequest.Sync(), synced::complete));
		get(synced);
	}

	static TestReplica start(LocalEnsemble ensemble) throws Exception {
		return start(ensemble, 1L << 30);
	}

	static TestReplica start(LocalEnsemble ensemble, long highCounter) throws Exception {
		return new TestReplica(firstMember(ensemble), patient(), Duration.ofSeconds(30), highCounter, Duration.ZERO);
	}

	static TestReplica start(String server) throws Exception {
		return new TestReplica(server, patient(), Duration.ofSeconds(30), 1L << 30, Duration.ZERO);
	}

	private static String firstMember(LocalEnsemble ensemble) {
		return ensemble.connectString(ensemble.memberIds().get(0));
	}

	/** Starts a replica whose date is ahead of the system's. */
	static TestReplica startLater(LocalEnsemble ensemble, LockOptions options, Duration later) throws Exception {
		return new TestReplica(firstMember(ensemble), options, Duration.ofSeconds(30), 1L << 30, later);
	}

	/** The defaults with time for a slow machine. */
	static LockOptions patient() {
		return options(Duration.ofSeconds(20), LockLimits.defaults());
	}

	static LockOptions options(Duration answerWithin, LockLimits limits) {
		return new LockOptions("/locks", 0, answerWithin, limits, true, true);
	}

	static LockOptions limited(int maxWaiters, int maxLocks) {
		LockLimits all = LockLimits.defaults();
		return options(patient().answerWithin(), new LockLimits(all.minTtl(), all.maxTtl(), all.maxWait(), maxWaiters,
				maxLocks, all.maxNameChars(), all.maxOwnerChars(), all.maxMetadataChars()));
	}

	static LockOptions below(String root) {
		return new LockOptions(root, 0, patient().answerWithin(), LockLimits.defaults(), true, true);
	}

	static TestReplica start(LocalEnsemble ensemble, LockOptions options) throws Exception {
		return start(ensemble, options, Duration.ofSeconds(30));
	}

	static TestReplica start(LocalEnsemble ensemble, LockOptions options, Duration session) throws Exception {
		return new TestReplica(firstMember(ensemble), options, session, 1L << 30, Duration.ZERO);
	}

	Lease held(String lock, UUID lease) throws Exception {
		return Results.held(get(acquire(lock, lease, Duration.ZERO)));
	}

	Lease waiting(String lock, UUID lease) throws Exception {
		return Results.waiting(get(acquire(lock, lease, Duration.ofMillis(1))));
	}

	CompletableFuture<AcquireResult> shared(String lock, UUID lease, Duration wait) {
		return this.locks.acquire(new AcquireRequest(lock, lease, "alice", Mode.SHARED, TTL, wait, Map.of(), null));
	}

	CompletableFuture<AcquireResult> acquire(String lock, UUID lease, Duration wait) {
		return this.locks.acquire(AcquireRequest.exclusive(lock, lease, "alice", TTL, wait));
	}

	RenewResult renew(String lock, UUID lease, @Nullable String token) throws Exception {
		return get(this.locks.renew(lock, lease, token));
	}

	ReleaseResult release(String lock, UUID lease) throws Exception {
		return get(this.locks.release(lock, lease));
	}

	int places(String lock) throws Exception {
		LockView view = get(this.locks.view(lock));
		return view.holders().size() + view.waiters().size();
	}

	/** Waits until the link has been asked for something of this kind. */
	void awaitRequest(int type) {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.atMost(Duration.ofSeconds(30))
			.until(() -> this.link.requests().contains(type));
	}

	/** Waits until this replica has seen so many places. */
	void awaitPlaces(String lock, int places) {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(places(lock)).isEqualTo(places));
	}

	void awaitAvailable() {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.atMost(Duration.ofSeconds(30))
			.until(this.locks::isAvailable);
	}

	void awaitUnavailable() {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.atMost(Duration.ofSeconds(30))
			.until(() -> !this.locks.replica().isInSync());
	}

	static <T> T get(CompletableFuture<T> future) throws Exception {
		return future.get(30, TimeUnit.SECONDS);
	}

	@Override
	public void close() throws IOException {
		this.locks.close();
		this.coordination.close();
		this.link.close();
	}

}
