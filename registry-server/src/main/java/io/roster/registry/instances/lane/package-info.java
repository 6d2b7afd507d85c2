/**
 * Lists the lanes, and stores their shares of the traffic. Gateways read the shares
 * directly from ZooKeeper. Begin with {@code LaneShares}.
 */
@NullMarked
package io.roster.registry.instances.lane;

import org.jspecify.annotations.NullMarked;
