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
import io.roster.coordination.znode.Journal;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.instances.history.InstanceEvents.Standing;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;

/**
 * The events as all replicas have them: written down in batches, each a znode, by
 * whichever replica comes first. The others, which have seen the same, find theirs
 * written and let them go; where two write the same event, the first one counts. When the
 * oldest batches are deleted, what stands is written in the same transaction, so that it
 * is noticed when something leaves, while no replica looks, whose joining is forgotten.
 * <p>
 * Confined to the history's thread.
 */
@Slf4j
final class EventStore {

	static final String ROOT = "/roster/events";

	private static final String STATE = ROOT + "/state";

	/** The latest of the events that were deleted. */
	private static final String DELETED = ROOT + "/deleted";

	private static final String BATCH = "batch-";

	private static final int BATCH_SIZE = 500;

	/** Leaves room in ZooKeeper's megabyte. */
	private static final int LARGEST = 900_000;

	private static final int TRIMMED_TOGETHER = 50;

	/**
	 * A quiet service fills no batch, and the names of all must fit into one answer of
	 * ZooKeeper.
	 */
	private static final int MANY_BATCHES = 1_000;

	private static final long SOON_MILLIS = 200;

	/** So that seldom two replicas write the same. */
	private static final long SPREAD_MILLIS = 800;

	/** For a replica that has seen it happen to write it down. */
	private static final long UNSEEN_MILLIS = 3_000;

	private final Journal journal;

	private final Mirror written;

	private final HistoryProperties properties;

	private final Map<EventRecord.Key, Pending> pending = new LinkedHashMap<>();

	/** By path, how many events and when the newest was. */
	private final Map<String, Batch> batches = new HashMap<>();

	private final Executor thread;

	private boolean busy;

	private boolean failing;

	/** More instances did not fit into a znode, so they are not compressed again. */
	private long mostStanding = Long.MAX_VALUE;

	EventStore(Coordination coordination, HistoryProperties properties, Executor thread) {
		this.thread = thread;
		this.properties = properties;
		this.journal = new Journal(coordination, ROOT);
		this.written = this.journal.mirror();
	}

	/**
	 * Takes the next event of the {@link #mirror}.
	 * @param reader gets the events of each new batch
	 */
	void take(MirrorEvent event, Consumer<EventRecord> reader) {
		if (event instanceof MirrorEvent.Synced synced) {
			synced.snapshot().children(ROOT).forEach((node) -> batch(node, reader));
			this.batches.keySet().removeIf((path) -> synced.snapshot().node(path).isEmpty());
		}
		else if (event instanceof MirrorEvent.Changed changed && changed.change() instanceof NodeChange.Created made) {
			batch(made.node(), reader);
		}
		else if (event instanceof MirrorEvent.Changed changed && changed.change() instanceof NodeChange.Deleted gone) {
			this.batches.remove(gone.node().path());
		}
	}

	private void batch(Node node, Consumer<EventRecord> reader) {
		if (!node.name().startsWith(BATCH) || this.batches.containsKey(node.path())) {
			return;
		}
		List<EventRecord> events = EventFormat.events(node);
		Instant newest = events.stream().map(EventRecord::at).max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
		this.batches.put(node.path(), new Batch(events.size(), newest));
		events.forEach((eventRecord) -> {
			this.pending.remove(eventRecord.key());
			reader.accept(eventRecord);
		});
	}

	/**
	 * The newest transaction of which an event was deleted. Roster 0.1.0 writes down what
	 * stands when it deletes events, but not which: these may be all before the oldest.
	 */
	static long deleted(Snapshot snapshot) {
		long trimmed = writtenIn(snapshot, STATE);
		if (writtenIn(snapshot, DELETED) >= trimmed) {
			return events(snapshot.node(DELETED).stream()).mapToLong(EventRecord::zxid).max().orElse(0);
		}
		return events(batches(snapshot)).mapToLong(EventRecord::zxid).min().orElse(trimmed) - 1;
	}

	private static long writtenIn(Snapshot snapshot, String path) {
		return snapshot.node(path).map(Node::stat).map(Stat::getMzxid).orElse(0L);
	}

	private static Stream<Node> batches(Snapshot snapshot) {
		return snapshot.children(ROOT).stream().filter((node) -> node.name().startsWith(BATCH));
	}

	private static Stream<EventRecord> events(Stream<Node> nodes) {
		return nodes.flatMap((node) -> EventFormat.events(node).stream());
	}

	/** Restores which instances were registered at the last stored event. */
	static void remember(Snapshot snapshot, InstanceEvents memory) {
		snapshot.node(STATE).ifPresent((node) -> EventFormat.standing(node).forEach(memory::remember));
		events(batches(snapshot)).sorted(EventRecord.ORDER).forEachOrdered(memory::replay);
	}

