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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.Subscription;
import io.roster.coordination.thread.TaskThread;
import io.roster.registry.instances.history.InstanceEvents.Observation;
import io.roster.registry.instances.history.HistoryEvent.Reason;
import io.roster.registry.instances.history.InstanceEvents.KnownInstance;
import io.roster.registry.shared.problem.Problem;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;

/**
 * The recent history of all instances. Events are stored within a second or two, and are
 * then identical on every replica.
 * <p>
 * All changes run on a dedicated thread. Any thread may read the history, without
 * blocking or calling ZooKeeper.
 * <p>
 * An event is published only when no older event can still arrive. The mirrors of the two
 * znode layouts may deliver their events out of order, and the cause of a departure
 * without a deregistration marker is determined a second later.
 */
@Slf4j
public final class InstanceHistory implements AutoCloseable {

	/**
	 * The delay before an event is published, in which the mirrors deliver older events.
	 */
	private static final long ORDERING_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	/**
	 * The delay for a departure without a deregistration marker, in which the session of
	 * the instance can prove to be alive.
	 */
	private static final long CAUSE_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final Duration TICK = Duration.ofMillis(100);

	private final EventLog events;

	private final InstanceEvents tracker;

	private final Function<EventRecord, @Nullable Reason> reasons;

	private final EventStore store;

	private final Duration retention;

	private final List<Consumer<HistoryEvent>> listeners = new CopyOnWriteArrayList<>();

	private final PriorityQueue<DelayedEvent> waiting = new PriorityQueue<>(
			Comparator.comparing((DelayedEvent each) -> each.observation().eventRecord(), EventRecord.ORDER));

	private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

	private final Set<Mirror> unsyncedMirrors = ConcurrentHashMap.newKeySet();

	private final TaskThread thread = new TaskThread("roster-history");

	private final List<Mirror> instanceMirrors;

	/** Whether the stored history has been read since the last start. */
	private boolean isRestored;

	/**
	 * The number of starts so far, used to ignore the events of earlier subscriptions.
	 */
	private int starts;

	private volatile boolean loaded;

	/**
	 * Creates the history, which loads the stored events in the background and then
	 * subscribes to the instance mirrors.
	 */
	InstanceHistory(HistoryProperties properties, Coordination coordination, InstanceEvents tracker,
			Function<EventRecord, @Nullable Reason> reasons, List<Mirror> mirrors) {
		this.reasons = reasons;
		this.events = new EventLog(properties.maxEvents());
		this.retention = properties.retention();
		this.tracker = tracker;
		this.store = new EventStore(coordination, properties, this.thread);
		this.instanceMirrors = List.copyOf(mirrors);
		this.thread.execute(this::start);
		this.thread.repeat(this::tick, TICK);
	}

	private void start() {
		this.unsyncedMirrors.addAll(this.instanceMirrors);
		this.starts++;
		this.isRestored = false;
		subscribeTo(this.store.mirror(), this::onStoreEvent);
	}

	/**
	 * After a data loss, the earlier events belong to a different ensemble. The mirrors
	 * detect the loss one after another, and may show old instances until then, so each
	 * mirror triggers a restart.
	 */
	private void restart() {
		log.warn("The ensemble was rebuilt, so the history of instances starts again");
		this.subscriptions.forEach(Subscription::close);
		this.subscriptions.clear();
		this.events.clear();
		this.waiting.clear();
		this.tracker.clear();
		this.store.reset();
		start();
	}

	/**
	 * Returns whether the stored history and all instance mirrors have been read once. A
	 * {@link #restart()} does not reset this.
	 * @return {@code true} if the events can be read
	 */
	public boolean isLoaded() {
		return this.loaded;
	}

	/**
	 * Returns a page of the wanted events after a revision. The page also reports a gap
	 * if the revision is ahead of the ensemble.
	 */
	EventsView findAfter(long revision, int limit, Predicate<EventRecord> isWanted) {
		EventsView page = this.events.findAfter(revision, limit, isWanted);
		if (isAheadOfEnsemble(revision)) {
			return new EventsView(page.events(), page.more(), true);
		}
		return page;
	}

	/**
	 * If all mirrors are current and yet behind the revision, the ensemble has lost its
	 * data since it issued the revision.
	 */
	private boolean isAheadOfEnsemble(long revision) {
		return mirrors().allMatch((mirror) -> !mirror.stale() && mirror.snapshot().revision() >= 0
				&& mirror.snapshot().revision() < revision);
	}

	private Stream<Mirror> mirrors() {
		return Stream.concat(this.instanceMirrors.stream(), Stream.of(this.store.mirror()));
	}

	/**
	 * Returns the most recent events.
	 * @param limit the maximum number of events
	 * @return the events, newest first
	 */
	public List<HistoryEvent> recent(int limit) {
		return this.events.findRecent(limit);
	}

	/**
	 * Returns the most recent events of some addresses. Fails with
	 * {@link Problem#NOT_READ_YET} if the history has not been loaded yet.
	 * @param limit the maximum number of events
	 * @param isWantedAddress tests the address of an instance, without the port
	 * @return the events, newest first
	 */
	public List<HistoryEvent> recent(int limit, Predicate<String> isWantedAddress) {
		Problem.requireLoaded(this.loaded, () -> null);
		return this.events.findRecent(limit, isWantedAddress);
	}

	/**
	 * Returns the events that are later than a time.
	 * @param time the time
	 * @return the events, oldest first
	 */
	public List<HistoryEvent> since(Instant time) {
		return this.events.findSince(time);
	}

