package io.roster.locks.client;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/**
 * The way of a {@code LockClient}'s calls to one replica, without the client.
 */
public final class ConnectedCalls {

	private static final Duration TIMEOUT = Duration.ofMinutes(6);

	private final Executor threads = new ClientThreads().workers();

	private final ReplicaEndpoint replica;

	public ConnectedCalls(URI url, String key) {
		HttpClient.Builder client = HttpClient.newBuilder().executor(this.threads);
		this.replica = new ReplicaEndpoint(url, client.build(), new ReplicaEndpoint.Context(new HttpPool(client::build),
				this.threads, new BearerToken(() -> key), TIMEOUT, System::nanoTime, (lease) -> {
				}, () -> {
				}));
	}

	/**
	 * Makes a call.
	 * @param answer takes the status and the body
	 */
	public <T> CompletableFuture<T> send(String method, String path, String body,
			BiFunction<Integer, String, T> answer) {
		long giveUpAt = System.nanoTime() + TIMEOUT.toNanos();
		return this.replica.send(new Request(method, path, body, TIMEOUT), giveUpAt, new Replicas.ResponseFuture())
			.thenApplyAsync((answered) -> answer.apply(answered.status(), answered.body().toString()), this.threads);
	}

	public void close() {
		this.replica.close();
	}

}
