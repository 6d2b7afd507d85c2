/**
 * The lock engine's access to ZooKeeper. This package deals with paths, data and
 * transactions, and has no knowledge of leases. Begin with
 * {@link io.roster.locks.store.LockStore}.
 */
@NullMarked
package io.roster.locks.store;

import org.jspecify.annotations.NullMarked;
