package io.roster.registry.console;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.roster.coordination.Subscription;
import io.roster.http.stream.StreamEvent;
import lombok.RequiredArgsConstructor;

/**
 * The activity lines of one event source, shared by all subscribers. The lines are
 * recomputed after a change, at most once per second, and only while there are
 * subscribers.
 */
@RequiredArgsConstructor
final class ActivityLines {

	private static final long PAUSE_MILLIS = 1_000;

	private final Supplier<? extends Collection<ActivityEvent>> source;

	private final List<Consumer<StreamEvent>> readers = new CopyOnWriteArrayList<>();

	private List<Activity> lines = List.of();

	private final AtomicBoolean outdated = new AtomicBoolean(true);

	/**
	 * Schedules an update, unless the lines are already marked as outdated. Never blocks,
	 * because it is called on ZooKeeper's event thread.
	 */
	void changed() {
		if (this.outdated.compareAndSet(false, true)) {
			CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS).execute(this::update);
		}
	}

	/**
	 * Adds a subscriber, which immediately receives all current lines and later their
	 * changes.
	 */
	synchronized Subscription subscribe(Consumer<StreamEvent> events) {
		if (this.readers.isEmpty()) {
			fold();
		}
		this.readers.add(events);
		events.accept(ActivityNews.between(List.of(), this.lines).event());
		return () -> this.readers.remove(events);
	}

	private synchronized void update() {
		if (!this.readers.isEmpty()) {
			fold();
		}
	}

	/**
	 * Recomputes the lines from the source, and sends any differences to the subscribers.
	 */
	private void fold() {
		this.outdated.set(false);
		List<Activity> now = ActivityFold.fold(this.source.get());
		ActivityNews news = ActivityNews.between(this.lines, now);
		this.lines = now;
		if (!news.empty()) {
			this.readers.forEach((reader) -> reader.accept(news.event()));
		}
	}

}
