/**
 * The client of the lock service for Java. {@link io.roster.locks.client.LockClient}
 * acquires locks. {@link io.roster.locks.client.HeldLock} is an acquired lock with its
 * fencing token and its deadline.
 * <p>
 * The client uses the HTTP client of the JDK. This package must not depend on ZooKeeper
 * or Spring.
 */
@NullMarked
package io.roster.locks.client;

import org.jspecify.annotations.NullMarked;
