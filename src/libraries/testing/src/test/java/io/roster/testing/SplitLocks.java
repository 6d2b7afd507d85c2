package io.roster.testing;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Claim;
import io.roster.locks.DeadlockList;
import io.roster.locks.DeclareResult;
import io.roster.locks.EndResult;
import io.roster.locks.FindResult;
import io.roster.locks.LockKind;
import io.roster.locks.LockList;
import io.roster.locks.LockView;
import io.roster.locks.Locks;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import org.jspecify.annotations.Nullable;

/**
 * Divides the calls of the contract between two replicas of the same locks.
 *
 * @param leases gets the calls that acquire, renew and release
 * @param others gets all other calls
 */
record SplitLocks(Locks leases, Locks others) implements Locks {

	@Override
	public CompletableFuture<AcquireResult> acquire(AcquireRequest request) {
		return this.leases.acquire(request);
	}

	@Override
	public CompletableFuture<RenewResult> renew(Claim claim, @Nullable String fencingToken) {
		return this.leases.renew(claim, fencingToken);
	}

	@Override
	public CompletableFuture<ReleaseResult> release(Claim claim) {
		return this.leases.release(claim);
	}

	@Override
	public CompletableFuture<DeclareResult> declare(String lock, LockKind kind, int permits) {
		return this.others.declare(lock, kind, permits);
	}

	@Override
	public CompletableFuture<EndResult> revoke(String lock, UUID lease, String reason) {
		return this.others.revoke(lock, lease, reason);
	}

	@Override
	public CompletableFuture<EndResult> force(String lock, UUID lease, String reason) {
		return this.others.force(lock, lease, reason);
	}

	@Override
	public CompletableFuture<FindResult> find(Claim claim) {
		return this.others.find(claim);
	}

	@Override
	public CompletableFuture<LockView> view(String lock) {
		return this.others.view(lock);
	}

	@Override
	public CompletableFuture<LockList> locks() {
		return this.others.locks();
	}

	@Override
	public CompletableFuture<DeadlockList> deadlocks() {
		return this.others.deadlocks();
	}

	@Override
	public void close() {
		this.leases.close();
		this.others.close();
	}

}
