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
 * A WebSocket on which a client makes many calls at once. Each message is a JSON array:
 * of {@link ConnectionCall calls} from the client, and of answers to it, each when it is
 * due. Calls and answers that come together share a message. The client is also told when
 * a lease that it holds ends without it.
 * <p>
 * No thread waits for an answer. When the client leaves, its calls for locks are
 * cancelled as those of a client that closes its HTTP connection.
 */
@Slf4j
@RequiredArgsConstructor
final class CallConnection extends Endpoint implements MessageHandler.Partial<String>, Consumer<UUID> {

	/** As many as application.yaml allows for JSON. */
	private static final int MAX_MESSAGE_CHARS = 65_536;

	/** Also the web server's keep-alive-timeout. */
	private static final Duration IDLE = Duration.ofSeconds(75);

	/** Bytes of an answer that names a hundred holders. */
	private static final int LARGE_ANSWER = 32 * 1024;

	/** How many calls of all connections should be unanswered at once. */
	private static final int MAX_UNANSWERED = OpenRequestLimit.inHalfOfTheHeap(LARGE_ANSWER);

	private static final int ANSWERS_IN_A_MESSAGE = 100;

	/** Also a message ends here, as soon as an answer is complete. */
	private static final int LONG_MESSAGE_CHARS = 65_536;

	private final LeaseCalls calls;

	private final CallReports reports;

	private final ZooKeeperLocks locks;

	private final WriterThreads writers;

	private final JsonMapper json;

	private final Caller caller;

	private final String remote;

	private final OpenRequestLimit limit;

	/** All connections of this replica, with this one as long as it is open. */
	private final Set<CallConnection> open;

	/** The calls of all these connections whose answers are not written yet. */
	private final AtomicInteger unansweredInAll;

	private final CompletableFuture<Void> ended = new CompletableFuture<>();

	private final Set<LeaseCalls.Pending> waiting = ConcurrentHashMap.newKeySet();

	private final StringBuilder message = new StringBuilder();

	/** Guarded by itself, as is the field below. */
	private final Queue<Answer> answers = new ArrayDeque<>();

	private boolean writing;

	private volatile @Nullable Session session;

	private volatile boolean closing;

	@Override
	public void onOpen(Session opened, EndpointConfig config) {
		this.session = opened;
		try {
			CompletableFuture<?> unused = this.limit.admit(this.caller.principal().orElse(null), () -> this.ended);
		}
		catch (ProblemException ex) {
			// Before anything of the client is answered, so that it goes on over HTTP.
			closeNow(opened, CloseCodes.TRY_AGAIN_LATER, "Too many connections are open.");
			return;
		}
		opened.setMaxIdleTimeout(IDLE.toMillis());
		opened.addMessageHandler(String.class, this);
		this.open.add(this);
	}

	@Override
	public void onMessage(String part, boolean last) {
		if (this.closing) {
			return;
		}
		this.message.append(part);
		if (this.message.length() > MAX_MESSAGE_CHARS) {
			close(CloseCodes.TOO_BIG, "A message has up to %d characters.".formatted(MAX_MESSAGE_CHARS));
		}
		else if (last) {
			String whole = this.message.toString();
			this.message.setLength(0);
			take(whole);
		}
	}

	private void take(String whole) {
		if (this.caller.isExpired(Instant.now())) {
			close(CloseCodes.VIOLATED_POLICY, "The credentials have expired.");
			return;
		}
		if (!this.calls.available()) {
			close(CloseCodes.TRY_AGAIN_LATER, "This replica stops, or does not reach ZooKeeper.");
			return;
		}
		List<ConnectionCall> taken = read(whole);
		if (taken.contains(null)) {
			close(CloseCodes.CANNOT_ACCEPT, "A message is a JSON array of calls.");
			return;
		}
		// What is answered at once is written by this thread, and wakes no other one.
		boolean free = claim();
		taken.forEach(this::begin);
		if (free) {
			writeNext();
			if (hasMore()) {
				this.writers.execute(this::writeAll);
			}
		}
	}

	/** Whether nobody else writes answers. From now on, this thread must do so. */
	private boolean claim() {
		synchronized (this.answers) {
			boolean free = !this.writing;
			this.writing = true;
			return free;
		}
	}

	/** The calls of a message; {@code null} in place of what is none. */
	private List<@Nullable ConnectionCall> read(String whole) {
		try {
			ConnectionCall[] read = this.json.readValue(whole, ConnectionCall[].class);
			return (read != null) ? Arrays.asList(read) : Collections.singletonList(null);
		}
		catch (JacksonException ex) {
			log.debug("A message is no list of calls", ex);
			return Collections.singletonList(null);
		}
	}

