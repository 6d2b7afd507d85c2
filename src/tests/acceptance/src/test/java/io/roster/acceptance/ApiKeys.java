package io.roster.acceptance;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.stream.Stream;

/**
 * Keys of one test run, and the configuration of a server that knows them.
 */
public final class ApiKeys {

	private static final int BYTES = 32;

	private static final SecureRandom RANDOM = new SecureRandom();

	private ApiKeys() {
	}

	public static String random() {
		byte[] bytes = new byte[BYTES];
		RANDOM.nextBytes(bytes);
		return "rk_" + HexFormat.of().formatHex(bytes);
	}

	/**
	 * The properties of a registry server with one key.
	 * @param connectString its ensemble
	 * @param role the key's role
	 * @param key the key
	 * @param lockService where the locks are that it shows
	 * @return as {@code name=value}
	 */
	public static String[] properties(String connectString, String role, String key, URI lockService) {
		return Stream
			.concat(Stream.of("spring.cloud.zookeeper.connect-string=" + connectString,
					"roster.console.lock-service=" + lockService), properties(0, role, role, key))
			.toArray(String[]::new);
	}

	/**
	 * The properties with which any server knows one key among several.
	 * @param number counts the keys of a server, from 0
	 * @param principal who has the key
	 * @param role the role of the principal
	 * @param key the key
	 * @return as {@code name=value}
	 */
	public static Stream<String> properties(int number, String principal, String role, String key) {
		String prefix = "roster.access.api-keys[%d].".formatted(number);
		return Stream.of(prefix + "principal=" + principal, prefix + "role=" + role, prefix + "hash=" + sha256(key));
	}

	static String sha256(String key) {
		try {
			return HexFormat.of()
				.formatHex(MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8)));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("every Java platform has SHA-256", ex);
		}
	}

}
