/**
 * Recognizes the znodes of other products in a shared ensemble. For internal use only.
 * Begin with {@link io.roster.neighbours.OtherProducts}.
 */
@NullMarked
package io.roster.neighbours;

import org.jspecify.annotations.NullMarked;
