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
	private static final long KEPT_MILLIS = 1_000;

	private final JsonMapper json;

	private final Map<Object, Written> written = new ConcurrentHashMap<>();

	/**
	 * Limits concurrent serialization to the number of processors. Building more JSON
	 * trees at once would use more memory without saving time.
	 */
	private final Semaphore writers = new Semaphore(Runtime.getRuntime().availableProcessors());

	/**
	 * Returns the response body for a query, using the cached entries if they are recent
	 * enough.
	 * @param service the queried service
	 * @param question the query
	 * @param changed the index of the service's last change
	 * @param index the index that is sent with the response. The body is at least as
	 * recent
	 * @return the body as JSON
	 */
	<T> Resource get(String service, Question<T> question, long changed, long index) {
		Written all = this.written.compute(List.of(service, question.name()), (key, cached) -> {
			if (cached != null && cached.changed() >= changed && cached.index() >= index) {
				return cached;
			}
			return write(key, cached, changed, index, question);
		});
		List<byte[]> wanted = all.entries().stream().filter(question::wants).map(Entry::json).toList();
		List<byte[]> parts = question.list() ? inBrackets(wanted) : wanted;
		return new Answer(parts);
	}

	/**
	 * Adds the brackets and commas that turn the entries into a JSON array.
	 */
	private static List<byte[]> inBrackets(List<byte[]> entries) {
		if (entries.isEmpty()) {
			return List.of(Answer.NOTHING);
		}
		List<byte[]> list = new ArrayList<>();
		for (byte[] entry : entries) {
			byte[] prefix = list.isEmpty() ? Answer.BEGIN : Answer.COMMA;
			list.add(prefix);
			list.add(entry);
		}
		list.add(Answer.END);
		return list;
	}

	/**
	 * Serializes all items of a query, and schedules the eviction of the result from the
	 * cache. Blocks until a permit is available.
	 */
	private <T> Written write(Object key, @Nullable Written before, long changed, long index, Question<T> question) {
		this.writers.acquireUninterruptibly();
		try {
			// Reuse the byte arrays of unchanged entries, which are the majority. Slow
			// clients may still hold them in memory.
			Map<ByteBuffer, byte[]> last = new HashMap<>();
			if (before != null) {
				before.entries().forEach((entry) -> last.put(ByteBuffer.wrap(entry.json()), entry.json()));
			}
			List<Entry> entries = new ArrayList<>();
			for (T each : question.all().get()) {
				byte[] bytes = this.json.writeValueAsBytes(question.show().apply(each));
				entries.add(new Entry(each, last.getOrDefault(ByteBuffer.wrap(bytes), bytes)));
			}
			Written now = new Written(changed, index, entries);
			CompletableFuture.delayedExecutor(KEPT_MILLIS, TimeUnit.MILLISECONDS)
				.execute(() -> this.written.remove(key, now));
			return now;
		}
		finally {
			this.writers.release();
		}
	}

	/**
	 * A client's query about one service or about all services.
	 *
	 * @param <T> the type of the queried items
	 * @param name the part of the cache key that is equal for all queries with the same
	 * entries before filtering
	 * @param list whether the response is an array of entries rather than a single entry
	 * @param all supplies the unfiltered items
	 * @param show converts an item to JSON
	 * @param wanted selects the items that the client has requested
	 */
	record Question<T>(String name, boolean list, Supplier<? extends Collection<T>> all,
			Function<? super T, ? extends JsonNode> show, Predicate<? super T> wanted) {

		/**
		 * Returns whether the entry's item passes the filter. The cast is safe because
		 * queries with the same name have the same item type.
		 */
		@SuppressWarnings("unchecked")
		boolean wants(Entry entry) {
			return this.wanted.test((T) entry.of());
		}

	}

	private record Written(long changed, long index, List<Entry> entries) {
	}

	@SuppressWarnings("ArrayRecordComponent") // shared by all responses
	private record Entry(Object of, byte[] json) {
	}

	/**
	 * A response body made of byte arrays that are shared with other responses.
	 */
	@RequiredArgsConstructor
	private static final class Answer extends AbstractResource {

		private static final byte[] BEGIN = { '[' };

		private static final byte[] COMMA = { ',' };

		private static final byte[] END = { ']' };

		private static final byte[] NOTHING = { '[', ']' };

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
