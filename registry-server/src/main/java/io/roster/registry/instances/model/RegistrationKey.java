package io.roster.registry.instances.model;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The key of a registration whose id was chosen by the client. The client knows no other
 * name for the registration, and may call any replica.
 * <p>
 * The registration id is derived from this key. It is stored in the data of the instance,
 * and is the name of the record znode. An id in a format that this class does not
 * generate does not belong to a registration over HTTP.
 *
 * @param client the type of client in lower-case letters, such as {@code eureka}
 * @param scope the scope in which the id is unique, such as a service or the client's
 * host
 * @param id the id that the client has chosen, which may be any text
 */
public record RegistrationKey(String client, String scope, String id) {

	/**
	 * The client type of registrations through Roster's own API.
	 */
	public static final String REST = "rest";

	/**
	 * The client type of the copies of another registry's instances.
	 */
	public static final String IMPORT = "import";

	private static final String PREFIX = REST + "-";

	private static final int HASH_LENGTH = 40;

	/**
	 * The format of the ids of Roster's own API. The prefix alone is not enough, because
	 * applications may choose ids such as {@code rest-gateway-1}.
	 */
	private static final Pattern OWN_API_ID = Pattern.compile(PREFIX + "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

	private static final String ZOOKEEPER = "zookeeper";

	/**
	 * Validates the client type, which becomes part of znode names.
	 * @throws IllegalArgumentException if the type is empty or contains anything but
	 * lower-case letters
	 */
	public RegistrationKey {
		if (client.isEmpty() || !consistsOf(client, 0, client.length(), RegistrationKey::isLowerCaseLetter)) {
			throw new IllegalArgumentException("a client has lower-case letters only, and not '" + client + "'");
		}
	}

	/**
	 * Returns the id {@code rest-<client>-<hash>}, with a hash of the scope and the id.
	 * Equal keys produce the same id, so that every replica finds the record.
	 * @return the registration id
	 */
	public String registrationId() {
		String text = this.scope.length() + ":" + this.scope + this.id;
		return PREFIX + this.client + "-" + sha256(text).substring(0, HASH_LENGTH);
	}

	private static String sha256(String text) {
		try {
			return HexFormat.of()
				.formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform has SHA-256", ex);
		}
	}

	/**
	 * Generates a random registration id for a client that has not chosen an id.
	 */
	public static String newRegistrationId() {
		return PREFIX + UUID.randomUUID();
	}

	/**
	 * Returns whether the id has the form {@code rest-<uuid>} or
	 * {@code rest-<client>-<hash>}, which marks a registration over HTTP.
	 * @param registrationId the registration id in the data of the instance
	 * @return {@code true} if the id has a format that this class generates
	 */
	public static boolean isOverHttp(String registrationId) {
		return !clientOf(registrationId).equals(ZOOKEEPER);
	}

	/**
	 * Returns the type of client that registered an instance.
	 * @param registrationId the registration id in the data of the instance, or
	 * {@code null} if it has none
	 * @return the {@link #client()} of the key, {@code rest} for Roster's own API, or
	 * {@code zookeeper} for a client that writes its own znode
	 */
	public static String clientOf(@Nullable String registrationId) {
		if (registrationId == null || !registrationId.startsWith(PREFIX)) {
			return ZOOKEEPER;
		}
		// Avoid a regular expression, because this runs for all instances after each
		// change.
		int end = registrationId.length() - HASH_LENGTH - 1;
		boolean isDerivedFromKey = end > PREFIX.length() && registrationId.charAt(end) == '-'
				&& consistsOf(registrationId, PREFIX.length(), end, RegistrationKey::isLowerCaseLetter)
				&& consistsOf(registrationId, end + 1, registrationId.length(), RegistrationKey::isLowerCaseHexDigit);
		if (isDerivedFromKey) {
			return registrationId.substring(PREFIX.length(), end);
		}
		return OWN_API_ID.matcher(registrationId).matches() ? REST : ZOOKEEPER;
	}

	private static boolean isLowerCaseLetter(int c) {
		return c >= 'a' && c <= 'z';
	}

	private static boolean isLowerCaseHexDigit(int c) {
		return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
	}

	private static boolean consistsOf(String text, int from, int to, IntPredicate allowed) {
		for (int i = from; i < to; i++) {
			if (!allowed.test(text.charAt(i))) {
				return false;
			}
		}
		return true;
	}

}
