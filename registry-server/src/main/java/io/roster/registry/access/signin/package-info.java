/**
 * Signs people in to the console at the company's issuer, by OpenID Connect. The browser
 * keeps all that belongs to an attempt, so that any replica can finish it. Begin with
 * {@code SignIn}.
 */
@NullMarked
package io.roster.registry.access.signin;

import org.jspecify.annotations.NullMarked;
