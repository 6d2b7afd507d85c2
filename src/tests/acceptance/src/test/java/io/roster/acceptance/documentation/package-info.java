/**
 * The checks of the documentation.
 */
@NullMarked
package io.roster.acceptance.documentation;

import org.jspecify.annotations.NullMarked;
