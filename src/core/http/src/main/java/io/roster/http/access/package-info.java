/**
 * Access control for HTTP services: bearer tokens (API keys or JSON Web Tokens), three
 * roles, the audit log, and the limits that apply to every request.
 * <p>
 * An application declares the roles that its endpoints require with
 * {@link io.roster.http.access.AccessRules}. As in any servlet, it identifies the caller
 * with {@code getUserPrincipal().getName()} and {@code isUserInRole("operator")}. This
 * package is independent of what the endpoints do. Begin with
 * {@code AccessAutoConfiguration} and {@code AccessRules}.
 */
@NullMarked
package io.roster.http.access;

import org.jspecify.annotations.NullMarked;
