package io.roster.http.stream;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.coordination.thread.TaskThread;
import io.roster.http.access.Caller;
import io.roster.http.problem.ProblemException;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Opens and tracks streams of server-sent events. An idle stream does not occupy a
 * thread. When the application stops, all streams are ended before the web server's
 * graceful shutdown would wait for them. This class is thread-safe.
 */
public final class EventStreams extends GracefulLifecycle implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(EventStreams.class);

	/**
	 * The margin by which a stream ends before its credentials are rejected as expired,
	 * because its source may use them to call another service.
	 */
	private static final Duration EXPIRY_MARGIN = Duration.ofSeconds(15);

	/**
	 * The value that disables the timeout of an {@link SseEmitter}.
	 */
	private static final long NO_TIMEOUT = 0;

	/**
	 * Executor that delays the first write until Tomcat has finished the initial dispatch
	 * of the request, for which there is no callback. If a write fails earlier because
	 * the client has disconnected, Tomcat never completes the request, and a graceful
	 * shutdown waits for it.
	 */
	private static final Executor DELAYED_START = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS,
			Runnable::run);

	/**
	 * The response header with the heartbeat interval in milliseconds, which lets a
	 * client distinguish an idle stream from a dead connection.
	 */
	private static final String HEARTBEAT_HEADER = "Roster-Heartbeat-Ms";

	private final StreamProperties properties;

	private final OpenRequestLimit limit;

	/**
	 * Spring's proxy for the current request.
	 */
	private final HttpServletRequest request;

	/**
	 * Spring's proxy for the current response.
	 */
	private final HttpServletResponse response;

	private final WriterThreads threads;

	private final StreamWriters writers;

	private final JsonMapper json;

	private final Map<EventStream, StreamSubscriber> streams = new ConcurrentHashMap<>();

	private final TaskThread heartbeats = new TaskThread("stream-heartbeat");

	/**
	 * Creates an instance, registers the gauge {@code roster.streams.open}, and starts
	 * the periodic heartbeats.
	 */
	EventStreams(StreamProperties properties, OpenRequestLimit limit, HttpServletRequest request,
			HttpServletResponse response, WriterThreads threads, JsonMapper json, MeterRegistry meters) {
		this.properties = properties;
		this.limit = limit;
		this.request = request;
		this.response = response;
		this.threads = threads;
		this.writers = new StreamWriters(threads::execute, Runtime.getRuntime().availableProcessors());
		this.json = json;
		meters.gaugeMapSize("roster.streams.open", List.of(), this.streams);
		this.heartbeats.repeat(this::sendHeartbeats, properties.heartbeat());
	}

	/**
	 * Opens a stream for the current request, with headers that announce the heartbeat
	 * interval and disable proxy buffering. The stream ends when the client disconnects
	 * or reads too slowly, when its credentials expire, or when the application stops. A
	 * HEAD request receives only the headers.
	 * @param source the source of the events, which is not called until the stream has
	 * been admitted
	 * @return the value for the controller to return: an emitter, or {@code null} if the
	 * stream has taken over the connection or the client has already disconnected
	 * @throws ProblemException if the limit of open requests has been reached
	 */
	public @Nullable SseEmitter open(StreamSource source) {
		this.response.setHeader(HEARTBEAT_HEADER, Long.toString(this.properties.heartbeat().toMillis()));
		// Without this header, nginx buffers the events until it has 4 KB.
		this.response.setHeader("X-Accel-Buffering", "no");
		if (HttpMethod.HEAD.matches(this.request.getMethod())) {
			SseEmitter headers = new SseEmitter();
			headers.complete();
			return headers;
		}
		CompletableFuture<Void> ended = new CompletableFuture<>();
		Optional<Caller> caller = Caller.of(this.request);
		String principal = caller.flatMap(Caller::principal).orElse(null);
		try {
			CompletableFuture<Void> unused = this.limit.admit(principal, () -> ended);
		}
		catch (ProblemException ex) {
			// The client opened the connection only for this stream.
			ex.getHeaders().set(HttpHeaders.CONNECTION, "close");
			throw ex;
		}
		try {
			return open(new StreamSubscriber(source, caller), ended);
		}
		catch (IOException ex) {
			log.debug("The client disconnected while its stream was being opened", ex);
			ended.complete(null);
			return null;
		}
		catch (RuntimeException ex) {
			ended.complete(null);
			throw ex;
		}
	}

	/**
	 * Subscribes an admitted stream to its source and starts it. Takes over the
	 * connection and returns {@code null} if the stream has the connection to itself.
	 * Otherwise returns an emitter, which starts writing shortly after all filters have
	 * returned.
	 * @param ended the future to complete when the stream ends, which cancels the
	 * subscription
	 */
	private @Nullable SseEmitter open(StreamSubscriber subscriber, CompletableFuture<Void> ended) throws IOException {
		if (hasOwnConnection()) {
			takeConnection(subscribe(subscriber, this.writers, ended), ended);
			return null;
		}
		SseEmitter emitter = new SseEmitter(NO_TIMEOUT);
		emitter.onCompletion(() -> ended.complete(null));
		// Bypass the limited StreamWriters, because here a stalled client blocks its
		// thread.
		EventStream stream = subscribe(subscriber, this.threads::execute, ended);
		AfterFilters.register(this.request,
				() -> DELAYED_START.execute(() -> stream.begin(new EmitterOutput(emitter))));
		return emitter;
	}

	/**
	 * Creates and tracks a stream, queues an initial heartbeat if the source asks for
	 * one, and subscribes the stream to the source. When the given future completes, the
	 * stream is unsubscribed and discarded. If the application is stopping, the stream
	 * ends after the events that are already queued.
	 */
	private EventStream subscribe(StreamSubscriber subscriber, Executor writer, CompletableFuture<Void> ended) {
		StreamSource source = subscriber.source();
		EventStream stream = new EventStream(writer, this.properties.buffer(), ended);
		// The first heartbeat gives the client a response even if there are no events
		// yet.
		if (source.beginsWithHeartbeat()) {
			stream.send(source.heartbeat());
		}
		Runnable unsubscribe = source.subscribe(stream::send);
		this.streams.put(stream, subscriber);
		CompletableFuture<Void> unused = ended.thenRun(() -> {
			unsubscribe.run();
			this.streams.remove(stream);
			stream.abandon();
		});
		if (isStopping()) {
			stream.end();
		}
		return stream;
	}

	/**
	 * Sends the response headers and hands the connection over to a
	 * {@link StreamConnection}. The response has no content length, so it ends when the
	 * connection is closed.
	 */
	private void takeConnection(EventStream stream, CompletableFuture<Void> ended) throws IOException {
		this.response.setContentType(MediaType.TEXT_EVENT_STREAM_VALUE);
		this.response.setHeader(HttpHeaders.CONNECTION, "close");
		this.response.flushBuffer();
		StreamConnection.Setup setup = new StreamConnection.Setup(this.json, this.writers, stream::begin,
				() -> ended.complete(null));
		try {
			this.request.upgrade(StreamConnection.class).prepare(setup);
		}
		catch (ServletException ex) {
			throw new IllegalStateException("Tomcat does not hand over the connection", ex);
		}
	}

	/**
	 * Returns whether the stream has the connection to itself, which is the case for an
	 * HTTP/1.x request without a body. HTTP/2 multiplexes requests, and Tomcat reads the
	 * rest of a body after the response.
	 */
	private boolean hasOwnConnection() {
		return this.request.getProtocol().startsWith("HTTP/1.") && this.request.getContentLengthLong() <= 0
				&& this.request.getHeader(HttpHeaders.TRANSFER_ENCODING) == null;
	}

	/**
	 * Ends the streams whose user has signed out or whose credentials will be rejected as
	 * expired within {@link #EXPIRY_MARGIN}, and sends a heartbeat on all other idle
	 * streams. A failure on one stream is logged and does not affect the others.
	 */
	private void sendHeartbeats() {
		Instant expiryThreshold = Instant.now().plus(EXPIRY_MARGIN);
		this.streams.forEach((stream, subscriber) -> {
			try {
				Caller caller = subscriber.caller().orElse(null);
				if (caller != null && caller.isExpired(expiryThreshold)) {
					stream.end();
				}
				else {
					stream.sendIfIdle(subscriber.source().heartbeat());
				}
			}
			catch (RuntimeException | Error ex) {
				log.error("Failed to send a heartbeat on a stream", ex);
			}
		});
	}

	/**
	 * Stops the heartbeat thread.
	 */
	@Override
	public void close() {
		this.heartbeats.close();
	}

	/**
	 * Ends each open stream after its queued events, and returns the futures that signal
	 * their ends.
	 */
	@Override
	protected Stream<CompletableFuture<?>> endAll() {
		List<EventStream> open = List.copyOf(this.streams.keySet());
		open.forEach(EventStream::end);
		return open.stream().map(EventStream::ended);
	}

	private record StreamSubscriber(StreamSource source, Optional<Caller> caller) {
	}

}
