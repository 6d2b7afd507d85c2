package io.roster.registry.instances.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.Subscription;
import io.roster.coordination.thread.TaskThread;
import io.roster.registry.instances.history.InstanceEvents.Observation;
import io.roster.registry.instances.history.InstanceEvents.Standing;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;

/**
 * What happened to the instances lately, the same at every replica once it is written
 * down, within a second or two. All that changes runs on one thread of its own; what is
 * read may be read by any, and neither blocks nor asks the ensemble.
 * <p>
 * An event is told when nothing older can come any more: the mirrors of two layouts may
 * show theirs in another order, and what left without a word is explained a second later.
 */
@Slf4j
public final class InstanceHistory implements AutoCloseable {

	/** For the mirrors to have shown what is older. */
	private static final long SETTLED = TimeUnit.MILLISECONDS.toNanos(200);

	/** For the session of what left without a word to show that it is alive. */
	private static final long EXPLAINED = TimeUnit.SECONDS.toNanos(1);

	private static final Duration TICK = Duration.ofMillis(100);

	private final EventLog events;

	private final InstanceEvents watch;

	private final EventStore store;

	private final Duration retention;

	private final List<Consumer<HistoryEvent>> listeners = new CopyOnWriteArrayList<>();

	private final PriorityQueue<Waiting> waiting = new PriorityQueue<>(
			Comparator.comparing((Waiting each) -> each.seen().eventRecord(), EventRecord.ORDER));

	private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

	private final Set<Mirror> unread = ConcurrentHashMap.newKeySet();

	private final TaskThread thread = new TaskThread("roster-history");

	private final List<Mirror> sources;

	/** Whether the stored history has been read since the last start. */
	private boolean isRestored;

	/** What belongs to an earlier start counts no more. */
	private int starts;

	private volatile boolean loaded;

	/** Reads the stored history, and then follows the mirrors of the instances. */
	InstanceHistory(HistoryProperties properties, Coordination coordination, InstanceEvents watch,
			List<Mirror> mirrors) {
		this.events = new EventLog(properties.maxEvents());
		this.retention = properties.retention();
		this.watch = watch;
		this.store = new EventStore(coordination, properties, this.thread);
		this.sources = List.copyOf(mirrors);
		this.thread.execute(this::begin);
		this.thread.repeat(this::tick, TICK);
	}

	private void begin() {
		this.unread.addAll(this.sources);
		this.starts++;
		this.isRestored = false;
		follow(this.store.mirror(), this::takeStored);
	}

	/**
	 * The ensemble has lost its data: what happened before belongs to another one. The
	 * mirrors find out one after the other, and until the last has, one of them may still
	 * show what stood before; so it begins anew with each.
	 */
	private void beginAnew() {
		log.warn("the ensemble was rebuilt: the history begins anew");
		this.subscriptions.forEach(Subscription::close);
		this.subscriptions.clear();
		this.events.clear();
		this.waiting.clear();
		this.watch.forget();
		this.store.reset();
		begin();
	}

	boolean loaded() {
		return this.loaded;
	}

	EventsView after(long revision, int limit, @Nullable String service) {
		EventsView page = this.events.after(revision, limit, service);
		return isAhead(revision) ? new EventsView(page.events(), page.more(), true) : page;
	}

	/**
	 * Whether the ensemble has not come as far as a revision: then it has lost its data
	 * since it told that revision.
	 */
	private boolean isAhead(long revision) {
		return mirrors().allMatch((mirror) -> !mirror.stale() && mirror.snapshot().revision() >= 0
				&& mirror.snapshot().revision() < revision);
	}

	private Stream<Mirror> mirrors() {
		return Stream.concat(this.sources.stream(), Stream.of(this.store.mirror()));
	}

	/**
	 * The newest events.
	 * @param limit how many at most
	 * @return the newest first
	 */
	public List<HistoryEvent> recent(int limit) {
		return this.events.recent(limit);
	}

