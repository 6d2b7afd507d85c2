/**
 * The errors of the registry server, with their titles and advice. How they are answered
 * is in {@link io.roster.http.problem}. Begin with {@code Problem}.
 */
@NullMarked
package io.roster.registry.shared.problem;

import org.jspecify.annotations.NullMarked;
