/**
 * Chooses an instance for each request, and repeats a request at another instance if the
 * connection fails. Begin with {@code Failover}.
 * <ol>
 * <li>The adapter of a client, such as {@code FailoverInterceptor}, gives its request to
 * the loop in {@code Failover}.</li>
 * <li>{@code LeastRequestsLoadBalancer} looks for an instance in the places that
 * {@code Attempts} names. {@code InFlightRequests} begins the {@code Attempt} there.</li>
 * <li>The adapter sends the request, and reports the status or the exception.
 * {@code ConnectionFailure} finds the {@code Outcome} of an exception, and this table
 * decides the rest.</li>
 * <li>After the last attempt, {@code RequestResult} counts what the caller got.</li>
 * </ol>
 */
@NullMarked
package io.roster.discovery.spring.loadbalancer;

import org.jspecify.annotations.NullMarked;
