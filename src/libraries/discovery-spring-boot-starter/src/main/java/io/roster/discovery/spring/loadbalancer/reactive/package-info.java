/**
 * The failover adapters for {@code WebClient} and Reactor Netty. Begin with
 * {@code FailoverExchangeFilter}. This package is internal.
 */
@NullMarked
package io.roster.discovery.spring.loadbalancer.reactive;

import org.jspecify.annotations.NullMarked;
