package io.roster.locks.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

import io.roster.locks.client.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * Gives Roster's other packages the connections and threads of a client, for calls that
 * are not about an ordinary lock. Intended for internal use by Roster.
 */
public final class ClientAccess {

	private final LockClient client;

	private @Nullable Outbox outbox;

	ClientAccess(LockClient client) {
		this.client = client;
	}

	/** Returns the only instance of a client. */
	public static ClientAccess of(LockClient client) {
		return client.access();
	}

	/**
	 * Sends a request, and retries it for the wait plus the client's patience. May block
	 * in the token supplier.
	 * @param wait how long the lock service may hold back its answer
	 */
	public CompletableFuture<? extends Answer> send(String method, String path, String body, Duration wait) {
		Request request = new Request(method, path, body, wait.plus(this.client.answerTimeout()));
		return this.client.replicas().send(() -> request, now() + wait.plus(this.client.patience()).toNanos());
	}

	/**
	 * Sends one POST request from a worker. Its failure does not affect locks.
	 * @param attempt the number of earlier attempts, which selects the replica
	 */
	public CompletableFuture<Answer> postAside(String path, String body, int attempt) {
		Request request = new Request("POST", path, body, this.client.answerTimeout());
		return CompletableFuture.completedFuture(request)
			.thenComposeAsync((post) -> this.client.replicas().sendAside(post, attempt), workers())
			.thenApply(Answer.class::cast);
	}

	/** Returns the path of the leases of a lock. */
	public static String leasesPath(String lock) {
		return LeaseCalls.leasesPath(lock);
	}

	/** Releases a lease in the background. Closing the client waits for that. */
	public void release(String leasePath) {
		this.client.trackRelease(send("DELETE", leasePath, "", Duration.ZERO));
	}

	/** Blocks for an answer, and throws a failure as a {@link LockException}. */
	public static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
		return LockClient.await(answer);
	}

	/** Creates the exception for a call without a usable answer. */
	public static LockUnavailableException unavailable(String message) {
		return new LockUnavailableException(message, null);
	}

	/** Returns whether a failure is a refusal with the given problem type. */
	public static boolean isRefusal(Throwable failure, String problemType) {
		return failure instanceof LockRefusedException refusal && refusal.problemType.endsWith(":" + problemType);
	}

	/** Acquires locks without blocking, and passes on the holders of a busy lock. */
	public CompletableFuture<Optional<HeldLock>> tryAcquireAsync(List<String> locks, AcquireOptions options,
			Consumer<LockHolders> holdersListener) {
		return this.client.tryAcquireAsync(locks, options, holdersListener);
	}

	/** Calls a listener, which must not block, on the thread that finds a loss. */
	public static void onLoss(HeldLock lock, Consumer<LostLock> listener) {
		lock.onEnd(() -> Optional.ofNullable(lock.loss()).ifPresent(listener));
	}

	/** Marks a lock as lost if its deadline has passed. Its holder has not seen that. */
	public static void checkDeadline(HeldLock lock) {
		var _ = lock.isValid();
	}

	/**
	 * Sets what {@link HeldLock#keepAtLeast} does instead of keeping the lock.
	 * @param keeper must not block. With {@code null}, the lock itself is kept again
	 */
	public static void redirectKeepAtLeast(HeldLock lock, @Nullable Consumer<Duration> keeper) {
		lock.keeper = keeper;
	}

	/** Releases the lease of a closed lock before its {@code keepAtLeast} has passed. */
	public static CompletableFuture<?> releaseKept(HeldLock lock) {
		return lock.releaseKept();
	}

	/** Returns the id under which the lock service keeps the runs of a task. */
	public String taskId(String name, String identity) {
		return this.client.taskScope().taskId(name, identity);
	}

	/** Returns the application of the client's {@link TaskScope}, if it has one. */
	public @Nullable String application() {
		return this.client.taskScope().application();
	}

	/** Returns threads that may block. */
	public Executor workers() {
		return this.client.workers();
	}

	/** Runs an action, which must not block, after a delay or until the client closes. */
	public void schedule(Duration delay, Runnable action) {
		this.client.schedule(delay, action);
	}

	/** Returns the value of the monotonic ticker, in nanoseconds. */
	public long now() {
		return this.client.now();
	}

	/** Returns whether the client is closed. */
	public boolean isClosed() {
		return this.client.isClosed();
	}

	/** Returns the client's outbox, which the first call creates. */
	public synchronized Outbox outbox(Function<ClientAccess, Outbox> factory) {
		if (this.outbox == null) {
			this.outbox = factory.apply(this);
		}
		return this.outbox;
	}

	synchronized CompletableFuture<?> flushOutbox() {
		return (this.outbox != null) ? this.outbox.flush() : CompletableFuture.completedFuture(null);
	}

	/** Messages that the client sends before it closes. */
	public interface Outbox {

		/** Sends what waits, and returns a future that completes after that. */
		CompletableFuture<?> flush();

	}

	/** A response from the lock service. */
	public interface Answer {

		/** Returns the HTTP status. */
		int status();

		/** Returns the body. */
		Json body();

		/** Returns whether the body is a problem detail of the given type. */
		boolean hasProblemType(String name);

		/** Returns whether the request may succeed soon, or at another replica. */
		boolean isRetryable();

		/** Returns whether the metadata of the request exceeds the service's limit. */
		boolean rejectsMetadata();

		/** Creates the exception for a refused request. */
		LockException toException();

	}

}
