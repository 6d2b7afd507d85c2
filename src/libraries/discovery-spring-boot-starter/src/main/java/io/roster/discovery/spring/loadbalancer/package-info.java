/**
 * Chooses an instance for each request, and repeats a request at another instance if the
 * connection fails. Begin with {@code LeastRequestsLoadBalancer}.
 */
@NullMarked
package io.roster.discovery.spring.loadbalancer;

import org.jspecify.annotations.NullMarked;
