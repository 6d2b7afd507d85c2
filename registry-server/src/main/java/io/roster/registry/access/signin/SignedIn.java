package io.roster.registry.access.signin;

import io.roster.http.access.Sessions;
import org.jspecify.annotations.Nullable;

/**
 * The response to a successful sign-in or renewal.
 *
 * @param token the bearer token for subsequent calls
 * @param renewal the token that obtains the next bearer token, or {@code null} if there
 * will be none
 * @param renewInMs the delay in milliseconds after which the console should renew the
 * token
 * @param signOut the URL that ends the session at the issuer, or {@code null} if the
 * issuer has none or this is a renewal
 */
record SignedIn(String token, @Nullable String renewal, long renewInMs, @Nullable String signOut) {

	/**
	 * Creates a response that asks for renewal after half of the token's lifetime.
	 */
	SignedIn(Sessions.Tokens tokens, @Nullable String signOut) {
		this(tokens.token(), tokens.renewal(), Sessions.TOKEN_LIFE.toMillis() / 2, signOut);
	}

}
