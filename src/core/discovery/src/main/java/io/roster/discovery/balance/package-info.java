/**
 * Selects the instance that receives the next request. This package does not depend on a
 * connection, Spring or a particular clock. The rules are described in "Register and call
 * services" in the manual. Begin with the table in {@code AttemptOutcome}.
 * <ol>
 * <li>{@code Attempts} determines the order in which a request tries its lane, the local
 * data centre and the reserve, and decides whether the request is retried.</li>
 * <li>{@code LeastRequests} keeps one {@code InstanceLoad} for each instance.</li>
 * <li>{@code InstanceGroups} orders the instances by preference, and each group's
 * {@code Rotation} chooses among them according to the {@code RoundRobinSchedule}.</li>
 * <li>{@code Ejector} compares the {@code RecentFailures} of the instances, and updates
 * each instance's {@code EjectionState}.</li>
 * </ol>
 */
@NullMarked
package io.roster.discovery.balance;

import org.jspecify.annotations.NullMarked;
