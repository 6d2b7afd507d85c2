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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.locks.LockNames;
import io.roster.locks.Mode;
import io.roster.locks.OnDeadlock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The calls about one lease.
 */
final class LeaseCalls {

	private static final Logger log = LoggerFactory.getLogger(LeaseCalls.class);

	private static final Duration LONGEST_CLOSE = Duration.ofSeconds(5);

	/** The longest time that one call waits in the queue. */
	private static final Duration LONGEST_CALL = Duration.ofSeconds(20);

	/**
	 * A renewal that a replica leaves unanswered must leave time for the others, but even
	 * a slow machine needs some.
	 */
	private static final Duration SHORTEST_ANSWER = Duration.ofMillis(200);

	private static final int ANSWERS_PER_TTL = 6;

	private static final double CLOCK_DRIFT = 0.99;

	private static final String SEVERAL = "/api/v1/multi-locks";

	private final LockClient client;

	private final List<String> locks;

	private final boolean several;

	private final UUID lease = UUID.randomUUID();

	private final AcquireOptions options;

	private volatile Duration ttl;

	/** How often the lease was asked for. */
	private final AtomicInteger acquires = new AtomicInteger();

	/**
	 * Makes a new lease.
	 * @param several whether the calls go to {@code /multi-locks}, also for one lock
	 */
	LeaseCalls(LockClient client, List<String> locks, boolean several, AcquireOptions options) {
		if (several && options.mode() != Mode.EXCLUSIVE) {
			throw new IllegalArgumentException("several locks at once need the mode EXCLUSIVE, not " + options.mode());
		}
		this.client = client;
		this.locks = List.copyOf(locks);
		this.several = several;
		this.options = options;
		this.ttl = options.ttl();
	}

	/** The names of the locks, for messages. */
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

	/** The service has granted a longer TTL, which counts from now on. */
	void extendedTo(Duration longer) {
		this.ttl = longer;
	}

	AcquireOptions options() {
		return this.options;
	}

	long now() {
		return this.client.now();
	}

	/**
	 * When the lease is no longer held here: 99% of its TTL after the answered call was
	 * sent, for the clocks of two machines run at different rates.
	 */
	long deadline(Answer answer) {
		return answer.sentAt() + (long) (this.ttl.toNanos() * CLOCK_DRIFT);
	}

	/**
	 * Takes a place in the queue or goes on in it. One call waits for half the TTL at
	 * most, so that a client that dies leaves the queue soon, and that a lease is young
	 * when it is granted.
	 */
	CompletableFuture<Answer> acquire(long waitUntil, long giveUpAt) {
		return this.client.replicas().send(() -> {
			this.acquires.incrementAndGet();
			return put(this.ttl, shorter(until(waitUntil), shorter(this.ttl.dividedBy(2), LONGEST_CALL)), null);
		}, giveUpAt);
	}

	/**
	 * Whether the lease may have a place in the queue although a call was refused: that
	 * of an earlier call, whose answer was lost.
	 */
	boolean mayHavePlace() {
		return this.acquires.get() > 1;
	}

	/**
	 * Asks for a longer TTL, by the call that has acquired the lease, with the holder's
	 * token: without it a replica that still sees an earlier holder would refuse the
	 * lease and delete it. The service never shortens a TTL, so that an older call that
	 * comes late does no harm.
	 */
	CompletableFuture<Answer> extend(Duration longer, long fencingToken, long giveUpAt) {
		return this.client.replicas().send(() -> put(longer, Duration.ZERO, Long.toString(fencingToken)), giveUpAt);
	}

	private Request put(Duration asked, Duration wait, @Nullable String fencingToken) {
		Map<String, Object> body = new LinkedHashMap<>();
		body.put("owner", Objects.requireNonNullElse(this.options.owner(), this.client.owner()));
		if (this.several) {
			body.put("lease", this.lease);
			body.put("locks", this.locks.stream().map(LockNames::stored).toList());
		}
		else {
			body.put("mode", this.options.mode());
		}
		body.put("ttl", asked.toString());
		body.put("wait", wait.toString());
		body.put("metadata", this.options.metadata());
		if (this.options.onDeadlock() != OnDeadlock.WAIT) {
			// A service that does not know it refuses it.
			body.put("onDeadlock", this.options.onDeadlock());
		}
		if (fencingToken != null) {
			body.put("fencingToken", fencingToken);
		}
		Duration timeout = wait.plus(this.client.answerTimeout());
		return this.several ? new Request("POST", SEVERAL, Json.write(body), timeout)
				: new Request("PUT", path(""), Json.write(body), timeout);
	}