	private void begin(ConnectionCall call) {
		int unanswered = this.waiting.size() + unread();
		// While there is memory left, a connection may take more than its share.
		if (this.unansweredInAll.get() >= MAX_UNANSWERED
				&& unanswered >= MAX_UNANSWERED / Math.max(1, this.open.size())) {
			close(CloseCodes.TRY_AGAIN_LATER, "%d calls have no answer yet.".formatted(unanswered));
		}
		if (this.closing) {
			return;
		}
		this.unansweredInAll.incrementAndGet();
		LeaseRoute route = LeaseRoute.parse(call.method(), call.path());
		IntConsumer report = this.reports.begin(route, call.method(), call.path(), this.caller, this.remote);
		if (route != null && call.method().equals("DELETE") && LockNames.isLease(route.lease())) {
			// The client wants to hear no more of it.
			this.locks.forget(UUID.fromString(route.lease()));
		}
		LeaseCalls.Pending pending = (route != null) ? this.calls.begin(route, call::body, Requester.of(this.caller))
				: this.calls.refuse(new Problem(LockProblem.NOT_FOUND)
					.exception("A connection does not have the call %s %s.".formatted(call.method(), call.path())));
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

	/**
	 * Before the client has its answer: after that, it may release the lease, and wants
	 * to hear no more of it.
	 */
	private void listen(UUID lease) {
		if (this.closing) {
			return;
		}
		this.locks.onEnd(lease, this);
		if (this.closing) {
			// Perhaps since it was forgotten.
			this.locks.forget(this);
		}
	}

	private int unread() {
		synchronized (this.answers) {
			return this.answers.size();
		}
	}

	/**
	 * A lease that the client holds was revoked, has expired, or was removed.
	 * @param lease the id of the lease
	 */
	@Override
	public void accept(UUID lease) {
		answer(new Answer(new Ended(lease), () -> {
		}));
	}

	/** Never blocks, because ZooKeeper's event thread brings most answers. */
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

	/** Whether there are answers left to write. If not, nobody writes any more. */
	private boolean hasMore() {
		synchronized (this.answers) {
			this.writing = !this.answers.isEmpty();
			return this.writing;
		}
	}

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
			log.debug("A client does not take its answers", ex);
			close(CloseCodes.GOING_AWAY, "An answer could not be sent.");
		}
		finally {
			next.forEach((answer) -> answer.report().run());
		}
	}

	/**
	 * Writes each answer as it is sent. A client that reads slowly keeps one part of one
	 * message here, and no more.
	 */
	private void send(List<Answer> next) throws IOException {
		Session to = this.session;
		Iterator<Answer> rest = next.iterator();
		while (to != null && to.isOpen() && rest.hasNext()) {
			MessageWriter message = new MessageWriter(to.getBasicRemote());
			// An owner may have half of a surrogate pair, which no WebSocket takes.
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
	 * Closes the connection soon. The client repeats what has no answer yet, there or at
	 * another replica.
	 * @param code why, as RFC 6455 has it
	 * @param reason why, as a sentence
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
			log.debug("The client has gone already", ex);
		}
	}

	/**
	 * The end of the connection.
	 * @return completes when it is closed
	 */
	CompletableFuture<Void> ended() {
		return this.ended;
	}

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
	 * Something to tell the client.
	 *
	 * @param message what is written
	 * @param report what is done then
	 */
	private record Answer(Object message, Runnable report) {
	}

	/**
	 * Says that a lease was revoked, has expired, or was removed.
	 *
	 * @param lease the id of the lease
	 */
	private record Ended(UUID lease) {
	}

	/** Sends a message in parts as it is written. */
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

		int length() {
			return this.sent + this.part.length();
		}

		void end() throws IOException {
			this.to.sendText(this.part.toString(), true);
		}

		@Override
		public void flush() {
			// A part goes when it is full.
		}

		@Override
		public void close() {
			// Jackson does this also after a failure.
		}

	}

	/**
	 * An answer as the client reads it.
	 *
	 * @param id the id of the call
	 * @param status the HTTP status
	 * @param retryAfter the header Retry-After, in seconds
	 * @param body the body
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	private record Reply(long id, int status, @Nullable Integer retryAfter, @Nullable Object body) {

		static Reply of(ConnectionCall call, ResponseEntity<Object> response) {
			String seconds = response.getHeaders().getFirst(HttpHeaders.RETRY_AFTER);
			return new Reply(call.id(), response.getStatusCode().value(),
					(seconds != null) ? Integer.valueOf(seconds) : null, response.getBody());
		}

	}

}
