/**
 * The protocol that a replica follows for each lease.
 * {@link io.roster.locks.lease.LeaseProtocol} chooses every step. This package has no
 * clock, threads or I/O of its own.
 * <p>
 * <b>A lease expires, and the next waiter gets the lock.</b>
 * <ol>
 * <li>Each renewal writes to the node of the lease: see {@code renew} in
 * {@code RenewalRules}. All replicas receive the event of the write, which restarts the
 * TTL of their {@code QueueNode} ({@code ttlStart}).</li>
 * <li>{@code LeaseProtocol} chooses the next step for the lease from the first rule that
 * applies. The rules read the {@code TrackedLease} and its {@code LeaseNodes} through
 * {@code RuleInput}. If no rule applies, the step is to {@code Sleep} until one may
 * apply. {@code LeaseDriver} sets a timer that wakes the lease at that time.</li>
 * <li>{@code ExpiryRules} has two rules for a lease that is not renewed, and computes the
 * time for the timer. {@code readOutdated} reads the version of the node. {@code expire}
 * deletes that version if the lease has not been renewed for a full TTL. Every replica
 * tries to delete the node, unless an acquire of the same lease is waiting there. One
 * replica succeeds.</li>
 * <li>A replica that has tried to delete the node keeps it in the queue until the reply
 * to its own delete arrives. {@code EndingNodes} explains why. {@code StoreEventHandler}
 * applies the delete event, and {@code StoreReplyHandler} then applies the reply.</li>
 * <li>{@code ReplicaState} removes the node from the {@code LockQueue}, and wakes the
 * leases that have become holders.</li>
 * <li>If the client of such a lease is waiting at this replica, {@code grant} in
 * {@code AcquireRules} answers it. Otherwise the client learns of the grant on its next
 * call.</li>
 * </ol>
 */
@NullMarked
package io.roster.locks.lease;

import org.jspecify.annotations.NullMarked;
