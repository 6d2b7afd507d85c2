/**
 * The errors of the lock service, with their titles and advice. How they are answered is
 * in {@link io.roster.http.problem}. Begin with {@code Problem}.
 */
@NullMarked
package io.roster.lockservice.problem;

import org.jspecify.annotations.NullMarked;
