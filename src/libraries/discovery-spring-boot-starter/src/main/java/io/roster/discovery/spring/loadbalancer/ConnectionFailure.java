package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.discovery.balance.Outcome;
import org.jspecify.annotations.Nullable;

/** Translates the exceptions of the HTTP libraries into an {@link Outcome}. */
public final class ConnectionFailure {

	private static final Set<Class<? extends Throwable>> BEFORE_SENDING = Set.of(ConnectException.class,
			HttpConnectTimeoutException.class, NoRouteToHostException.class, UnknownHostException.class,
			UnresolvedAddressException.class);

	/** The one timeout of Apache's client that ends before anything is sent. */
	private static final String APACHE_CONNECT_TIMEOUT = "org.apache.hc.client5.http.ConnectTimeoutException";

	private static final Set<String> CONNECT_TIMEOUTS = Set.of("connect timed out", "connect timeout");

	/**
	 * How the clients name a stream of HTTP/2 that the server has not processed: the
	 * JDK's, Apache's and Jetty's.
	 */
	private static final Set<String> UNPROCESSED_STREAMS = Set.of("Received RST_STREAM: Stream not processed",
			"request not processed by peer", "Stream reset (7)", "refused_stream_error");

	/** What Jetty throws for a stream after the last one of a connection. */
	private static final String JETTY_RETRYABLE = "org.eclipse.jetty.http2.RetryableStreamException";

	/** The JDK's client refuses by itself what the connection has no room for. */
	private static final String NO_ROOM = "too many concurrent streams";

	/**
	 * Of Reactor Netty, Jetty, and the gateway on WebFlux. A subclass of
	 * {@link TimeoutException} comes from a full pool of connections.
	 */
	private static final Set<String> READ_TIMEOUTS = Set.of("io.netty.handler.timeout.ReadTimeoutException",
			TimeoutException.class.getName(), "org.springframework.cloud.gateway.support.TimeoutException");

	/** Reactor Netty's patience, which comes in an IOException from its blocking side. */
	private static final String NETTY_WRITE_TIMEOUT = "io.netty.handler.timeout.WriteTimeoutException";

	/** What Reactor Netty throws for a pooled connection that the server has closed. */
	private static final String REACTOR_NETTY_ABORTED = "reactor.netty.channel.AbortedException";

	/** A full pool of connections, and an answer that is none. */
	private static final Set<Class<? extends Throwable>> NOT_THE_CONNECTION = Set.of(InterruptedIOException.class,
			TimeoutException.class, ProtocolException.class);

	private ConnectionFailure() {
	}

	public static Outcome of(@Nullable Throwable failure) {
		if (isCausedBy(failure, ConnectionFailure::isBeforeSending)) {
			return Outcome.REFUSED;
		}
		if (isCausedBy(failure, ConnectionFailure::isUnprocessedStream)) {
			return Outcome.NOT_PROCESSED;
		}
		if (isCausedBy(failure, ConnectionFailure::isReadTimeout)) {
			return Outcome.FAILED;
		}
		if (isCausedBy(failure, ConnectionFailure::isInterrupt)) {
			return Outcome.CANCELLED;
		}
		return (isCausedBy(failure, ConnectionFailure::isOfTheConnection)
				&& !isCausedBy(failure, ConnectionFailure::isOfTheCaller)) ? Outcome.DROPPED : Outcome.UNKNOWN;
	}

	private static boolean isReadTimeout(Throwable cause) {
		return cause instanceof SocketTimeoutException || cause instanceof HttpTimeoutException
				|| READ_TIMEOUTS.contains(cause.getClass().getName());
	}

	/** The text is that of a socket in a virtual thread. */
	private static boolean isInterrupt(Throwable cause) {
		return cause instanceof InterruptedException || cause instanceof ClosedByInterruptException
				|| "Closed by interrupt".equals(cause.getMessage());
	}

	/**
	 * Whether the answer is no HTTP. Netty's decoder says so by an
	 * {@link IllegalArgumentException}.
	 */
	static boolean isNoHttp(@Nullable Throwable failure) {
		return isCausedBy(failure,
				(cause) -> cause instanceof ProtocolException || cause instanceof IllegalArgumentException);
	}

	/**
	 * An {@code IOException} that a client has made of something else says nothing about
	 * the connection: of a full pool, for example. A wrong certificate does.
	 */
	private static boolean isOfTheCaller(Throwable cause) {
		return isInstance(cause, NOT_THE_CONNECTION) || NETTY_WRITE_TIMEOUT.equals(cause.getClass().getName())
				|| NO_ROOM.equals(cause.getMessage()) || (cause.getCause() == null && !isOfTheConnection(cause)
						&& !(cause instanceof GeneralSecurityException));
	}

	private static boolean isBeforeSending(Throwable cause) {
		return isInstance(cause, BEFORE_SENDING) || cause.getClass().getName().equals(APACHE_CONNECT_TIMEOUT)
				|| isConnectTimeoutOfASocket(cause);
	}

	private static boolean isUnprocessedStream(Throwable cause) {
		return cause.getClass().getName().equals(JETTY_RETRYABLE)
				|| (cause.getMessage() != null && UNPROCESSED_STREAMS.contains(cause.getMessage()));
	}

	/**
	 * Only its text tells it from a slow answer: that of
	 * {@code sun.nio.ch.NioSocketImpl}, and that of Jetty's {@code ClientConnector}.
	 */
	private static boolean isConnectTimeoutOfASocket(Throwable cause) {
		return cause instanceof SocketTimeoutException && cause.getMessage() != null
				&& CONNECT_TIMEOUTS.contains(cause.getMessage().toLowerCase(Locale.ROOT));
	}

	private static boolean isOfTheConnection(Throwable cause) {
		return cause instanceof IOException || cause.getClass().getName().equals(REACTOR_NETTY_ABORTED);
	}

	private static boolean isCausedBy(@Nullable Throwable failure, Predicate<Throwable> kind) {
		return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(kind);
	}

	private static boolean isInstance(Throwable cause, Set<Class<? extends Throwable>> types) {
		return types.stream().anyMatch((type) -> type.isInstance(cause));
	}

}
