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
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import io.roster.locks.client.json.Json;
import io.roster.locks.client.thread.Timeouts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A WebSocket connection to a replica that multiplexes the calls of all threads. Calls
 * that arrive while a message is being sent are batched into the next message.
 */
final class Connection implements WebSocket.Listener {

	private static final Logger log = LoggerFactory.getLogger(Connection.class);

	/**
	 * The maximum length of an outgoing message. A replica accepts twice this length.
	 */
	private static final int MAX_CHARS = 32_768;

	/**
	 * The maximum number of pending calls. Further calls are sent over HTTP.
	 */
	private static final int MAX_CALLS = 10_000;

	/**
	 * The id under which a ping is tracked as a pending call.
	 */
	private static final long PING_ID = 0;

	/**
	 * The timeout of a ping, which a replica answers without involving ZooKeeper.
	 */
	private static final Duration PING_TIMEOUT = Duration.ofSeconds(2);

	/**
	 * The time without incoming messages after which a connection with pending calls is
	 * checked with a ping.
	 */
	private static final Duration MAX_SILENCE = Duration.ofSeconds(3);

	/**
	 * The interval between timeout checks. A timer for each call would be more expensive.
	 */
	private static final Duration TIMEOUT_CHECK_INTERVAL = Duration.ofMillis(100);

	private final LongSupplier ticker;

	private final Executor executor;

	private final Consumer<String> leaseEndListener;

	private final Runnable silenceListener;

	private final Runnable activityListener;

	private final AtomicLong ids = new AtomicLong();

	private final Map<Long, InFlightCall> pendingCalls = new ConcurrentHashMap<>();

	private final AtomicBoolean timeoutCheckScheduled = new AtomicBoolean();

	/**
	 * The number of messages received so far, including pongs.
	 */
	private final AtomicLong receivedMessages = new AtomicLong();

	private volatile long messagesAtLastCheck;

	/**
	 * The {@link System#nanoTime()} at which a timeout check last found new messages.
	 */
	private volatile long lastActivityAt = System.nanoTime();

	private final StringBuilder incoming = new StringBuilder();

	/**
	 * The serialized calls that are waiting to be sent. The queue's monitor guards both
	 * the queue and {@link #sending}.
	 */
	private final Queue<String> outgoing = new ArrayDeque<>();

	private boolean sending;

	private volatile @Nullable WebSocket socket;

	private volatile boolean lost;

	private volatile boolean receivedText;

	/**
	 * Creates a connection that is not open yet.
	 * @param ticker the source of monotonic time, in nanoseconds
	 * @param executor the executor for timeout checks and for messages that are not sent
	 * on a caller's thread
	 * @param leaseEndListener the callback that receives the lease id when the replica
	 * pushes a notification that a lease has ended or was revoked. Called on the thread
	 * that reads all responses
	 * @param silenceListener the callback for a connection that has worked and then
	 * misses a ping. Called before the pending calls fail
	 * @param activityListener the callback for each incoming message, including pongs
	 */
	Connection(LongSupplier ticker, Executor executor, Consumer<String> leaseEndListener, Runnable silenceListener,
			Runnable activityListener) {
		this.ticker = ticker;
		this.executor = executor;
		this.leaseEndListener = leaseEndListener;
		this.silenceListener = silenceListener;
		this.activityListener = activityListener;
	}

	/**
	 * Stores the opened socket and sends a ping to verify it, because a proxy may allow
	 * the handshake but block all further traffic.
	 * @return a future for the response to the ping, which completes as described in
	 * {@link #send(Request, long)}
	 */
	CompletableFuture<@Nullable ServiceResponse> attachAndPing(WebSocket webSocket) {
		this.socket = webSocket;
		return ping();
	}

	private CompletableFuture<@Nullable ServiceResponse> ping() {
		return startCall(PING_ID, PING_TIMEOUT, this::sendPing);
	}

	/**
	 * Sends a ping that has no timeout.
	 */
	void sendPing() {
		var _ = socket().sendPing(ByteBuffer.allocate(0));
	}

	/**
	 * Returns whether a text message has been received, which proves that the connection
	 * reaches a replica. A pong is no proof, because it may come from a gateway.
	 */
	boolean hasReceivedText() {
		return this.receivedText;
	}

