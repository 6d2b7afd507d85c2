/**
 * Observes the connection to ZooKeeper: losses, their causes, failed logins, elections
 * and a missing chroot. Not for applications. Begin with {@code ConnectionLog}.
 */
@NullMarked
package io.roster.coordination.connection;

import org.jspecify.annotations.NullMarked;
