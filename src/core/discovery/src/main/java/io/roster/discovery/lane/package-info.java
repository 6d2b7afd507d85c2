/**
 * The rules for lanes: their names, the header that propagates them, and their shares of
 * the requests. This package does not depend on a connection or on Spring. Begin with
 * {@code Lanes} and {@code Shares}.
 */
@NullMarked
package io.roster.discovery.lane;

import org.jspecify.annotations.NullMarked;
