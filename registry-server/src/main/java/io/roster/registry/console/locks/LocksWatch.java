package io.roster.registry.console.locks;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

import io.roster.http.stream.StreamEvent;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Follows the lock service for all readers with the same credentials: its stream says
 * which queues have changed, and these are read again, no more often than every
 * {@value #PAUSE} ms.
 */
final class LocksWatch {

	/** No more locks than somebody may look through; one may have names of 25 KB. */
	static final String LOCKS = "/locks?limit=500";

	private static final long PAUSE = 250;

	/** How often deadlocks are asked for, and whether the lock service is back. */
	private static final long ROUND = 1_000;

	private final LockServiceClient lockServiceClient;

	private final @Nullable String authorization;

	/**
	 * The monitor of this watch guards the readers, and all that was sent to them. It is
	 * never held during a call to the lock service.
	 */
	private final List<Consumer<StreamEvent>> readers = new ArrayList<>();

	private final Clock clock;

	private final LockStreamReader changes;

	private final Map<String, LocksView.Queue> told = new HashMap<>();

	private final LockActivity activity = new LockActivity();

	/** What was said last: that all is well, or what is wrong. */
	private @Nullable LocksView state;

	private LocksView.Counts counts = LocksView.Counts.NONE;

	private @Nullable JsonNode deadlocks;

	LocksWatch(LockServiceClient lockServiceClient, @Nullable String authorization, Clock clock) {
		this.lockServiceClient = lockServiceClient;
		this.authorization = authorization;
		this.clock = clock;
		this.changes = new LockStreamReader((lines) -> lockServiceClient.stream(lines, authorization));
	}

	/** Tells one more reader, first what the others know already. */
	synchronized void add(Consumer<StreamEvent> events) {
		if (this.state != null) {
			events.accept(event("locks", this.state.available() ? all() : this.state));
		}
		if (!this.activity.all().empty()) {
			events.accept(this.activity.all().event());
		}
		if (this.deadlocks != null) {
			events.accept(event("deadlocks", this.deadlocks));
		}
		this.readers.add(events);
	}

	/** Tells a reader no more, and says whether he was the last. */
	synchronized boolean remove(Consumer<StreamEvent> events) {
		this.readers.remove(events);
		return this.readers.isEmpty();
	}

	/** Tells until it is closed. */
	void run() {
		try {
			while (!this.changes.closed()) {
				look();
				this.changes.await(ROUND, PAUSE);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			this.changes.close();
		}
	}

	void close() {
		this.changes.close();
	}

	boolean closed() {
		return this.changes.closed();
	}

	private void look() {
		try {
			boolean all = this.changes.follow() || this.state == null || !this.state.available();
			Set<String> changed = this.changes.take();
			boolean news = all || !changed.isEmpty();
			if (news) {
				tell(this.lockServiceClient.read(LOCKS, this.authorization), all, changed);
			}
			this.activity.read(news, (path) -> this.lockServiceClient.read(path, this.authorization))
				.ifPresent((lines) -> say("activity", lines));
			readDeadlocks();
		}
		catch (LockServiceException ex) {
			tell(LocksView.without(ex));
		}
	}

	private void readDeadlocks() {
		try {
			tellDeadlocks(this.lockServiceClient.read("/deadlocks", this.authorization));
		}
		catch (LockServiceException ex) {
			// The locks can be seen also while there are too many deadlocks to read.
			if (ex.trouble() != LocksView.Trouble.FAILED) {
				throw ex;
			}
		}
	}

	private synchronized void tell(LocksView without) {
		if (!without.equals(this.state)) {
			this.state = without;
			say("locks", without);
		}
		this.told.clear();
		this.deadlocks = null;
	}

	private synchronized void tell(JsonNode list, boolean all, Set<String> changed) {
		Map<String, LocksView.Queue> now = new HashMap<>();
		list.path("locks").forEach((lock) -> {
			LocksView.Queue queue = queue(lock);
			if (queue.holders() + queue.waiters() > 0) {
				LocksView.Queue known = this.told.getOrDefault(queue.name(), queue);
				now.put(queue.name(), known.isSame(queue) ? known : queue);
			}
		});
		// Only the locks that readers see, or saw: thousands of others may change.
		Set<String> news = new HashSet<>(this.told.keySet());
		news.addAll(now.keySet());
		news.removeIf((name) -> !changed.contains(name) && Objects.equals(now.get(name), this.told.get(name)));
		this.told.clear();
		this.told.putAll(now);
		LocksView.Counts before = this.counts;
		this.counts = counts(list.path("all"), now.values());
		if (all) {
			this.state = LocksView.of(List.of(), this.counts);
			say("locks", all());
			return;
		}
		news.forEach((name) -> say("lock",
				now.getOrDefault(name, new LocksView.Queue(name, "MUTEX", 0, 0, null, null, null, null))));
		if (!this.counts.equals(before)) {
			say("lock-counts", this.counts);
		}
	}

	private LocksView all() {
		return LocksView.of(List.copyOf(this.told.values()), this.counts);
	}

	/** The lock service counts only where its list has not all locks. */
	private static LocksView.Counts counts(JsonNode all, Collection<LocksView.Queue> queues) {
		if (all.isObject()) {
			return new LocksView.Counts(all.path("locks").asInt(), all.path("held").asInt(),
					all.path("waiting").asInt(), all.path("tasks").asInt(0));
		}
		List<LocksView.Queue> locks = queues.stream().filter((queue) -> queue.task() == null).toList();
		return new LocksView.Counts(locks.size(), locks.stream().mapToInt(LocksView.Queue::holders).sum(),
				locks.stream().mapToInt(LocksView.Queue::waiters).sum(), queues.size() - locks.size());
	}

	private synchronized void tellDeadlocks(JsonNode list) {
		// The revision changes with each queue.
		if (this.deadlocks == null || !list.path("deadlocks").equals(this.deadlocks.path("deadlocks"))) {
			this.deadlocks = list;
			say("deadlocks", list);
		}
	}

	private LocksView.Queue queue(JsonNode lock) {
		return new LocksView.Queue(lock.path("name").asString(), lock.path("kind").asString(),
				lock.path("holders").asInt(), lock.path("waiters").asInt(),
				lock.has("holder") ? lock.path("holder").asString() : null, since(lock.path("heldMs")),
				since(lock.path("waitingMs")), lock.get("task"));
	}

	private @Nullable Long since(JsonNode age) {
		return age.isNumber() ? this.clock.millis() - age.asLong() : null;
	}

	private synchronized void say(String name, Object data) {
		this.readers.forEach((reader) -> reader.accept(event(name, data)));
	}

	private static StreamEvent event(String name, Object data) {
		return new StreamEvent(name, null, () -> data);
	}

}
