/**
 * The error types of the registry server, with their titles and advice. The responses are
 * rendered by {@link io.roster.http.problem}. Begin with {@code Problem}.
 */
@NullMarked
package io.roster.registry.shared.problem;

import org.jspecify.annotations.NullMarked;
