package io.roster.locks.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends calls to one URL of the lock service, which is either a replica or a load
 * balancer. All calls share one WebSocket {@link Connection}. If there is no connection,
 * for example because a proxy or the service does not allow it, each call is sent as an
 * HTTP request.
 */
final class Replica {

	private static final Logger log = LoggerFactory.getLogger(Replica.class);

	/**
	 * The reconnect delay after a connection was refused or delivered no messages. HTTP
	 * is used in the meantime.
	 */
	private static final Duration AFTER_REFUSAL = Duration.ofMinutes(1);

	/**
	 * The reconnect delay after a handshake received no response or a server error.
	 */
	private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

	/**
	 * The maximum time that calls wait for a connection to open before they fall back to
	 * HTTP.
	 */
	private static final Duration PATIENCE = Duration.ofMillis(200);

	/**
	 * The delay before held locks are announced on a connection, which gives the client
	 * time to register a lock that was just granted.
	 */
	private static final Duration SOON = Duration.ofMillis(500);

	private final URI url;

	private final Context context;

	/**
	 * The number of outstanding requests to announce the held locks. A lock that was
	 * acquired over HTTP may be unknown to the connection until it is announced.
	 */
	private final AtomicInteger untold = new AtomicInteger();

	// Everything below is guarded by this.

	/**
	 * The result of the latest connection attempt. Completes with {@code null} if there
	 * is no connection.
	 */
	private CompletableFuture<@Nullable Connection> connection = CompletableFuture.completedFuture(null);

	/**
	 * A copy of {@link #connection} that completes with {@code null} if the handshake
	 * takes too long.
	 */
	private CompletableFuture<@Nullable Connection> soon = this.connection;

	/**
	 * The ticker value before which no connection is opened.
	 */
	private long pausedUntil;

	/**
	 * The number of consecutive connections that ended without a message from the
	 * replica.
	 */
	private int unproven;

	/**
	 * The HTTP client that opens the WebSocket connections. Its tasks run directly on the
	 * submitting thread, so the thread that reads a response also wakes the caller. This
	 * client is used for nothing else, so if its thread is blocked, calls still reach the
	 * other replicas, and reach this replica over HTTP.
	 * <p>
	 * Set to {@code null} on close, because in Java 17 the thread of an HTTP client ends
	 * only when the client is no longer referenced.
	 */
	private @Nullable HttpClient sockets;

	Replica(URI url, HttpClient sockets, Context context) {
		this.url = url;
		this.sockets = sockets;
		this.context = context;
		this.pausedUntil = context.ticker.getAsLong();
	}

	URI url() {
		return this.url;
	}

	/**
	 * Sends a call, preferably over the WebSocket. If the connection is lost, the call is
	 * retried once on a new connection, and then over HTTP. This is safe because every
	 * call to the service may be repeated.
	 * @param request the request to send
	 * @param caller the caller's future. Once it is done, the request is not sent again,
	 * because an abandoned acquire request would arrive after its release and create a
	 * new place in the queue
	 * @return a future that completes with the response, or with the failure of the last
	 * attempt
	 * @throws LockUnavailableException if the bearer token cannot be obtained at the
	 * moment
	 */
	CompletableFuture<Answer> send(Request request, Replicas.Caller caller) {
		String shown = this.context.token.header();
		return onConnection(request, shown, caller)
			.thenCompose((answer) -> resendIfUnanswered(answer, () -> onConnection(request, shown, caller)))
			.thenCompose((answer) -> resendIfUnanswered(answer, () -> byHttpMeanwhile(request, shown, caller)));
	}

	/**
	 * Returns the given response as a completed future, or makes the next attempt if
	 * there is no response.
	 */
	private static <T extends @Nullable Answer> CompletableFuture<T> resendIfUnanswered(@Nullable T answer,
			Supplier<CompletableFuture<T>> nextAttempt) {
		if (answer != null) {
			return CompletableFuture.completedFuture(answer);
		}
		return nextAttempt.get();
	}

	/**
	 * Sends a call over HTTP. If a connection opens while the call is in flight,
	 * announces the held locks afterwards, because the call may have acquired a lock that
	 * is unknown to the connection.
	 */
	private CompletableFuture<Answer> byHttpMeanwhile(Request request, String shown, Replicas.Caller caller) {
		boolean wasConnected = isConnected();
		CompletableFuture<Answer> answer = byHttp(request, shown, caller);
		if (wasConnected) {
			return answer;
		}
		return answer.whenComplete((answered, failure) -> tellIfConnected());
	}

