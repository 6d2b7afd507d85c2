package io.roster.lockservice.api;

import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.http.access.Caller;
import io.roster.http.problem.ProblemException;
import io.roster.http.stream.OpenRequestLimit;
import io.roster.http.stream.WriterThreads;
import io.roster.locks.LockNames;
import io.roster.locks.api.LeaseRoute;
import io.roster.locks.api.LockProblem;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.problem.Problem;
import jakarta.websocket.CloseReason;
import jakarta.websocket.CloseReason.CloseCodes;
import jakarta.websocket.Endpoint;
import jakarta.websocket.EndpointConfig;
import jakarta.websocket.MessageHandler;
import jakarta.websocket.RemoteEndpoint;
import jakarta.websocket.Session;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;

/**
 * A WebSocket connection on which a client makes many concurrent calls.
 * <p>
 * Each message is a JSON array. The client sends {@link ConnectionCall calls}, and the
 * server sends each reply as soon as it is available. Calls or replies that are ready at
 * the same time share a message. The client is also notified when a lease that it holds
 * ends for another reason than its own release.
 * <p>
 * No thread waits for a reply. When the client disconnects, its pending acquire calls are
 * canceled, just like those of a client that closes its HTTP connection.
 */
@Slf4j
@RequiredArgsConstructor
final class CallConnection extends Endpoint implements MessageHandler.Partial<String>, Consumer<UUID> {

	/**
	 * The maximum length of an incoming message. Matches the limit for JSON in
	 * {@code application.yaml}.
	 */
	private static final int MAX_MESSAGE_CHARS = 65_536;

	/**
	 * The idle timeout. Matches the web server's {@code keep-alive-timeout}.
	 */
	private static final Duration IDLE = Duration.ofSeconds(75);

	/**
	 * The size in bytes of a reply that lists a hundred holders.
	 */
	private static final int LARGE_ANSWER = 32 * 1024;

	/**
	 * The soft limit on the number of unanswered calls across all connections.
	 */
	private static final int MAX_UNANSWERED = OpenRequestLimit.inHalfOfTheHeap(LARGE_ANSWER);

	private static final int ANSWERS_IN_A_MESSAGE = 100;

	/**
	 * The length from which an outgoing message ends after the current answer.
	 */
	private static final int LONG_MESSAGE_CHARS = 65_536;

	private final LeaseCalls calls;

	private final CallReports reports;

	private final ZooKeeperLocks locks;

	private final WriterThreads writers;

	private final JsonMapper json;

	private final Caller caller;

	private final String remote;

	private final OpenRequestLimit limit;

	/**
	 * The open connections of this replica. This connection adds and removes itself.
	 */
	private final Set<CallConnection> open;

	/**
	 * The number of calls, across all connections, whose replies have not been written
	 * yet.
	 */
	private final AtomicInteger unansweredInAll;

	private final CompletableFuture<Void> ended = new CompletableFuture<>();

	private final Set<LeaseCalls.Pending> waiting = ConcurrentHashMap.newKeySet();

	/**
	 * The parts of the current incoming message that have been received so far.
	 */
	private final StringBuilder message = new StringBuilder();

	/**
	 * The answers that have yet to be sent. Also the lock that guards this queue and
	 * {@link #writing}.
	 */
	private final Queue<Answer> answers = new ArrayDeque<>();

	private boolean writing;

	private volatile @Nullable Session session;

	private volatile boolean closing;

	/**
	 * Registers the connection and starts to receive messages, or closes the session if
	 * too many connections are open.
	 */
	@Override
	public void onOpen(Session opened, EndpointConfig config) {
		this.session = opened;
		try {
			CompletableFuture<?> unused = this.limit.admit(this.caller.principal().orElse(null), () -> this.ended);
		}
		catch (ProblemException ex) {
			// Close before any call is answered, so that the client falls back to HTTP.
			closeNow(opened, CloseCodes.TRY_AGAIN_LATER, "Too many connections are open.");
			return;
		}
		opened.setMaxIdleTimeout(IDLE.toMillis());
		opened.addMessageHandler(String.class, this);
		this.open.add(this);
	}

	/**
	 * Collects the parts of a message, and handles the message once it is complete.
	 * Closes the connection if the message is too long.
	 */
	@Override
	public void onMessage(String part, boolean last) {
		if (this.closing) {
			return;
		}
		this.message.append(part);
		if (this.message.length() > MAX_MESSAGE_CHARS) {
			close(CloseCodes.TOO_BIG, "A message must not exceed %d characters.".formatted(MAX_MESSAGE_CHARS));
		}
		else if (last) {
			String whole = this.message.toString();
			this.message.setLength(0);
			take(whole);
		}
	}

