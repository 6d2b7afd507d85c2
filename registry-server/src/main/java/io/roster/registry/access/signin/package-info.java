/**
 * Signs users in to the console at the company's OpenID Connect issuer. The browser keeps
 * all state of a sign-in attempt, so any replica can complete it. Begin with
 * {@code SignIn}.
 */
@NullMarked
package io.roster.registry.access.signin;

import org.jspecify.annotations.NullMarked;
