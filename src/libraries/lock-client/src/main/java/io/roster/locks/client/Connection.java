package io.roster.locks.client;

import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A WebSocket to a replica, on which the calls of all threads travel. Calls that come
 * while a message is being sent share the next one.
 */
final class Connection implements WebSocket.Listener {

	private static final Logger log = LoggerFactory.getLogger(Connection.class);

	/** A replica takes messages of twice this length. */
	private static final int MAX_CHARS = 32_768;

	/** Further ones go by HTTP. */
	private static final int MAX_CALLS = 10_000;

	/** The id of a ping, which is a call too. No other call is sent before its answer. */
	private static final long PING = 0;

	/** How long that may take. A replica answers without ZooKeeper. */
	private static final Duration LONGEST_PING = Duration.ofSeconds(2);

	/**
	 * After so long without a message, waiting calls need to know whether it is alive.
	 */
	private static final Duration SILENCE = Duration.ofSeconds(3);

	/** How often timeouts are looked after: a timer for each call would cost more. */
	private static final Duration LOOK = Duration.ofMillis(100);

	private final LongSupplier ticker;

	private final Executor threads;

	private final Consumer<String> leaseEnds;

	private final AtomicLong ids = new AtomicLong();

	private final Map<Long, Sent> calls = new ConcurrentHashMap<>();

	private final AtomicBoolean watched = new AtomicBoolean();

	private final AtomicLong received = new AtomicLong();

	/** How many messages had come at the last look, and when that was seen first. */
	private volatile long known;

	private volatile long knownSince = System.nanoTime();

	private final StringBuilder incoming = new StringBuilder();

	/** Guarded by itself, as is the field below. */
	private final Queue<String> outgoing = new ArrayDeque<>();

	private boolean sending;

	private volatile @Nullable WebSocket socket;

	private volatile boolean lost;

	private volatile boolean proven;

	/**
	 * A connection that is not open yet.
	 * @param ticker the time
	 * @param threads send what a caller's thread does not
	 * @param leaseEnds takes the ids of leases of which the replica says, without being
	 * asked, that they have ended or were revoked. Called on the thread that reads all
	 * answers
	 */
	Connection(LongSupplier ticker, Executor threads, Consumer<String> leaseEnds) {
		this.ticker = ticker;
		this.threads = threads;
		this.leaseEnds = leaseEnds;
	}

	/**
	 * Makes sure that messages pass: a proxy may let the handshake through, and no more.
	 * @return completes like a call
	 */
	CompletableFuture<@Nullable Answer> opened(WebSocket opened) {
		this.socket = opened;
		return ping();
	}

	private CompletableFuture<@Nullable Answer> ping() {
		return exchange(PING, LONGEST_PING, () -> {
			CompletableFuture<?> unused = socket().sendPing(ByteBuffer.allocate(0));
		});
	}

	/** Whether the replica has sent a message. A pong may come from a gateway. */
	boolean isProven() {
		return this.proven;
	}

	boolean isOpen() {
		return !this.lost;
	}

	/**
	 * Sends a call.
	 * @return completes with the answer; with {@code null} if the connection did not take
	 * the call, or was lost before the answer; or with a {@link TimeoutException}.
	 * Completes on the thread that reads all answers, which must not block
	 */
	CompletableFuture<@Nullable Answer> send(Request request) {
		long id = this.ids.incrementAndGet();
		String call = request.toJson(id);
		if (call.length() >= MAX_CHARS || this.calls.size() >= MAX_CALLS || this.calls.containsKey(PING)) {
			return CompletableFuture.completedFuture(null);
		}
		return exchange(id, request.timeout(), () -> send(call));
	}

	private CompletableFuture<@Nullable Answer> exchange(long id, Duration timeout, Runnable begin) {
		Sent sent = new Sent(this.ticker.getAsLong(), System.nanoTime() + timeout.toNanos(), this.received.get(),
				new CompletableFuture<>());
		this.calls.put(id, sent);
		watch();
		if (this.lost) {
			lose();
		}
		else {
			begin.run();
		}
		return sent.answer;
	}

	/** Looks after the timeouts as long as there are calls. */
	private void watch() {
		if (!this.watched.get() && !this.calls.isEmpty() && this.watched.compareAndSet(false, true)) {
			later(this::endOverdue);
		}
	}

	private void later(Runnable look) {
		CompletableFuture.delayedExecutor(LOOK.toMillis(), TimeUnit.MILLISECONDS, this.threads).execute(look);
	}

