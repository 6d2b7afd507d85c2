/**
 * Selects the instance that gets the next request. This package needs no connection, no
 * Spring and no clock. The manual's page "How service discovery works" has all rules.
 * Begin with the table in {@code Outcome}.
 * <ol>
 * <li>{@code Attempts} orders the lane, home and the reserve for one request, and decides
 * whether the request is repeated.</li>
 * <li>{@code LeastRequests} keeps one {@code InstanceLoad} for each instance.</li>
 * <li>{@code InstanceGroups} orders the instances by preference, and each group's
 * {@code Rotation} gives them their {@code Turns}.</li>
 * <li>{@code Ejector} compares the {@code RecentFailures} of the instances, and begins or
 * ends a {@code Pause}.</li>
 * </ol>
 */
@NullMarked
package io.roster.discovery.balance;

import org.jspecify.annotations.NullMarked;
