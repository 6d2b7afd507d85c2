package io.roster.locks.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;

import io.roster.locks.AcquireRequest;
import io.roster.locks.Claim;
import io.roster.locks.FindResult;
import io.roster.locks.Lease;
import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.FencingTokenCalculator;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.QueueNodeName;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.store.StoreEvent;
import io.roster.locks.store.StoreReply;
import io.roster.locks.store.StoreReply.StoredZnode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One lease of which this replica knows something, and the steps that follow for it.
 */
abstract class AbstractOneLeaseTests {

	static final Duration TTL = Duration.ofSeconds(30);

	static final long SECOND = 1_000_000_000;

	final UUID id = new UUID(0, 7);

	private final Map<String, Integer> sequences = new HashMap<>();

	long now = 1_000 * SECOND;

	final ReplicaState state = new ReplicaState("/locks", () -> this.now, (node) -> {
	});

	final List<Object> events = new ArrayList<>();

	final StoreReplyHandler replyHandler = new StoreReplyHandler(this.state, this.events::add);

	final StoreEventHandler eventHandler = new StoreEventHandler(this.state, this.replyHandler);

	private final LockQuota quota = new LockQuota(2, 2);

	long zxid = 100;

	int resyncs = 1;

	boolean isInSync = true;

	TrackedLease lease = new TrackedLease(null);

	@BeforeEach
	void knowTheLocks() {
		for (String lock : List.of("a", "b")) {
			this.eventHandler.handle(new StoreEvent.Created(++this.zxid, new StoreEvent.Znode(lock, null, this.zxid)));
			declare(lock, LockConfig.NONE);
		}
	}

	/** An acquire that waits for a second, and has a node. */
	PendingRequest.Acquire waiting() {
		node(new UUID(0, 8), "a", null);
		PendingRequest.Acquire acquire = acquire(Duration.ofSeconds(1), "a");
		created(ask(Step.Create.class));
		((Step.BeginWait) next()).request().beginWait(this.resyncs);
		return acquire;
	}

	Step next() {
		return LeaseProtocol.next(this.lease, this.state.queues(), new LeaseProtocol.Conditions(this.now, this.isInSync,
				this.resyncs, this.quota, new FencingTokenCalculator(0), 0, this.state::isRefused));
	}

	<S extends Step.StoreStep> S ask(Class<S> type) {
		Step step = next();
		assertThat(step).isInstanceOf(type);
		return type.cast(step);
	}

	void reply(Step.StoreStep step, StoreReply reply) {
		this.replyHandler.beforeSend(this.lease, step, this.resyncs);
		this.replyHandler.handle(this.lease, reply, false);
	}

	void synced() {
		reply(ask(Step.Sync.class), StoreReply.done(List.of()));
	}

	void created(Step.Create step) {
		List<StoredZnode> made = new ArrayList<>();
		this.zxid++;
		step.prefixes().forEach((lock, prefix) -> {
			String name = "%s%010d".formatted(prefix, number(lock));
			this.eventHandler.handle(new StoreEvent.Created(this.zxid, new StoreEvent.Znode(lock, name, this.zxid)));
			made.add(new StoredZnode("/locks/" + lock + "/" + name, this.zxid, 0, false, null));
		});
		reply(step, StoreReply.done(made));
	}

	void written(Step.Renew step) {
		this.eventHandler.handle(new StoreEvent.Written(++this.zxid, znode(step.node()), null));
		String path = this.state.queues().path(step.node());
		reply(step, StoreReply
			.done(List.of(new StoredZnode(path, step.node().czxid(), step.node().version() + 1, false, null))));
	}

	void read(Step.Read step) {
		read(step, 7, (node) -> data(node.locks().toArray(String[]::new)));
	}

	void read(Step.Read step, int version, Function<QueueNode, LeaseData> data) {
		reply(step,
				StoreReply.done(step.nodes()
					.stream()
					.map((node) -> new StoredZnode(this.state.queues().path(node), node.czxid(), version, false,
							data.apply(node).bytes()))
					.toList()));
	}

	/**
	 * The connection is lost, and comes back. This replica notices the loss after half of
	 * the time.
	 * @param nanos the time between the last contact and the new connection
	 * @param emptied the locks whose nodes are gone then
	 */
	void reconnectAfter(long nanos, String... emptied) {
		this.now += nanos / 2;
		this.eventHandler.handle(new StoreEvent.Disconnected(this.zxid, Duration.ofNanos(nanos / 2)));
		this.now += nanos - nanos / 2;
		resync(false, emptied);
	}

