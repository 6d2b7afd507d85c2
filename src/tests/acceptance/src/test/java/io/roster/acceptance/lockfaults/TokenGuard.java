package io.roster.acceptance.lockfaults;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Checks fencing tokens in memory. Writes to the same resource run one after another. */
final class TokenGuard {

	private final Map<String, AtomicLong> lastTokens = new ConcurrentHashMap<>();

	/**
	 * Runs a write, unless the resource has accepted a greater token.
	 * @return whether the write has run
	 */
	boolean write(String resource, long token, Runnable write) {
		AtomicLong last = this.lastTokens.computeIfAbsent(resource, (name) -> new AtomicLong());
		synchronized (last) {
			if (token < last.get()) {
				return false;
			}
			write.run();
			last.set(token);
			return true;
		}
	}

}
