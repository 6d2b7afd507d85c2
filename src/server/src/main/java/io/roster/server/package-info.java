/**
 * The registry server, the lock service and a ZooKeeper member in one process. What they
 * do is in their own modules. Begin with {@code RosterServer}.
 */
@NullMarked
package io.roster.server;

import org.jspecify.annotations.NullMarked;
