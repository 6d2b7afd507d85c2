package io.roster.lockservice.direct;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import lombok.extern.slf4j.Slf4j;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;

/**
 * A connection on which a request was allowed. Tomcat's poller reports one event for each
 * time that it is asked. Who gets the event owns the connection until it asks again, so
 * Tomcat and this class take turns. Confined to the thread of the direct calls, unless a
 * method says otherwise.
 */
@Slf4j
final class DirectConnection {

	/** Bytes. Tomcat serves larger requests. */
	private static final int LARGEST_REQUEST = 4096;

	/** Three methods, with and without a body. */
	private static final int MAX_ALLOWED = 6;

	private static final byte[] NOTHING = {};

	private final NioSocketWrapper socket;

	private final DirectProtocol protocol;

	private final Executor thread;

	private volatile List<AllowedRequest> allowed = List.of();

	/** What was read, and is not part of a call yet. */
	private byte[] unread = NOTHING;

	/** Whether the client will send nothing more. */
	private boolean ended;

	/** From the request until the last byte of its answer. */
	private @Nullable Call call;

	DirectConnection(NioSocketWrapper socket, DirectProtocol protocol, Executor thread) {
		this.socket = socket;
		this.protocol = protocol;
		this.thread = thread;
	}

	/**
	 * For the thread on which Tomcat serves the request. A repeated request replaces its
	 * older entry, so that it does not evict other requests.
	 */
	void allow(AllowedRequest request) {
		Stream<AllowedRequest> kept = this.allowed.stream().filter((old) -> !old.isOver() && !request.covers(old));
		this.allowed = Stream.concat(Stream.of(request), kept).limit(MAX_ALLOWED).toList();
	}

	/** Takes an event of the poller. */
	void on(SocketEvent event) {
		// Tomcat asks the poller before it has noted that it has half a request.
		if (!this.socket.getLock().tryLock()) {
			if (this.call == null && this.unread.length == 0) {
				this.protocol.serve(this.socket, event);
				return;
			}
			this.socket.getLock().lock();
		}
		try {
			if (this.call != null && event != SocketEvent.ERROR) {
				this.call.flush();
			}
			else if (event == SocketEvent.ERROR && this.call == null && this.unread.length > 0) {
				// The rest of a body has not come in time. Tomcat refuses the request.
				giveBack();
			}
			else if (event == SocketEvent.OPEN_READ && this.socket.getCurrentProcessor() == null) {
				read();
				serveUnread();
			}
			else {
				this.protocol.serve(this.socket, event);
			}
		}
		catch (IOException | RuntimeException | Error ex) {
			close(ex);
		}
		finally {
			this.socket.getLock().unlock();
		}
	}

	/** With TLS, bytes may wait in a buffer that the poller does not see. */
	private void read() throws IOException {
		boolean more = true;
		while (more && this.unread.length <= LARGEST_REQUEST && hasBytes()) {
			this.socket.getSocketBufferHandler().configureReadBufferForRead();
			ByteBuffer buffer = this.socket.getSocketBufferHandler().getReadBuffer();
			more = this.protocol.isSSLEnabled() || buffer.remaining() == buffer.capacity();
			int before = this.unread.length;
			this.unread = Arrays.copyOf(this.unread, before + buffer.remaining());
			buffer.get(this.unread, before, buffer.remaining());
		}
		this.socket.updateLastRead();
	}

	/** A client may close its side right after its request, and still read the answer. */
	private boolean hasBytes() throws IOException {
		try {
			return this.socket.isReadyForRead();
		}
		catch (IOException ex) {
			if (this.unread.length == 0) {
				throw ex;
			}
			this.ended = true;
			return false;
		}
	}

	private void serveUnread() {
		if (this.unread.length == 0) {
			awaitBytes(this.protocol.getKeepAliveTimeout());
			return;
		}
		RequestHead head = (this.unread.length <= LARGEST_REQUEST) ? RequestHead.parse(this.unread) : null;
		AllowedRequest like = (head != null) ? allowedLike(head) : null;
		if (head == null || like == null) {
			giveBack();
			return;
		}
		int end = head.length() + head.bodyLength();
		if (end > this.unread.length) {
			if (this.ended) {
				giveBack();
			}
			else {
				awaitBytes(this.protocol.getConnectionTimeout());
			}
			return;
		}
		byte[] read = this.unread;
		this.unread = Arrays.copyOfRange(read, end, read.length);
		this.call = new Call(like);
		if (!like.route().begin(head.path(), Arrays.copyOfRange(read, head.length(), end), this.call)) {
			this.call = null;
			this.unread = read;
			giveBack();
		}
	}

