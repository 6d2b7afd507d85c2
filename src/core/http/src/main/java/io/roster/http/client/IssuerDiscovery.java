package io.roster.http.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Guards a component that fetches the issuer's metadata or keys on first use. Spring
 * Security makes all callers wait for that fetch, so an issuer that hangs would occupy
 * every request thread.
 */
public final class IssuerDiscovery {

	private static final long MAX_WAIT_NANOS = Duration.ofSeconds(3).toNanos();

	/** Completes with true when the running call ends, or false when it is overdue. */
	private final AtomicReference<@Nullable CompletableFuture<Boolean>> running = new AtomicReference<>();

	private final LongSupplier ticker;

	private volatile boolean succeeded;

	/**
	 * Creates the guard of one component.
	 * @param ticker the source of elapsed time, in nanoseconds
	 */
	public IssuerDiscovery(LongSupplier ticker) {
		this.ticker = ticker;
	}

	/**
	 * Runs a call on the current thread. Until a call has succeeded, only one runs at a
	 * time, and the others wait for it during its first three seconds.
	 * @param <T> the type of the result
	 * @param call the call of the component
	 * @return the result of the call
	 * @throws IssuerUnreachableException if other calls take too long
	 */
	public <T> T call(Supplier<T> call) {
		long start = this.ticker.getAsLong();
		while (!this.succeeded) {
			CompletableFuture<Boolean> ended = new CompletableFuture<>();
			CompletableFuture<Boolean> other = this.running.compareAndExchange(null, ended);
			if (other == null) {
				return callAlone(call, ended.completeOnTimeout(false, MAX_WAIT_NANOS, TimeUnit.NANOSECONDS));
			}
			boolean mayWait = this.ticker.getAsLong() - start < MAX_WAIT_NANOS;
			if (!mayWait || !other.join()) {
				throw new IssuerUnreachableException(
						new TimeoutException("The issuer has not answered an earlier request yet"));
			}
		}
		return call.get();
	}

	private <T> T callAlone(Supplier<T> call, CompletableFuture<Boolean> ended) {
		try {
			T result = call.get();
			this.succeeded = true;
			return result;
		}
		finally {
			this.running.set(null);
			ended.complete(true);
		}
	}

}