	private void endOverdue() {
		this.watched.set(false);
		long now = System.nanoTime();
		long messages = this.received.get();
		if (messages != this.known) {
			this.known = messages;
			this.knownSince = now;
		}
		boolean silent = now - this.knownSince >= SILENCE.toNanos();
		Sent ping = this.calls.get(PING);
		if (ping != null && ping.isOverdue(now)) {
			// Nothing comes any more, for the other calls either.
			this.lost = true;
			end((sent) -> true, Connection::timeOut);
			abort();
		}
		else if (ping == null && this.calls.values()
			.stream()
			.anyMatch((sent) -> silent || (sent.isOverdue(now) && sent.received == messages))) {
			// Nothing has come since. Either the replica waits for ZooKeeper, or the
			// connection is dead.
			CompletableFuture<?> unused = ping();
		}
		end((sent) -> sent.isOverdue(now), Connection::timeOut);
		watch();
	}

	private static void timeOut(Sent sent) {
		sent.answer.completeExceptionally(new TimeoutException("no answer in time"));
	}

	private void end(Predicate<Sent> which, Consumer<Sent> how) {
		this.calls.forEach((id, sent) -> {
			if (which.test(sent) && this.calls.remove(id, sent)) {
				how.accept(sent);
			}
		});
	}

	private void send(String call) {
		synchronized (this.outgoing) {
			this.outgoing.add(call);
			if (this.sending) {
				return;
			}
			this.sending = true;
		}
		sendNext();
	}

	/**
	 * Sends one message. What comes meanwhile is left to another thread, so that no
	 * caller sends for all others as long as they have something to say.
	 */
	private void sendNext() {
		CompletableFuture<?> unused = socket().sendText(nextMessage(), true).whenComplete((sent, failure) -> {
			if (failure != null) {
				log.debug("A message could not be sent", failure);
				abort();
			}
			else if (hasMore()) {
				this.threads.execute(this::sendNext);
			}
		});
	}

	private WebSocket socket() {
		return Objects.requireNonNull(this.socket, "the connection is not open");
	}

	private String nextMessage() {
		StringJoiner message = new StringJoiner(",", "[", "]");
		synchronized (this.outgoing) {
			message.add(this.outgoing.remove());
			while (!this.outgoing.isEmpty() && message.length() + this.outgoing.element().length() < MAX_CHARS) {
				message.add(this.outgoing.remove());
			}
		}
		return message.toString();
	}

	private boolean hasMore() {
		synchronized (this.outgoing) {
			this.sending = !this.outgoing.isEmpty();
			return this.sending;
		}
	}

	@Override
	public void onOpen(WebSocket opened) {
		opened.request(Long.MAX_VALUE);
	}

	@Override
	public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
		// A string is copied at once, and a buffer character by character.
		this.incoming.append(part.toString());
		if (last) {
			String message = this.incoming.toString();
			this.incoming.setLength(0);
			this.proven = true;
			heard();
			Json.read(message).elements().forEach(this::answered);
		}
		return null;
	}

	@Override
	public @Nullable CompletionStage<?> onPong(WebSocket from, ByteBuffer message) {
		heard();
		return null;
	}

	/** Whatever comes answers a ping. */
	private void heard() {
		this.received.incrementAndGet();
		Sent ping = this.calls.remove(PING);
		if (ping != null) {
			ping.answer.complete(new Answer(Answer.OK, Json.MISSING, ping.at, 0));
		}
	}

	private void answered(Json answer) {
		if (answer.has("lease")) {
			this.leaseEnds.accept(answer.field("lease").text());
			return;
		}
		Sent sent = this.calls.remove(answer.field("id").number());
		// Otherwise nobody waits for it any more.
		if (sent != null) {
			sent.answer.complete(new Answer((int) answer.field("status").number(), answer.field("body"), sent.at,
					(int) answer.field("retryAfter").number()));
		}
	}

	@Override
	public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
		log.debug("The replica has closed the connection: {} {}", code, reason);
		lose();
		return null;
	}

	@Override
	public void onError(WebSocket from, Throwable failure) {
		log.debug("The connection was lost", failure);
		lose();
	}

	private void lose() {
		this.lost = true;
		end((sent) -> true, (sent) -> sent.answer.complete(null));
	}

	private void abort() {
		socket().abort();
		lose();
	}

	/** Closes the connection as soon as each call has its answer, or has timed out. */
	void close() {
		if (!this.calls.isEmpty()) {
			later(this::close);
			return;
		}
		CompletableFuture<?> unused = socket().sendClose(WebSocket.NORMAL_CLOSURE, "")
			.whenComplete((done, failure) -> abort());
	}

	/**
	 * A call without an answer.
	 *
	 * @param at the ticker when it was sent
	 * @param deadline until when it waits, by {@code System.nanoTime()}
	 * @param received how many messages had come by then
	 * @param answer its answer
	 */
	private record Sent(long at, long deadline, long received, CompletableFuture<@Nullable Answer> answer) {

		boolean isOverdue(long now) {
			return now - this.deadline >= 0;
		}

	}

}
