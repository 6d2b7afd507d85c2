package io.roster.coordination;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Applies the events of a mirror that is in sync, in the order of their transactions. An
 * event says that a znode was created or written, the queue reads the znode, and the
 * mirror publishes the change. While an event waits for its read, the events behind it
 * wait too. A deletion needs no read, and neither does any event of a mirror without
 * data. Guarded by the mirror's lock.
 * <p>
 * Events of servers older than 3.9 have no zxid; what it would have been is read from the
 * node, or after a deletion from its parent. Meanwhile a revision that is used only once
 * stands in for it.
 */
final class ChangeQueue {

	private final SubtreeWatch watch;

	private final SubtreeMirror mirror;

	private final Deque<Change> waiting = new ArrayDeque<>();

	/** How many deletions of a path wait. */
	private final Map<String, Integer> deletions = new HashMap<>();

	/** By path, the changes that wait and have a read of their own. */
	private final Map<String, List<Change>> reads = new HashMap<>();

	/** The nodes that were written, and deleted before the data could be read. */
	private final Set<String> finalWrites = new HashSet<>();

	/** Reads that complete what has been published already. */
	private int completions;

	ChangeQueue(SubtreeWatch watch, SubtreeMirror mirror) {
		this.watch = watch;
		this.mirror = mirror;
	}

	boolean idle() {
		return this.waiting.isEmpty() && this.completions == 0;
	}

	/** The nodes whose changes wait. */
	Stream<String> paths() {
		return this.waiting.stream().map((change) -> change.path);
	}

	void event(EventType type, String path, long zxid) {
		boolean readsData = this.watch.reads(path);
		Change change = new Change(type, path, zxid, readsData, this.mirror.publicationDelays().now());
		this.waiting.add(change);
		if (change.isDeletion()) {
			this.deletions.merge(path, 1, Integer::sum);
			overtakeReads(path);
		}
		if (readsData && !change.isDeletion()) {
			this.reads.computeIfAbsent(path, (key) -> new ArrayList<>(1)).add(change);
			if (type == EventType.NodeDataChanged) {
				this.watch.afterReceived(() -> readUnlessOvertaken(change));
			}
			else {
				read(change);
			}
		}
		else if (change.hasZxid || !readsData) {
			change.resolved = true;
		}
		else {
			stat(Paths.parent(path), (stat) -> change.resolve(null, (stat != null) ? stat.getPzxid() : 0));
		}
		if (!change.hasZxid && !readsData) {
			complete(change);
		}
		publishResolved();
	}

	/**
	 * Runs a step when all changes that wait now are published, or the connection is
	 * lost.
	 */
	void afterWaiting(Runnable step) {
		Change last = this.waiting.peekLast();
		if (last != null) {
			last.next.add(step);
		}
		else {
			step.run();
		}
	}

	/** The connection is lost: perhaps because of a read in flight. */
	void lost() {
		this.waiting.forEach((change) -> change.next.forEach(Runnable::run));
		List<String> reading = this.waiting.stream().filter((each) -> each.reading).map((each) -> each.path).toList();
		this.mirror.batches().nodes().lost(reading);
	}

	/**
	 * What is read of a node whose deletion waits behind is not published, so that the
	 * deletion need not wait for it. Where the event has no zxid the read tells it.
	 */
	private void overtakeReads(String path) {
		for (Change change : this.reads.getOrDefault(path, List.of())) {
			if (change.hasZxid) {
				change.resolve(null);
			}
		}
	}

	/**
	 * A deregistration writes and deletes the znode in one transaction. Both events have
	 * come before this step runs, so the read is spared.
	 */
	private void readUnlessOvertaken(Change change) {
		if (!change.resolved) {
			read(change);
		}
	}

	private void read(Change change) {
		Stat stat = Node.statOf(this.mirror.snapshot().find(change.path));
		if (stat == null || ReadBatches.sizeOfNode(stat) <= this.watch.maxAnswerBytes()) {
			readData(change);
			return;
		}
		stat(change.path, (now) -> {
			if (now != null && ReadBatches.sizeOfNode(now) <= this.watch.maxAnswerBytes()) {
				readData(change);
			}
			else {
				change.resolve((now != null) ? new Node(change.path, now.getCzxid(), now, null) : null);
			}
		});
	}

	private void readData(Change change) {
		change.reading = true;
		this.watch.handle()
			.getData(change.path, false, (rc, path, context, data, stat) -> this.watch.takeAnswer(rc, () -> {
				change.reading = false;
				boolean unreadable = rc == Code.NOAUTH.intValue();
				if (stat == null) {
					change.resolve(unreadable ? new Node(change.path, change.createdAt(), null, null) : null);
				}
				else {
					change.resolve(new Node(change.path, stat.getCzxid(), stat, data)
						.limitedTo(this.mirror.options().maxDataBytes()));
				}
				publishResolved();
			}, Code.NONODE, Code.NOAUTH), null);
	}

	private void stat(String path, Consumer<@Nullable Stat> then) {
		this.watch.handle().exists(path, false, (rc, p, context, stat) -> this.watch.takeAnswer(rc, () -> {
			then.accept(stat);
			publishResolved();
		}, Code.NONODE, Code.NOAUTH), null);
	}

