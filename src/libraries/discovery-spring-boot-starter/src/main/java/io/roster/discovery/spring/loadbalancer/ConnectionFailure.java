package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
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

import io.roster.discovery.balance.AttemptOutcome;
import org.jspecify.annotations.Nullable;

/** Translates the exceptions of the HTTP libraries into an {@link AttemptOutcome}. */
public final class ConnectionFailure {

	private static final Set<Class<? extends Throwable>> BEFORE_SENDING = Set.of(ConnectException.class,
			HttpConnectTimeoutException.class, NoRouteToHostException.class, UnknownHostException.class,
			UnresolvedAddressException.class);

	/**
	 * The only timeout of Apache's client that expires before anything is sent.
	 */
	private static final String APACHE_CONNECT_TIMEOUT = "org.apache.hc.client5.http.ConnectTimeoutException";

	private static final Set<String> CONNECT_TIMEOUTS = Set.of("connect timed out", "connect timeout");

	/**
	 * The messages with which the JDK, Apache and Jetty clients report an HTTP/2 stream
	 * that the server has not processed.
	 */
	private static final Set<String> UNPROCESSED_STREAMS = Set.of("Received RST_STREAM: Stream not processed",
			"request not processed by peer", "Stream reset (7)", "refused_stream_error");

	/**
	 * Jetty's exception for a stream beyond the last stream of a connection.
	 */
	private static final String JETTY_RETRYABLE = "org.eclipse.jetty.http2.RetryableStreamException";

	/**
	 * The message with which the JDK's client itself rejects a request that exceeds the
	 * connection's stream limit.
	 */
	private static final String STREAM_LIMIT_MESSAGE = "too many concurrent streams";

	/**
	 * Parts of the messages with which {@link HttpURLConnection} and the JDK's client
	 * reject a request body that does not match its {@code Content-Length}.
	 */
	private static final Set<String> WRONG_LENGTH_MESSAGES = Set.of("too many bytes written",
			"insufficient data written", "Incomplete output stream", "Too many bytes in request body",
			"Too few bytes returned by the publisher");

	/**
	 * The read timeouts of Reactor Netty, Jetty and the WebFlux gateway. The class must
	 * match exactly, because a subclass of {@link TimeoutException} indicates an
	 * exhausted connection pool.
	 */
	private static final Set<String> READ_TIMEOUTS = Set.of("io.netty.handler.timeout.ReadTimeoutException",
			TimeoutException.class.getName(), "org.springframework.cloud.gateway.support.TimeoutException");

	/**
	 * Reactor Netty's write timeout, which the blocking client wraps in an
	 * {@link IOException}.
	 */
	private static final String NETTY_WRITE_TIMEOUT = "io.netty.handler.timeout.WriteTimeoutException";

	/**
	 * Reactor Netty's exception for a pooled connection that the server has closed.
	 */
	private static final String REACTOR_NETTY_ABORTED = "reactor.netty.channel.AbortedException";

	private static final String NETTY_DECODER = "io.netty.handler.codec.http.HttpObjectDecoder";

	/**
	 * The exceptions that indicate an exhausted connection pool or a malformed response,
	 * rather than a broken connection.
	 */
	private static final Set<Class<? extends Throwable>> NON_CONNECTION_FAILURES = Set.of(InterruptedIOException.class,
			TimeoutException.class, ProtocolException.class);

	private ConnectionFailure() {
	}

	/**
	 * Classifies an exception by its chain of causes. The first matching rule applies: a
	 * failure to connect is {@code REFUSED}, an unprocessed HTTP/2 stream is
	 * {@code NOT_PROCESSED}, a read timeout is {@code FAILED}, an interrupt is
	 * {@code CANCELLED}, and any other broken connection is {@code DROPPED}.
	 * @param failure the exception of an HTTP client, or {@code null}
	 * @return the outcome, which is {@link AttemptOutcome#UNKNOWN} if the exception is
	 * not recognized
	 */
	public static AttemptOutcome of(@Nullable Throwable failure) {
		if (isCausedBy(failure, ConnectionFailure::isBeforeSending)) {
			return AttemptOutcome.REFUSED;
		}
		if (isCausedBy(failure, ConnectionFailure::isUnprocessedStream)) {
			return AttemptOutcome.NOT_PROCESSED;
		}
		if (isCausedBy(failure, ConnectionFailure::isReadTimeout)) {
			return AttemptOutcome.FAILED;
		}
		if (isCausedBy(failure, ConnectionFailure::isInterrupt)) {
			return AttemptOutcome.CANCELLED;
		}
		if (isCausedBy(failure, ConnectionFailure::isIoFailure)
				&& !isCausedBy(failure, ConnectionFailure::isUnrelatedToConnection)) {
			return AttemptOutcome.DROPPED;
		}
		return AttemptOutcome.UNKNOWN;
	}

