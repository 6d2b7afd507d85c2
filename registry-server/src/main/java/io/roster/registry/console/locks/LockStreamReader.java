package io.roster.registry.console.locks;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import lombok.RequiredArgsConstructor;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/**
 * Which queues have changed, as the lock service's stream tells it. What a place is, it
 * does not keep: the queues are read again.
 */
@RequiredArgsConstructor
final class LockStreamReader {

	/** More than the name of a lock takes, with which a place begins. */
	private static final int MOST_BYTES = 64 * 1024;

	/** Begins to read the stream; the future ends with it, and ends it. */
	private final Function<Consumer<byte[]>, CompletableFuture<?>> open;

	private final Set<String> changed = new HashSet<>();

	private volatile CompletableFuture<?> stream = CompletableFuture.completedFuture(null);

	private boolean closed;

	/**
	 * Sees to it that the stream is read.
	 * @return whether it is a new one, so that anything may have changed
	 */
	synchronized boolean follow() {
		if (this.closed || !this.stream.isDone()) {
			return false;
		}
		ByteArrayOutputStream line = new ByteArrayOutputStream();
		this.stream = this.open.apply((part) -> split(part, line));
		return true;
	}

	/** The names of the queues that have changed since this was called last. */
	synchronized Set<String> take() {
		Set<String> taken = Set.copyOf(this.changed);
		this.changed.clear();
		return taken;
	}

	/**
	 * Blocks until something has changed, or for a time.
	 * @param most how long, in milliseconds
	 * @param least how long in any case, unless it is closed
	 */
	synchronized void await(long most, long least) throws InterruptedException {
		long start = System.nanoTime();
		for (long left = most; left > 0 && !this.closed; left = left(start, this.changed.isEmpty() ? most : least)) {
			wait(left);
		}
	}

	private static long left(long start, long bound) {
		return bound - (System.nanoTime() - start) / 1_000_000;
	}

	synchronized boolean closed() {
		return this.closed;
	}

	void close() {
		synchronized (this) {
			this.closed = true;
			notifyAll();
		}
		this.stream.cancel(true);
	}

	/**
	 * Keeps only the beginning of a line: the snapshot of all locks is one line of many
	 * megabytes.
	 */
	private void split(byte[] part, ByteArrayOutputStream line) {
		for (byte next : part) {
			if (next == '\n') {
				read(line.toString(StandardCharsets.UTF_8));
				line.reset();
			}
			else if (line.size() < MOST_BYTES) {
				line.write(next);
			}
		}
	}

	/** Reads only the name of the lock, because the rest of the line may be cut off. */
	private void read(String line) {
		String data = line.startsWith("data:") ? line.substring("data:".length()).strip() : "";
		if (!data.startsWith("{\"lock\"")) {
			return;
		}
		try (JsonParser parser = JsonMapper.shared().createParser(data)) {
			parser.nextToken();
			parser.nextValue();
			add(parser.getString());
		}
		catch (JacksonException ex) {
			// What sends this is no lock service, and reading the queues says so.
			this.stream.cancel(true);
		}
	}

	private synchronized void add(String lock) {
		this.changed.add(lock);
		notifyAll();
	}

}
