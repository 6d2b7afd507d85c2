/**
 * The requests, results and views that the lock service and its clients exchange. The
 * entry point is {@link io.roster.locks.Locks}. This package must not depend on its
 * subpackages, ZooKeeper, HTTP or Spring.
 * <p>
 * The holders and waiters of a lock are stored as the sequential children of one znode.
 * The children follow the naming of Curator's recipes, so that REST clients, Curator's
 * {@code InterProcessMutex} and other clients can share one queue.
 * {@code io.roster.locks.replica} serves these queues. Such a child is called a
 * <i>place</i> in the HTTP API and a <i>node</i> in the subpackages.
 */
@NullMarked
package io.roster.locks;

import org.jspecify.annotations.NullMarked;
