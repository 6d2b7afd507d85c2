/**
 * Selects the instance that gets the next request from a list of instances. This package
 * needs no connection, no Spring and no clock. Begin with the table, {@code Outcome}.
 * <ol>
 * <li>{@code Attempts} orders the lane, home and the reserve for one request, and decides
 * whether the request is repeated.</li>
 * <li>{@code LeastRequests} keeps one {@code InstanceLoad} for each instance: requests in
 * progress, recent failures, weight and age.</li>
 * <li>{@code InstanceGroups} offers the preferred instances first, then the own zone,
 * then all zones, then the instances of the weight 0, then the suspects. Of more than 32
 * instances it offers two that are drawn at random. This loads them nearly as evenly, at
 * a cost that does not grow (Mitzenmacher, The Power of Two Choices in Randomized Load
 * Balancing, 2001).</li>
 * <li>The instance with the fewest requests in progress wins. Among equal ones,
 * {@code Turns} decides by weighted round robin.</li>
 * <li>The request ends by its {@code Call}. {@code RecentFailures} compares the instance
 * with the others, and leaves out the {@code Routes} that fail everywhere. A doubted
 * instance gets no more than its share.</li>
 * <li>{@code Ejector} begins a {@code Pause} for an instance that refuses a connection,
 * or fails clearly more than the others. If all are paused, all are tried: a request that
 * may fail is better than one that fails for certain.</li>
 * </ol>
 */
@NullMarked
package io.roster.discovery.balance;

import org.jspecify.annotations.NullMarked;
