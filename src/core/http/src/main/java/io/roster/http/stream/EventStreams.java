package io.roster.http.stream;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.coordination.thread.TaskThread;
import io.roster.http.access.Caller;
import io.roster.http.problem.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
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

	private static final long NO_TIMEOUT = 0;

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

	private final WaitingConnections connections;

	private final JsonMapper json;

	private final Map<EventStream, StreamSubscriber> streams = new ConcurrentHashMap<>();

	private final TaskThread heartbeats = new TaskThread("stream-heartbeat");

	/**
	 * Creates an instance, registers the gauge {@code roster.streams.open}, and starts
	 * the periodic heartbeats.
	 */
	EventStreams(StreamProperties properties, OpenRequestLimit limit, HttpServletRequest request,
			HttpServletResponse response, WriterThreads threads, WaitingConnections connections, JsonMapper json,
			MeterRegistry meters) {
		this.properties = properties;
		this.limit = limit;
		this.request = request;
		this.response = response;
		this.threads = threads;
		this.connections = connections;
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
	 * @return the emitter for the controller to return
	 * @throws ProblemException if the limit of open requests has been reached
	 */
	public SseEmitter open(StreamSource source) {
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
			var _ = this.limit.admit(principal, () -> ended);
		}
		catch (ProblemException ex) {
			// The client opened the connection only for this stream.
			ex.getHeaders().set(HttpHeaders.CONNECTION, "close");
			throw ex;
		}
		try {
			return open(new StreamSubscriber(source, caller), ended);
		}
		catch (RuntimeException ex) {
			ended.complete(null);
			throw ex;
		}
	}

	private SseEmitter open(StreamSubscriber subscriber, CompletableFuture<Void> ended) {
		SseEmitter emitter = new SseEmitter(NO_TIMEOUT);
		emitter.onCompletion(() -> ended.complete(null));
		EventStream stream = subscribe(subscriber, ended);
		if (this.request.getProtocol().startsWith("HTTP/1.")) {
			// Avoids chunks, so ending the stream writes nothing that could fail.
			this.response.setHeader(HttpHeaders.CONNECTION, "close");
			Runnable stopProbing = this.connections.add(this.request, stream::end);
			var _ = ended.thenRun(stopProbing);
		}
		Runnable begin = () -> stream.begin(new EmitterOutput(emitter, this.json));
		AfterFilters.register(this.request, () -> ProbedHttpProtocol.afterDispatch(begin));
		return emitter;
	}

	private EventStream subscribe(StreamSubscriber subscriber, CompletableFuture<Void> ended) {
		StreamSource source = subscriber.source();
		EventStream stream = new EventStream(this.threads::execute, this.properties.buffer(), ended);
		// The first heartbeat gives the client a response even if there are no events
		// yet.
		if (source.beginsWithHeartbeat()) {
			stream.send(source.heartbeat());
		}
		Runnable unsubscribe = source.subscribe(stream::send);
		this.streams.put(stream, subscriber);
		var _ = ended.thenRun(() -> {
			unsubscribe.run();
			this.streams.remove(stream);
			stream.abandon();
		});
		if (isStopping()) {
			stream.end();
		}
		return stream;
	}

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

	@Override
	public void close() {
		this.heartbeats.close();
	}

	@Override
	protected Stream<CompletableFuture<?>> endAll() {
		List<EventStream> open = List.copyOf(this.streams.keySet());
		open.forEach(EventStream::end);
		return open.stream().map(EventStream::ended);
	}

	private record StreamSubscriber(StreamSource source, Optional<Caller> caller) {
	}

}
