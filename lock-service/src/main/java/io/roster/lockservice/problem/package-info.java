/**
 * Adapts the errors in {@link io.roster.locks.api.LockProblem} to
 * {@link io.roster.http.problem}, which renders them as HTTP responses. Begin with
 * {@code LockProblemType}.
 */
@NullMarked
package io.roster.lockservice.problem;

import org.jspecify.annotations.NullMarked;
