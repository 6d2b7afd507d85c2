package io.roster.http.stream;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.roster.http.problem.ProblemException;
import io.roster.http.problem.ProblemType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;

/**
 * How many requests stay open at this replica: streams, and calls that wait. Each takes
 * memory for as long as it is open, and a client that does not close its requests would
 * leave none for the others. Thread-safe.
 */
public final class OpenRequestLimit {

	private static final Logger log = LoggerFactory.getLogger(OpenRequestLimit.class);

	private static final int RETRY_AFTER_SECONDS = 5;

	/** Bytes: a connection with TLS has four buffers of a record each, and its engine. */
	private static final int TLS_BUFFERS = 128 * 1024;

	private final int maxPerPrincipal;

	private final int max;

	private final ProblemType tooMany;

	private final ProblemType tooManyInAll;

	private final AtomicInteger all = new AtomicInteger();

	/** Whether a request was refused since fewer than three quarters were open. */
	private final AtomicBoolean full = new AtomicBoolean();

	private final ConcurrentMap<String, Integer> principals = new ConcurrentHashMap<>();

	/**
	 * Counts requests from now on.
	 * @param maxPerPrincipal how many of one principal may be open at once
	 * @param max how many may be open at once in all
	 * @param tooMany answers a principal that has as many open as it may
	 * @param tooManyInAll answers whoever comes when as many are open as may
	 */
	public OpenRequestLimit(int maxPerPrincipal, int max, ProblemType tooMany, ProblemType tooManyInAll) {
		this.maxPerPrincipal = maxPerPrincipal;
		this.max = max;
		this.tooMany = tooMany;
		this.tooManyInAll = tooManyInAll;
	}

	/**
	 * How many requests fit into half of the heap of this process.
	 * @param bytes what one request takes, with its connection
	 * @return their number
	 */
	public static int inHalfOfTheHeap(int bytes) {
		return (int) Math.max(1, Math.min(Runtime.getRuntime().maxMemory() / 2 / bytes, Integer.MAX_VALUE));
	}

	/**
	 * The same for requests that each have a connection to a port.
	 * @param bytes what one request takes without TLS
	 * @param server says whether the port has TLS
	 * @return their number
	 */
	public static int inHalfOfTheHeap(int bytes, ServerProperties server) {
		return inHalfOfTheHeap(Ssl.isEnabled(server.getSsl()) ? bytes + TLS_BUFFERS : bytes);
	}

	/**
	 * A limit for requests of another kind, which are counted apart.
	 * @param share by how much fewer may be open at once, of one principal and in all
	 * @return a limit that has counted nothing yet
	 */
	public OpenRequestLimit part(int share) {
		return new OpenRequestLimit(Math.max(1, this.maxPerPrincipal / share), Math.max(1, this.max / share),
				this.tooMany, this.tooManyInAll);
	}

	/**
	 * How many requests may be open at once in all.
	 * @return the limit
	 */
	int max() {
		return this.max;
	}

	/**
	 * Begins a request, unless too many are open. Counts it until its outcome is there.
	 * @param principal whose it is; {@code null} where nobody is asked for credentials,
	 * so that nobody is told from others
	 * @param request begins it
	 * @return its outcome
	 * @throws ProblemException if as many are open as may; the request was not begun then
	 */
	public <T> CompletableFuture<T> admit(@Nullable String principal, Supplier<CompletableFuture<T>> request) {
		enter(principal);
		try {
			CompletableFuture<T> outcome = request.get();
			CompletableFuture<T> unused = outcome.whenComplete((result, failure) -> leave(principal));
			return outcome;
		}
		catch (RuntimeException | Error ex) {
			leave(principal);
			throw ex;
		}
	}

	private void enter(@Nullable String principal) {
		if (this.all.incrementAndGet() > this.max) {
			this.all.decrementAndGet();
			if (this.full.compareAndSet(false, true)) {
				log.warn("{} calls wait here. Further ones are answered 503 until some have ended. "
						+ "Give this process more memory, or raise roster.stream.max-open", this.max);
			}
			throw refusal(this.tooManyInAll, "%d calls wait at this replica already.".formatted(this.max), this.max);
		}
		if (principal != null && this.principals.merge(principal, 1, Integer::sum) > this.maxPerPrincipal) {
			leave(principal);
			throw refusal(this.tooMany,
					"%d calls of %s wait at this replica already.".formatted(this.maxPerPrincipal, principal),
					this.maxPerPrincipal);
		}
	}

	private static ProblemException refusal(ProblemType kind, String fact, int limit) {
		return new ProblemException(kind.because(fact, "limit", limit), RETRY_AFTER_SECONDS);
	}

	private void leave(@Nullable String principal) {
		if (this.all.decrementAndGet() < this.max * 3L / 4 && this.full.compareAndSet(true, false)) {
			log.info("Further calls may wait here again");
		}
		if (principal != null) {
			this.principals.computeIfPresent(principal, (name, count) -> (count > 1) ? count - 1 : null);
		}
	}

}
