package io.roster.registry.access.signin;

import org.jspecify.annotations.Nullable;

/**
 * The values that the console needs to start a sign-in. All components are {@code null}
 * if no issuer is configured.
 *
 * @param issuer the name of the issuer
 * @param location the URL of the issuer's sign-in page
 * @param state the value that the issuer sends back to the console
 * @param nonce the nonce needed to complete the sign-in
 * @param codeVerifier the PKCE code verifier needed to complete the sign-in
 */
record SignInOffer(@Nullable String issuer, @Nullable String location, @Nullable String state, @Nullable String nonce,
		@Nullable String codeVerifier) {

	static final SignInOffer NONE = new SignInOffer(null, null, null, null, null);

}
