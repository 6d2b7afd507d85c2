/**
 * The parts of the failover that need neither a client nor an attempt: the headers and
 * the final result of a request, addresses, connection probes, and the check of the retry
 * properties. Begin with {@code RequestResult}. The retry loop is in the package {@code
 * loadbalancer}. This package is internal.
 */
@NullMarked
package io.roster.discovery.spring.failover;

import org.jspecify.annotations.NullMarked;
