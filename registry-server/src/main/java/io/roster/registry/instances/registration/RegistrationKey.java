package io.roster.registry.instances.registration;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Names a registration whose client has chosen its id. The client knows no other name for
 * it, and may call any replica.
 * <p>
 * The registration id is made of it. This id stands in the data of the instance, and is
 * the name of the record. An id of another form is of no registration over HTTP.
 *
 * @param client the kind of client, in lower-case letters: {@code eureka}
 * @param scope where the id is unique, such as a service, or the host of the client
 * @param id the id, any text
 */
public record RegistrationKey(String client, String scope, String id) {

	/** The client of a registration over Roster's own API. */
	static final String REST = "rest";

	private static final String PREFIX = REST + "-";

	private static final int DIGITS = 40;

	/** Others may choose ids that begin alike, such as {@code rest-gateway-1}. */
	private static final Pattern OWN = Pattern.compile(PREFIX + "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

	private static final String ZOOKEEPER = "zookeeper";

	/**
	 * Checks the kind of client, which becomes a part of names.
	 * @throws IllegalArgumentException if it has anything but lower-case letters
	 */
	public RegistrationKey {
		if (client.isEmpty() || !consistsOf(client, 0, client.length(), RegistrationKey::isLetter)) {
			throw new IllegalArgumentException("a client has lower-case letters only, and not '" + client + "'");
		}
	}

	/**
	 * Names the registration: the same for the same key, so that every replica finds the
	 * record.
	 * @return the id
	 */
	public String registrationId() {
		String text = this.scope.length() + ":" + this.scope + this.id;
		return PREFIX + this.client + "-" + sha256(text).substring(0, DIGITS);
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

	/** A registration id for a client that has not chosen an id. */
	static String newRegistrationId() {
		return PREFIX + UUID.randomUUID();
	}

	/**
	 * Whether an instance was registered over HTTP.
	 * @param registrationId the id in its data
	 * @return {@code true} if it looks so
	 */
	public static boolean isOverHttp(String registrationId) {
		return !clientOf(registrationId).equals(ZOOKEEPER);
	}

	/**
	 * By which client an instance was registered.
	 * @param registrationId the id in its data, {@code null} for none
	 * @return the {@link #client()} of the key, {@code rest} for Roster's own API, or
	 * {@code zookeeper} for a client that writes its znode itself
	 */
	public static String clientOf(@Nullable String registrationId) {
		if (registrationId == null || !registrationId.startsWith(PREFIX)) {
			return ZOOKEEPER;
		}
		// Without a pattern: this is asked for all instances after each change.
		int end = registrationId.length() - DIGITS - 1;
		if (end > PREFIX.length() && registrationId.charAt(end) == '-'
				&& consistsOf(registrationId, PREFIX.length(), end, RegistrationKey::isLetter)
				&& consistsOf(registrationId, end + 1, registrationId.length(), RegistrationKey::isHexDigit)) {
			return registrationId.substring(PREFIX.length(), end);
		}
		return OWN.matcher(registrationId).matches() ? REST : ZOOKEEPER;
	}

	private static boolean isLetter(int c) {
		return c >= 'a' && c <= 'z';
	}

	private static boolean isHexDigit(int c) {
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
