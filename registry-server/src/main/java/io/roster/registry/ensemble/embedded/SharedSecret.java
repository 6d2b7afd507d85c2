package io.roster.registry.ensemble.embedded;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.IntStream;

import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;

import org.springframework.boot.diagnostics.FailureAnalyzedException;

/**
 * The secret that all members share, consisting of 256 random bits. A password is not
 * accepted, because anyone who has a certificate can test guesses offline. Error messages
 * never contain any part of the secret.
 */
final class SharedSecret {

	static final String ACTION = "Make a secret with: openssl rand -hex 32. Set the same on all members.";

	private static final int DIGITS = 64;

	/**
	 * The minimum number of distinct differences between adjacent bytes. The 31
	 * differences in a random secret have about 29 distinct values. The probability of
	 * fewer than 16 is below 1 in 10^12.
	 */
	private static final int MIN_DISTINCT_DIFFERENCES = 16;

	/**
	 * The context of the key derivation. Changing it yields a different issuer, which
	 * does not match any installed {@code ca.crt}.
	 */
	private static final byte[] PURPOSE = "Roster TLS issuer, P-256, version 1".getBytes(StandardCharsets.US_ASCII);

	/**
	 * The number of bytes to derive. This is 128 bits more than the key size, so that the
	 * result of the modular reduction is uniform.
	 */
	private static final int DERIVED_BYTES = 48;

	private final byte[] bytes;

	/**
	 * Parses a secret of 64 hexadecimal digits.
	 * @throws FailureAnalyzedException if the text is malformed or follows a guessable
	 * pattern
	 */
	SharedSecret(String text) {
		if (text.length() != DIGITS) {
			throw invalidSecret(
					"has %d characters, and %d hexadecimal digits are expected".formatted(text.length(), DIGITS));
		}
		if (!text.chars().allMatch(HexFormat::isHexDigit)) {
			throw invalidSecret("has other characters than the hexadecimal digits 0-9 and a-f");
		}
		this.bytes = HexFormat.of().parseHex(text);
		if (countDistinctDifferences(this.bytes) < MIN_DISTINCT_DIFFERENCES) {
			throw invalidSecret("repeats or counts, so it can be guessed");
		}
	}

	private static long countDistinctDifferences(byte[] bytes) {
		return IntStream.range(1, bytes.length).map((i) -> (bytes[i] - bytes[i - 1]) & 0xff).distinct().count();
	}

	/**
	 * Creates the exception for an invalid secret, with advice on how to generate a valid
	 * one.
	 */
	static FailureAnalyzedException invalidSecret(String reason) {
		return new FailureAnalyzedException(SecretProperties.SECRET + " " + reason + ".", ACTION);
	}

	/**
	 * Derives the private key of the issuer, using HKDF (RFC 5869) followed by the method
	 * of FIPS 186-5, A.2.1.
	 * @param order the order of the curve
	 */
	BigInteger derivePrivateKey(BigInteger order) {
		HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
		hkdf.init(new HKDFParameters(this.bytes, null, PURPOSE));
		byte[] derived = new byte[DERIVED_BYTES];
		hkdf.generateBytes(derived, 0, derived.length);
		return new BigInteger(1, derived).mod(order.subtract(BigInteger.ONE)).add(BigInteger.ONE);
	}

}
