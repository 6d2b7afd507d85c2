/**
 * Human-readable durations, for both HTTP APIs and the {@code roster} command. This
 * package is not public API and depends only on the JDK. Begin with {@code Durations}.
 */
@NullMarked
package io.roster.duration;

import org.jspecify.annotations.NullMarked;
