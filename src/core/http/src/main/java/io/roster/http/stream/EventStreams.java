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
 * The streams that are open. One that is idle holds no thread. When the application stops
 * they end, before the web server's graceful shutdown would wait for them. Thread-safe.
 */
public final class EventStreams extends GracefulLifecycle implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(EventStreams.class);

	/**
	 * A stream ends so long before its credentials are refused, because its source may
	 * call another service with them.
	 */
	private static final Duration BEFORE_REFUSAL = Duration.ofSeconds(15);

	/** For Spring MVC. */
	private static final long UNBOUNDED = 0;

	/**
	 * A stream begins to write when Tomcat has ended the request's own part, for which
	 * there is no event. If a write fails before that, because the reader has left,
	 * Tomcat never completes the request, and a graceful shutdown waits for it.
	 */
	private static final Executor SOON = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

	/**
	 * Tells a reader after how many milliseconds of silence the next heartbeat comes, so
	 * that it can tell a quiet stream from a dead connection.
	 */
	private static final String HEARTBEAT_HEADER = "Roster-Heartbeat-Ms";

	private final StreamProperties properties;

	private final OpenRequestLimit limit;

	/** The request that is served just now: a proxy of Spring's. */
	private final HttpServletRequest request;

	/** Its response, likewise. */
	private final HttpServletResponse response;

	private final WriterThreads threads;

	private final StreamWriters writers;

	private final JsonMapper json;

	private final Map<EventStream, Reader> streams = new ConcurrentHashMap<>();

	private final TaskThread heartbeats = new TaskThread("stream-heartbeat");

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
		this.heartbeats.repeat(this::beat, properties.heartbeat());
	}

	/**
	 * Opens a stream for whoever makes the request that is served just now. It ends when
	 * its reader goes, when its reader is too slow, when its reader's credentials expire,
	 * and when the application stops.
	 * @param source what it tells; not asked before there is room for the stream
	 * @return what the controller returns: for Spring MVC to write to, or {@code null} if
	 * the response has begun
	 * @throws ProblemException if there are as many as may be
	 */
	public @Nullable SseEmitter open(StreamSource source) {
		this.response.setHeader(HEARTBEAT_HEADER, Long.toString(this.properties.heartbeat().toMillis()));
		// Without it, nginx keeps the events until it has 4 KB of them.
		this.response.setHeader("X-Accel-Buffering", "no");
		if (HttpMethod.HEAD.matches(this.request.getMethod())) {
			SseEmitter headers = new SseEmitter();
			headers.complete();
			return headers;
		}
		CompletableFuture<Void> ended = new CompletableFuture<>();
		Optional<Caller> caller = Caller.of(this.request);
		try {
			CompletableFuture<Void> unused = this.limit.admit(caller.flatMap(Caller::principal).orElse(null),
					() -> ended);
		}
		catch (ProblemException ex) {
			// The reader has opened the connection for this stream alone.
			ex.getHeaders().set(HttpHeaders.CONNECTION, "close");
			throw ex;
		}
		try {
			return open(new Reader(source, caller), ended);
		}
		catch (IOException ex) {
			log.debug("A reader has left while its stream began", ex);
			ended.complete(null);
			return null;
		}
		catch (RuntimeException ex) {
			ended.complete(null);
			throw ex;
		}
	}

	private @Nullable SseEmitter open(Reader reader, CompletableFuture<Void> ended) throws IOException {
		if (hasOwnConnection()) {
			takeConnection(follow(reader, this.writers, ended), ended);
			return null;
		}
		SseEmitter emitter = new SseEmitter(UNBOUNDED);
		emitter.onCompletion(() -> ended.complete(null));
		// Not the few writers: a reader that does not read keeps its thread.
		EventStream stream = follow(reader, this.threads::execute, ended);
		AfterFilters.run(this.request, () -> SOON.execute(() -> stream.begin(new EmitterOutput(emitter))));
		return emitter;
	}

	private EventStream follow(Reader reader, Executor writer, CompletableFuture<Void> ended) {
		StreamSource source = reader.source();
		EventStream stream = new EventStream(writer, this.properties.buffer(), ended);
		// So that the reader has an answer even where there is nothing to tell yet.
		if (source.beginsWithHeartbeat()) {
			stream.send(source.heartbeat());
		}
		Runnable unsubscribe = source.subscribe(stream::send);
		this.streams.put(stream, reader);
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

	/** The response has no length, so the end of the connection is its end. */
	private void takeConnection(EventStream stream, CompletableFuture<Void> ended) throws IOException {
		this.response.setContentType(MediaType.TEXT_EVENT_STREAM_VALUE);
		this.response.setHeader(HttpHeaders.CONNECTION, "close");
		this.response.flushBuffer();
		try {
			this.request.upgrade(StreamConnection.class)
				.prepare(
						new StreamConnection.Setup(this.json, this.writers, stream::begin, () -> ended.complete(null)));
		}
		catch (ServletException ex) {
			throw new IllegalStateException("Tomcat does not hand over the connection", ex);
		}
	}

	/**
	 * Whether nothing but the stream uses the connection. HTTP/2 has many requests on
	 * one, and Tomcat reads the rest of a body after the response.
	 */
	private boolean hasOwnConnection() {
		return this.request.getProtocol().startsWith("HTTP/1.") && this.request.getContentLengthLong() <= 0
				&& this.request.getHeader(HttpHeaders.TRANSFER_ENCODING) == null;
	}

	private void beat() {
		Instant soon = Instant.now().plus(BEFORE_REFUSAL);
		this.streams.forEach((stream, reader) -> {
			try {
				if (reader.caller().filter((caller) -> caller.isExpired(soon)).isPresent()) {
					stream.end();
				}
				else {
					stream.sendIfIdle(reader.source().heartbeat());
				}
			}
			catch (RuntimeException | Error ex) {
				log.error("A stream has got no heartbeat", ex);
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

	private record Reader(StreamSource source, Optional<Caller> caller) {
	}

}
