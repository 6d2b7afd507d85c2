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
 * The connection of a stream after the headers of its response. For Tomcat, the request
 * ends there, as if the connection went on with another protocol. So the objects and
 * buffers of the request serve other requests while the stream is open. Made by Tomcat.
 */
public final class StreamConnection implements InternalHttpUpgradeHandler, StreamOutput {

	private static final Logger log = LoggerFactory.getLogger(StreamConnection.class);

	private static final byte[] END = StreamEvent.END.getBytes(StandardCharsets.US_ASCII);

	private @Nullable SocketWrapperBase<?> socket;

	private @Nullable Setup setup;

	/**
	 * Called by the thread of the request, before Tomcat hands over the connection.
	 * @param setup what the stream needs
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

	@Override
	public void init(WebConnection connection) {
		setup().begin().accept(this);
	}

	@Override
	public void write(StreamEvent event) throws IOException {
		SocketOutput out = new SocketOutput();
		try {
			out.write(event.beginning().getBytes(StandardCharsets.UTF_8));
			setup().json().writer().without(SerializationFeature.INDENT_OUTPUT).writeValue(out, event.data().get());
			out.write(END);
			out.send();
		}
		catch (IOException | JacksonIOException ex) {
			socket().close();
			throw new IOException("The reader does not read", ex);
		}
	}

	@Override
	public void end() {
		socket().close();
		setup().ended().run();
	}

	@Override
	public void fail(Throwable cause) {
		end();
	}

	/** The reader sends nothing more, so what there is to read is the end. */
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

	/** Tomcat has closed the connection, or is about to. */
	@Override
	public void destroy() {
		setup().ended().run();
	}

	@Override
	public void timeoutAsync(long now) {
		// Heartbeats find out whether the reader is there.
	}

	@Override
	public void setSslSupport(SSLSupport sslSupport) {
		// Nobody asks for certificates any more.
	}

	@Override
	public void pause() {
		// EventStreams ends all streams before.
	}

	/**
	 * What a stream needs.
	 *
	 * @param json writes the data of events
	 * @param writers lets other streams write while this one waits for its reader
	 * @param begin takes this connection when events may be written
	 * @param ended called when the reader is gone; perhaps several times
	 */
	record Setup(JsonMapper json, StreamWriters writers, Consumer<StreamOutput> begin, Runnable ended) {
	}

	/** Writes into the buffer of the connection, and sends it when it is full. */
	private final class SocketOutput extends OutputStream {

		private final int capacity = socket().getSocketBufferHandler().getWriteBuffer().capacity();

		private int buffered;

		@Override
		public void write(int one) throws IOException {
			write(new byte[] { (byte) one }, 0, 1);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			if (this.capacity == 0) {
				// Tomcat takes the buffers away when it closes a connection.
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

		void send() throws IOException {
			this.buffered = 0;
			if (socket().flush(false)) {
				setup().writers().await(() -> socket().flush(true));
			}
		}

	}

}
