package io.roster.benchmark;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import org.jspecify.annotations.Nullable;

/**
 * Threads of one application that share a {@code LockClient}, as users do. They check the
 * fencing tokens as {@link RestPairs} does.
 */
final class ClientPairs {

	private static final AcquireOptions OPTIONS = AcquireOptions.defaults().withMaxWait(Duration.ofSeconds(60));

	private final LockClient client;

	private final Map<String, AtomicLong> tokens = new ConcurrentHashMap<>();

	ClientPairs(LockClient client) {
		this.client = client;
	}

	LockLoad.Pair pair(String lock) {
		boolean exclusive = !lock.startsWith("semaphore");
		AtomicLong last = this.tokens.computeIfAbsent(lock, (name) -> new AtomicLong());
		return new LockLoad.Pair() {

			private @Nullable HeldLock held;

			@Override
			public void acquire() throws InterruptedException {
				this.held = ClientPairs.this.client.acquire(lock, OPTIONS);
				long token = this.held.fencingToken();
				if (exclusive && last.getAndSet(token) >= token) {
					throw new AssertionError("token " + token + " of " + lock + " came after a greater one");
				}
			}

			@Override
			public void release() {
				Objects.requireNonNull(this.held).close();
			}

			@Override
			public void close() {
				// the client is all threads'
			}

		};
	}

}
