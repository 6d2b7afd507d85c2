/**
 * Checks the health of instances that cannot send heartbeats: registry-server sends them
 * an HTTP request or opens a TCP connection. Each instance is checked by one replica, at
 * the instance's registered address. Begin with {@code CheckRounds} and
 * {@code ProbeCalls}. {@code StepAsideRule} decides when a replica with a broken network
 * leaves its checks to the others.
 */
@NullMarked
package io.roster.registry.instances.check;

import org.jspecify.annotations.NullMarked;