	/**
	 * Returns {@code true} until the connection is marked as lost, even if no socket is
	 * attached yet.
	 */
	boolean isOpen() {
		return !this.lost;
	}

	/**
	 * Sends a call. The connection does not accept the call if it is too long, if too
	 * many calls are pending, or if it cannot wait for an unanswered ping. A call that
	 * can wait is safer here than on a pooled HTTP connection, which may be dead too and
	 * has no ping.
	 * @param giveUpAt the ticker value after which the caller does not repeat the call
	 * @return a future that completes with the response, or with {@code null} if the call
	 * was not accepted or the connection was lost before the response, or that fails with
	 * a {@link TimeoutException}. The future completes on the thread that reads all
	 * responses, which must not be blocked
	 */
	CompletableFuture<@Nullable ServiceResponse> send(Request request, long giveUpAt) {
		long id = this.ids.incrementAndGet();
		String call = request.toJson(id);
		boolean cannotAwaitPing = this.pendingCalls.containsKey(PING_ID) && !outlastsPing(request, giveUpAt);
		if (call.length() >= MAX_CHARS || this.pendingCalls.size() >= MAX_CALLS || cannotAwaitPing) {
			return CompletableFuture.completedFuture(null);
		}
		return startCall(id, request.timeout(), () -> send(call));
	}

	private boolean outlastsPing(Request request, long giveUpAt) {
		// The factor allows for a late check of the ping, and for the pause before a
		// retry.
		boolean canBeRepeated = giveUpAt - this.ticker.getAsLong() > 2 * PING_TIMEOUT.toNanos();
		return canBeRepeated && request.timeout().compareTo(PING_TIMEOUT) > 0;
	}

	private CompletableFuture<@Nullable ServiceResponse> startCall(long id, Duration timeout, Runnable sendAction) {
		InFlightCall sent = new InFlightCall(this.ticker.getAsLong(), System.nanoTime() + timeout.toNanos(),
				this.receivedMessages.get(), new CompletableFuture<>());
		this.pendingCalls.put(id, sent);
		scheduleTimeoutCheck();
		if (this.lost) {
			markLost();
		}
		else {
			sendAction.run();
		}
		return sent.response;
	}

	private void scheduleTimeoutCheck() {
		if (!this.timeoutCheckScheduled.get() && !this.pendingCalls.isEmpty()
				&& this.timeoutCheckScheduled.compareAndSet(false, true)) {
			runAfterInterval(this::checkTimeouts);
		}
	}

	private void runAfterInterval(Runnable task) {
		Timeouts.delayed(TIMEOUT_CHECK_INTERVAL, this.executor).execute(task);
	}

	private void checkTimeouts() {
		this.timeoutCheckScheduled.set(false);
		long now = System.nanoTime();
		long messages = this.receivedMessages.get();
		if (messages != this.messagesAtLastCheck) {
			this.messagesAtLastCheck = messages;
			this.lastActivityAt = now;
		}
		boolean silent = now - this.lastActivityAt >= MAX_SILENCE.toNanos();
		InFlightCall ping = this.pendingCalls.get(PING_ID);
		if (ping != null && ping.isOverdue(now)) {
			// The connection is dead, so the other calls will get no response either.
			if (messages > 0) {
				this.silenceListener.run();
			}
			this.lost = true;
			completeCalls((_) -> true, Connection::timeOut);
			abort();
		}
		else if (ping == null && hasStalledCall(silent, now, messages)) {
			// Either the replica is waiting for ZooKeeper, or the connection is dead.
			var _ = ping();
		}
		completeCalls((sent) -> sent.isOverdue(now), Connection::timeOut);
		scheduleTimeoutCheck();
	}

	private boolean hasStalledCall(boolean silent, long now, long receivedCount) {
		for (InFlightCall sent : this.pendingCalls.values()) {
			boolean overdueWithoutTraffic = sent.isOverdue(now) && sent.receivedBefore == receivedCount;
			if (silent || overdueWithoutTraffic) {
				return true;
			}
		}
		return false;
	}

