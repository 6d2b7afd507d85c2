package io.roster.locks.client.task;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.ClientAccess;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockHolders;
import io.roster.locks.client.thread.Timeouts;
import org.jspecify.annotations.Nullable;

/**
 * Records the {@code keepAtLeast} of a task as a lease of {@code <application>:<name>}.
 * The lease is closed as soon as it is granted, and the lock service ends it when the
 * time has passed. So this process neither renews it nor notices its loss. A task reads
 * and changes the record only while it holds its lock. This class is thread-safe.
 */
public final class KeepLease {

	private static final Duration MAX_SETTLING_TIME = Duration.ofSeconds(5);

	private final ClientAccess access;

	/** Changes run one after another. */
	private CompletableFuture<?> lastChange = CompletableFuture.completedFuture(null);

	private volatile @Nullable HeldLock kept;

	public KeepLease(LockClient client) {
		this.access = ClientAccess.of(client);
	}

	/**
	 * Replaces the time that this object has recorded, without blocking.
	 * @param options the options of the task, without an announcement
	 * @param time the time from now. Zero leaves no lease
	 * @return a future that completes with {@code false} if another lease has the names
	 */
	public synchronized CompletableFuture<Boolean> set(List<String> names, AcquireOptions options, Duration time,
			Consumer<LockHolders> holdersListener) {
		AcquireOptions unrenewed = options.withoutRenewal()
			.withTtl(Collections.max(List.of(options.ttl(), time)))
			.withMaxWait(Duration.ZERO)
			.withMaxHold(AcquireOptions.FOREVER);
		CompletableFuture<Boolean> change = this.lastChange.thenComposeAsync((_) -> release(), this.access.workers())
			.thenCompose((_) -> this.access.tryAcquireAsync(names, unrenewed, holdersListener))
			.thenCompose((granted) -> granted.map((lease) -> keep(lease, time))
				.orElseGet(() -> CompletableFuture.completedFuture(false)));
		this.lastChange = change.handle((_, _) -> true);
		return change;
	}

	private CompletableFuture<?> release() {
		HeldLock lease = this.kept;
		this.kept = null;
		return (lease != null) ? ClientAccess.releaseKept(lease) : CompletableFuture.completedFuture(null);
	}

	private CompletableFuture<Boolean> keep(HeldLock lease, Duration time) {
		if (time.isPositive()) {
			lease.keepAtLeast(time);
			this.kept = lease;
		}
		return lease.closeAsync().thenApply((_) -> true);
	}

	/** Returns a future that completes after all changes, or after five seconds. */
	public synchronized CompletableFuture<?> settled() {
		if (this.lastChange.isDone()) {
			return this.lastChange;
		}
		return Timeouts.completeAfter(MAX_SETTLING_TIME, this.lastChange.thenApply((_) -> true), false)
			.thenApplyAsync((isSettled) -> isSettled, this.access.workers());
	}

}
