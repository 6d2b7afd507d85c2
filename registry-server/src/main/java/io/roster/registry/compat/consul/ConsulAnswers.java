package io.roster.registry.compat.consul;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.roster.registry.shared.secrets.MetadataAccess;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.io.AbstractResource;
import org.springframework.core.io.Resource;
import org.springframework.stereotype.Component;

/**
 * A short-lived cache of serialized responses to Consul queries. Thread-safe.
 * <p>
 * After a change, all clients that were waiting for it need a response at the same
 * moment. Each entry is therefore serialized only once. A response refers to the entries
 * that match its client's filter, without copying them.
 */
@Component
@RequiredArgsConstructor
class ConsulAnswers {

	/**
	 * How long a result is cached. This limits the age of data that does not affect the
	 * index, such as the output of a check.
	 */
	private static final long CACHE_MILLIS = 1_000;

	private final JsonMapper json;

	private final Map<Object, CachedResult> cache = new ConcurrentHashMap<>();

	/**
	 * Limits concurrent serialization to the number of processors. Building more JSON
	 * trees at once would use more memory without saving time.
	 */
	private final Semaphore serializationPermits = new Semaphore(Runtime.getRuntime().availableProcessors());

	/**
	 * Returns a response body with the entries that pass the query's filter. Uses the
	 * cached entries if they are at least as recent as both indexes. Otherwise serializes
	 * and caches all items first, which may block.
	 * @param service the queried service
	 * @param query the query
	 * @param changed the index of the service's last change
	 * @param index the index that is sent with the response. The body is at least as
	 * recent
	 * @return the body as JSON
	 */
	<T> Resource get(String service, Query<T> query, long changed, long index) {
		CachedResult all = this.cache.compute(List.of(service, query.name()), (key, cached) -> {
			if (cached != null && cached.changed() >= changed && cached.index() >= index) {
				return cached;
			}
			return serialize(key, cached, changed, index, query);
		});
		List<byte[]> wanted = all.entries().stream().filter(query::matches).map(Entry::json).toList();
		List<byte[]> parts = query.list() ? toJsonArray(wanted) : wanted;
		return new CompositeBody(parts);
	}

	private static List<byte[]> toJsonArray(List<byte[]> entries) {
		if (entries.isEmpty()) {
			return List.of(CompositeBody.EMPTY_ARRAY);
		}
		List<byte[]> list = new ArrayList<>();
		for (byte[] entry : entries) {
			byte[] prefix = list.isEmpty() ? CompositeBody.BEGIN : CompositeBody.COMMA;
			list.add(prefix);
			list.add(entry);
		}
		list.add(CompositeBody.END);
		return List.copyOf(list);
	}

	private <T> CachedResult serialize(Object key, @Nullable CachedResult before, long changed, long index,
			Query<T> query) {
		this.serializationPermits.acquireUninterruptibly();
		try {
			// Reuse the byte arrays of unchanged entries, which are the majority. Slow
			// clients may still hold them in memory.
			Map<ByteBuffer, byte[]> previousBytes = new HashMap<>();
			if (before != null) {
				before.entries().forEach((entry) -> previousBytes.put(ByteBuffer.wrap(entry.json()), entry.json()));
			}
			List<Entry> entries = new ArrayList<>();
			for (T each : query.items().get()) {
				byte[] bytes = this.json.writeValueAsBytes(query.toJson().apply(each));
				entries.add(new Entry(each, previousBytes.getOrDefault(ByteBuffer.wrap(bytes), bytes)));
			}
			CachedResult result = new CachedResult(changed, index, entries);
			CompletableFuture.delayedExecutor(CACHE_MILLIS, TimeUnit.MILLISECONDS)
				.execute(() -> this.cache.remove(key, result));
			return result;
		}
		finally {
			this.serializationPermits.release();
		}
	}

	/**
	 * A client's query about one service or about all services.
	 *
	 * @param <T> the type of the queried items
	 * @param name the part of the cache key that is equal for all queries with the same
	 * entries before filtering
	 * @param list whether the response is an array of entries rather than a single entry
	 * @param items supplies the unfiltered items
	 * @param toJson converts an item to JSON
	 * @param filter selects the items that the client has requested
	 */
	record Query<T>(String name, boolean list, Supplier<? extends Collection<T>> items,
			Function<? super T, ? extends JsonNode> toJson, Predicate<? super T> filter) {

		/**
		 * Returns this query with a cache key that only callers with the same access
		 * share.
		 */
		Query<T> cachedFor(MetadataAccess access) {
			return new Query<>(this.name + " " + access, this.list, this.items, this.toJson, this.filter);
		}

		/**
		 * Returns whether the entry's item passes the filter. The cast is safe because
		 * queries with the same name have the same item type.
		 */
		@SuppressWarnings("unchecked")
		private boolean matches(Entry entry) {
			return this.filter.test((T) entry.item());
		}

	}

	private record CachedResult(long changed, long index, List<Entry> entries) {
	}

	@SuppressWarnings("ArrayRecordComponent") // shared by all responses
	private record Entry(Object item, byte[] json) {
	}

	/**
	 * A response body made of byte arrays that are shared with other responses.
	 */
	@RequiredArgsConstructor
	private static final class CompositeBody extends AbstractResource {

		private static final byte[] BEGIN = { '[' };

		private static final byte[] COMMA = { ',' };

		private static final byte[] END = { ']' };

		private static final byte[] EMPTY_ARRAY = { '[', ']' };

		private final List<byte[]> parts;

		@Override
		public String getDescription() {
			return "an answer to a client of Consul";
		}

		@Override
		public long contentLength() {
			return this.parts.stream().mapToLong((part) -> part.length).sum();
		}

		@Override
		public InputStream getInputStream() {
			return new SequenceInputStream(
					Collections.enumeration(this.parts.stream().map(ByteArrayInputStream::new).toList()));
		}

	}

}
