/**
 * The REST API below {@code /api/v1}. This package parses requests, passes them to
 * {@link io.roster.locks.replica.ZooKeeperLocks}, and sends the responses. It makes no
 * decisions about locks, and leaves the admission of acquire calls to
 * {@code io.roster.lockservice.admission}.
 * <p>
 * <b>A client acquires a lock.</b> If the lock is free, this takes two steps: creating a
 * node in the queue of the lock, and granting the lock. A lease has a node in each of its
 * locks. If a lock has a znode that this replica has not read yet, {@code readLocks} runs
 * first.
 * <ol>
 * <li>{@code LeaseCallFilter} receives the {@code PUT}, or {@code CallConnection}
 * receives the same call over a WebSocket. {@code LeaseRoute} parses the method and the
 * path, and {@code LeaseCallHandler} passes the call to {@code AcquireAdmission}. A
 * request that the filter does not handle reaches {@code LeaseCallHandler} through
 * {@code LeaseController}.</li>
 * <li>{@code AcquireAdmission} usually calls {@code ZooKeeperLocks.acquire} at once. Just
 * after a long pause of the process, {@code PauseGate} first delays the call, because its
 * client may have left. A call that may wait counts towards the {@code OpenRequestLimit}.
 * Above that limit, {@code ZooKeeperLocks.acquireIfFree} grants only a free lock.</li>
 * <li>{@code ZooKeeperLocks} validates the request, and submits it to the
 * {@code LeaseDriver} as a {@code PendingRequest}. The {@code LeaseDriver} passes it to
 * the {@code ReplicaState}, which adds it to the {@code TrackedLease} with the same lease
 * id, and wakes that lease, which marks it for processing. All work on the
 * {@code ReplicaState} runs on the {@code SerialExecutor}, one task at a time. After each
 * task, {@code Replica} calls {@code driveAllAwake}, which performs the next steps of the
 * marked leases.</li>
 * <li>{@code LeaseProtocol} chooses each step from a list of rules, in which the first
 * matching rule wins. The rules read the {@code PendingRequest} and the
 * {@code TrackedLease} through {@code RuleInput}. In this case, the matching rules are
 * {@code create} and then {@code grant}, in {@code AcquireRules}.</li>
 * <li>{@code LeaseDriver} passes the create request to {@code LockStore}. If the mirror
 * has no znode for the lock, {@code createMissingLocks} first sends a request that
 * creates it. The request for the node follows without waiting for that reply, and is
 * repeated only if the znode is still missing. The new znode of the lock contains no
 * declaration, so {@code readLocks} is not necessary. ZooKeeper first sends the watch
 * event for the new node, and then the reply.</li>
 * <li>{@code StoreEventHandler} receives the event from {@code Replica}, and
 * {@code StoreReplyHandler} receives the reply from {@code LeaseDriver}. The event adds
 * the node to the {@code ReplicaState}, where the {@code LockQueue} determines the holder
 * of the lock. No rule matches the lease until the reply arrives. Then {@code grant}
 * chooses the answer, and {@code LeaseDriver} completes the future that was returned to
 * {@code LeaseCallHandler}.</li>
 * <li>If the lock is not free, the steps depend on {@code wait} in the request. Without
 * {@code wait}, they are {@code refuseToWait}, {@code deleteRefused} and
 * {@code answerRefused}, and the client receives status 409.</li>
 * <li>With {@code wait}, the step is {@code beginWait}, and the request waits until the
 * nodes ahead of its own are gone. Then {@code ReplicaState} wakes the lease, and
 * {@code grant} matches. If this replica has granted the previous lease and receives its
 * release, this can happen before ZooKeeper has committed the deletion.
 * {@code LeaseDriver.handOverIfReleased} performs this hand-over. If the time passes
 * first, {@code endWait} answers that the lease is still waiting.</li>
 * </ol>
 */
@NullMarked
package io.roster.lockservice.api;

import org.jspecify.annotations.NullMarked;