	/**
	 * All nodes are read again.
	 * @param isRebuilt whether the ensemble was restored, and may lack later writes
	 * @param emptied the locks whose nodes are gone
	 */
	void resync(boolean isRebuilt, String... emptied) {
		List<StoreEvent.Znode> znodes = new ArrayList<>();
		for (LockQueue queue : this.state.queues().locks().values()) {
			znodes.add(new StoreEvent.Znode(queue.lock(), null, queue.czxid(),
					(long) this.sequences.getOrDefault(queue.lock(), 0), true, null));
			if (!List.of(emptied).contains(queue.lock())) {
				queue.line().values().forEach((node) -> znodes.add(znode(node)));
			}
		}
		this.eventHandler.handle(new StoreEvent.Resynced(this.zxid, znodes, isRebuilt));
	}

	/** Somebody else writes to a node. */
	void write(QueueNode node) {
		this.eventHandler.handle(new StoreEvent.Written(++this.zxid, znode(node), null));
	}

	static StoreEvent.Znode znode(QueueNode node) {
		return new StoreEvent.Znode(node.lock(), node.name().text(), node.czxid());
	}

	void declare(String lock, LockConfig config) {
		this.state.applyLockConfig(lock, QueueNode.UNKNOWN_CZXID, config);
	}

	/** The lease is there, and known. */
	void held(List<String> locks) {
		node(this.id, locks, data(locks.toArray(String[]::new)));
	}

	void node(UUID id, String lock, @Nullable LeaseData data) {
		node(id, List.of(lock), data);
	}

	void node(UUID id, List<String> locks, @Nullable LeaseData data) {
		this.zxid++;
		for (String lock : locks) {
			String name = QueueNodeName.prefix(id, LockKind.MUTEX, Mode.EXCLUSIVE) + "%010d".formatted(number(lock));
			this.eventHandler.handle(new StoreEvent.Created(this.zxid, new StoreEvent.Znode(lock, name, this.zxid)));
			if (data != null) {
				QueueNode node = lastOf(lock);
				this.state.put(node.withData(this.zxid, 0, false, data, this.now));
			}
		}
		this.lease = lease(this.id);
	}

	int number(String lock) {
		return this.sequences.merge(lock, 1, Integer::sum) - 1;
	}

	TrackedLease lease(UUID id) {
		TrackedLease info = this.state.find(id);
		return (info != null) ? info : this.lease;
	}

	/** The node in the last lock of the lease. */
	QueueNode last() {
		return Objects.requireNonNull(this.state.queues().find(this.lease.nodes.get(this.lease.nodes.size() - 1)));
	}

	private QueueNode lastOf(String lock) {
		return Objects.requireNonNull(this.state.queues().find(lock)).line().lastEntry().getValue();
	}

	<T extends PendingRequest<?>> T add(T request) {
		request.recordArrival(this.now, Duration.ofSeconds(65));
		if (this.state.find(this.id) == null || this.lease.id() == null || this.lease.id().equals(this.id)) {
			this.state.add(this.id, request);
			this.lease = lease(this.id);
		}
		else {
			this.state.add(this.lease.id(), request);
		}
		return request;
	}

	LeaseData data(String... locks) {
		return LeaseData.of(request(Duration.ZERO, locks));
	}

	AcquireRequest request(Duration wait, String... locks) {
		return AcquireRequest.exclusive(List.of(locks), this.id, "alice", TTL, wait);
	}

	PendingRequest.Acquire acquire(Duration wait, String... locks) {
		return add(new PendingRequest.Acquire(request(wait, locks)));
	}

	PendingRequest.Renew renew(@Nullable Long token, String... lock) {
		return add(new PendingRequest.Renew(new Claim((lock.length > 0) ? lock[0] : null, this.id, null), token, null));
	}

	/** What an onlooker is told. */
	Lease find() {
		add(new PendingRequest.Find(new Claim(this.id, null)));
		synced();
		return ((FindResult.Found) ((Step.Answer<?>) next()).result()).lease();
	}

	PendingRequest.Release release(String lock) {
		return add(new PendingRequest.Release(new Claim(lock, this.id, null)));
	}

}
