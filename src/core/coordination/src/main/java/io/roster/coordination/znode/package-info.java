/**
 * Reads and writes single znodes, and journals of them. What takes longer than a moment
 * after an answer or an event runs on a {@code TaskThread}. The
 * {@link io.roster.coordination.Mirror} follows whole subtrees. Begin with {@code Znodes}
 * and {@code Journal}.
 */
@NullMarked
package io.roster.coordination.znode;

import org.jspecify.annotations.NullMarked;
