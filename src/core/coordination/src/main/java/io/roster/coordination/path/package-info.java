/**
 * Splits and joins the paths of znodes. Not intended for use by applications. Begin with
 * {@code Paths}.
 */
@NullMarked
package io.roster.coordination.path;

import org.jspecify.annotations.NullMarked;