	/**
	 * Starts the calls in a complete message. Closes the connection instead if the
	 * credentials have expired, this replica is unavailable, or the message is malformed.
	 */
	private void take(String whole) {
		if (this.caller.isExpired(Instant.now())) {
			close(CloseCodes.VIOLATED_POLICY, "The credentials have expired.");
			return;
		}
		if (!this.calls.available()) {
			close(CloseCodes.TRY_AGAIN_LATER, "This replica is stopping, or cannot reach ZooKeeper.");
			return;
		}
		List<ConnectionCall> taken = read(whole);
		if (taken.contains(null)) {
			close(CloseCodes.CANNOT_ACCEPT, "A message must be a JSON array of calls.");
			return;
		}
		// This thread writes the immediate replies itself, to avoid waking another
		// thread.
		boolean free = claim();
		taken.forEach(this::begin);
		if (free) {
			writeNext();
			if (hasMore()) {
				this.writers.execute(this::writeAll);
			}
		}
	}

	/**
	 * Tries to become the only writer. If {@code true} is returned, the caller must
	 * ensure that the queued answers are written.
	 */
	private boolean claim() {
		synchronized (this.answers) {
			boolean free = !this.writing;
			this.writing = true;
			return free;
		}
	}

	/**
	 * Parses the calls in a message. The returned list contains {@code null} if the
	 * message is malformed.
	 */
	private List<@Nullable ConnectionCall> read(String whole) {
		try {
			ConnectionCall[] read = this.json.readValue(whole, ConnectionCall[].class);
			if (read == null) {
				return Collections.singletonList(null);
			}
			return Arrays.asList(read);
		}
		catch (JacksonException ex) {
			log.debug("Failed to parse a message as a list of calls", ex);
			return Collections.singletonList(null);
		}
	}

	/**
	 * Starts a call, and sends the reply once it is available. Closes the connection
	 * instead if this replica has too many unanswered calls and the connection has used
	 * up its share. Ignores the call if the connection is closing.
	 */
	private void begin(ConnectionCall call) {
		int unanswered = this.waiting.size() + unread();
		// A connection may exceed its share as long as there is memory left.
		boolean replicaIsFull = this.unansweredInAll.get() >= MAX_UNANSWERED;
		if (replicaIsFull && unanswered >= fairShare()) {
			close(CloseCodes.TRY_AGAIN_LATER, "%d calls have no answer yet.".formatted(unanswered));
		}
		if (this.closing) {
			return;
		}
		this.unansweredInAll.incrementAndGet();
		LeaseRoute route = LeaseRoute.parse(call.method(), call.path());
		IntConsumer report = this.reports.begin(route, call.method(), call.path(), this.caller, this.remote);
		if (route != null && call.method().equals("DELETE") && LockNames.isLease(route.lease())) {
			// A client that releases a lease needs no notification of its end.
			this.locks.forget(UUID.fromString(route.lease()));
		}
		LeaseCalls.Pending pending = dispatch(call, route);
		this.waiting.add(pending);
		CompletableFuture<?> unused = pending.response().thenAccept((response) -> {
			this.waiting.remove(pending);
			int status = response.getStatusCode().value();
			if (status == HttpStatus.OK.value() && pending.lease() != null) {
				listen(pending.lease());
			}
			answer(new Answer(Reply.of(call, response), () -> {
				this.unansweredInAll.decrementAndGet();
				report.accept(status);
			}));
		});
		if (this.closing) {
			pending.interrupt();
		}
	}

	/** Returns this connection's equal share of the limit on unanswered calls. */
	private int fairShare() {
		return MAX_UNANSWERED / Math.max(1, this.open.size());
	}

	/** Passes the call on for execution, or rejects it with 404 if it has no route. */
	private LeaseCalls.Pending dispatch(ConnectionCall call, @Nullable LeaseRoute route) {
		if (route == null) {
			String detail = "The call %s %s is not supported on a connection.".formatted(call.method(), call.path());
			return this.calls.refuse(new Problem(LockProblem.NOT_FOUND).exception(detail));
		}
		return this.calls.begin(route, call::body, Requester.of(this.caller));
	}

	/**
	 * Subscribes this connection to the end of the lease, unless the connection is
	 * closing. Must be called before the reply is sent: from then on the client may
	 * release the lease, which has to cancel the subscription.
	 */
	private void listen(UUID lease) {
		if (this.closing) {
			return;
		}
		this.locks.onEnd(lease, this);
		if (this.closing) {
			// onClose may have removed the subscriptions before this one was added.
			this.locks.forget(this);
		}
	}

	private int unread() {
		synchronized (this.answers) {
			return this.answers.size();
		}
	}

	/**
	 * Notifies the client that a lease that it holds was revoked, has expired, or was
	 * removed.
	 * @param lease the id of the lease
	 */
	@Override
	public void accept(UUID lease) {
		answer(new Answer(new Ended(lease), () -> {
		}));
	}

	/**
	 * Queues an answer, and starts a writer if none is active. Never blocks, because most
	 * answers come from ZooKeeper's event thread.
	 */
	private void answer(Answer answer) {
		synchronized (this.answers) {
			this.answers.add(answer);
		}
		if (claim()) {
			this.writers.execute(this::writeAll);
		}
	}

	private void writeAll() {
		do {
			writeNext();
		}
		while (hasMore());
	}

	/**
	 * Returns whether answers are left to write. If there are none, the caller ceases to
	 * be the writer.
	 */
	private boolean hasMore() {
		synchronized (this.answers) {
			this.writing = !this.answers.isEmpty();
			return this.writing;
		}
	}

