/**
 * The contract for mutual exclusion. {@code MutualExclusionTests} has the situations, and
 * {@code Way} lists the ways to take a lock.
 */
@NullMarked
package io.roster.lockcontract;

import org.jspecify.annotations.NullMarked;
