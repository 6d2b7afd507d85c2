package io.roster.registry.access.signin;

import io.roster.http.problem.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * The end of a sign-in.
 *
 * @param code what the issuer has sent to the console
 * @param page the address of the console, as at the beginning
 * @param nonce from the offer
 * @param codeVerifier from the offer
 */
record SignInBody(@Nullable String code, @Nullable String page, @Nullable String nonce, @Nullable String codeVerifier) {

	static String require(String field, @Nullable String value) {
		if (value == null || value.isBlank()) {
			throw new InvalidRequestException(field, field + " is missing.");
		}
		return value;
	}

}
