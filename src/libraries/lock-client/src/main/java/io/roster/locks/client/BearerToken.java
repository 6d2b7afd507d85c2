package io.roster.locks.client;

import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The credentials of a client. The token is obtained from a supplier before each request,
 * so that it can be rotated.
 */
final class BearerToken {

	/**
	 * The token syntax of RFC 6750, section 2.1.
	 */
	private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

	private final Supplier<? extends @Nullable String> supplier;

	BearerToken(Supplier<? extends @Nullable String> supplier) {
		this.supplier = supplier;
	}

	/**
	 * Returns the value of the {@code Authorization} header for the current token, which
	 * is stripped of surrounding whitespace.
	 * @return the header value, or an empty string if there is no token
	 * @throws IllegalStateException if the token is malformed. The message omits the
	 * token, because messages are logged
	 * @throws LockUnavailableException if the supplier failed, which may be temporary
	 */
	String authorizationHeader() {
		String supplied = obtainToken();
		// A file with a secret in it often ends with a line break.
		String token = (supplied != null) ? supplied.strip() : "";
		if (token.isEmpty()) {
			return "";
		}
		if (!TOKEN.matcher(token).matches()) {
			throw new IllegalStateException(
					"the bearer token has a character that RFC 6750 does not allow; the token has %d characters"
						.formatted(token.length()));
		}
		return "Bearer " + token;
	}

	private @Nullable String obtainToken() {
		try {
			return this.supplier.get();
		}
		catch (RuntimeException | Error ex) {
			throw new LockUnavailableException("the supplier of the bearer token failed: " + ex, ex);
		}
	}

}
