package io.roster.locks.spring.withlock.task;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.roster.locks.AcquireRequest;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LastHolder;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockHolders;
import io.roster.locks.client.TaskAcquisition;
import io.roster.locks.client.TaskAcquisition.Lease;
import io.roster.locks.client.TaskRun;

/**
 * The locks of one call of a scheduled method. The written names exclude all other code.
 * The application's own names, {@code <application>:<name>}, are the ones that
 * {@code keepAtLeast} keeps, so that it stops neither requests nor other applications. If
 * applications share their tasks, the two are the same.
 */
public final class TaskLocks {

	private final LockClient client;

	private final String task;

	private final List<String> writtenNames;

	private final List<String> ownNames;

	private final LastHolder lastHolder = new LastHolder();

	private volatile boolean isBehindOtherApplication;

	TaskLocks(LockClient client, String task, List<String> writtenNames) {
		this.client = client;
		this.task = task;
		this.writtenNames = writtenNames;
		this.ownNames = writtenNames.stream().map(client.taskScope()::lockName).toList();
	}

	/**
	 * Returns the name of the task, which the owner of its leases must contain as
	 * {@code /<task>#}. Other instances recognize a run of the same task by it.
	 */
	public String task() {
		return this.task;
	}

	/** Returns the names of all locks, beginning with the written ones. */
	public List<String> names() {
		return Stream.concat(this.writtenNames.stream(), this.ownNames.stream()).distinct().toList();
	}

	List<String> ownNames() {
		return this.ownNames;
	}

	/** Returns the holder that has last kept this call from a lock. */
	public LastHolder lastHolder() {
		return this.lastHolder;
	}

	/** Returns whether {@code keepAtLeast} applies to a lease. */
	public boolean isKept(HeldLock lease) {
		return this.ownNames.containsAll(lease.locks());
	}

	/**
	 * Starts to acquire some of the locks.
	 * @return a future that completes with the leases, or with empty if a lock is busy
	 */
	public CompletableFuture<Optional<List<HeldLock>>> acquire(List<String> names, AcquireOptions options) {
		return start(names, options, true);
	}

	/**
	 * Returns whether the last refusal was due to the same task of another application.
	 */
	public boolean isBehindOtherApplication() {
		return this.isBehindOtherApplication;
	}

	/**
	 * Starts to acquire all locks for an occurrence that has found one of them busy. Does
	 * not wait for this application's run of the same task, or for its
	 * {@code keepAtLeast}. The wait is intended, so it does not count for the alert on
	 * long waits.
	 */
	CompletableFuture<Optional<List<HeldLock>>> awaitOtherHolders(AcquireOptions options) {
		Map<String, String> metadata = new HashMap<>(options.metadata());
		metadata.put(AcquireRequest.STANDBY, "true");
		return start(names(), options.withMetadata(metadata), false);
	}

	private CompletableFuture<Optional<List<HeldLock>>> start(List<String> names, AcquireOptions options,
			boolean waitsForOwnRun) {
		List<String> own = names.stream().filter(this.ownNames::contains).toList();
		List<String> written = names.stream().filter((name) -> !own.contains(name)).toList();
		// The TTL of the options covers keepAtLeast. After a crash, it would block
		// requests.
		AcquireOptions writtenOptions = TaskRun.withoutAnnouncement(options).withTtl(this.client.defaults().ttl());
		Duration firstWait = waitsForOwnRun ? options.maxWait() : Duration.ZERO;
		return TaskAcquisition.start(this.client, new Lease(own, options), new Lease(written, writtenOptions),
				firstWait, (lease, holders) -> {
					this.lastHolder.remember(holders);
					boolean isOwnApplication = lease.locks().equals(own) || holders.isSameApplication(options);
					this.isBehindOtherApplication = isSameTask(holders) && !isOwnApplication;
					return waitsForOwnRun || !(isSameTask(holders) && isOwnApplication);
				});
	}

	private boolean isSameTask(LockHolders holders) {
		return holders.owners().stream().anyMatch((owner) -> owner.contains("/" + this.task + "#"));
	}

}
