/**
 * Checks the health of instances that cannot send heartbeats: registry-server sends them
 * an HTTP request or opens a TCP connection. Each instance is checked by one replica, at
 * the instance's registered address, and by a second replica while it does not answer.
 * Begin with {@code CheckRounds} and {@code ProbeCalls}.
 */
@NullMarked
package io.roster.registry.instances.check;

import org.jspecify.annotations.NullMarked;
