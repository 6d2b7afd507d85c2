/**
 * Checks the fencing token of a write at the resource that a lock protects. A process
 * that was paused for longer than its lease can continue and write without the lock. The
 * lock service cannot prevent this write. Only the resource can reject it.
 * <p>
 * {@link io.roster.fencing.FencingGuard} keeps the greatest token of each resource in a
 * table of its own. {@link io.roster.fencing.FencedRow} keeps it in a column of the
 * protected row. This package needs JDBC only. It must not depend on locks or ZooKeeper.
 */
@NullMarked
package io.roster.fencing;

import org.jspecify.annotations.NullMarked;