	/** The time until a value of the ticker; zero if it has passed. */
	Duration until(long time) {
		return Duration.ofNanos(Math.max(0, time - now()));
	}

	private static Duration shorter(Duration one, Duration other) {
		return (one.compareTo(other) < 0) ? one : other;
	}

	/**
	 * Renews, at one replica after the other until one answers.
	 */
	CompletableFuture<Answer> renew(long fencingToken, long giveUpAt) {
		String body = Json.write(Map.of("fencingToken", Long.toString(fencingToken)));
		Duration part = this.ttl.dividedBy(ANSWERS_PER_TTL);
		Duration timeout = shorter((part.compareTo(SHORTEST_ANSWER) < 0) ? SHORTEST_ANSWER : part,
				this.client.answerTimeout());
		Request renewal = new Request("POST", path("/renew"), body, timeout);
		return this.client.replicas().send(() -> renewal, giveUpAt);
	}

	/**
	 * Renews likewise, and gives up while there is time left to try again.
	 */
	CompletableFuture<Answer> renewOnce(long fencingToken) {
		return renew(fencingToken, now() + this.ttl.toNanos() / ANSWERS_PER_TTL);
	}

	LeaseLostException lost(Answer answer) {
		return new LeaseLostException(
				"lease %s of lock %s is gone: %s".formatted(this.lease, lock(), answer.explanation()));
	}

	/**
	 * Gives the lease back, repeated until it is answered or the lease has ended by
	 * itself; returns at once. A lease for which this was called may not be used for
	 * anything else.
	 */
	CompletableFuture<Answer> release() {
		long giveUpAt = now() + Math.max(this.ttl.toNanos(), this.client.answerTimeout().toNanos());
		Request release = new Request("DELETE", path(""), "", this.client.answerTimeout());
		CompletableFuture<Answer> sent = this.client.replicas()
			.send(() -> release, giveUpAt)
			.whenComplete(this::report);
		this.client.releasing(sent);
		return sent;
	}

	/**
	 * Lets the lease end at a time, whoever is alive then. An old service does not know
	 * such a renewal, and a lease that was revoked cannot be renewed: then this client
	 * gives the lease back, if it is still there.
	 * @param time a time of this client
	 */
	CompletableFuture<?> endAt(long fencingToken, long time) {
		CompletableFuture<Answer> sent = this.client.replicas().send(() -> lastRenewal(fencingToken, time), time);
		this.client.releasing(sent);
		return sent.handle((answer, failure) -> {
			boolean ends = answer != null && (answer.status() == Answer.OK
					|| (answer.status() == Answer.GONE && !answer.problem(Answer.REVOKED)));
			if (!ends) {
				this.client.after(until(time), () -> {
					var unused = release();
				});
			}
			return true;
		});
	}

	private Request lastRenewal(long fencingToken, long time) {
		String body = Json.write(Map.of("fencingToken", Long.toString(fencingToken), "endAfter", until(time)));
		return new Request("POST", path("/renew"), body, this.client.answerTimeout());
	}

	CompletableFuture<Void> awaitAsync(CompletableFuture<?> release) {
		return release.handle((answer, failure) -> true)
			.completeOnTimeout(false, LONGEST_CLOSE.toNanos(), TimeUnit.NANOSECONDS)
			.thenRunAsync(() -> {
				// What follows must not hold up the thread that reads all answers.
			}, this.client.workers());
	}

	/** Waits a few seconds at most. The release then goes on in the background. */
	static void await(CompletableFuture<?> release, String what) {
		try {
			release.get(LONGEST_CLOSE.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (TimeoutException ex) {
			log.info("The release of {} goes on in the background", what);
		}
		catch (ExecutionException ex) {
			log.debug("The release of {} failed, as was reported", what, ex);
		}
	}

	private void report(@Nullable Answer answer, @Nullable Throwable failure) {
		if (answer == null || answer.status() != Answer.OK) {
			String reason = (answer != null) ? answer.refused().getMessage() : String.valueOf(failure);
			log.warn("Lease {} of lock {} could not be released, and ends after its TTL of {}: {}", this.lease, lock(),
					this.ttl, reason);
		}
	}

	private String path(String action) {
		return (this.several ? SEVERAL : leasesOf(this.locks.get(0))) + "/" + this.lease + action;
	}

	static String leasesOf(String lock) {
		String name = URLEncoder.encode(LockNames.stored(lock), StandardCharsets.UTF_8).replace("+", "%20");
		return "/api/v1/locks/" + name + "/leases";
	}

}
