/**
 * The rules of lanes: their names, the header in which they travel, and their shares of
 * the requests. This package needs no connection and no Spring. Begin with {@code Lanes}
 * and {@code Shares}.
 */
@NullMarked
package io.roster.discovery.lane;

import org.jspecify.annotations.NullMarked;
