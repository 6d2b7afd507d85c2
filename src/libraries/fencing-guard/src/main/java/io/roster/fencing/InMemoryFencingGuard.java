package io.roster.fencing;

import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Checks fencing tokens in the memory of this process, for tests. Writes to the same
 * resource run one after another. Safe for use by several threads.
 */
public final class InMemoryFencingGuard {

	private final Map<String, Resource> resources = new ConcurrentHashMap<>();

	/**
	 * Runs a write, unless its token is stale. The write runs on the calling thread.
	 * Blocks while another write to the same resource runs.
	 * @param resource the name of the protected resource
	 * @param token the fencing token of the writer. A token equal to the last one is
	 * accepted
	 * @param write the write. If it throws an exception, its token does not count
	 * @param <T> the type of the result
	 * @return the result of the write
	 * @throws StaleTokenException if the resource has accepted a greater token
	 * @throws IllegalArgumentException if the token is negative
	 */
	public <T extends @Nullable Object> T write(String resource, long token, Supplier<T> write) {
		FencingTokens.requireNonNegative(token);
		return this.resources.computeIfAbsent(resource, Resource::new).write(token, write);
	}

	/**
	 * Returns the greatest token that the resource has accepted. Blocks while a write to
	 * the resource runs.
	 * @param resource the name of the protected resource
	 * @return the token, or empty if the resource was never written
	 */
	public OptionalLong lastToken(String resource) {
		Resource state = this.resources.get(resource);
		if (state == null) {
			return OptionalLong.empty();
		}
		return state.lastToken();
	}

	/**
	 * The state of one protected resource. Its monitor serializes the writes.
	 */
	private static final class Resource {

		private final String name;

		/**
		 * The greatest accepted token, or -1 before the first successful write.
		 */
		private long lastToken = -1;

		Resource(String name) {
			this.name = name;
		}

		/**
		 * Rejects a stale token. Otherwise runs the write, and records the token if the
		 * write succeeds.
		 */
		synchronized <T extends @Nullable Object> T write(long token, Supplier<T> write) {
			if (token < this.lastToken) {
				throw new StaleTokenException(this.name, token, this.lastToken);
			}
			T written = write.get();
			this.lastToken = token;
			return written;
		}

		synchronized OptionalLong lastToken() {
			return (this.lastToken < 0) ? OptionalLong.empty() : OptionalLong.of(this.lastToken);
		}

	}

}
