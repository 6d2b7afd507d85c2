/**
 * Knows which replicas of registry-server run, and divides the health checks and the
 * imports among them. Begin with {@code WorkShares}, which has the rules, and
 * {@code ReplicaMembership}, which applies them to the znodes of the replicas.
 */
@NullMarked
package io.roster.registry.instances.replicas;

import org.jspecify.annotations.NullMarked;
