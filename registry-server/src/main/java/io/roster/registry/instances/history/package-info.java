/**
 * Records when and why instances joined, changed and left. Events are derived from the
 * instance mirrors and kept in a bounded in-memory log. They are also stored below
 * {@code /roster/events} for a limited time, so that they survive a restart and all
 * replicas return the same history. Begin with {@code InstanceHistory}.
 */
@NullMarked
package io.roster.registry.instances.history;

import org.jspecify.annotations.NullMarked;
