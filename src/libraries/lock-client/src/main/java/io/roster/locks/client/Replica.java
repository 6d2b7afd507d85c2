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

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica, or what balances over several. Calls travel on one {@link Connection}.
 * Where there is none, because a proxy or the service does not let it through, each call
 * is an HTTP request.
 */
final class Replica {

	private static final Logger log = LoggerFactory.getLogger(Replica.class);

	/** How long HTTP is used after a connection was refused, or passed no messages. */
	private static final Duration AFTER_REFUSAL = Duration.ofMinutes(1);

	/** How long it is used after nobody has answered, or with a server's error. */
	private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

	/** How long calls wait while a connection is opened, before they go by HTTP. */
	private static final Duration PATIENCE = Duration.ofMillis(200);

	/** When the holder of a lock is known after the answer to its call. */
	private static final Duration SOON = Duration.ofMillis(500);

	private final URI url;

	private final Context context;

	/** Calls answered by HTTP whose locks the connection may not know. */
	private final AtomicInteger untold = new AtomicInteger();

	// Everything below is guarded by this.

	private CompletableFuture<@Nullable Connection> connection = CompletableFuture.completedFuture(null);

	/** The same, or {@code null} if that takes too long. */
	private CompletableFuture<@Nullable Connection> soon = this.connection;

	/** The ticker before which no connection is opened. */
	private long pausedUntil;

	/** How many connections in a row have ended without a message of the replica. */
	private int unproven;

	/**
	 * Opens the connections. Its tasks run where they arise, so the thread that reads an
	 * answer also wakes the caller. It serves nothing else: if its thread is held up,
	 * calls still reach other replicas, and this one by HTTP.
	 * <p>
	 * {@code null} after the close. In Java 17, its thread ends only when nothing refers
	 * to it.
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
	 * Sends a call. A call whose connection is lost is sent once more on a new one, and
	 * then by HTTP: every call of the service may be repeated.
	 * @param request the call
	 * @param caller once it is done, the call is not sent again: an acquire that was
	 * given up would come after its release, and take a new place
	 * @return completes with the answer, or with the failure of the last try
	 * @throws LockUnavailableException if there is no bearer token at the moment
	 */
	CompletableFuture<Answer> send(Request request, Replicas.Caller caller) {
		String shown = this.context.token.header();
		return onConnection(request, shown, caller)
			.thenCompose((answer) -> (answer != null) ? CompletableFuture.completedFuture(answer)
					: onConnection(request, shown, caller))
			.thenCompose((answer) -> (answer != null) ? CompletableFuture.completedFuture(answer)
					: byHttpMeanwhile(request, shown, caller));
	}

	/**
	 * While a connection is opened, a call that is answered by HTTP may acquire a lock
	 * that the connection does not know of.
	 */
	private CompletableFuture<Answer> byHttpMeanwhile(Request request, String shown, Replicas.Caller caller) {
		boolean wasConnected = isConnected();
		CompletableFuture<Answer> answer = byHttp(request, shown, caller);
		return wasConnected ? answer : answer.whenComplete((answered, failure) -> tellIfConnected());
	}

	/**
	 * A moment later the client knows the lock. Many calls may be answered until then.
	 */
	private void tellIfConnected() {
		if (isConnected() && this.untold.getAndIncrement() == 0) {
			tellSoon();
		}
	}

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

	private CompletableFuture<@Nullable Answer> onConnection(Request request, String shown, Replicas.Caller caller) {
		return connect(shown).thenCompose((open) -> (open != null && !caller.isDone()) ? open.send(request)
				: CompletableFuture.completedFuture(null));
	}

	/** A connection stays as it is when the token changes: the principal is the same. */
	private synchronized CompletableFuture<@Nullable Connection> connect(String shown) {
		Connection known = this.connection.getNow(null);
		boolean usable = known != null && known.isOpen();
		if (known != null && !usable) {
			this.connection = CompletableFuture.completedFuture(null);
			this.unproven = known.isProven() ? 0 : this.unproven + 1;
			// A single one may have been idle, or its replica has stopped.
			if (this.unproven > 1) {
				pause(null);
			}
		}
		if (this.connection.isDone() && !usable && this.sockets != null
				&& this.context.ticker.getAsLong() - this.pausedUntil >= 0) {
			this.connection = open(this.sockets.newWebSocketBuilder(), shown);
			this.soon = this.connection.copy().completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
			CompletableFuture<?> unused = this.connection.thenAccept((open) -> tellIfConnected());
		}
		return this.connection.isDone() ? this.connection : this.soon;
	}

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
				pause((failure != null) ? failure.getCause() : null);
				return null;
			}
			return opening;
		});
	}

	/**
	 * Opens no connection for a while.
	 * @param failure the failure of the handshake, if it has failed
	 */
	private synchronized void pause(@Nullable Throwable failure) {
		boolean refused = (failure instanceof WebSocketHandshakeException answered)
				? answered.getResponse().statusCode() < Answer.SERVER_ERROR : !(failure instanceof IOException);
		Duration pause = refused ? AFTER_REFUSAL : AFTER_FAILURE;
		this.pausedUntil = this.context.ticker.getAsLong() + pause.toNanos();
		log.debug("{} is asked by HTTP for {}, because it opens no connection", this.url, pause, failure);
	}

	/**
	 * Sends a call, and waits without a thread. A job of the application may fill the
	 * common pool while it holds a lock, and Java's HTTP client completes its future
	 * there. So the answer is taken from the body, which a thread of this client reads.
	 * If the pool holds up a failure, the call ends at its timeout.
	 */
	private CompletableFuture<Answer> byHttp(Request request, String shown, Replicas.Caller caller) {
		if (caller.isDone()) {
			return CompletableFuture.failedFuture(new CancellationException("the caller has given up"));
		}
		HttpRequest.Builder sent = HttpRequest.newBuilder(URI.create(this.url + request.path()))
			.header("Content-Type", "application/json")
			.header("Accept", "application/json, application/problem+json")
			.method(request.method(),
					request.body().isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(request.body()));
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

	/** Closes the connection when its calls are answered. Later ones go by HTTP. */
	synchronized void close() {
		this.sockets = null;
		CompletableFuture<?> unused = this.connection.thenAccept((open) -> {
			if (open != null) {
				open.close();
			}
		});
	}

	/**
	 * What the replicas of one client share.
	 *
	 * @param http sends the calls that no connection takes
	 * @param threads run what may block
	 * @param token the credentials
	 * @param connectTimeout the longest time for a handshake
	 * @param ticker the time
	 * @param leaseEnds takes the id of a lease whose end a connection reports
	 * @param connected runs when a connection is open that may not know all held locks
	 */
	record Context(HttpClient http, Executor threads, BearerToken token, Duration connectTimeout, LongSupplier ticker,
			Consumer<String> leaseEnds, Runnable connected) {
	}

}
