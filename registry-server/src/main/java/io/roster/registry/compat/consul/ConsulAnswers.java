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
 * Writes each entry once, however many clients ask: after a change, all clients that have
 * waited for the change ask at the same moment. An answer consists of the entries that
 * its client wants, and copies none of them. Thread-safe.
 */
@Component
@RequiredArgsConstructor
class ConsulAnswers {

	/**
	 * How old an answer may be in what does not change the index, such as the output of a
	 * check.
	 */
	private static final long KEPT_MILLIS = 1_000;

	private final JsonMapper json;

	private final Map<Object, Written> written = new ConcurrentHashMap<>();

	/** More trees at once would take more memory, and no less time. */
	private final Semaphore writers = new Semaphore(Runtime.getRuntime().availableProcessors());

	/**
	 * Answers a question.
	 * @param service what the question is about
	 * @param question the question
	 * @param changed the last change of what the answer is about
	 * @param index the index that stands beside the answer: the answer is at least as new
	 * @return the answer as JSON
	 */
	<T> Resource get(String service, Question<T> question, long changed, long index) {
		Written all = this.written.compute(List.of(service, question.name()),
				(key, known) -> (known != null && known.changed() >= changed && known.index() >= index) ? known
						: write(key, known, changed, index, question));
		List<byte[]> wanted = all.entries().stream().filter(question::wants).map(Entry::json).toList();
		return question.list() ? new Answer(inBrackets(wanted)) : new Answer(wanted);
	}

	private static List<byte[]> inBrackets(List<byte[]> entries) {
		List<byte[]> list = new ArrayList<>();
		for (byte[] entry : entries) {
			list.add(list.isEmpty() ? Answer.BEGIN : Answer.COMMA);
			list.add(entry);
		}
		list.add(list.isEmpty() ? Answer.NOTHING : Answer.END);
		return list;
	}

	private <T> Written write(Object key, @Nullable Written before, long changed, long index, Question<T> question) {
		this.writers.acquireUninterruptibly();
		try {
			// Slow readers may still hold the last entries, and most have not changed.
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
	 * What a client asks about a service, or about all.
	 *
	 * @param <T> what there is an entry for
	 * @param name equal for all questions with the same entries, wanted or not
	 * @param list whether the answer is a list of its entries, and not its only entry
	 * @param all what there are entries for
	 * @param show makes an entry
	 * @param wanted what the client wants an entry for
	 */
	record Question<T>(String name, boolean list, Supplier<? extends Collection<T>> all,
			Function<? super T, ? extends JsonNode> show, Predicate<? super T> wanted) {

		/** Entries with the same name are made of the same type. */
		@SuppressWarnings("unchecked")
		boolean wants(Entry entry) {
			return this.wanted.test((T) entry.of());
		}

	}

	private record Written(long changed, long index, List<Entry> entries) {
	}

	@SuppressWarnings("ArrayRecordComponent") // shared by all who read it
	private record Entry(Object of, byte[] json) {
	}

	/** Parts that other answers have, too. */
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
