package io.roster.registry.instances.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Snapshot;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.CommitWindow;
import io.roster.coordination.znode.Journal;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.instances.history.InstanceEvents.KnownInstance;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;

/**
 * Stores the history in ZooKeeper for all replicas, with one znode for each batch of
 * events.
 * <p>
 * All replicas observe the same events, and the fastest replica writes them. The others
 * drop their pending copies when they read the batch. If two replicas write the same
 * event, the first copy wins.
 * <p>
 * The transaction that deletes the oldest batches also stores the currently registered
 * instances. This makes it possible to detect that an instance has left while no replica
 * was watching, even if its join event has been deleted.
 * <p>
 * Confined to the history thread.
 */
@Slf4j
final class EventStore {

	static final String ROOT = "/roster/events";

	/**
	 * The znode with the instances that were registered when batches were last deleted.
	 */
	private static final String STATE = ROOT + "/state";

	/**
	 * The znode with the most recent of the deleted events.
	 */
	private static final String DELETED = ROOT + "/deleted";

	private static final String BATCH = "batch-";

	private static final int BATCH_SIZE = 500;

	/**
	 * The maximum size of the state znode in bytes, safely below ZooKeeper's 1 MB limit.
	 */
	private static final int MAX_STATE_BYTES = 900_000;

	/**
	 * The maximum number of batches to delete at once, and the minimum number to merge.
	 */
	private static final int BATCHES_PER_CLEANUP = 50;

	/**
	 * The number of batches above which small batches are merged. Infrequent changes
	 * produce many small batches, and all their names must fit into one ZooKeeper
	 * response.
	 */
	private static final int MERGE_THRESHOLD = 1_000;

	private static final long WRITE_DELAY_MILLIS = 200;

	/**
	 * The maximum random delay, which makes it unlikely that two replicas write the same
	 * event.
	 */
	private static final long JITTER_MILLIS = 800;

	/**
	 * The delay for an event that this replica did not observe directly and that
	 * therefore has no zxid, so that a replica that did can write it first. Also the
	 * delay before a failed write is retried.
	 */
	private static final long UNSEEN_MILLIS = 3_000;

	private final Journal journal;

	private final Mirror mirror;

	private final HistoryProperties properties;

	private final Map<EventRecord.Key, Pending> pending = new LinkedHashMap<>();

	private final Map<String, Batch> batches = new HashMap<>();

	private final Executor thread;

	private boolean busy;

	private boolean failing;

	/**
	 * The estimated number of instances that fit into the state znode. Lowered when the
	 * state turns out too large, so that it is not compressed again in vain.
	 */
	private long maxStateInstances = Long.MAX_VALUE;

	/**
	 * Creates the store, and starts mirroring the history's znodes.
	 */
	EventStore(Coordination coordination, HistoryProperties properties, Executor thread) {
		this.thread = thread;
		this.properties = properties;
		this.journal = new Journal(coordination, ROOT);
		this.mirror = this.journal.mirror();
	}

	/**
	 * Updates the known batches from an event of the {@link #mirror()}. Loads new
	 * batches, which removes their events from the pending writes, and forgets deleted
	 * batches.
	 * @param reader receives the events of each new batch
	 */
	void onMirrorEvent(MirrorEvent event, Consumer<EventRecord> reader) {
		switch (event) {
			case MirrorEvent.Synced synced -> {
				synced.snapshot().children(ROOT).forEach((node) -> loadBatch(node, reader));
				this.batches.keySet().removeIf((path) -> synced.snapshot().node(path).isEmpty());
			}
			case MirrorEvent.Changed(var _, NodeChange.Created created) -> loadBatch(created.node(), reader);
			case MirrorEvent.Changed(var _, NodeChange.Deleted deleted) -> this.batches.remove(deleted.node().path());
			case MirrorEvent.Changed(var _, NodeChange.Updated _), MirrorEvent.PartsRead _,
					MirrorEvent.Disconnected _ ->
				{
				}
		}
	}

	private void loadBatch(Node node, Consumer<EventRecord> reader) {
		if (!node.name().startsWith(BATCH) || this.batches.containsKey(node.path())) {
			return;
		}
		List<EventRecord> events = EventFormat.readEvents(node);
		Instant newest = events.stream().map(EventRecord::at).max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
		this.batches.put(node.path(), new Batch(events.size(), newest));
		for (EventRecord eventRecord : events) {
			this.pending.remove(eventRecord.key());
			reader.accept(eventRecord);
		}
	}

