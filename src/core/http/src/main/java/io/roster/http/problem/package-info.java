/**
 * Every error as RFC 9457 {@code application/problem+json}: what an API refuses, what
 * Spring MVC refuses, and what the web server refuses before Spring sees it. An
 * application makes an {@link io.roster.http.problem.ProblemCatalog} a bean, and throws
 * {@link io.roster.http.problem.ProblemException} and
 * {@link io.roster.http.problem.InvalidRequestException}. Begin with {@code ProblemType}
 * and {@code ProblemCatalog}.
 */
@NullMarked
package io.roster.http.problem;

import org.jspecify.annotations.NullMarked;
