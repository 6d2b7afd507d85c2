/**
 * One replica of the lock service, which connects the queues, the protocol and the
 * ensemble through a serial executor. {@link io.roster.locks.replica.ZooKeeperLocks} is
 * the entry point.
 * <p>
 * {@code ZooKeeperLocks} submits each request to the {@code LeaseDriver}. The driver asks
 * the {@link io.roster.locks.lease.LeaseProtocol} for the next step, and sends that step
 * to the {@link io.roster.locks.store.LockStore}.
 * {@link io.roster.locks.lease.StoreEventHandler} applies the resulting events to the
 * state, and {@link io.roster.locks.lease.StoreReplyHandler} applies the reply, which
 * wakes the lease. The driver then asks for the next step again, until that step is the
 * answer.
 * <p>
 * An expiry takes the same path, except that a timer wakes the lease.
 */
@NullMarked
package io.roster.locks.replica;

import org.jspecify.annotations.NullMarked;
