/**
 * Observes the connection to ZooKeeper: losses, their causes, failed logins and
 * elections. Not for applications. Begin with {@code ConnectionLog}.
 */
@NullMarked
package io.roster.coordination.connection;

import org.jspecify.annotations.NullMarked;
