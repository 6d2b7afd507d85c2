package io.roster.registry.access.signin;

import io.roster.http.access.Sessions;
import org.jspecify.annotations.Nullable;

/**
 * A session, for the next minutes.
 *
 * @param token the bearer token of further calls
 * @param renewal gets the next token; {@code null} if this token is the last
 * @param renewInMs when to get the next token
 * @param signOut the page of the issuer that ends the session there; {@code null} if the
 * issuer has none, and after a renewal
 */
record SignedIn(String token, @Nullable String renewal, long renewInMs, @Nullable String signOut) {

	SignedIn(Sessions.Tokens tokens, @Nullable String signOut) {
		this(tokens.token(), tokens.renewal(), Sessions.TOKEN_LIFE.toMillis() / 2, signOut);
	}

}
