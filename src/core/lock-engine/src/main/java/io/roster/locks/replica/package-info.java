/**
 * One replica of the locks: the serial executor that joins the queues, the protocol and
 * the ensemble. {@link io.roster.locks.replica.ZooKeeperLocks} is the door.
 * <p>
 * The way of a request: {@code ZooKeeperLocks} submits it to the {@code LeaseDriver}.
 * That asks the {@link io.roster.locks.lease.LeaseProtocol} for the next step, and sends
 * it to the {@link io.roster.locks.store.LockStore}. The
 * {@link io.roster.locks.lease.StateUpdates} take the events and the reply into the
 * state, which wakes the lease: the driver asks for the next step again, until that is
 * the answer.
 * <p>
 * The way of an expiry is the same, but a timer wakes the lease.
 */
@NullMarked
package io.roster.locks.replica;

import org.jspecify.annotations.NullMarked;