	/**
	 * Returns the highest zxid of any deleted event, or 0 if none was deleted. Roster
	 * 0.1.0 stores the registered instances when it deletes events, but not the last
	 * deleted event. In that case, everything before the oldest stored event is
	 * considered deleted. If no event is stored, the last write of the state znode takes
	 * its place.
	 */
	static long findLastDeletedZxid(Snapshot snapshot) {
		long trimmed = getModifiedZxid(snapshot, STATE);
		if (getModifiedZxid(snapshot, DELETED) >= trimmed) {
			return readEvents(snapshot.node(DELETED).stream()).mapToLong(EventRecord::zxid).max().orElse(0);
		}
		return readEvents(findBatchNodes(snapshot)).mapToLong(EventRecord::zxid).min().orElse(trimmed) - 1;
	}

	private static long getModifiedZxid(Snapshot snapshot, String path) {
		return snapshot.node(path).map(Node::stat).map(Stat::getMzxid).orElse(0L);
	}

	private static Stream<Node> findBatchNodes(Snapshot snapshot) {
		return snapshot.children(ROOT).stream().filter((node) -> node.name().startsWith(BATCH));
	}

	private static Stream<EventRecord> readEvents(Stream<Node> nodes) {
		return nodes.flatMap((node) -> EventFormat.readEvents(node).stream());
	}

	/**
	 * Restores the instances that were registered at the time of the last stored event,
	 * by loading the state znode and replaying all stored events.
	 */
	static void restoreInstances(Snapshot snapshot, InstanceEvents tracker) {
		snapshot.node(STATE).ifPresent((node) -> EventFormat.readInstances(node).forEach(tracker::restore));
		for (EventRecord eventRecord : readEvents(findBatchNodes(snapshot)).sorted(EventRecord.ORDER).toList()) {
			tracker.replay(eventRecord);
		}
	}

	/**
	 * Queues an event to be written after a short random delay, unless another replica
	 * writes it first. Does nothing if the event is already queued.
	 */
	void add(EventRecord eventRecord) {
		this.pending.putIfAbsent(eventRecord.key(),
				new Pending(() -> eventRecord, false, dueAfter(WRITE_DELAY_MILLIS)));
	}

	/**
	 * Queues a departure that this replica did not observe, which waits at least three
	 * seconds.
	 * @param departure supplies the event when it is written
	 */
	void addUnseen(EventRecord.Key key, Supplier<EventRecord> departure) {
		this.pending.putIfAbsent(key, new Pending(departure, true, dueAfter(UNSEEN_MILLIS)));
	}

