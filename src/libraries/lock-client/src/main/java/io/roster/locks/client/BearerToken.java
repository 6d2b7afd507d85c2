package io.roster.locks.client;

import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * What this client shows to be known by, asked for before each request so that it may
 * change.
 */
final class BearerToken {

	/** RFC 6750, section 2.1. */
	private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

	private final Supplier<? extends @Nullable String> supplier;

	BearerToken(Supplier<? extends @Nullable String> supplier) {
		this.supplier = supplier;
	}

	/**
	 * The header Authorization.
	 * @return its value; empty if nothing is to be shown
	 * @throws IllegalStateException if what was supplied is no token; it does not say
	 * what that was, because messages are logged
	 * @throws LockUnavailableException if the supplier failed, which may be over soon
	 */
	String header() {
		String supplied = supplied();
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

	private @Nullable String supplied() {
		try {
			return this.supplier.get();
		}
		catch (RuntimeException | Error ex) {
			throw new LockUnavailableException("the supplier of the bearer token failed: " + ex, ex);
		}
	}

}
