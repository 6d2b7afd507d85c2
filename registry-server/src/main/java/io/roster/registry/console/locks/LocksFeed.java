package io.roster.registry.console.locks;

import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

import io.roster.coordination.Subscription;
import io.roster.http.stream.StreamEvent;
import io.roster.http.stream.WriterThreads;
import io.roster.registry.console.ConsoleFeed;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Publishes the state of the lock service. A {@code locks} event contains the locks, or
 * the reason why they are unavailable. The events {@code lock}, {@code lock-counts} and
 * {@code deadlocks} report changes to one queue, to the totals and to the deadlocks.
 * <p>
 * The lock service is queried with each subscriber's credentials, because subscribers may
 * have different permissions. All browser tabs with the same credentials share one
 * {@link LocksWatch}. No requests are sent while there are no subscribers.
 */
@Component
@RequiredArgsConstructor
class LocksFeed implements ConsoleFeed {

	private final LockServiceClient lockServiceClient;

	private final WriterThreads threads;

	/**
	 * The watches by {@code Authorization} header. The key is empty if no credentials are
	 * required.
	 */
	private final Map<String, LocksWatch> watches = new HashMap<>();

	@Override
	public synchronized Subscription subscribe(@Nullable String authorization, Consumer<StreamEvent> events) {
		String key = (authorization != null) ? authorization : "";
		LocksWatch existing = this.watches.get(key);
		if (existing != null && !existing.isClosed()) {
			existing.addSubscriber(events);
			return () -> unsubscribe(key, existing, events);
		}
		LocksWatch watch = new LocksWatch(this.lockServiceClient, authorization, Clock.systemUTC());
		watch.addSubscriber(events);
		this.watches.put(key, watch);
		this.threads.execute(watch::run);
		return () -> unsubscribe(key, watch, events);
	}

	private synchronized void unsubscribe(String key, LocksWatch watch, Consumer<StreamEvent> events) {
		if (watch.removeSubscriber(events)) {
			watch.close();
			this.watches.remove(key, watch);
		}
	}

}