	private static long dueAfter(long millis) {
		long delay = millis + ThreadLocalRandom.current().nextLong(JITTER_MILLIS);
		return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delay);
	}

	/**
	 * Starts the first of these tasks that is needed: writing due events, deleting
	 * expired batches, or merging small batches. Does nothing while disconnected or while
	 * a transaction is in progress.
	 * @param instances supplies the registered instances for the state znode. Called only
	 * when batches are deleted
	 */
	void tick(Supplier<Collection<KnownInstance>> instances) {
		Znodes znodes = Znodes.inStepWith(this.mirror);
		if (znodes.session() == 0 || this.busy) {
			return;
		}
		long now = System.nanoTime();
		if (this.pending.values().stream().anyMatch((each) -> each.due() - now <= 0)) {
			writePendingEvents(znodes, now);
			return;
		}
		List<String> expiredPaths = findExpiredBatches();
		if (!expiredPaths.isEmpty()) {
			deleteBatches(znodes, expiredPaths, instances.get());
		}
		else if (this.batches.size() > MERGE_THRESHOLD) {
			mergeSmallBatches(znodes);
		}
	}

	private void writePendingEvents(Znodes znodes, long now) {
		List<EventRecord> batch = this.pending.values()
			.stream()
			.filter((each) -> !each.isUnseen() || each.due() - now <= 0)
			.map((each) -> each.eventRecord().get())
			.limit(BATCH_SIZE)
			.toList();
		commit(znodes, List.of(this.journal.append(BATCH, EventFormat.write(batch))), "store the history", () -> {
			this.failing = false;
			batch.forEach((eventRecord) -> this.pending.remove(eventRecord.key()));
		});
	}

	private void postponeAfterFailure(String action, Reply reply) {
		long at = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(UNSEEN_MILLIS);
		this.pending.replaceAll((_, each) -> new Pending(each.eventRecord(), each.isUnseen(), at));
		if (!this.failing) {
			this.failing = true;
			log.warn("Cannot {}; retrying", action, reply.failure());
		}
	}

	private List<String> findExpiredBatches() {
		int total = this.batches.values().stream().mapToInt(Batch::events).sum();
		Instant oldest = Instant.now().minus(this.properties.retention());
		int maxEvents = this.properties.maxEvents();
		if (total <= maxEvents && this.batches.values().stream().noneMatch((each) -> each.newest().isBefore(oldest))) {
			return List.of();
		}
		List<String> expiredPaths = new ArrayList<>();
		for (Map.Entry<String, Batch> batch : sortBatchesByAge()) {
			// Keep the batch that crosses the limit: some of its events are still needed.
			boolean exceedsLimit = total - batch.getValue().events() >= maxEvents;
			boolean expendable = exceedsLimit || batch.getValue().newest().isBefore(oldest);
			if (!expendable || expiredPaths.size() == BATCHES_PER_CLEANUP) {
				break;
			}
			total -= batch.getValue().events();
			expiredPaths.add(batch.getKey());
		}
		return List.copyOf(expiredPaths);
	}

	/**
	 * Names cannot be used for ordering, because a merged batch has a recent name but old
	 * events.
	 */
	private List<Map.Entry<String, Batch>> sortBatchesByAge() {
		return this.batches.entrySet()
			.stream()
			.sorted(Map.Entry.comparingByValue(Comparator.comparing(Batch::newest)))
			.toList();
	}

	private void mergeSmallBatches(Znodes znodes) {
		List<Node> merged = new ArrayList<>();
		int size = 0;
		for (Map.Entry<String, Batch> batch : sortBatchesByAge()) {
			Node node = this.mirror.snapshot().node(batch.getKey()).orElse(null);
			if (node != null && size + batch.getValue().events() <= BATCH_SIZE) {
				size += batch.getValue().events();
				merged.add(node);
			}
		}
		if (merged.size() < BATCHES_PER_CLEANUP) {
			return;
		}
		byte[] events = EventFormat.write(readEvents(merged.stream()).toList());
		List<Op> ops = new ArrayList<>();
		ops.add(this.journal.append(BATCH, events));
		merged.forEach((node) -> ops.add(Op.delete(node.path(), -1)));
		List<String> paths = merged.stream().map(Node::path).toList();
		commit(znodes, ops, "merge the batches of the history", () -> paths.forEach(this.batches::remove));
	}

	private void deleteBatches(Znodes znodes, List<String> expiredPaths, Collection<KnownInstance> instances) {
		List<Op> ops = new ArrayList<>();
		if (instances.size() <= this.maxStateInstances) {
			byte[] state = EventFormat.write(instances);
			if (state.length <= MAX_STATE_BYTES) {
				CommitWindow.makeRoom(znodes, STATE, state.length);
				ops.add(createOrUpdateOp(STATE, state));
			}
			else {
				this.maxStateInstances = (long) instances.size() * MAX_STATE_BYTES / state.length;
			}
		}
		Snapshot snapshot = this.mirror.snapshot();
		Stream<Node> nodes = Stream.concat(Stream.of(DELETED), expiredPaths.stream())
			.flatMap((path) -> snapshot.node(path).stream());
		EventRecord lastDeleted = readEvents(nodes).max(EventRecord.ORDER).orElse(null);
		if (lastDeleted != null) {
			ops.add(createOrUpdateOp(DELETED, EventFormat.write(List.of(lastDeleted))));
		}
		expiredPaths.forEach((path) -> ops.add(Op.delete(path, -1)));
		commit(znodes, ops, "delete the oldest events of the history",
				() -> expiredPaths.forEach(this.batches::remove));
	}

	private Op createOrUpdateOp(String path, byte[] data) {
		if (this.mirror.snapshot().node(path).isPresent()) {
			return Op.setData(path, data, -1);
		}
		return Znodes.inStepWith(this.mirror).createOp(path, data, ZnodeGrant.PRIVATE, CreateMode.PERSISTENT);
	}

	private void commit(Znodes znodes, List<Op> ops, String action, Runnable onSuccess) {
		this.busy = true;
		// If the root is missing and cannot be created, the reply contains the reason.
		var _ = znodes.commit(ops, Map.of(ROOT, ZnodeGrant.PRIVATE)).thenAccept((reply) -> this.thread.execute(() -> {
			this.busy = false;
			if (reply.isDone()) {
				onSuccess.run();
			}
			else if (reply.outcome() != RequestOutcome.NO_NODE && reply.outcome() != RequestOutcome.EXISTS) {
				// These two outcomes mean that another replica does the same work.
				postponeAfterFailure(action, reply);
			}
		}));
	}

	/**
	 * Returns the mirror of the history's znodes.
	 */
	Mirror mirror() {
		return this.mirror;
	}

	/**
	 * Clears the known batches and the pending events, without changing ZooKeeper.
	 */
	void reset() {
		this.batches.clear();
		this.pending.clear();
	}

	/**
	 * Stops mirroring the history's znodes, without writing the pending events.
	 */
	void close() {
		this.journal.close();
	}

	/**
	 * A summary of the events stored in one znode.
	 *
	 * @param events the number of events
	 * @param newest the time of the newest event
	 */
	private record Batch(int events, Instant newest) {
	}

	/**
	 * An event that has not been stored yet.
	 *
	 * @param eventRecord supplies the event
	 * @param isUnseen whether this replica did not observe the event
	 * @param due the {@link System#nanoTime()} at which the event is due to be written
	 */
	private record Pending(Supplier<EventRecord> eventRecord, boolean isUnseen, long due) {
	}

}
