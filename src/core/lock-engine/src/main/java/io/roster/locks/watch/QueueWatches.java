package io.roster.locks.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.roster.locks.QueueEvent;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.NodeReader;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.QueueViews;
import io.roster.locks.queue.Queues;
import io.roster.locks.watch.Watcher.Told;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Tells watchers how the queues change: for each changed node the difference between what
 * was told of it and what it is now. Changed nodes wait in one line until their data is
 * known; what another replica has written is read first. For what nobody watches, nothing
 * is read and nothing kept.
 * <p>
 * When more happens than can be told, or is not known because the connection was lost,
 * everybody gets a snapshot instead. Confined to the serial executor, in which nothing is
 * done for each node of a queue: a queue may have thousands, and its readers may come and
 * go all the time.
 */
public final class QueueWatches {

	/** How much may wait to be told. */
	private static final int MOST = 10_000;

	private static final int SNAPSHOT_TRIES = 3;

	private final Supplier<Queues> queues;

	private final NodeReader reader;

	private final Supplier<QueueViews> views;

	private final WatchThread thread = new WatchThread();

	private final ChangedNodes changed;

	/** By lock; those who watch all are below the empty name, which no lock has. */
	private final Map<String, Set<Watcher>> watchers = new HashMap<>();

	/**
	 * The queues that are watched as they were when all was told last, or when the first
	 * watcher came. Of these nodes, nothing else was told.
	 */
	private TreePMap<String, LockQueue> told = TreePMap.empty();

	/** What was told of nodes since; {@code null} of one that is gone. */
	private final Map<NodeKey, @Nullable Told> toldSince = new HashMap<>();

	/** What has happened is not told: all begin anew with a snapshot. */
	private boolean isFlooded;

	/** The last revision up to which everything was told. */
	private long complete;

	/**
	 * For one replica.
	 * @param queues the queues as they are now
	 * @param reader reads what the queues do not know
	 * @param views shows the queues as they are now
	 * @param awaitsReply whether the reply to an own request may say what stands in a
	 * node
	 */
	public QueueWatches(Supplier<Queues> queues, NodeReader reader, Supplier<QueueViews> views,
			Predicate<QueueNode> awaitsReply) {
		this.queues = queues;
		this.reader = reader;
		this.views = views;
		this.changed = new ChangedNodes(queues, reader, awaitsReply);
	}

	/**
	 * Begins to tell a watcher.
	 * @param watcher the watcher
	 * @param seen the revision that it has, if it has one: it is told only what comes if
	 * nothing has happened since
	 * @param isInSync whether the queues follow the ensemble
	 */
	public void add(Watcher watcher, @Nullable String seen, boolean isInSync) {
		this.watchers.computeIfAbsent(watcher.lock, (lock) -> new LinkedHashSet<>()).add(watcher);
		boolean isUpToDate = isInSync && !this.isFlooded && this.changed.keys().isEmpty()
				&& Long.toString(this.queues.get().revision()).equals(seen);
		if (isUpToDate) {
			begin(watcher);
		}
		else {
			snapshot(watcher.lock, List.of(watcher));
		}
	}

	/**
	 * Ends a watch.
	 * @param watcher the watcher
	 */
	public void remove(Watcher watcher) {
		watcher.isClosed = true;
		Set<Watcher> others = this.watchers.get(watcher.lock);
		if (others != null && others.remove(watcher) && others.isEmpty()) {
			this.watchers.remove(watcher.lock);
			this.changed.keys().removeIf((key) -> !isWatched(key.lock()));
		}
	}

	/**
	 * Ends all watches.
	 */
	public void close() {
		this.watchers.clear();
		this.changed.clear();
		this.thread.close();
	}

	/**
	 * First reads what is not known. What changes from now on is kept for the watchers,
	 * so the thread that looks through the queue need not be the serial executor's.
	 */
	private void snapshot(String lock, List<Watcher> all) {
		all.forEach((watcher) -> watcher.hasBegun = false);
		QueueViews views = this.views.get();
		this.thread.execute(all, () -> {
			List<QueueNode> nodes = lock.isEmpty() ? List.of() : views.outdatedNodes(lock, Integer.MAX_VALUE);
			this.reader.read(nodes, views.outdatedLocks(lock.isEmpty() ? null : lock),
					(answered) -> tellSnapshot(lock, all, answered ? SNAPSHOT_TRIES : 0));
		});
	}

	private void tellSnapshot(String lock, List<Watcher> all, int tries) {
		List<QueueNode> outdated = this.changed.keys()
			.stream()
			.filter((key) -> key.lock().equals(lock))
			.map(this.queues.get()::findInLine)
			.filter((node) -> node != null && !node.isDataCurrent())
			.toList();
		if (tries > 0 && !outdated.isEmpty()) {
			this.reader.read(outdated, List.of(), (answered) -> tellSnapshot(lock, all, answered ? tries - 1 : 0));
			return;
		}
		List<Watcher> listeners = all.stream().filter((watcher) -> !watcher.isClosed).toList();
		if (!listeners.isEmpty()) {
			listeners.forEach(this::begin);
			QueueViews views = this.views.get();
			tell(listeners, () -> lock.isEmpty() ? new QueueEvent.AllLocks(views.locks())
					: new QueueEvent.Snapshot(views.lock(lock, Integer.MAX_VALUE)));
		}
	}