	/**
	 * Returns a number that rises with each change of the history. Unlike a listener, it
	 * also shows that an event was replaced by its stored version, or was discarded.
	 * @return the number of changes
	 */
	public long changeCount() {
		return this.events.changeCount();
	}

	/**
	 * Registers a listener that receives each new event once. Events arrive in the order
	 * of their revisions, except for events that only another replica has observed, and
	 * for the departure of an instance that has already registered again.
	 * @param listener the listener, which is called on the history thread and must not
	 * block
	 * @return the subscription, which removes the listener when it is closed
	 */
	public Subscription subscribe(Consumer<HistoryEvent> listener) {
		// Wrap the listener, so that each subscription has its own identity.
		Consumer<HistoryEvent> subscriber = (event) -> listener.accept(event);
		this.listeners.add(subscriber);
		return () -> this.listeners.remove(subscriber);
	}

	private void subscribeTo(Mirror mirror, Consumer<MirrorEvent> listener) {
		int start = this.starts;
		this.subscriptions.add(mirror.subscribe((event) -> this.thread.execute(() -> {
			if (start != this.starts) {
				return;
			}
			if (event instanceof MirrorEvent.Synced synced && synced.rebuilt()) {
				restart();
			}
			else {
				listener.accept(event);
			}
		})));
	}

	private void onStoreEvent(MirrorEvent event) {
		if (event instanceof MirrorEvent.Synced) {
			this.events.markDiscarded(EventStore.findLastDeletedZxid(event.snapshot()));
		}
		this.store.onMirrorEvent(event, this::addStoredEvent);
		if (event instanceof MirrorEvent.Synced && !this.isRestored) {
			this.isRestored = true;
			EventStore.restoreInstances(event.snapshot(), this.tracker);
			this.instanceMirrors.forEach((mirror) -> subscribeTo(mirror, (change) -> onInstanceEvent(mirror, change)));
		}
	}

	private void addStoredEvent(EventRecord eventRecord) {
		if (isTooOld(eventRecord)) {
			this.events.markDiscarded(eventRecord.zxid());
		}
		else if (this.events.addStored(eventRecord)) {
			notifyListeners(eventRecord);
		}
	}

	private void onInstanceEvent(Mirror mirror, MirrorEvent event) {
		long now = System.nanoTime();
		for (Observation observation : this.tracker.apply(mirror.root(), event, Instant.now())) {
			if (!this.events.contains(observation.eventRecord().key()) && !isTooOld(observation.eventRecord())) {
				long delay = observation.isProvisional() ? CAUSE_DELAY_NANOS : ORDERING_DELAY_NANOS;
				this.waiting.add(new DelayedEvent(observation, now + delay));
			}
		}
		if (event instanceof MirrorEvent.Synced) {
			boolean isFirstSnapshot = this.unsyncedMirrors.remove(mirror);
			if (isFirstSnapshot && this.unsyncedMirrors.isEmpty()) {
				this.loaded = true;
			}
		}
	}

	private boolean isTooOld(EventRecord eventRecord) {
		return eventRecord.at().isBefore(Instant.now().minus(this.retention));
	}

	private void tick() {
		if (mirrors().anyMatch((mirror) -> mirror.handle() == null)) {
			// Causes must not be inferred from data that may be outdated.
			return;
		}
		long now = System.nanoTime();
		for (DelayedEvent next = this.waiting.peek(); next != null
				&& next.due() - now <= 0; next = this.waiting.peek()) {
			this.waiting.remove();
			publish(next.observation());
		}
		this.events.evictBefore(Instant.now().minus(this.retention));
		this.store.tick(this.tracker::getKnownInstances);
	}

	private void publish(Observation observation) {
		if (observation.eventRecord().zxid() == Node.UNKNOWN) {
			// The instance may still register again before its departure is stored.
			if (!this.events.contains(observation.eventRecord().key())) {
				this.store.addUnseen(observation.eventRecord().key(),
						() -> this.tracker.placeBeforeReturn(observation));
			}
			return;
		}
		EventRecord eventRecord = this.tracker.placeBeforeReturn(observation);
		KnownInstance departed = observation.departed();
		if (departed != null && observation.isProvisional()) {
			eventRecord = eventRecord.withCause(this.tracker.determineCause(departed));
		}
		if (this.events.contains(eventRecord.key())) {
			return;
		}
		// By now, the mirror of the health checks has the same transaction.
		eventRecord = eventRecord.withReason(this.reasons.apply(eventRecord));
		if (this.events.add(eventRecord)) {
			notifyListeners(eventRecord);
		}
		this.store.add(eventRecord);
	}

	private void notifyListeners(EventRecord eventRecord) {
		HistoryEvent event = eventRecord.toHistoryEvent();
		for (Consumer<HistoryEvent> listener : this.listeners) {
			try {
				listener.accept(event);
			}
			catch (RuntimeException | Error ex) {
				log.warn("A history listener failed to handle {}", event, ex);
			}
		}
	}

	/**
	 * Stops recording and closes the store, without publishing the queued events.
	 */
	@Override
	public void close() {
		this.subscriptions.forEach(Subscription::close);
		this.thread.close();
		this.store.close();
	}

	/**
	 * An event that has not been published yet. An event without a zxid sorts ahead of
	 * all others in the queue, and is published only after it has been stored.
	 *
	 * @param observation the observed event
	 * @param due the {@link System#nanoTime()} at which the event may leave the queue
	 */
	private record DelayedEvent(Observation observation, long due) {

	}

}