	/** Connect timeouts may match too, so the caller must test for them first. */
	private static boolean isReadTimeout(Throwable cause) {
		return cause instanceof SocketTimeoutException || cause instanceof HttpTimeoutException
				|| READ_TIMEOUTS.contains(cause.getClass().getName());
	}

	/** A socket on a virtual thread indicates an interrupt only by its message. */
	private static boolean isInterrupt(Throwable cause) {
		return cause instanceof InterruptedException || cause instanceof ClosedByInterruptException
				|| "Closed by interrupt".equals(cause.getMessage());
	}

	/**
	 * Returns whether a failure was caused by a response that is not valid HTTP, as
	 * indicated by a {@link ProtocolException} or, from Netty's decoder, an
	 * {@link IllegalArgumentException}.
	 */
	static boolean isMalformedResponse(@Nullable Throwable failure) {
		if (isCausedBy(failure, ConnectionFailure::isUnsupportedMethod)) {
			return false;
		}
		return isCausedBy(failure, (cause) -> cause instanceof ProtocolException || isRejectedByNettyDecoder(cause));
	}

	/**
	 * {@link HttpURLConnection} rejects a method such as PATCH with a
	 * {@link ProtocolException}, before it connects.
	 */
	private static boolean isUnsupportedMethod(Throwable cause) {
		return cause instanceof ProtocolException && Stream.of(cause.getStackTrace())
			.map(StackTraceElement::getMethodName)
			.anyMatch("setRequestMethod"::equals);
	}

	/**
	 * Only the stack trace distinguishes the decoder's exception from a mistake of the
	 * caller, such as an invalid request header.
	 */
	private static boolean isRejectedByNettyDecoder(Throwable cause) {
		return cause instanceof IllegalArgumentException && Stream.of(cause.getStackTrace())
			.map(StackTraceElement::getClassName)
			.anyMatch(NETTY_DECODER::equals);
	}

	/**
	 * Clients also wrap other problems in an {@code IOException}. An invalid certificate
	 * does count as a connection failure.
	 */
	private static boolean isUnrelatedToConnection(Throwable cause) {
		if (isInstanceOfAny(cause, NON_CONNECTION_FAILURES) || NETTY_WRITE_TIMEOUT.equals(cause.getClass().getName())
				|| STREAM_LIMIT_MESSAGE.equals(cause.getMessage()) || isWrongContentLength(cause)) {
			return true;
		}
		boolean isRootCause = cause.getCause() == null;
		return isRootCause && !isIoFailure(cause) && !(cause instanceof GeneralSecurityException);
	}

	private static boolean isWrongContentLength(Throwable cause) {
		String message = cause.getMessage();
		return message != null && WRONG_LENGTH_MESSAGES.stream().anyMatch(message::contains);
	}

	private static boolean isBeforeSending(Throwable cause) {
		return isInstanceOfAny(cause, BEFORE_SENDING) || cause.getClass().getName().equals(APACHE_CONNECT_TIMEOUT)
				|| isSocketConnectTimeout(cause);
	}

	private static boolean isUnprocessedStream(Throwable cause) {
		return cause.getClass().getName().equals(JETTY_RETRYABLE)
				|| (cause.getMessage() != null && UNPROCESSED_STREAMS.contains(cause.getMessage()));
	}

	/**
	 * Only the message distinguishes a connect timeout from a read timeout. The known
	 * messages come from {@code sun.nio.ch.NioSocketImpl} and Jetty's
	 * {@code ClientConnector}.
	 */
	private static boolean isSocketConnectTimeout(Throwable cause) {
		return cause instanceof SocketTimeoutException && cause.getMessage() != null
				&& CONNECT_TIMEOUTS.contains(cause.getMessage().toLowerCase(Locale.ROOT));
	}

	private static boolean isIoFailure(Throwable cause) {
		return cause instanceof IOException || cause.getClass().getName().equals(REACTOR_NETTY_ABORTED);
	}

	private static boolean isCausedBy(@Nullable Throwable failure, Predicate<Throwable> kind) {
		return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(kind);
	}

	private static boolean isInstanceOfAny(Throwable cause, Set<Class<? extends Throwable>> types) {
		return types.stream().anyMatch((type) -> type.isInstance(cause));
	}

}
