package io.roster.registry.access.signin;

import org.jspecify.annotations.Nullable;

/**
 * How to sign in.
 *
 * @param issuer the name of the issuer; {@code null} if there is none, as all other
 * fields
 * @param location the page of the issuer
 * @param state the issuer sends it back to the console
 * @param nonce for the end of the sign-in
 * @param codeVerifier for the end of the sign-in
 */
record SignInOffer(@Nullable String issuer, @Nullable String location, @Nullable String state, @Nullable String nonce,
		@Nullable String codeVerifier) {

	static final SignInOffer NONE = new SignInOffer(null, null, null, null, null);

}
