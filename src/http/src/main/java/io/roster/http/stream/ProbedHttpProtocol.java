package io.roster.http.stream;

import java.io.IOException;
import java.util.Collection;
import java.util.function.Predicate;

import org.apache.coyote.Processor;
import org.apache.coyote.Request;
import org.apache.coyote.Response;
import org.apache.coyote.UpgradeToken;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.http.MediaType;

/**
 * Tomcat's HTTP/1.1, with or without TLS, whose connections can be asked whether their
 * client is still there. Made by Tomcat, by its name.
 */
public final class ProbedHttpProtocol extends Http11NioProtocol {

	private static final Logger log = LoggerFactory.getLogger(ProbedHttpProtocol.class);

	/** Bytes; as many as Tomcat reads of a WebSocket at once. */
	private static final int WEB_SOCKET_BUFFER = 8 * 1024;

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
	 * @return a live view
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

}