	/**
	 * The watcher knows all that stands there now, also what others are yet to be told.
	 */
	private void begin(Watcher watcher) {
		watcher.hasBegun = true;
		watcher.ahead.clear();
		this.toldSince.keySet().removeIf((key) -> watcher.watches(key.lock()) && !this.changed.keys().contains(key));
		for (NodeKey key : this.changed.keys()) {
			if (watcher.watches(key.lock())) {
				watcher.ahead.put(key, now(key));
				this.toldSince.put(key, toldOf(key));
			}
		}
		TreePMap<String, LockQueue> now = this.queues.get().locks();
		LockQueue queue = now.get(watcher.lock);
		this.told = watcher.lock.isEmpty() ? now
				: (queue != null) ? this.told.plus(watcher.lock, queue) : this.told.minus(watcher.lock);
	}

	private @Nullable Told toldOf(NodeKey key) {
		return this.toldSince.containsKey(key) ? this.toldSince.get(key) : toldAtFirst(key);
	}

	private @Nullable Told toldAtFirst(NodeKey key) {
		LockQueue queue = this.told.get(key.lock());
		QueueNode node = (queue != null) ? queue.line().get(key.name()) : null;
		return (queue != null && node != null) ? new Told(node, queue.holds(key.name())) : null;
	}

	private void remember(NodeKey key, @Nullable Told now) {
		if (now != null || toldAtFirst(key) != null) {
			this.toldSince.put(key, now);
		}
		else {
			this.toldSince.remove(key);
		}
	}

	private @Nullable Told now(NodeKey key) {
		QueueNode node = this.queues.get().findInLine(key);
		return (node != null) ? new Told(node, this.queues.get().holds(node)) : null;
	}

	private boolean isWatched(String lock) {
		return !this.watchers.isEmpty() && (this.watchers.containsKey("") || this.watchers.containsKey(lock));
	}

	/**
	 * Something has happened to a node, or is about to.
	 * @param node the node as it was known last
	 */
	public void changed(QueueNode node) {
		if (this.isFlooded || !isWatched(node.lock())) {
			return;
		}
		this.changed.add(node);
		if (this.changed.keys().size() > MOST) {
			flood();
		}
	}

	private void flood() {
		this.isFlooded = true;
		this.changed.clear();
	}

	/**
	 * Everything was read anew.
	 */
	public void resynced() {
		if (!this.watchers.isEmpty()) {
			flood();
		}
	}

	/**
	 * To be called now and then.
	 * @param isInSync whether the queues follow the ensemble
	 */
	public void tick(boolean isInSync) {
		if (this.isFlooded && this.thread.isIdle() && isInSync) {
			this.isFlooded = false;
			this.watchers.forEach((lock, all) -> snapshot(lock, List.copyOf(all)));
		}
	}

	/**
	 * Tells what is known, and reads what is not. To be called when the serial executor
	 * has done all else.
	 */
	public void tell() {
		for (QueueNode last = this.changed.next(); last != null; last = this.changed.next()) {
			tell(last);
		}
		if (this.changed.keys().isEmpty()) {
			this.complete = this.queues.get().revision();
			this.told = this.queues.get().locks();
			this.toldSince.clear();
		}
	}

	private void tell(QueueNode last) {
		NodeKey key = last.key();
		Told now = now(key);
		Told before = toldOf(key);
		remember(key, now);
		List<Watcher> others = new ArrayList<>();
		for (String lock : List.of(key.lock(), "")) {
			for (Watcher watcher : this.watchers.getOrDefault(lock, Set.of())) {
				if (watcher.hasBegun && watcher.ahead.containsKey(key)) {
					tell(List.of(watcher), watcher.ahead.remove(key), now, last);
				}
				else if (watcher.hasBegun) {
					others.add(watcher);
				}
			}
		}
		if (!others.isEmpty()) {
			tell(others, before, now, last);
		}
	}

	private void tell(List<Watcher> listeners, @Nullable Told before, @Nullable Told now, QueueNode last) {
		// While others wait to be told, the listeners do not have the state of all locks.
		String revision = Long.toString(this.changed.keys().isEmpty() ? this.queues.get().revision() : this.complete);
		QueueViews views = this.views.get();
		boolean isSame = before != null && now != null && before.node().isSame(now.node().czxid());
		if (before != null && !isSame) {
			LockQueue queue = this.queues.get().find(last.lock());
			int position = (queue != null) ? queue.position(last.name()) : 0;
			tell(listeners, new QueueEvent.Removed(revision, views.place(last, before.isHolding(), position)));
		}
		if (now != null && !isSame) {
			tell(listeners, new QueueEvent.Added(revision, views.places(List.of(now.node())).get(0)));
		}
		else if (now != null && before != null && now.differsFrom(before)) {
			tell(listeners, new QueueEvent.Updated(revision, views.places(List.of(now.node())).get(0)));
		}
	}

	private void tell(List<Watcher> listeners, QueueEvent event) {
		tell(listeners, () -> event);
	}

	private void tell(List<Watcher> listeners, Supplier<QueueEvent> event) {
		if (!this.thread.tell(listeners, event, MOST)) {
			flood();
		}
	}

}
