/**
 * The client-independent parts of the failover: the headers and the final result of a
 * request, and the check of the retry properties. Begin with {@code RequestResult}.
 */
@NullMarked
package io.roster.discovery.spring.failover;

import org.jspecify.annotations.NullMarked;
