/**
 * The REST API below {@code /api/v1}: reads requests, asks the
 * {@link io.roster.locks.replica.ZooKeeperLocks} and answers. Whatever decides about a
 * lock does not live here.
 * <p>
 * <b>A client acquires a lock.</b> If the lock is free, this takes two steps: create a
 * node in the queue of the lock, and grant. A lease has a node in each of its locks. If a
 * lock has a znode that this replica has not read yet, {@code readLocks} comes first.
 * <ol>
 * <li>{@code LeaseCallFilter} takes the {@code PUT}, or {@code CallConnection} takes the
 * same call from a WebSocket. {@code LeaseRoute} reads its method and its path, and
 * {@code LeaseCalls} passes the call to {@code ZooKeeperLocks.acquire}. An unusual
 * request reaches {@code LeaseCalls} through {@code LeaseController}.</li>
 * <li>{@code ZooKeeperLocks} checks the request, and submits it to the
 * {@code LeaseDriver} as a {@code PendingRequest}. The {@code LeaseDriver} gives it to
 * the {@code ReplicaState}, which adds it to the {@code TrackedLease} with its id, and
 * wakes this lease. From here on, everything is a task of the {@code SerialExecutor},
 * which runs one at a time. After each task, {@code Replica} calls {@code driveAllAwake},
 * which carries out the next steps of the leases that are awake.</li>
 * <li>{@code LeaseProtocol} chooses each step. It has a list of rules, and the first that
 * applies wins. The rules read the {@code PendingRequest} and the {@code TrackedLease}
 * through {@code RuleInput}. Here, the rules that apply are {@code create} and then
 * {@code grant}, in {@code AcquireRules}.</li>
 * <li>{@code LockStore} sends the create to ZooKeeper. If the lock has no znode yet,
 * {@code LockStore} creates it, and then repeats the create of the node. The new znode of
 * the lock declares nothing, so {@code readLocks} is not necessary. ZooKeeper first sends
 * the event of the new node, and then the reply.</li>
 * <li>{@code StateUpdates} gets the event from {@code Replica}, and the reply from
 * {@code LeaseDriver}. The event adds the node to the {@code ReplicaState}. There the
 * {@code LockQueue} says who holds the lock. Until the reply, no rule applies to the
 * lease. Then {@code grant} chooses the answer, and {@code LeaseDriver} completes the
 * future for which {@code LeaseCalls} waits.</li>
 * <li>If the lock is not free, the steps depend on {@code wait} in the request. Without
 * {@code wait}, they are {@code refuseToWait}, {@code deleteRefused} and
 * {@code answerRefused}, and the client gets the status 409.</li>
 * <li>With {@code wait}, the request waits until the nodes before its own are gone. Then
 * {@code ReplicaState} wakes the lease, and {@code grant} applies. After a release at
 * this replica, this happens before ZooKeeper has committed the delete.
 * {@code LeaseDriver} says why that is safe.</li>
 * </ol>
 */
@NullMarked
package io.roster.lockservice.api;

import org.jspecify.annotations.NullMarked;
