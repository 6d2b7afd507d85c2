/**
 * Shows the lanes, and keeps their shares. Gateways read the shares from ZooKeeper
 * themselves. Begin with {@code LaneShares}.
 */
@NullMarked
package io.roster.registry.instances.lane;

import org.jspecify.annotations.NullMarked;
