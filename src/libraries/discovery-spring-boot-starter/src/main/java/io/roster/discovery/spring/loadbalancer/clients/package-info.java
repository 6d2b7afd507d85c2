/**
 * Installs the failover adapters in the application's HTTP clients. Begin with
 * {@code FailoverConfiguration}. This package is internal.
 */
@NullMarked
package io.roster.discovery.spring.loadbalancer.clients;

import org.jspecify.annotations.NullMarked;
