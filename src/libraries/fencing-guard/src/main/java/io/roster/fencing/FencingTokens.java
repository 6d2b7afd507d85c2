package io.roster.fencing;

/**
 * Reads fencing tokens from text. Tokens are decimal numbers from 0 to 2<sup>63</sup>-1.
 * JSON contains them as text, because JavaScript is exact only up to 2<sup>53</sup>.
 */
public final class FencingTokens {

	private FencingTokens() {
	}

	/**
	 * Reads a token.
	 * @param token decimal digits only, for example {@code "4294967311"}
	 * @return the token
	 * @throws IllegalArgumentException if the text has other characters, or the number is
	 * greater than 2<sup>63</sup>-1
	 */
	public static long parse(String token) {
		try {
			if (!token.isEmpty() && token.chars().allMatch((digit) -> digit >= '0' && digit <= '9')) {
				return Long.parseLong(token);
			}
		}
		catch (NumberFormatException ex) {
			throw new IllegalArgumentException("a fencing token is at most 2^63-1, not " + token, ex);
		}
		throw new IllegalArgumentException("a fencing token has decimal digits only, not '" + token + "'");
	}

	/**
	 * Returns the given token, or throws an {@link IllegalArgumentException} if it is
	 * negative.
	 */
	static long requireNonNegative(long token) {
		if (token < 0) {
			throw new IllegalArgumentException("a fencing token is not negative, but this one is " + token);
		}
		return token;
	}

}
