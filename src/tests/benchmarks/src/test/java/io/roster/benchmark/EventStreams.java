package io.roster.benchmark;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/**
 * Many open streams of server-sent events, read by one thread that looks for a word in
 * each.
 */
final class EventStreams implements AutoCloseable {

	/** Characters from each end of a stream: enough for the headers, or for a problem. */
	private static final int KEPT = 512;

	/**
	 * Below the server's {@code accept-count}. Beyond it, Linux drops packets, and a
	 * request can come after the server's {@code connection-timeout}.
	 */
	private static final int OPENED_AT_ONCE = 1_000;

	private final Selector selector;

	private final ByteBuffer buffer = ByteBuffer.allocate(64 * 1024);

	private int count;

	EventStreams() throws IOException {
		this.selector = Selector.open();
	}

	/** Opens streams, and reads until each has had a word, as {@link #awaitAll} does. */
	void open(URI uri, int streams, String word, long boundNanos) throws IOException {
		for (int left = streams; left > 0; left -= OPENED_AT_ONCE) {
			int batch = Math.min(left, OPENED_AT_ONCE);
			connect(uri, batch);
			await(batch, word, boundNanos);
		}
	}

	private void connect(URI uri, int streams) throws IOException {
		byte[] request = ("GET " + uri.getPath() + " HTTP/1.1\r\nHost: " + uri.getAuthority()
				+ "\r\nAccept: text/event-stream\r\n\r\n")
			.getBytes(StandardCharsets.US_ASCII);
		for (int i = 0; i < streams; i++) {
			SocketChannel channel = SocketChannel.open(new InetSocketAddress(uri.getHost(), uri.getPort()));
			channel.write(ByteBuffer.wrap(request));
			channel.configureBlocking(false);
			channel.register(this.selector, SelectionKey.OP_READ, new Reader());
			this.count++;
		}
	}

	/**
	 * Reads until every stream has had a word, and forgets what comes before it.
	 * @param word up to {@value #KEPT} characters
	 * @param boundNanos how long to wait at most
	 * @return {@link System#nanoTime()} when the last one had it
	 */
	long awaitAll(String word, long boundNanos) throws IOException {
		return await(this.count, word, boundNanos);
	}

	private long await(int streams, String word, long boundNanos) throws IOException {
		long end = System.nanoTime() + boundNanos;
		int missing = streams;
		while (missing > 0) {
			if (System.nanoTime() > end) {
				throw new IllegalStateException(missing + " of " + this.count + " streams have not had " + word);
			}
			this.selector.select(100);
			Iterator<SelectionKey> ready = this.selector.selectedKeys().iterator();
			while (ready.hasNext()) {
				SelectionKey key = ready.next();
				ready.remove();
				if (((Reader) key.attachment()).read((SocketChannel) key.channel(), word)) {
					missing--;
				}
			}
		}
		return System.nanoTime();
	}

	@Override
	public void close() throws IOException {
		for (SelectionKey key : this.selector.keys()) {
			key.channel().close();
		}
		this.selector.close();
	}

	private final class Reader {

		private final long opened = System.nanoTime();

		private String head = "";

		private String tail = "";

		private String had = "";

		/** Whether the word came for the first time. */
		boolean read(SocketChannel channel, String word) throws IOException {
			ByteBuffer into = EventStreams.this.buffer.clear();
			if (channel.read(into) < 0) {
				throw new IOException(describeEnd());
			}
			String text = this.tail + new String(into.array(), 0, into.position(), StandardCharsets.ISO_8859_1);
			if (this.head.isEmpty()) {
				this.head = text.substring(0, Math.min(text.length(), KEPT));
			}
			this.tail = text.substring(Math.max(0, text.length() - KEPT));
			if (this.had.equals(word) || !text.contains(word)) {
				return false;
			}
			this.had = word;
			return true;
		}

		private String describeEnd() {
			String sent = this.head.isEmpty() ? "nothing, as after its connection-timeout."
					: "first:\n" + this.head + "\nand last:\n" + this.tail;
			return "One of %d streams has ended within %d ms. The server has sent %s".formatted(EventStreams.this.count,
					TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.opened), sent);
		}

	}

}
