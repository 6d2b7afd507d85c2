/**
 * Reads and writes individual znodes and journals of znodes. Slow work that follows a
 * response or an event runs on a {@code TaskThread}. To follow a whole subtree, use a
 * {@link io.roster.coordination.Mirror}. Begin with {@code Znodes} and {@code Journal}.
 */
@NullMarked
package io.roster.coordination.znode;

import org.jspecify.annotations.NullMarked;
