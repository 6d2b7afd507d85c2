/**
 * Chooses an instance for each request, and retries the request on another instance if
 * the connection fails. Start reading at {@code Failover}. This package is internal.
 * <p>
 * The adapters are in {@code blocking}, {@code reactive}, {@code feign} and
 * {@code gateway}, and {@code clients} installs them.
 * <ol>
 * <li>The adapter of an HTTP client, such as {@code FailoverInterceptor}, passes its
 * request to the retry loop in {@code Failover}.</li>
 * <li>{@code LeastRequestsLoadBalancer} searches the lane, the home instances and the
 * reserve, in the order that {@code Attempts} specifies. {@code InFlightRequests} starts
 * the {@code Attempt} on the chosen instance.</li>
 * <li>The adapter sends the request, and reports the status or the exception.
 * {@code ConnectionFailure} maps an exception to an {@code AttemptOutcome}, which
 * determines whether the request is retried and whether the failure counts against the
 * instance.</li>
 * <li>After the last attempt, {@code RequestResult} records the result that the caller
 * received.</li>
 * </ol>
 */
@NullMarked
package io.roster.discovery.spring.loadbalancer;

import org.jspecify.annotations.NullMarked;
