/**
 * What one replica does for one lease. {@link io.roster.locks.lease.LeaseProtocol}
 * chooses every step; there is no clock, no thread and no I/O in here.
 * <p>
 * <b>A lease expires, and the next waiter gets the lock.</b>
 * <ol>
 * <li>Each renewal writes to the node of the lease: {@code renew} in
 * {@code RenewalRules}. All replicas receive the event of the write. At each of them, the
 * event starts the TTL of the {@code QueueNode} anew ({@code ttlStart}).</li>
 * <li>{@code LeaseProtocol} chooses the next step for the lease: the first of its rules
 * that applies. The rules read the {@code TrackedLease} and its {@code LeaseNodes}
 * through {@code RuleInput}. If no rule applies, the step is {@code Sleep}, until a rule
 * can apply. {@code LeaseDriver} sets the timer that wakes the lease then.</li>
 * <li>{@code ExpiryRules} has two rules for a lease that nobody renews, and the times for
 * the timer. {@code readOutdated} reads the version of the node. {@code expire} deletes
 * the node at this version, when nobody has renewed it for the whole TTL. Each replica
 * tries to delete the node, unless an acquire of the same lease waits there. One replica
 * succeeds.</li>
 * <li>A replica that has tried to delete the node keeps it in the queue until the reply
 * to its own delete. {@code EndingNodes} says why. {@code StateUpdates} takes the event
 * of the delete, and then the reply.</li>
 * <li>{@code ReplicaState} removes the node from the {@code LockQueue}, and wakes the
 * leases that come to hold the lock.</li>
 * <li>If the client of such a lease waits at this replica, {@code grant} in
 * {@code AcquireRules} answers it. Otherwise the client learns of the grant by its next
 * call.</li>
 * </ol>
 */
@NullMarked
package io.roster.locks.lease;

import org.jspecify.annotations.NullMarked;