	/**
	 * Requests that the held locks be announced on the connection, if it is open. The
	 * announcement is delayed until the client has registered a newly granted lock.
	 * Requests that arrive in the meantime are coalesced.
	 */
	private void tellIfConnected() {
		if (!isConnected()) {
			return;
		}
		boolean alreadyScheduled = this.untold.getAndIncrement() != 0;
		if (!alreadyScheduled) {
			tellSoon();
		}
	}

	/**
	 * Runs the client's callback that announces the held locks, after a short delay.
	 * Schedules another announcement if further requests have arrived by then.
	 */
	private void tellSoon() {
		int told = this.untold.get();
		CompletableFuture.delayedExecutor(SOON.toMillis(), TimeUnit.MILLISECONDS, this.context.threads).execute(() -> {
			this.context.connected.run();
			if (!this.untold.compareAndSet(told, 0)) {
				tellSoon();
			}
		});
	}

	private synchronized boolean isConnected() {
		Connection known = this.connection.getNow(null);
		return known != null && known.isOpen();
	}

	/**
	 * Sends a call over the WebSocket, connecting first if necessary.
	 * @return a future that completes with the response, or with {@code null} if no
	 * connection could carry the call or the caller has given up
	 */
	private CompletableFuture<@Nullable Answer> onConnection(Request request, String shown, Replicas.Caller caller) {
		return connect(shown).thenCompose((open) -> {
			if (open == null || caller.isDone()) {
				return CompletableFuture.completedFuture(null);
			}
			return open.send(request);
		});
	}

	/**
	 * Returns the current connection, or starts opening a new one unless connecting is
	 * suspended or this object is closed. Suspends connecting if consecutive connections
	 * have ended without a message. An open connection is kept when the token changes,
	 * because the principal stays the same.
	 * @return a future that completes with the connection, or with {@code null} if there
	 * is none or the handshake takes too long
	 */
	private synchronized CompletableFuture<@Nullable Connection> connect(String shown) {
		Connection known = this.connection.getNow(null);
		boolean usable = known != null && known.isOpen();
		if (known != null && !usable) {
			this.connection = CompletableFuture.completedFuture(null);
			this.unproven = known.isProven() ? 0 : this.unproven + 1;
			// A single such connection may just have been idle, or its replica may have
			// stopped.
			if (this.unproven > 1) {
				pause(null);
			}
		}
		boolean needsConnection = this.connection.isDone() && !usable;
		if (needsConnection && this.sockets != null && !isConnectingSuspended()) {
			this.connection = open(this.sockets.newWebSocketBuilder(), shown);
			this.soon = this.connection.copy().completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
			CompletableFuture<?> unused = this.connection.thenAccept((open) -> tellIfConnected());
		}
		return this.connection.isDone() ? this.connection : this.soon;
	}

	private synchronized boolean isConnectingSuspended() {
		return this.context.ticker.getAsLong() - this.pausedUntil < 0;
	}

	/**
	 * Opens a WebSocket connection and verifies it with a ping. Suspends further attempts
	 * for a while if either step fails.
	 * @return a future that completes with the connection, or with {@code null} on
	 * failure
	 */
	private CompletableFuture<@Nullable Connection> open(WebSocket.Builder handshake, String shown) {
		Connection opening = new Connection(this.context.ticker, this.context.threads, this.context.leaseEnds);
		handshake.connectTimeout(this.context.connectTimeout);
		if (!shown.isEmpty()) {
			handshake.header("Authorization", shown);
		}
		// http becomes ws, and https becomes wss.
		URI address = URI.create("ws" + this.url.toString().substring("http".length()) + "/api/v1/connection");
		// The handshake resolves the name of the host, which may block.
		CompletableFuture<WebSocket> socket = CompletableFuture.completedFuture(address)
			.thenComposeAsync((to) -> handshake.buildAsync(to, opening), this.context.threads);
		return socket.thenCompose(opening::opened).handle((pong, failure) -> {
			if (pong == null) {
				Throwable cause = (failure != null) ? failure.getCause() : null;
				pause(cause);
				return null;
			}
			return opening;
		});
	}

