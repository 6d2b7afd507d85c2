package io.roster.registry.access.signin;

import io.roster.http.problem.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * The body of the request that completes a sign-in.
 *
 * @param code the authorization code that the issuer sent to the console
 * @param page the URL of the console with which the sign-in was started
 * @param nonce the nonce from the {@link SignInOffer}
 * @param codeVerifier the PKCE code verifier from the {@link SignInOffer}
 */
record SignInBody(@Nullable String code, @Nullable String page, @Nullable String nonce, @Nullable String codeVerifier) {

	/**
	 * Returns the value of a required field.
	 * @throws InvalidRequestException if the value is missing or blank
	 */
	static String require(String field, @Nullable String value) {
		if (value == null || value.isBlank()) {
			throw new InvalidRequestException(field, field + " is missing.");
		}
		return value;
	}

}
