/**
 * Who may call what of a service over HTTP: bearer tokens, which are API keys or JSON Web
 * Tokens, three roles, the audit log, and the limits that every request has. An
 * application says with {@link io.roster.http.access.AccessRules} which of its calls need
 * which role, and asks its requests, as in any servlet, for
 * {@code getUserPrincipal().getName()} and {@code isUserInRole("operator")}. Nothing in
 * here knows what the calls do. Begin with {@code AccessAutoConfiguration} and
 * {@code AccessRules}.
 */
@NullMarked
package io.roster.http.access;

import org.jspecify.annotations.NullMarked;
