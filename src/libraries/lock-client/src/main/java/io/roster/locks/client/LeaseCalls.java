package io.roster.locks.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.locks.LockNames;
import io.roster.locks.Mode;
import io.roster.locks.OnDeadlock;
import io.roster.locks.client.json.Json;
import io.roster.locks.client.thread.Timeouts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the requests that acquire, renew and release a single lease. All points in time
 * are values of the client's ticker, in nanoseconds.
 * <p>
 * The {@code starter} of a request calls the token supplier, which may block. It must not
 * do so on a thread that watches deadlines or reads responses, or under the monitor of a
 * {@link HeldLock}.
 */
final class LeaseCalls {

	private static final Logger log = LoggerFactory.getLogger(LeaseCalls.class);

	private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);

	/** The longest time that one call waits in the queue. */
	private static final Duration MAX_WAIT_PER_CALL = Duration.ofSeconds(20);

	/**
	 * The lower bound for the timeout of a renewal. The timeout must be short enough to
	 * leave time for other replicas, but long enough for a slow machine.
	 */
	private static final Duration MIN_RENEWAL_TIMEOUT = Duration.ofMillis(200);

	private static final int RENEWAL_TIMEOUTS_PER_TTL = 6;

	/**
	 * The fraction of the TTL for which a lease counts as held, to allow for clock drift.
	 */
	private static final double USABLE_TTL_FRACTION = 0.99;

	private static final String MULTI_LOCKS_PATH = "/api/v1/multi-locks";

	private final LockClient client;

	private final List<String> locks;

	private final boolean multiLock;

	private final UUID lease = UUID.randomUUID();

	private final AcquireOptions options;

	private volatile Duration ttl;

	/**
	 * The number of acquire requests for this lease, including retries.
	 */
	private final AtomicInteger acquireAttempts = new AtomicInteger();

	/**
	 * Creates an instance with a new random lease id. Does not send a request.
	 * @param multiLock whether to use the {@code /multi-locks} endpoint, even for a
	 * single lock
	 * @throws IllegalArgumentException if that endpoint is combined with a mode that is
	 * not exclusive
	 */
	LeaseCalls(LockClient client, List<String> locks, boolean multiLock, AcquireOptions options) {
		if (multiLock && options.mode() != Mode.EXCLUSIVE) {
			throw new IllegalArgumentException("several locks at once need the mode EXCLUSIVE, not " + options.mode());
		}
		this.client = client;
		this.locks = List.copyOf(locks);
		this.multiLock = multiLock;
		this.options = options;
		this.ttl = options.ttl();
	}

	/**
	 * Returns the calls for the same locks, with a new lease and the given options.
	 */
	LeaseCalls withOptions(AcquireOptions newOptions) {
		return new LeaseCalls(this.client, this.locks, this.multiLock, newOptions);
	}

	/**
	 * Returns the comma-separated names of the locks, for use in messages.
	 */
	String lock() {
		return String.join(", ", this.locks);
	}

	List<String> locks() {
		return this.locks;
	}

	UUID lease() {
		return this.lease;
	}

	Duration ttl() {
		return this.ttl;
	}

	/**
	 * Records a longer TTL that the service has granted, for use in all later requests
	 * and deadlines.
	 */
	void updateTtl(Duration newTtl) {
		this.ttl = newTtl;
	}

	AcquireOptions options() {
		return this.options;
	}

	Executor caller() {
		return this.client.threads().caller();
	}

	Executor background() {
		return this.client.threads().senders();
	}

	long now() {
		return this.client.now();
	}

	/**
	 * Returns the ticker value at which the lease stops counting as held in this process.
	 * This is 99% of the TTL after the answered request was sent, because the clocks of
	 * two machines run at different rates.
	 */
	long deadline(ServiceResponse response) {
		return response.sentAt() + (long) (this.ttl.toNanos() * USABLE_TTL_FRACTION);
	}

	/**
	 * Sends an acquire request, which joins the queue or continues waiting in it. A
	 * single request waits for at most 20 seconds or half the TTL, whichever is shorter,
	 * so that a crashed client leaves the queue soon, and so that much of the TTL remains
	 * when the lock is granted.
	 * @param waitUntil the time at which the caller's maximum wait ends
	 * @param giveUpAt the time after which a failed request is not retried
	 */
	CompletableFuture<ServiceResponse> acquire(long waitUntil, long giveUpAt, Executor starter) {
		return this.client.replicas().send(() -> {
			this.acquireAttempts.incrementAndGet();
			Duration maxWaitPerCall = shorter(this.ttl.dividedBy(2), MAX_WAIT_PER_CALL);
			Duration wait = shorter(timeUntil(waitUntil), maxWaitPerCall);
			return buildAcquireRequest(this.ttl, wait, null);
		}, giveUpAt, starter);
	}

	/**
	 * Returns whether more than one acquire request was sent. The lease may then have a
	 * place in the queue despite a refusal, created by an earlier request whose response
	 * was lost.
	 */
	boolean mayHavePlace() {
		return this.acquireAttempts.get() > 1;
	}

	/**
	 * Requests a longer TTL by repeating the acquire request with the holder's fencing
	 * token and no wait. Without the token, a replica that still sees an earlier holder
	 * would refuse the lease and delete it. The service never shortens a TTL, so an older
	 * request that arrives late does no harm. Does not change {@link #ttl()}.
	 * @param giveUpAt the time after which a failed request is not retried
	 */
	CompletableFuture<ServiceResponse> extend(Duration newTtl, long fencingToken, long giveUpAt) {
		return this.client.replicas()
			.send(() -> buildAcquireRequest(newTtl, Duration.ZERO, Long.toString(fencingToken)), giveUpAt, caller());
	}

	/** The fencing token is {@code null} unless a holder extends its TTL. */
	private Request buildAcquireRequest(Duration requestedTtl, Duration wait, @Nullable String fencingToken) {
		Map<String, Object> body = new LinkedHashMap<>();
		body.put("owner", Objects.requireNonNullElse(this.options.owner(), this.client.owner()));
		if (this.multiLock) {
			body.put("lease", this.lease);
			body.put("locks", this.locks.stream().map(LockNames::stored).toList());
		}
		else {
			body.put("mode", this.options.mode());
		}
		body.put("ttl", requestedTtl.toString());
		body.put("wait", wait.toString());
		body.put("metadata", this.options.metadata());
		if (this.options.onDeadlock() != OnDeadlock.WAIT) {
			// Omit the default, because a service that does not know this field rejects
			// it.
			body.put("onDeadlock", this.options.onDeadlock());
		}
		if (fencingToken != null) {
			body.put("fencingToken", fencingToken);
		}
		Duration timeout = wait.plus(this.client.answerTimeout());
		if (this.multiLock) {
			return new Request("POST", MULTI_LOCKS_PATH, Json.write(body), timeout);
		}
		return new Request("PUT", path(""), Json.write(body), timeout);
	}

	/**
	 * Returns the time remaining until the given ticker value, or zero if it has passed.
	 */
	Duration timeUntil(long time) {
		return Duration.ofNanos(Math.max(0, time - now()));
	}

	private static Duration shorter(Duration first, Duration second) {
		return (first.compareTo(second) < 0) ? first : second;
	}

	/**
	 * Renews the lease, trying the replicas in turn until one responds or
	 * {@code giveUpAt} is reached. The timeout of each request is a sixth of the TTL or
	 * 200 ms, whichever is longer, but never exceeds the client's answer timeout.
	 */
	CompletableFuture<ServiceResponse> renew(long fencingToken, long giveUpAt, Executor starter) {
		String body = Json.write(Map.of("fencingToken", Long.toString(fencingToken)));
		Duration timeout = this.ttl.dividedBy(RENEWAL_TIMEOUTS_PER_TTL);
		if (timeout.compareTo(MIN_RENEWAL_TIMEOUT) < 0) {
			timeout = MIN_RENEWAL_TIMEOUT;
		}
		timeout = shorter(timeout, this.client.answerTimeout());
		Request renewal = new Request("POST", path("/renew"), body, timeout);
		return this.client.replicas().send(() -> renewal, giveUpAt, starter);
	}

	/**
	 * Renews the lease like {@link #renew}, but stops retrying after a sixth of the TTL,
	 * which leaves the caller time to try again.
	 */
	CompletableFuture<ServiceResponse> tryRenew(long fencingToken, Executor starter) {
		return renew(fencingToken, now() + this.ttl.toNanos() / RENEWAL_TIMEOUTS_PER_TTL, starter);
	}

	/**
	 * Creates the exception that reports this lease as gone, with the explanation from
	 * the response.
	 */
	LeaseLostException leaseLostException(ServiceResponse response) {
		return new LeaseLostException(
				"lease %s of lock %s is gone: %s".formatted(this.lease, lock(), response.explanation()));
	}

	/**
	 * Releases the lease asynchronously. Retries until a replica responds, for at most
	 * the TTL or the client's answer timeout, whichever is longer. A failure is logged,
	 * and closing the client waits for the release. The lease must not be used for
	 * anything else afterwards.
	 */
	CompletableFuture<ServiceResponse> release(Executor starter) {
		long giveUpAt = now() + Math.max(this.ttl.toNanos(), this.client.answerTimeout().toNanos());
		Request release = new Request("DELETE", path(""), "", this.client.answerTimeout());
		CompletableFuture<ServiceResponse> sent = this.client.replicas()
			.send(() -> release, giveUpAt, starter)
			.whenComplete(this::logFailedRelease);
		this.client.trackRelease(sent);
		return sent;
	}

	CompletableFuture<ServiceResponse> releaseInBackground() {
		return release(background());
	}

	/**
	 * Asks the service to end the lease at the given time, even if this process has
	 * exited by then. The request is a final renewal, which an old service does not
	 * support and which is refused for a revoked lease. Unless the response
	 * {@linkplain #confirmsEnd confirms the end}, this client releases the lease at that
	 * time itself, provided that it is still running. Closing the client waits for the
	 * request.
	 * @param time the ticker value at which the lease should end
	 * @return a future that completes normally when the request has finished, even if it
	 * failed
	 */
	CompletableFuture<?> endAt(long fencingToken, long time, Executor starter) {
		CompletableFuture<ServiceResponse> sent = this.client.replicas()
			.send(() -> buildFinalRenewal(fencingToken, time), time, starter);
		this.client.trackRelease(sent);
		return sent.handle((response, _) -> {
			if (response == null || !confirmsEnd(response)) {
				this.client.schedule(timeUntil(time), () -> {
					var _ = releaseInBackground();
				});
			}
			return true;
		});
	}

	/** A revoked lease still exists, and so needs a release. */
	private static boolean confirmsEnd(ServiceResponse response) {
		if (response.status() == ServiceResponse.GONE) {
			return !response.hasProblemType(ServiceResponse.REVOKED);
		}
		return response.status() == ServiceResponse.OK;
	}

	private Request buildFinalRenewal(long fencingToken, long time) {
		String body = Json.write(Map.of("fencingToken", Long.toString(fencingToken), "endAfter", timeUntil(time)));
		return new Request("POST", path("/renew"), body, this.client.answerTimeout());
	}

	/**
	 * Returns a future that completes on a worker thread when the given release has
	 * finished, or after five seconds. The future completes normally even if the release
	 * fails.
	 */
	CompletableFuture<Void> awaitReleaseAsync(CompletableFuture<?> release) {
		return Timeouts.completeAfter(RELEASE_TIMEOUT, release.handle((_, _) -> true), false).thenRunAsync(() -> {
			// Dependent stages must not block the thread that reads all responses.
		}, this.client.workers());
	}

	/**
	 * Blocks until the given release has finished, for at most five seconds, after which
	 * the release continues in the background. A timeout or failure is only logged. If
	 * interrupted, returns early and restores the interrupt flag.
	 * @param description a description of what is being released, for log messages
	 */
	static void awaitRelease(CompletableFuture<?> release, String description) {
		try {
			release.get(RELEASE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
		catch (TimeoutException _) {
			log.info("The release of {} continues in the background", description);
		}
		catch (ExecutionException ex) {
			log.debug("The release of {} failed, as was reported", description, ex);
		}
	}

	private void logFailedRelease(@Nullable ServiceResponse response, @Nullable Throwable failure) {
		if (response == null || response.status() != ServiceResponse.OK) {
			String reason = describeFailure(response, failure);
			log.warn("Lease {} of lock {} could not be released, and ends after its TTL of {}: {}", this.lease, lock(),
					this.ttl, reason);
		}
	}

	/**
	 * Describes an unsuccessful call for the log: the refusal if there is a response, and
	 * otherwise the exception.
	 */
	static String describeFailure(@Nullable ServiceResponse response, @Nullable Throwable failure) {
		if (response != null) {
			return String.valueOf(response.toException().getMessage());
		}
		return String.valueOf(failure);
	}

	private String path(String action) {
		String collectionPath = this.multiLock ? MULTI_LOCKS_PATH : leasesPath(this.locks.getFirst());
		return collectionPath + "/" + this.lease + action;
	}

	/**
	 * Returns the percent-encoded URL path of the leases of the given lock, using the
	 * {@linkplain LockNames#stored stored form} of its name.
	 */
	static String leasesPath(String lock) {
		String name = URLEncoder.encode(LockNames.stored(lock), StandardCharsets.UTF_8).replace("+", "%20");
		return "/api/v1/locks/" + name + "/leases";
	}

}
