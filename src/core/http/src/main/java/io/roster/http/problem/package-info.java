/**
 * Renders every error as RFC 9457 {@code application/problem+json}, whether it comes from
 * the API, from Spring MVC, or from the web server before the request reaches Spring. An
 * application declares a {@link io.roster.http.problem.ProblemCatalog} bean, and throws
 * {@link io.roster.http.problem.ProblemException} and
 * {@link io.roster.http.problem.InvalidRequestException}. Begin with {@code ProblemType}
 * and {@code ProblemCatalog}.
 */
@NullMarked
package io.roster.http.problem;

import org.jspecify.annotations.NullMarked;
