package io.roster.demo.consumer;

import org.jspecify.annotations.Nullable;

/**
 * The load that this application generates, as a request or response body.
 *
 * @param perSecond the number of requests per second, or 0 for no load
 */
record LoadView(@Nullable Integer perSecond) {

}
