package io.roster.http.stream;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.apache.coyote.Processor;
import org.apache.coyote.Request;
import org.apache.coyote.Response;
import org.apache.coyote.UpgradeToken;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.http.MediaType;

/**
 * Tomcat's HTTP/1.1, with or without TLS, whose connections can be asked whether their
 * client is still there. Made by Tomcat, by its name.
 * <p>
 * Tomcat has one limit for all connections, and closes none to make room. But a
 * connection with a request takes ten times the memory of an idle one. So requests have a
 * limit of their own here. Near each limit, the connections that have waited longest for
 * their clients are closed.
 */
public final class ProbedHttpProtocol extends Http11NioProtocol {

	private static final Logger log = LoggerFactory.getLogger(ProbedHttpProtocol.class);

	/** Bytes; as many as Tomcat reads of a WebSocket at once. */
	private static final int WEB_SOCKET_BUFFER = 8 * 1024;

	/** How often room is made. */
	private static final Duration ROOM_INTERVAL = Duration.ofMillis(100);

	/** The connections with a request, a stream or a WebSocket. */
	private final Set<SocketWrapperBase<NioChannel>> busy = ConcurrentHashMap.newKeySet();

	/** The connections whose requests wait for room. They cost as little as idle ones. */
	private final Queue<SocketWrapperBase<NioChannel>> unread = new ConcurrentLinkedQueue<>();

	private volatile int maxRequests = Integer.MAX_VALUE;

	private volatile int maxIdle = Integer.MAX_VALUE;

	private @Nullable ScheduledFuture<?> makingRoom;

	public ProbedHttpProtocol() {
		setHandler(new RequestLimit());
		getEndpoint().setHandler(getHandler());
	}

	/**
	 * How many connections may have a request, a stream or a WebSocket.
	 * @return the limit
	 */
	public int getMaxRequests() {
		return this.maxRequests;
	}

	/** A request beyond this number waits before it is read. */
	void setMaxRequests(int maxRequests) {
		this.maxRequests = maxRequests;
	}

	/** Limits the idle connections also where the limit of connections is far. */
	void setMaxIdle(int maxIdle) {
		this.maxIdle = maxIdle;
	}

	@Override
	public void start() throws Exception {
		super.start();
		this.makingRoom = getUtilityExecutor().scheduleWithFixedDelay(this::makeRoom, 0, ROOM_INTERVAL.toMillis(),
				TimeUnit.MILLISECONDS);
	}

	@Override
	public void stop() throws Exception {
		if (this.makingRoom != null) {
			this.makingRoom.cancel(false);
		}
		super.stop();
	}

	private void makeRoom() {
		try {
			int connections = (getMaxConnections() > 0) ? getMaxConnections() : Integer.MAX_VALUE;
			Stream.generate(this.unread::poll)
				.limit(Math.max(0, this.maxRequests - this.busy.size()))
				.takeWhile(Objects::nonNull)
				.forEach((connection) -> connection.processSocket(SocketEvent.OPEN_READ, true));
			// Half requests get half of what is free. Half a body also keeps a thread.
			List<NioSocketWrapper> halves = awaitingClient(this.busy.stream());
			int free = Math.min(this.maxRequests, connections) - this.busy.size() + halves.size();
			closeOldest(halves, ((getMaxThreads() > 0) ? Math.min(free, getMaxThreads()) : free) / 2);
			int idle = Math.min(this.maxIdle, connections - Math.max(1, connections / 10) - this.busy.size());
			if (getConnectionCount() - this.busy.size() > idle) {
				closeOldest(awaitingClient(connections().stream().filter((each) -> !this.busy.contains(each))), idle);
			}
		}
		catch (RuntimeException | Error ex) {
			log.error("No room could be made for new connections", ex);
		}
	}

	/** Streams, WebSockets and calls that wait for their answers are not among them. */
	private static List<NioSocketWrapper> awaitingClient(Stream<SocketWrapperBase<NioChannel>> connections) {
		return connections.map(NioSocketWrapper.class::cast)
			.filter((each) -> each.interestOpsHas(SelectionKey.OP_READ))
			.filter((each) -> !(each.getCurrentProcessor() instanceof Processor processor
					&& (processor.isAsync() || processor.isUpgrade())))
			.toList();
	}

