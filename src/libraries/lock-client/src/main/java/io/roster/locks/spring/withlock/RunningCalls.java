package io.roster.locks.spring.withlock;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import io.roster.locks.client.LockClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The locks that {@code @WithLock} methods hold. This bean is closed before the client,
 * which would release them while their work still runs.
 */
public final class RunningCalls implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(RunningCalls.class);

	private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

	final LockClient client;

	private final Set<CountedLock> holds = ConcurrentHashMap.newKeySet();

	public RunningCalls(LockClient client) {
		this.client = client;
	}

	void add(CountedLock hold) {
		this.holds.add(hold);
		CompletableFuture<?> unused = hold.ended.thenRun(() -> this.holds.remove(hold));
	}

	@Override
	public void close() {
		CompletableFuture.allOf(this.holds.stream().map((hold) -> hold.ended).toArray(CompletableFuture<?>[]::new))
			.completeOnTimeout(null, LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)
			.join();
		for (CountedLock hold : this.holds) {
			log.warn("The application stops while the work under lock {} goes on. The lock stays for {}",
					hold.lock.lock(), hold.lock.ttl());
			hold.lock.keepAtLeast(hold.lock.ttl());
		}
	}

}
