/**
 * The lock client in a Spring Boot application: a {@code LockClient} that is configured
 * with properties, and a {@code LockRegistry} for Spring Integration. The {@code
 * LockRegistry} uses the lock service or the ZooKeeper connection of the application.
 * Begin with {@code LockClientAutoConfiguration}.
 * <p>
 * Rules about locks belong in other packages.
 */
@NullMarked
package io.roster.locks.spring;

import org.jspecify.annotations.NullMarked;