	/**
	 * Sends the next batch of queued answers, and runs their callbacks even if sending
	 * fails.
	 */
	private void writeNext() {
		List<Answer> next = new ArrayList<>();
		synchronized (this.answers) {
			while (next.size() < ANSWERS_IN_A_MESSAGE && !this.answers.isEmpty()) {
				next.add(this.answers.remove());
			}
		}
		try {
			send(next);
		}
		catch (IOException | RuntimeException ex) {
			log.debug("Failed to send answers to a client", ex);
			close(CloseCodes.GOING_AWAY, "An answer could not be sent.");
		}
		finally {
			next.forEach((answer) -> answer.report().run());
		}
	}

	/**
	 * Sends the answers as one or more JSON arrays, as long as the session is open. Each
	 * answer is serialized while it is sent, so at most one part of one message is
	 * buffered for a slow client.
	 */
	private void send(List<Answer> next) throws IOException {
		Session to = this.session;
		Iterator<Answer> rest = next.iterator();
		while (to != null && to.isOpen() && rest.hasNext()) {
			MessageWriter message = new MessageWriter(to.getBasicRemote());
			// An owner's name may contain an unpaired surrogate, which WebSockets reject.
			try (SequenceWriter array = this.json.writer()
				.with(JsonWriteFeature.ESCAPE_NON_ASCII)
				.writeValuesAsArray(message)) {
				do {
					array.write(rest.next().message());
				}
				while (rest.hasNext() && message.length() < LONG_MESSAGE_CHARS);
			}
			message.end();
		}
	}

	/**
	 * Stops accepting calls, and closes the connection asynchronously. The client retries
	 * its unanswered calls, at this replica or at another one.
	 * @param code the status code, as defined by RFC 6455
	 * @param reason a sentence that explains why the connection is closed
	 */
	void close(CloseCodes code, String reason) {
		this.closing = true;
		Session closed = this.session;
		if (closed != null) {
			this.writers.execute(() -> closeNow(closed, code, reason));
		}
	}

	private static void closeNow(Session closed, CloseCodes code, String reason) {
		try {
			closed.close(new CloseReason(code, reason));
		}
		catch (IOException ex) {
			log.debug("The client has already disconnected", ex);
		}
	}

	/**
	 * Returns a future that completes when the connection has been closed.
	 */
	CompletableFuture<Void> ended() {
		return this.ended;
	}

	/**
	 * Unregisters the connection, interrupts its pending acquire calls, and cancels its
	 * subscriptions to the ends of leases.
	 */
	@Override
	public void onClose(Session closed, CloseReason reason) {
		this.closing = true;
		this.open.remove(this);
		this.ended.complete(null);
		this.waiting.forEach(LeaseCalls.Pending::interrupt);
		this.locks.forget(this);
	}

	@Override
	public void onError(Session failed, Throwable cause) {
		log.debug("A connection failed", cause);
	}

	/**
	 * A reply or notification that is queued for the client.
	 *
	 * @param message the object to send as JSON
	 * @param report the callback to run after the attempt to send it
	 */
	private record Answer(Object message, Runnable report) {
	}

	/**
	 * The notification that a lease was revoked, has expired, or was removed.
	 *
	 * @param lease the id of the lease
	 */
	private record Ended(UUID lease) {
	}

	/**
	 * {@link Writer} that sends a single WebSocket message in parts while it is being
	 * written.
	 */
	@RequiredArgsConstructor
	private static final class MessageWriter extends Writer {

		private static final int PART = 8 * 1024;

		private final RemoteEndpoint.Basic to;

		private final StringBuilder part = new StringBuilder();

		private int sent;

		@Override
		public void write(char[] text, int from, int count) throws IOException {
			if (this.part.length() >= PART) {
				this.to.sendText(this.part.toString(), false);
				this.sent += this.part.length();
				this.part.setLength(0);
			}
			this.part.append(text, from, count);
		}

		/**
		 * Returns the number of characters written so far, whether sent or buffered.
		 */
		int length() {
			return this.sent + this.part.length();
		}

		/**
		 * Sends the buffered text as the last part of the message.
		 */
		void end() throws IOException {
			this.to.sendText(this.part.toString(), true);
		}

		@Override
		public void flush() {
			// A part is only sent when it is full.
		}

		@Override
		public void close() {
			// Must not end the message, because Jackson also closes the writer after a
			// failure.
		}

	}

	/**
	 * The JSON representation of the response to a call.
	 *
	 * @param id the id of the call
	 * @param status the HTTP status
	 * @param retryAfter the value of the {@code Retry-After} header, in seconds
	 * @param body the response body
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	private record Reply(long id, int status, @Nullable Integer retryAfter, @Nullable Object body) {

		static Reply of(ConnectionCall call, ResponseEntity<Object> response) {
			String seconds = response.getHeaders().getFirst(HttpHeaders.RETRY_AFTER);
			Integer retryAfter = (seconds != null) ? Integer.valueOf(seconds) : null;
			return new Reply(call.id(), response.getStatusCode().value(), retryAfter, response.getBody());
		}

	}

}
