package io.roster.locks.client;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Acquires the two leases of a scheduled task: one for the {@linkplain TaskScope#lockName
 * locks of its application}, and one for the names as they are written. One lease would
 * not do, because only the first may outlast the run. Intended for internal use by
 * Roster.
 * <p>
 * Other code may take the same locks in any order. To cause no deadlock, and to keep
 * nobody from a lock that it does not use yet, a task holds no lease during a long wait.
 * It waits for the busy lease, and then tries the other. If that is busy now, it releases
 * the first, and waits for the other.
 */
public final class TaskAcquisition {

	/**
	 * The wait for the written names while the task holds its own locks. The reverse
	 * order has no wait, so that two tasks cannot give way to each other forever.
	 */
	private static final Duration BRIEF_WAIT = Duration.ofMillis(500);

	private final LockClient client;

	private final Lease own;

	private final Lease written;

	private final Predicate<String> isWorthWaiting;

	/** The ticker value at which the maximum wait ends. */
	private final long waitUntil;

	private final CompletableFuture<Optional<List<HeldLock>>> result = new CompletableFuture<>();

	private volatile CompletableFuture<?> currentRequest = CompletableFuture.completedFuture(null);

	private volatile boolean givesUp;

	private TaskAcquisition(LockClient client, Lease own, Lease written, Predicate<String> isWorthWaiting) {
		this.client = client;
		this.own = own;
		this.written = written;
		this.isWorthWaiting = isWorthWaiting;
		this.waitUntil = client.now() + own.options().maxWait().toNanos();
	}

	/**
	 * Acquires both leases or none, without blocking.
	 * @param client the lock client to use
	 * @param own the application's locks. Their maximum wait applies to both leases
	 * @param written the locks with the written names. One of the two may have no names
	 * @param isWorthWaiting returns whether to wait for an owner that holds one of the
	 * application's locks, or {@code null} to wait for any
	 * @return a future that completes with the leases, or with empty if a lock is busy.
	 * Cancelling or failing it leaves the queue
	 */
	public static CompletableFuture<Optional<List<HeldLock>>> start(LockClient client, Lease own, Lease written,
			@Nullable Predicate<String> isWorthWaiting) {
		TaskAcquisition acquisition = new TaskAcquisition(client, own, written,
				(isWorthWaiting != null) ? isWorthWaiting : (owner) -> true);
		// Only a request without a wait is answered with the holders.
		Duration wait = (isWorthWaiting != null) ? Duration.ZERO : own.options().maxWait();
		var unused = acquisition.result.whenComplete((leases, failure) -> {
			if (failure != null) {
				acquisition.currentRequest.cancel(true);
			}
		});
		acquisition.request(own.locks().isEmpty() ? written : own, wait, null);
		return acquisition.result;
	}

	private void request(Lease lease, Duration wait, @Nullable HeldLock held) {
		CompletableFuture<Optional<HeldLock>> request = send(lease, wait);
		this.currentRequest = request;
		if (this.result.isDone()) {
			request.cancel(true);
		}
		var unused = request.whenComplete((granted, failure) -> {
			if (failure != null) {
				var unusedRelease = release(held).thenRun(() -> this.result.completeExceptionally(failure));
			}
			else if (granted.isPresent()) {
				onGranted(lease, granted.get(), held);
			}
			else {
				boolean hasWaited = held == null && !wait.isZero();
				var unusedRelease = release(held).thenRun(() -> onBusy(lease, hasWaited));
			}
		});
	}

	private CompletableFuture<Optional<HeldLock>> send(Lease lease, Duration wait) {
		try {
			return this.client.tryAcquireAsync(lease.locks(), lease.options().withMaxWait(wait), (holders) -> {
				if (lease.equals(this.own) && !holders.stream().allMatch(this.isWorthWaiting)) {
					this.givesUp = true;
				}
			});
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private void onGranted(Lease lease, HeldLock granted, @Nullable HeldLock held) {
		boolean isOwn = lease.equals(this.own);
		Lease other = isOwn ? this.written : this.own;
		if (held != null) {
			complete(List.of(held, granted));
		}
		else if (other.locks().isEmpty()) {
			complete(List.of(granted));
		}
		else if (isOwn) {
			request(other, Collections.min(List.of(BRIEF_WAIT, remainingWait())), granted);
		}
		else {
			request(other, Duration.ZERO, granted);
		}
	}

	private void complete(List<HeldLock> leases) {
		if (!this.result.complete(Optional.of(leases))) {
			leases.forEach(HeldLock::closeInBackground);
		}
	}

	private void onBusy(Lease lease, boolean hasWaited) {
		Duration wait = remainingWait();
		if (hasWaited || this.givesUp || wait.isZero()) {
			this.result.complete(Optional.empty());
		}
		else {
			request(lease, wait, null);
		}
	}

	private Duration remainingWait() {
		return Duration.ofNanos(Math.max(0, this.waitUntil - this.client.now()));
	}

	private static CompletableFuture<?> release(@Nullable HeldLock held) {
		return (held != null) ? held.closeAsync() : CompletableFuture.completedFuture(null);
	}

	/**
	 * The request for one lease.
	 *
	 * @param locks the names of the locks
	 * @param options the options of the lease
	 */
	public record Lease(List<String> locks, AcquireOptions options) {
	}

}
