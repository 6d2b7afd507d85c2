/**
 * Checks instances that cannot send heartbeats: registry-server calls them by HTTP or
 * opens a connection. Each instance is checked by one replica, at its own address. Begin
 * with {@code CheckRounds} and {@code ProbeCalls}.
 */
@NullMarked
package io.roster.registry.instances.check;

import org.jspecify.annotations.NullMarked;
