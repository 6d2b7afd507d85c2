/**
 * Queries ZooKeeper members for their status, their settings and their leader. The entry
 * point is {@link io.roster.ensemble.status.EnsembleStatus}.
 */
@NullMarked
package io.roster.ensemble.status;

import org.jspecify.annotations.NullMarked;