	private @Nullable AllowedRequest allowedLike(RequestHead head) {
		for (AllowedRequest request : this.allowed) {
			if (request.isLike(head)) {
				return request;
			}
		}
		return null;
	}

	private void giveBack() {
		this.socket.getSocketBufferHandler().expand(this.unread.length);
		this.socket.unRead(ByteBuffer.wrap(this.unread));
		this.unread = NOTHING;
		this.protocol.serve(this.socket, SocketEvent.OPEN_READ);
	}

	private void awaitBytes(int timeoutMillis) {
		this.socket.updateLastRead();
		this.socket.setReadTimeout(timeoutMillis);
		this.socket.registerReadInterest();
	}

	private void close(Throwable why) {
		if (why instanceof IOException || this.socket.isClosed()) {
			log.debug("A client has left", why);
		}
		else {
			log.error("A connection is closed, because a request could not be served", why);
		}
		this.socket.close();
	}

	/** Whether a call waits for its answer, or the answer for its reader. */
	boolean isBusy() {
		return this.call != null && !this.socket.isClosed();
	}

	/** Whether nothing is lost if Tomcat gets all further events. */
	boolean isOver() {
		return this.socket.isClosed() || (this.call == null && this.unread.length == 0
				&& this.allowed.stream().allMatch(AllowedRequest::isOver));
	}

	/** Lets no further request pass. */
	void allowNothing() {
		this.allowed = List.of();
	}

	/** Ends a call whose time is over, or whose client has left. */
	void look() {
		if (this.call != null) {
			this.call.look();
		}
	}

	private final class Call implements Exchange {

		private final AllowedRequest request;

		private volatile @Nullable Runnable clientLeft;

		private @Nullable Runnable timedOut;

		private long deadline;

		private boolean isAnswered;

		private boolean isLast;

		Call(AllowedRequest request) {
			this.request = request;
		}

		@Override
		public void execute(Runnable task) {
			DirectConnection.this.thread.execute(() -> {
				try {
					task.run();
				}
				catch (RuntimeException | Error ex) {
					close(ex);
				}
			});
		}

		@Override
		public Runnable onClientLeft(Runnable action) {
			this.clientLeft = action;
			return () -> this.clientLeft = null;
		}

		@Override
		public void onTimeout(Duration longest, Runnable action) {
			this.deadline = System.nanoTime() + longest.toNanos();
			this.timedOut = action;
		}

		void look() {
			Runnable left = this.clientLeft;
			if (left != null && hasClientLeft()) {
				left.run();
			}
			if (this.timedOut != null && System.nanoTime() - this.deadline > 0) {
				this.timedOut.run();
			}
		}

		/** What this finds stays in the buffer of the connection. */
		private boolean hasClientLeft() {
			try {
				DirectConnection.this.socket.isReadyForRead();
				return DirectConnection.this.socket.isClosed();
			}
			catch (IOException ex) {
				return true;
			}
		}

		@Override
		public void answer(int status, HttpHeaders headers, byte[] body) {
			this.timedOut = null;
			this.clientLeft = null;
			this.isAnswered = true;
			this.isLast = AllowedRequest.isLast(status);
			byte[] bytes = this.request.answer(status, headers, body);
			try {
				DirectConnection.this.socket.write(false, bytes, 0, bytes.length);
				flush();
			}
			catch (IOException ex) {
				close(ex);
			}
		}

		void flush() throws IOException {
			NioSocketWrapper socket = DirectConnection.this.socket;
			if (!this.isAnswered) {
				return;
			}
			if (socket.flush(false)) {
				socket.registerWriteInterest();
				return;
			}
			DirectConnection.this.call = null;
			if (this.isLast) {
				socket.close();
			}
			else {
				// Behind the other answers. By then the next request is often there,
				// and the poller need not be woken.
				execute(() -> on(SocketEvent.OPEN_READ));
			}
		}

	}

}