	private static void closeOldest(List<NioSocketWrapper> connections, int kept) {
		if (connections.size() > kept) {
			connections.stream()
				// The times must not change during the sort.
				.map((each) -> Map.entry(each, Math.max(each.getLastRead(), each.getLastWrite())))
				.sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
				.skip(Math.max(0, kept))
				.forEach((old) -> endInput(old.getKey()));
		}
	}

	/**
	 * Tomcat then closes the connection as if the client had left. A request that has
	 * just been read is still answered.
	 */
	private static void endInput(NioSocketWrapper connection) {
		SocketChannel channel = connection.getSocket().getIOChannel();
		try {
			// The buffers of a closed connection may have another channel already.
			if (channel != null && !connection.isClosed()) {
				channel.shutdownInput();
			}
		}
		catch (IOException ex) {
			log.debug("A connection has ended before it had to make room", ex);
		}
	}

	/**
	 * For each response, in bytes and in characters: as much as its connection has.
	 */
	@Override
	public int getDesiredBufferSize() {
		return getEndpoint().getSocketProperties().getAppWriteBufSize();
	}

	/**
	 * A compressed stream would end with its headers: see {@link StreamConnection}.
	 */
	@Override
	public boolean useCompression(Request request, Response response) {
		String type = response.getContentType();
		return (type == null || !type.startsWith(MediaType.TEXT_EVENT_STREAM_VALUE))
				&& super.useCompression(request, response);
	}

	/**
	 * Many calls share a WebSocket, and a message that is larger than the buffer takes a
	 * write to the connection for each part.
	 */
	@Override
	protected Processor createUpgradeProcessor(SocketWrapperBase<?> connection, UpgradeToken token) {
		if (token.httpUpgradeHandler() instanceof StreamConnection) {
			Processor stream = super.createUpgradeProcessor(connection, token);
			// As for any other response that its reader does not read.
			connection.setWriteTimeout(getConnectionTimeout());
			return stream;
		}
		connection.getSocketBufferHandler().expand(WEB_SOCKET_BUFFER);
		return super.createUpgradeProcessor(connection, token);
	}

	/**
	 * The connections that are open now.
	 * @return a copy
	 */
	Collection<SocketWrapperBase<NioChannel>> connections() {
		return getEndpoint().getConnections();
	}

	/**
	 * Looks whether a client has closed a connection whose request waits. Never blocks: a
	 * read that finds nothing returns at once, and what it finds, a request that the
	 * client has sent ahead, stays in the connection's own buffer, where Tomcat finds it
	 * after the answer. (Behind such a request a close cannot be seen.) A connection that
	 * somebody works on is left alone: the work is done under its lock.
	 * @param connection a connection
	 * @param waits tells by a connection's id whether a call waits there
	 * @return the id of a connection that was closed, else an empty text
	 */
	static String findClosed(SocketWrapperBase<?> connection, Predicate<String> waits) {
		if (!connection.getLock().tryLock()) {
			return "";
		}
		try {
			if (!(connection.getCurrentProcessor() instanceof Processor processor) || !processor.isAsync()) {
				return "";
			}
			String id = processor.getRequest().getServletConnection().getConnectionId();
			return (waits.test(id) && isClosed(connection)) ? id : "";
		}
		finally {
			connection.getLock().unlock();
		}
	}

	private static boolean isClosed(SocketWrapperBase<?> connection) {
		try {
			connection.isReadyForRead();
			return connection.isClosed();
		}
		catch (IOException ex) {
			log.debug("A client has left while its call waited", ex);
			return true;
		}
	}

	/** Counts a connection for as long as it has a processor, with its buffers. */
	private final class RequestLimit extends ConnectionHandler<NioChannel> {

		RequestLimit() {
			super(ProbedHttpProtocol.this);
		}

		@Override
		public SocketState process(SocketWrapperBase<NioChannel> connection, SocketEvent event) {
			Set<SocketWrapperBase<NioChannel>> busy = ProbedHttpProtocol.this.busy;
			try {
				if (busy.add(connection) && busy.size() > getMaxRequests() && event == SocketEvent.OPEN_READ) {
					ProbedHttpProtocol.this.unread.add(connection);
					return SocketState.LONG;
				}
				return super.process(connection, event);
			}
			finally {
				if (connection.getCurrentProcessor() == null || connection.isClosed()) {
					busy.remove(connection);
				}
			}
		}

		@Override
		public void release(SocketWrapperBase<NioChannel> connection) {
			ProbedHttpProtocol.this.busy.remove(connection);
			super.release(connection);
		}

	}

}
