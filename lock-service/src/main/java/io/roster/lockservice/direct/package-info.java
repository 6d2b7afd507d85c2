/**
 * Serves the calls that a client repeats on one connection, without servlets, filters and
 * a thread for each request. These take more processor time than the locks.
 * <p>
 * Nothing here decides who may call. The first request goes the whole way through Tomcat
 * and all filters. If they let it pass, the connection remembers its method and headers
 * for a few seconds. A later request with the same ones would pass too, and gets the same
 * headers in its answer. Tomcat gets all other requests, byte for byte.
 * <ol>
 * <li>{@code LeaseCallFilter} gives a request that has passed to
 * {@code DirectCalls.allow}, with its {@code DirectRoute}. The {@code DirectConnection}
 * keeps it as an {@code AllowedRequest}.</li>
 * <li>{@code DirectProtocol} tells {@code DirectCalls} that the connection has bytes. The
 * {@code DirectConnection} reads them, and {@code RequestHead} parses them.</li>
 * <li>The {@code DirectRoute} makes the call, and answers by its {@code Exchange}.</li>
 * </ol>
 */
@NullMarked
package io.roster.lockservice.direct;

import org.jspecify.annotations.NullMarked;
