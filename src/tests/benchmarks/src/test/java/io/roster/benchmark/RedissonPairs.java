package io.roster.benchmark;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import org.redisson.Redisson;
import org.redisson.api.RFencedLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * Threads of one application that take Redisson's fenced lock, with Redisson's defaults.
 * They check the fencing tokens as {@link RestPairs} does.
 * <p>
 * If it knows of replicas, Redisson follows each acquire and each release with
 * {@code WAIT}. Its locks have no setting for {@code WAITAOF}, but with
 * {@code appendfsync always} a replica syncs a write before it acknowledges it. Redisson
 * waits up to a second for all replicas, and grants the lock if at least one has
 * acknowledged. It cannot be told to wait only for a majority, as ZooKeeper does.
 */
final class RedissonPairs {

	private final RedissonClient client;

	private final Map<String, AtomicLong> tokens = new ConcurrentHashMap<>();

	/**
	 * Connects.
	 * @param servers the addresses, separated by commas, with the primary first
	 */
	RedissonPairs(String servers) {
		String[] urls = servers.split(",", -1);
		Config config = new Config();
		if (urls.length == 1) {
			config.useSingleServer().setAddress(urls[0]);
		}
		else {
			String[] replicas = Arrays.copyOfRange(urls, 1, urls.length);
			config.useMasterSlaveServers().setMasterAddress(urls[0]).addSlaveAddress(replicas);
		}
		this.client = Redisson.create(config);
	}

	LockLoad.Pair pair(String lock) {
		RFencedLock fenced = this.client.getFencedLock(lock);
		AtomicLong last = this.tokens.computeIfAbsent(lock, (name) -> new AtomicLong());
		return new LockLoad.Pair() {

			@Override
			public void acquire() {
				long token = fenced.lockAndGetToken();
				if (last.getAndSet(token) >= token) {
					throw new AssertionError("token " + token + " of " + lock + " came after a greater one");
				}
			}

			@Override
			public void release() {
				fenced.unlock();
			}

			@Override
			public void close() {
				// All threads share the client.
			}

		};
	}

}
