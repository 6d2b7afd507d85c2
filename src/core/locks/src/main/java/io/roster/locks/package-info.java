/**
 * The requests, results and views of the locks: what the lock service and its clients say
 * to each other. {@link io.roster.locks.Locks} is the door. Nothing in here knows the
 * packages below, ZooKeeper, HTTP or Spring.
 * <p>
 * Who holds a lock and who waits for it are the sequential children of one znode, named
 * as Curator's recipes name them, so that one queue serves REST clients, Curator's
 * {@code InterProcessMutex} and others. {@code io.roster.locks.replica} serves them. Such
 * a child is a place to users of the HTTP API, and a node in the packages below.
 */
@NullMarked
package io.roster.locks;

import org.jspecify.annotations.NullMarked;
