/**
 * Runs the registry server, the lock service and a ZooKeeper member in one process. Each
 * of them is implemented in its own module. Begin with {@code RosterServer}.
 */
@NullMarked
package io.roster.server;

import org.jspecify.annotations.NullMarked;
