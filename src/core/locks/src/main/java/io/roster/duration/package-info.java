/**
 * Reads the durations that people write, for both HTTP APIs and the command. It is no
 * public package, and uses nothing but Java. Begin with {@code Durations}.
 */
@NullMarked
package io.roster.duration;

import org.jspecify.annotations.NullMarked;
