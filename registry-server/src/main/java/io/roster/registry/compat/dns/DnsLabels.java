package io.roster.registry.compat.dns;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.discovery.Instance;

/**
 * Derives the labels of an instance's DNS names. Clients and replicas of different
 * releases share these labels, so their formats must not change.
 */
final class DnsLabels {

	/**
	 * The maximum length of a label in bytes, as defined in
	 * <a href="https://www.rfc-editor.org/rfc/rfc1035">RFC 1035</a>.
	 */
	private static final int MAX_LABEL_BYTES = 63;

	/** The maximum length of a name as text, without the final dot. */
	private static final int MAX_HOST_NAME_LENGTH = 253;

	/** RFC 1123 has no underscore, but Go and HAProxy accept it. */
	private static final Pattern HOST_LABEL = Pattern.compile("(?!-)[\\w-]{1,63}(?<!-)");

	private static final Pattern NUMERIC = Pattern.compile("[0-9.]+");

	private static final Pattern GENERATED_LABEL = Pattern.compile("i-([0-9a-f]{8})-[0-9a-f]{16}");

	private DnsLabels() {
	}

	/**
	 * Returns the label of an instance below its service's name, which is its id in lower
	 * case. If the id is too long for a label and begins with the service name, that
	 * prefix is removed, since the following labels repeat it.
	 */
	static String idLabel(Instance instance) {
		String id = instance.id().toLowerCase(Locale.ROOT);
		String service = instance.name().toLowerCase(Locale.ROOT);
		boolean tooLong = id.getBytes(StandardCharsets.UTF_8).length > MAX_LABEL_BYTES;
		if (tooLong && id.startsWith(service)) {
			return id.substring(service.length());
		}
		return id;
	}

	/**
	 * Returns the label of an instance directly below the zone, which is valid for any id
	 * and service name. It consists of the {@linkplain #serviceKey key of the service}
	 * and a hash of the znode's path.
	 */
	static String generatedLabel(Instance instance) {
		return "i-" + serviceKey(instance.name()) + "-" + HexFormat.of().formatHex(sha256(instance.path()), 0, 8);
	}

	/**
	 * Returns a short hash of a service's name, with which a generated label is resolved
	 * without a search of all instances. Several services may have the same key.
	 */
	static String serviceKey(String service) {
		return HexFormat.of().toHexDigits(service.hashCode());
	}

	/**
	 * Returns the key of the service in a generated label, or empty for any other label.
	 */
	static Optional<String> parseServiceKey(String label) {
		Matcher matcher = GENERATED_LABEL.matcher(label);
		return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
	}

	static boolean isHostLabel(String label) {
		return HOST_LABEL.matcher(label).matches();
	}

	/**
	 * Returns whether clients accept a name as the name of a host.
	 * @param name the name, with or without the final dot
	 */
	static boolean isHostName(String name) {
		String text = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
		return text.length() <= MAX_HOST_NAME_LENGTH && !NUMERIC.matcher(text).matches()
				&& Stream.of(text.split("\\.", -1)).allMatch(DnsLabels::isHostLabel);
	}

	private static byte[] sha256(String text) {
		try {
			return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform must provide SHA-256", ex);
		}
	}

}