	/** Writes an event down soon, unless another replica does. */
	void add(EventRecord eventRecord) {
		boolean unseen = eventRecord.zxid() == Node.UNKNOWN;
		long delay = (unseen ? UNSEEN_MILLIS : SOON_MILLIS) + ThreadLocalRandom.current().nextLong(SPREAD_MILLIS);
		this.pending.putIfAbsent(eventRecord.key(),
				new Pending(eventRecord, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delay)));
	}

	/** Writes what is due, deletes what is too old, and joins small batches. */
	void tick(Supplier<Collection<Standing>> standing) {
		Znodes znodes = Znodes.inStepWith(this.written);
		if (znodes.session() == 0 || this.busy) {
			return;
		}
		long now = System.nanoTime();
		if (this.pending.values().stream().anyMatch((each) -> each.due() - now <= 0)) {
			write(znodes, now);
			return;
		}
		List<String> old = tooOld();
		if (!old.isEmpty()) {
			trim(znodes, old, standing.get());
		}
		else if (this.batches.size() > MANY_BATCHES) {
			join(znodes);
		}
	}

	private void write(Znodes znodes, long now) {
		List<EventRecord> batch = this.pending.values()
			.stream()
			.filter((each) -> each.eventRecord().zxid() != Node.UNKNOWN || each.due() - now <= 0)
			.map(Pending::eventRecord)
			.limit(BATCH_SIZE)
			.toList();
		commit(znodes, List.of(this.journal.append(BATCH, EventFormat.write(batch))), "write the history down", () -> {
			this.failing = false;
			batch.forEach((eventRecord) -> this.pending.remove(eventRecord.key()));
		});
	}

	private void later(String what, Reply reply) {
		long at = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(UNSEEN_MILLIS);
		this.pending.replaceAll((key, each) -> new Pending(each.eventRecord(), at));
		if (!this.failing) {
			this.failing = true;
			log.warn("cannot {}; trying on", what, reply.failure());
		}
	}

	private List<String> tooOld() {
		int total = this.batches.values().stream().mapToInt(Batch::events).sum();
		Instant oldest = Instant.now().minus(this.properties.retention());
		int most = this.properties.maxEvents();
		if (total <= most && this.batches.values().stream().noneMatch((each) -> each.newest().isBefore(oldest))) {
			return List.of();
		}
		List<String> old = new ArrayList<>();
		for (Map.Entry<String, Batch> batch : oldestFirst()) {
			// One batch more than the bound: half of it may still count.
			boolean over = total - batch.getValue().events() >= most;
			if ((!over && !batch.getValue().newest().isBefore(oldest)) || old.size() == TRIMMED_TOGETHER) {
				break;
			}
			total -= batch.getValue().events();
			old.add(batch.getKey());
		}
		return old;
	}

	/** Joined batches have late names and old events. */
	private List<Map.Entry<String, Batch>> oldestFirst() {
		return this.batches.entrySet()
			.stream()
			.sorted(Map.Entry.comparingByValue(Comparator.comparing(Batch::newest)))
			.toList();
	}

	/** Writes small batches as one, the oldest first, if there are enough of them. */
	private void join(Znodes znodes) {
		List<Node> joined = new ArrayList<>();
		int size = 0;
		for (Map.Entry<String, Batch> batch : oldestFirst()) {
			Node node = this.written.snapshot().node(batch.getKey()).orElse(null);
			if (node != null && size + batch.getValue().events() <= BATCH_SIZE) {
				size += batch.getValue().events();
				joined.add(node);
			}
		}
		if (joined.size() < TRIMMED_TOGETHER) {
			return;
		}
		byte[] events = EventFormat.write(events(joined.stream()).toList());
		List<Op> ops = new ArrayList<>();
		ops.add(this.journal.append(BATCH, events));
		joined.forEach((node) -> ops.add(Op.delete(node.path(), -1)));
		List<String> paths = joined.stream().map(Node::path).toList();
		commit(znodes, ops, "join the batches of the history", () -> paths.forEach(this.batches::remove));
	}

	private void trim(Znodes znodes, List<String> old, Collection<Standing> standing) {
		List<Op> ops = new ArrayList<>();
		if (standing.size() <= this.mostStanding) {
			byte[] state = EventFormat.write(standing);
			if (state.length <= LARGEST) {
				ops.add(write(STATE, state));
			}
			else {
				this.mostStanding = (long) standing.size() * LARGEST / state.length;
			}
		}
		Snapshot snapshot = this.written.snapshot();
		events(Stream.concat(Stream.of(DELETED), old.stream()).flatMap((path) -> snapshot.node(path).stream()))
			.max(EventRecord.ORDER)
			.ifPresent((last) -> ops.add(write(DELETED, EventFormat.write(List.of(last)))));
		old.forEach((path) -> ops.add(Op.delete(path, -1)));
		commit(znodes, ops, "delete the oldest of the history", () -> old.forEach(this.batches::remove));
	}

	private Op write(String path, byte[] data) {
		return this.written.snapshot().node(path).isPresent() ? Op.setData(path, data, -1)
				: Znodes.inStepWith(this.written).creation(path, data, ZnodeGrant.PRIVATE, CreateMode.PERSISTENT);
	}

	private void commit(Znodes znodes, List<Op> ops, String what, Runnable done) {
		this.busy = true;
		// If the root is missing, the reply says why it cannot be made.
		CompletableFuture<Void> unused = znodes.commit(ops, Map.of(ROOT, ZnodeGrant.PRIVATE))
			.thenAccept((reply) -> this.thread.execute(() -> {
				this.busy = false;
				if (reply.isDone()) {
					done.run();
				}
				else if (reply.outcome() != Outcome.NO_NODE && reply.outcome() != Outcome.EXISTS) {
					// Those two mean that another replica does it just now.
					later(what, reply);
				}
			}));
	}

	/** What is written down, as the ensemble has it. */
	Mirror mirror() {
		return this.written;
	}

	/** Forgets everything, to be started again. */
	void reset() {
		this.batches.clear();
		this.pending.clear();
	}

	void close() {
		this.journal.close();
	}

	/**
	 * Events that were written together.
	 *
	 * @param events how many
	 * @param newest when the newest happened
	 */
	private record Batch(int events, Instant newest) {
	}

	/**
	 * An event that is not written down yet.
	 *
	 * @param eventRecord the event
	 * @param due when it may be written, by the monotonic clock
	 */
	private record Pending(EventRecord eventRecord, long due) {
	}

}
