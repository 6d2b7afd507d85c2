/**
 * Spring Boot support for the lock client: a {@code LockClient} that is configured with
 * properties, and a {@code LockRegistry} for Spring Integration. The {@code LockRegistry}
 * uses either the lock service or the application's ZooKeeper connection. Begin with
 * {@code LockClientAutoConfiguration}.
 * <p>
 * The locking logic itself belongs in other packages.
 */
@NullMarked
package io.roster.locks.spring;

import org.jspecify.annotations.NullMarked;
