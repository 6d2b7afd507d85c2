/**
 * Asks ZooKeeper members for their status, their settings and their leader.
 * {@link io.roster.ensemble.status.EnsembleStatus} is the way in.
 */
@NullMarked
package io.roster.ensemble.status;

import org.jspecify.annotations.NullMarked;