	private static void timeOut(InFlightCall sent) {
		sent.response.completeExceptionally(new TimeoutException("no answer in time"));
	}

	private void completeCalls(Predicate<InFlightCall> filter, Consumer<InFlightCall> completion) {
		this.pendingCalls.forEach((id, sent) -> {
			if (filter.test(sent) && this.pendingCalls.remove(id, sent)) {
				completion.accept(sent);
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
	 * Batches after the first are sent on the executor, so that a caller's thread is not
	 * kept busy indefinitely with the calls of other threads.
	 */
	private void sendNext() {
		var _ = socket().sendText(nextMessage(), true).whenComplete((_, failure) -> {
			if (failure != null) {
				log.debug("A message could not be sent", failure);
				abort();
			}
			else if (continueSending()) {
				this.executor.execute(this::sendNext);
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

	/**
	 * Clears {@link #sending} if no calls are waiting, so that the next caller starts
	 * sending again.
	 */
	private boolean continueSending() {
		synchronized (this.outgoing) {
			this.sending = !this.outgoing.isEmpty();
			return this.sending;
		}
	}

	@Override
	public void onOpen(WebSocket webSocket) {
		webSocket.request(Long.MAX_VALUE);
	}

	@Override
	public @Nullable CompletionStage<?> onText(WebSocket webSocket, CharSequence part, boolean last) {
		// StringBuilder copies a String in bulk, but a buffer character by character.
		this.incoming.append(part.toString());
		if (last) {
			String message = this.incoming.toString();
			this.incoming.setLength(0);
			this.receivedText = true;
			recordActivity();
			Json.read(message).elements().forEach(this::dispatch);
		}
		return null;
	}

	@Override
	public @Nullable CompletionStage<?> onPong(WebSocket webSocket, ByteBuffer message) {
		recordActivity();
		return null;
	}

	/** Any incoming traffic counts as the response to a ping. */
	private void recordActivity() {
		this.receivedMessages.incrementAndGet();
		this.activityListener.run();
		InFlightCall ping = this.pendingCalls.remove(PING_ID);
		if (ping != null) {
			ping.response.complete(new ServiceResponse(ServiceResponse.OK, Json.MISSING, ping.sentAt, 0));
		}
	}

	private void dispatch(Json element) {
		if (element.has("lease")) {
			this.leaseEndListener.accept(element.field("lease").text());
			return;
		}
		InFlightCall sent = this.pendingCalls.remove(element.field("id").number());
		if (sent == null) {
			// The caller is no longer waiting for this response.
			return;
		}
		int status = (int) element.field("status").number();
		int retryAfter = (int) element.field("retryAfter").number();
		sent.response.complete(new ServiceResponse(status, element.field("body"), sent.sentAt, retryAfter));
	}

	@Override
	public @Nullable CompletionStage<?> onClose(WebSocket webSocket, int code, String reason) {
		log.debug("The replica has closed the connection: {} {}", code, reason);
		markLost();
		return null;
	}

	@Override
	public void onError(WebSocket webSocket, Throwable failure) {
		log.debug("The connection was lost", failure);
		markLost();
	}

	private void markLost() {
		this.lost = true;
		completeCalls((_) -> true, (sent) -> sent.response.complete(null));
	}

	private void abort() {
		socket().abort();
		markLost();
	}

	/**
	 * Closes the connection as soon as all pending calls have completed or timed out.
	 * Does not block.
	 */
	void close() {
		if (!this.pendingCalls.isEmpty()) {
			runAfterInterval(this::close);
			return;
		}
		var _ = socket().sendClose(WebSocket.NORMAL_CLOSURE, "").whenComplete((_, _) -> abort());
	}

	/**
	 * A call that is waiting for its response.
	 *
	 * @param sentAt the ticker value at which the call was sent
	 * @param deadline the {@link System#nanoTime()} at which the call times out
	 * @param receivedBefore the number of messages that had been received when the call
	 * was sent
	 * @param response the future for the response
	 */
	private record InFlightCall(long sentAt, long deadline, long receivedBefore,
			CompletableFuture<@Nullable ServiceResponse> response) {

		boolean isOverdue(long now) {
			return now - this.deadline >= 0;
		}

	}

}
