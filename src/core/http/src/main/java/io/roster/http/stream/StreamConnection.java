package io.roster.http.stream;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;

import jakarta.servlet.http.WebConnection;
import org.apache.coyote.http11.upgrade.InternalHttpUpgradeHandler;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.SSLSupport;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A {@link StreamOutput} that writes directly to the socket once the response headers
 * have been sent. Instantiated by Tomcat.
 * <p>
 * Tomcat treats the handover as a protocol upgrade and completes the request. The
 * request's objects and buffers can therefore be reused while the stream is open.
 */
public final class StreamConnection implements InternalHttpUpgradeHandler, StreamOutput {

	private static final Logger log = LoggerFactory.getLogger(StreamConnection.class);

	private static final byte[] END = StreamEvent.END.getBytes(StandardCharsets.US_ASCII);

	private @Nullable SocketWrapperBase<?> socket;

	private @Nullable Setup setup;

	/**
	 * Supplies the collaborators of this connection. Called on the request thread, before
	 * Tomcat hands over the socket.
	 * @param setup the collaborators and callbacks
	 */
	void prepare(Setup setup) {
		this.setup = setup;
	}

	private Setup setup() {
		return Objects.requireNonNull(this.setup);
	}

	private SocketWrapperBase<?> socket() {
		return Objects.requireNonNull(this.socket);
	}

	@Override
	public void setSocketWrapper(SocketWrapperBase<?> wrapper) {
		this.socket = wrapper;
	}

	/**
	 * Notifies the stream that events can now be written to this connection.
	 */
	@Override
	public void init(WebConnection connection) {
		setup().begin().accept(this);
	}

	/**
	 * Writes and flushes an event with its data as one line of JSON, blocking while the
	 * client is not reading. An I/O error closes the socket and is thrown as an
	 * {@link IOException}.
	 */
	@Override
	public void write(StreamEvent event) throws IOException {
		SocketOutput out = new SocketOutput();
		try {
			out.write(event.prefix().getBytes(StandardCharsets.UTF_8));
			setup().json().writer().without(SerializationFeature.INDENT_OUTPUT).writeValue(out, event.data().get());
			out.write(END);
			out.send();
		}
		catch (IOException | JacksonIOException ex) {
			socket().close();
			throw new IOException("Failed to write an event to the client", ex);
		}
	}

	/**
	 * Closes the socket, and runs the callback for the end of the stream.
	 */
	@Override
	public void end() {
		socket().close();
		setup().ended().run();
	}

	/**
	 * Ends the stream like {@link #end()}. The cause is neither logged nor sent.
	 */
	@Override
	public void fail(Throwable cause) {
		end();
	}

	/**
	 * Discards any input, and reports the socket as closed at the end of the input, on an
	 * error, or for any event other than a read. The client sends no further data, so a
	 * readable socket normally means that it has disconnected.
	 */
	@Override
	public SocketState upgradeDispatch(SocketEvent event) {
		if (event != SocketEvent.OPEN_READ) {
			return SocketState.CLOSED;
		}
		byte[] ignored = new byte[256];
		try {
			int count = socket().read(false, ignored, 0, ignored.length);
			while (count > 0) {
				count = socket().read(false, ignored, 0, ignored.length);
			}
			return (count < 0) ? SocketState.CLOSED : SocketState.UPGRADED;
		}
		catch (IOException ex) {
			log.debug("The reader of a stream is gone", ex);
			return SocketState.CLOSED;
		}
	}

	/**
	 * Reports the end of the stream. Called when Tomcat has closed the connection or is
	 * about to.
	 */
	@Override
	public void destroy() {
		setup().ended().run();
	}

	/**
	 * Does nothing, because heartbeats detect a disconnected client.
	 */
	@Override
	public void timeoutAsync(long now) {
	}

	/**
	 * Does nothing, because the certificates are no longer needed at this point.
	 */
	@Override
	public void setSslSupport(SSLSupport sslSupport) {
	}

	/**
	 * Does nothing, because {@link EventStreams} has already ended all streams by now.
	 */
	@Override
	public void pause() {
	}

	/**
	 * The collaborators and callbacks of a connection.
	 *
	 * @param json the mapper that serializes event data
	 * @param writers the executor that lets other streams write while this stream waits
	 * for its client
	 * @param begin the callback that receives this connection once events can be written
	 * @param ended the callback for a disconnected client, which may be invoked more than
	 * once
	 */
	record Setup(JsonMapper json, StreamWriters writers, Consumer<StreamOutput> begin, Runnable ended) {
	}

	/**
	 * Output stream that writes into the connection's buffer and flushes it when it is
	 * full.
	 */
	private final class SocketOutput extends OutputStream {

		private final int capacity = socket().getSocketBufferHandler().getWriteBuffer().capacity();

		private int buffered;

		@Override
		public void write(int value) throws IOException {
			write(new byte[] { (byte) value }, 0, 1);
		}

		/**
		 * Copies the bytes into the connection's buffer, sending it each time it is full,
		 * which blocks while the client is not reading.
		 * @throws IOException if the connection is closed or the write fails
		 */
		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			if (this.capacity == 0) {
				// Tomcat releases the buffers when it closes a connection.
				throw new IOException("The connection is closed");
			}
			int written = 0;
			while (written < length) {
				int part = Math.min(length - written, this.capacity - this.buffered);
				socket().write(true, bytes, offset + written, part);
				written += part;
				this.buffered += part;
				if (this.buffered == this.capacity) {
					send();
				}
			}
		}

		/**
		 * Flushes the buffer to the socket. If the client is not ready for all data,
		 * blocks and lets another stream write in the meantime.
		 */
		void send() throws IOException {
			this.buffered = 0;
			boolean dataLeft = socket().flush(false);
			if (dataLeft) {
				setup().writers().runBlocking(() -> socket().flush(true));
			}
		}

	}

}