	/**
	 * Follows the history: each event that becomes known from now on is told once. They
	 * come in the order of their revisions, but for one that only another replica has
	 * seen.
	 * @param listener called on the history's thread; it must not block
	 * @return ends the subscription when it is closed
	 */
	public Subscription subscribe(Consumer<HistoryEvent> listener) {
		// Another object for each subscription, whatever the listener is.
		Consumer<HistoryEvent> subscriber = (event) -> listener.accept(event);
		this.listeners.add(subscriber);
		return () -> this.listeners.remove(subscriber);
	}

	private void follow(Mirror mirror, Consumer<MirrorEvent> listener) {
		int start = this.starts;
		this.subscriptions.add(mirror.subscribe((event) -> this.thread.execute(() -> {
			if (start != this.starts) {
				return;
			}
			if (event instanceof MirrorEvent.Synced synced && synced.rebuilt()) {
				beginAnew();
			}
			else {
				listener.accept(event);
			}
		})));
	}

	private void takeStored(MirrorEvent event) {
		if (event instanceof MirrorEvent.Synced) {
			this.events.forgotten(EventStore.deleted(event.snapshot()));
		}
		this.store.take(event, this::stored);
		if (event instanceof MirrorEvent.Synced && !this.isRestored) {
			this.isRestored = true;
			EventStore.remember(event.snapshot(), this.watch);
			this.sources.forEach((mirror) -> follow(mirror, (change) -> take(mirror, change)));
		}
	}

	/** Takes an event that this or another replica has written. */
	private void stored(EventRecord eventRecord) {
		if (isTooOld(eventRecord)) {
			this.events.forgotten(eventRecord.zxid());
		}
		else if (this.events.replace(eventRecord)) {
			tell(eventRecord);
		}
	}

	private void take(Mirror mirror, MirrorEvent event) {
		long now = System.nanoTime();
		for (Observation seen : this.watch.take(mirror.root(), event, Instant.now())) {
			if (!this.events.contains(seen.eventRecord().key()) && !isTooOld(seen.eventRecord())) {
				this.waiting.add(new Waiting(seen, now + ((seen.unexplained() != null) ? EXPLAINED : SETTLED)));
			}
		}
		if (event instanceof MirrorEvent.Synced && this.unread.remove(mirror) && this.unread.isEmpty()) {
			this.loaded = true;
		}
	}

	private boolean isTooOld(EventRecord eventRecord) {
		return eventRecord.at().isBefore(Instant.now().minus(this.retention));
	}

	private void tick() {
		if (mirrors().anyMatch((mirror) -> mirror.handle() == null)) {
			// Nothing is explained by what may be behind.
			return;
		}
		long now = System.nanoTime();
		for (Waiting next = this.waiting.peek(); next != null && next.due() - now <= 0; next = this.waiting.peek()) {
			this.waiting.remove();
			settled(next.seen());
		}
		this.events.forgetBefore(Instant.now().minus(this.retention));
		this.store.tick(this.watch::standing);
	}

	private void settled(Observation seen) {
		EventRecord eventRecord = seen.eventRecord();
		Standing unexplained = seen.unexplained();
		if (unexplained != null) {
			eventRecord = eventRecord.withCause(this.watch.cause(unexplained));
		}
		if (this.events.contains(eventRecord.key())) {
			return;
		}
		if (eventRecord.zxid() != Node.UNKNOWN && this.events.add(eventRecord)) {
			tell(eventRecord);
		}
		this.store.add(eventRecord);
	}

	private void tell(EventRecord eventRecord) {
		HistoryEvent event = eventRecord.event();
		for (Consumer<HistoryEvent> listener : this.listeners) {
			try {
				listener.accept(event);
			}
			catch (RuntimeException | Error ex) {
				log.warn("somebody who follows the history failed at {}", event, ex);
			}
		}
	}

	@Override
	public void close() {
		this.subscriptions.forEach(Subscription::close);
		this.thread.close();
		this.store.close();
	}

	/**
	 * An event that is not told yet. What has no transaction is told when it is written
	 * down, and waits behind nothing.
	 *
	 * @param seen the event
	 * @param due when, by the monotonic clock
	 */
	private record Waiting(Observation seen, long due) {

	}

}
