/**
 * The failover adapters for {@code RestClient} and {@code RestTemplate}. Begin with
 * {@code FailoverInterceptor}. This package is internal.
 */
@NullMarked
package io.roster.discovery.spring.loadbalancer.blocking;

import org.jspecify.annotations.NullMarked;
