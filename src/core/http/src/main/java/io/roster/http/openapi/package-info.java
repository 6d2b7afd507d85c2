/**
 * Conventions shared by the OpenAPI documents of both services: operation ids, problems
 * and event streams. A service that documents its API declares an
 * {@link io.roster.http.openapi.OperationDefaults} bean and its own dependency on
 * springdoc.
 */
@NullMarked
package io.roster.http.openapi;

import org.jspecify.annotations.NullMarked;