	/**
	 * Suspends connection attempts, for a minute after a refusal and for a second after a
	 * temporary failure. Calls use HTTP in the meantime.
	 * @param failure the failure of the connection attempt, or {@code null} if a
	 * connection was opened but delivered no messages
	 */
	private synchronized void pause(@Nullable Throwable failure) {
		Duration pause = isRefusal(failure) ? AFTER_REFUSAL : AFTER_FAILURE;
		this.pausedUntil = this.context.ticker.getAsLong() + pause.toNanos();
		log.debug("Calls to {} use HTTP for {}, because no WebSocket could be opened", this.url, pause, failure);
	}

	/**
	 * Returns whether a failed connection attempt indicates that WebSockets are not
	 * allowed. Only server errors and I/O errors other than a rejected handshake count as
	 * temporary.
	 */
	private static boolean isRefusal(@Nullable Throwable failure) {
		if (failure instanceof WebSocketHandshakeException handshakeFailure) {
			return handshakeFailure.getResponse().statusCode() < Answer.SERVER_ERROR;
		}
		return !(failure instanceof IOException);
	}

	/**
	 * Sends a call as an asynchronous HTTP request, unless the caller has given up. The
	 * request is cancelled if it times out or the caller gives up later.
	 * <p>
	 * The JDK's HTTP client completes its futures in the common pool, which the
	 * application may saturate while it holds a lock. The response is therefore taken
	 * from the body subscriber, which runs on a thread of this client. If the common pool
	 * delays a failure, the call ends at its timeout.
	 */
	private CompletableFuture<Answer> byHttp(Request request, String shown, Replicas.Caller caller) {
		if (caller.isDone()) {
			return CompletableFuture.failedFuture(new CancellationException("the caller has given up"));
		}
		HttpRequest.BodyPublisher requestBody = BodyPublishers.noBody();
		if (!request.body().isEmpty()) {
			requestBody = BodyPublishers.ofString(request.body());
		}
		HttpRequest.Builder sent = HttpRequest.newBuilder(URI.create(this.url + request.path()))
			.header("Content-Type", "application/json")
			.header("Accept", "application/json, application/problem+json")
			.method(request.method(), requestBody);
		if (!shown.isEmpty()) {
			sent.header("Authorization", shown);
		}
		long sentAt = this.context.ticker.getAsLong();
		CompletableFuture<Answer> answer = new CompletableFuture<Answer>().orTimeout(request.timeout().toMillis(),
				TimeUnit.MILLISECONDS);
		CompletableFuture<?> exchange = this.context.http.sendAsync(sent.build(),
				(response) -> BodySubscribers.mapping(BodySubscribers.ofByteArray(),
						(body) -> answer.completeAsync(() -> Answer.of(response, body, sentAt), Runnable::run)));
		CompletableFuture<?> unused = exchange.whenComplete((response, failure) -> {
			if (failure != null) {
				answer.completeExceptionally(failure);
			}
		});
		unused = answer.whenComplete((answered, failure) -> {
			if (failure != null) {
				exchange.cancel(true);
			}
		});
		caller.begins(answer);
		return answer;
	}

	/**
	 * Closes the connection once its pending calls have completed. Later calls are sent
	 * over HTTP.
	 */
	synchronized void close() {
		this.sockets = null;
		CompletableFuture<?> unused = this.connection.thenAccept((open) -> {
			if (open != null) {
				open.close();
			}
		});
	}

	/**
	 * The resources and callbacks that a lock client uses for all of its URLs.
	 *
	 * @param http the HTTP client for calls that cannot be sent over a WebSocket
	 * @param threads the executor for tasks that may block
	 * @param token the credentials
	 * @param connectTimeout the timeout of a handshake
	 * @param ticker the source of monotonic time, in nanoseconds
	 * @param leaseEnds the callback that receives the lease id when a connection reports
	 * the end of a lease
	 * @param connected the callback that announces the held locks, by renewing them, when
	 * a connection is open that may not know all of them
	 */
	record Context(HttpClient http, Executor threads, BearerToken token, Duration connectTimeout, LongSupplier ticker,
			Consumer<String> leaseEnds, Runnable connected) {
	}

}