	/** Publishes all changes up to the first that waits for its read. */
	private void publishResolved() {
		List<NodeChange> changes = new ArrayList<>();
		List<Runnable> next = new ArrayList<>();
		TreeSnapshot tree = this.mirror.snapshot();
		boolean any = false;
		boolean hasZxid = true;
		Change change = this.waiting.peek();
		long oldest = (change != null) ? change.receivedAt : 0;
		while (change != null && change.resolved) {
			this.waiting.remove();
			forgetRead(change);
			any = true;
			hasZxid &= change.hasZxid;
			this.mirror.saw(change.zxid);
			tree = apply(change, tree, changes);
			next.addAll(change.next);
			change = this.waiting.peek();
		}
		if (any && this.watch.inSync()) {
			this.mirror.publish(tree.at(revision(hasZxid)), changes);
			if (!changes.isEmpty()) {
				this.mirror.publicationDelays().published(oldest);
			}
		}
		next.forEach(Runnable::run);
	}

	private void forgetRead(Change change) {
		this.reads.computeIfPresent(change.path, (path, changes) -> {
			changes.remove(change);
			return changes.isEmpty() ? null : changes;
		});
	}

	private long revision(boolean hasZxid) {
		return (hasZxid || idle()) ? this.mirror.newestZxid() : this.mirror.standInRevision();
	}

	/** Puts a change into the snapshot, and notes what the listeners are told. */
	private TreeSnapshot apply(Change change, TreeSnapshot tree, List<NodeChange> changes) {
		Node known = tree.find(change.path);
		if (change.isDeletion()) {
			return applyDeletion(change, known, tree, changes);
		}
		if (!change.readsData && this.watch.reads(change.path)) {
			// Its part was asked for meanwhile, and the node is read with that.
			return tree;
		}
		Node now = change.readsData ? change.node : change.named(known);
		if (now == null || this.deletions.containsKey(change.path)) {
			// The node is gone again. Its later events follow in this queue.
			if (change.type == EventType.NodeDataChanged && known != null) {
				this.finalWrites.add(change.path);
			}
			return tree;
		}
		if (known != null && known.isSameAs(now)) {
			if (change.readsData && now.stat() == null) {
				// Refused, which is no news of a node: SubtreeReader keeps it, too.
				this.mirror.retry().keepsOldData(known);
				return tree;
			}
			boolean unread = !change.readsData && change.type == EventType.NodeDataChanged;
			if (unread || now.isChangedSince(known)) {
				changes.add(new NodeChange.Updated(known, now));
			}
		}
		else {
			if (known != null) {
				changes.add(new NodeChange.Deleted(known));
			}
			changes.add(new NodeChange.Created(now));
		}
		return tree.with(now);
	}

	private TreeSnapshot applyDeletion(Change change, @Nullable Node known, TreeSnapshot tree,
			List<NodeChange> changes) {
		this.deletions.computeIfPresent(change.path, (path, count) -> (count > 1) ? count - 1 : null);
		boolean finalWrite = this.finalWrites.remove(change.path);
		boolean olderThanNode = known != null && change.hasZxid && change.zxid < known.czxid();
		if (known == null || olderThanNode) {
			return tree;
		}
		changes.add(new NodeChange.Deleted(known, finalWrite, (change.zxid > 0) ? change.zxid : Node.UNKNOWN));
		return tree.without(change.path);
	}

	/** Learns after its publication what the event of an old server did not say. */
	private void complete(Change change) {
		this.completions++;
		String path = change.isDeletion() ? Paths.parent(change.path) : change.path;
		stat(path, (stat) -> {
			this.completions--;
			TreeSnapshot tree = this.mirror.snapshot();
			List<NodeChange> changes = new ArrayList<>();
			if (stat != null) {
				this.mirror.saw(change.isDeletion() ? stat.getPzxid() : newest(path, stat));
				Node known = change.isDeletion() ? null : tree.find(path);
				Node complete = new Node(path, stat.getCzxid(), stat, null);
				if (known != null && known.isSameAs(complete) && !this.watch.reads(path)) {
					changes.add(new NodeChange.Updated(known, complete));
					tree = tree.with(complete);
				}
			}
			this.mirror.publish(tree.at(revision(false)), changes);
		});
	}

	/** The next reading of everything sees no write of a node that it leaves out. */
	private long newest(String path, Stat stat) {
		return this.watch.keepsOnlyName(path) ? stat.getCzxid() : stat.getMzxid();
	}

	private static final class Change {

		private final EventType type;

		private final String path;

		private final boolean hasZxid;

		private final boolean readsData;

		private final long receivedAt;

		/** What waits until this change is published. */
		private final List<Runnable> next = new ArrayList<>(0);

		private long zxid;

		private boolean reading;

		private boolean resolved;

		private @Nullable Node node;

		Change(EventType type, String path, long zxid, boolean readsData, long receivedAt) {
			this.readsData = readsData;
			this.receivedAt = receivedAt;
			this.type = type;
			this.path = path;
			this.hasZxid = zxid != WatchedEvent.NO_ZXID;
			this.zxid = this.hasZxid ? zxid : 0;
		}

		boolean isDeletion() {
			return this.type == EventType.NodeDeleted;
		}

		long createdAt() {
			return (this.type == EventType.NodeCreated && this.hasZxid) ? this.zxid : Node.UNKNOWN;
		}

		/** The node as the event alone tells it. */
		Node named(@Nullable Node known) {
			long czxid = (this.type == EventType.NodeDataChanged && known != null) ? known.czxid() : createdAt();
			return new Node(this.path, czxid, null, null);
		}

		void resolve(@Nullable Node node) {
			Stat stat = Node.statOf(node);
			long learned = 0;
			if (stat != null) {
				learned = (this.type == EventType.NodeCreated) ? stat.getCzxid() : stat.getMzxid();
			}
			resolve(node, learned);
		}

		void resolve(@Nullable Node node, long learned) {
			this.node = node;
			this.zxid = this.hasZxid ? this.zxid : learned;
			this.resolved = true;
		}

	}

}
