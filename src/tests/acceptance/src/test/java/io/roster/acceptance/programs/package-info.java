/**
 * Runs the manual's examples with the programs that they name, such as HAProxy. The tests
 * have the tag {@code programs}, and read each example from its page by {@code Example}.
 */
@NullMarked
package io.roster.acceptance.programs;

import org.jspecify.annotations.NullMarked;
