/**
 * The failover adapters for Spring Cloud Gateway, on WebFlux and on WebMVC. Begin with
 * {@code FailoverGatewayFilter}. This package is internal.
 */
@NullMarked
package io.roster.discovery.spring.loadbalancer.gateway;

import org.jspecify.annotations.NullMarked;
