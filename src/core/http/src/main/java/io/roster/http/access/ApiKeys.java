package io.roster.http.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.FailureAnalyzedException;

/**
 * The configured API keys, identified by their SHA-256 hashes.
 * <p>
 * A slow, salted hash is needed only for passwords that people choose and reuse. An API
 * key has at least 128 random bits, so it cannot be guessed, and it must be checked on
 * every request.
 */
final class ApiKeys {

	/**
	 * The prefix of every API key. No JSON Web Token starts with it.
	 */
	static final String PREFIX = "rk_";

	private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

	private static final String KEY_GENERATION_HINT = "Make a key with: key=rk_$(openssl rand -hex 32), and its hash with: "
			+ "printf %s \"$key\" | sha256sum";

	private final List<Entry> entries = new ArrayList<>();

	/**
	 * Validates and stores the configured keys.
	 * @param keys the configured keys
	 * @throws FailureAnalyzedException if a principal, role or hash is missing or
	 * invalid, a principal has two different roles, a hash occurs twice, or the
	 * applications are invalid
	 */
	ApiKeys(List<AccessProperties.ApiKey> keys) {
		Map<String, Role> roles = new HashMap<>();
		Map<String, Integer> hashes = new HashMap<>();
		for (int i = 0; i < keys.size(); i++) {
			String property = "roster.access.api-keys[%d]".formatted(i);
			String name = requireValidName(property, keys.get(i).principal());
			Role role = requireValidRole(property, keys.get(i).role());
			String hash = requireValidHash(property, keys.get(i).hash());
			ApplicationGrant grant = requireValidGrant(property, role, keys.get(i).applications());
			Role previousRole = roles.putIfAbsent(name, role);
			if (previousRole != null && previousRole != role) {
				throw new FailureAnalyzedException(
						"%s gives the principal '%s' the role %s, and an entry before it the role %s."
							.formatted(property, name, role.text(), previousRole.text()),
						"Give both keys of a principal the same role, or use two principals.");
			}
			Integer duplicateIndex = hashes.putIfAbsent(hash, i);
			if (duplicateIndex != null) {
				throw new FailureAnalyzedException(
						"%s.hash is also that of roster.access.api-keys[%d].".formatted(property, duplicateIndex),
						"Give every entry a key of its own. " + KEY_GENERATION_HINT);
			}
			this.entries.add(new Entry(HexFormat.of().parseHex(hash), new Caller(name, role, grant, null, Caller.KEY)));
		}
	}

	private static String requireValidName(String property, @Nullable String name) {
		if (name == null || !Caller.isValidName(name)) {
			String value = (name != null) ? name : "";
			throw new FailureAnalyzedException("%s.principal is '%s'.".formatted(property, value),
					"Name who has the key, in up to 256 characters, and not '" + Caller.ANONYMOUS + "'.");
		}
		return name;
	}

	private static Role requireValidRole(String property, @Nullable String role) {
		String value = (role != null) ? role : "";
		return Role.find(value)
			.orElseThrow(() -> new FailureAnalyzedException(
					"%s.role is '%s', which is not a role.".formatted(property, value),
					"Set it to viewer, client or operator."));
	}

	private static ApplicationGrant requireValidGrant(String property, Role role, List<String> applications) {
		if (role == Role.OPERATOR && !applications.isEmpty()) {
			throw new FailureAnalyzedException(
					"%s has applications and the role operator, which may configure all applications."
						.formatted(property),
					"Set its role to viewer or client, or remove its applications.");
		}
		return ApplicationGrant.createValidated(property + ".applications", applications);
	}

	/**
	 * The error message omits the value, because the key itself may have been configured
	 * by mistake.
	 */
	private static String requireValidHash(String property, @Nullable String hash) {
		if (hash == null || !HASH.matcher(hash).matches()) {
			throw new FailureAnalyzedException(
					"%s.hash has not the form of a SHA-256 in hexadecimal: 64 digits, letters in lower case.".formatted(
							property),
					"Set it to the hash of a key, and not to the key. " + KEY_GENERATION_HINT);
		}
		return hash;
	}

	boolean isEmpty() {
		return this.entries.isEmpty();
	}

	/**
	 * Looks up the caller that owns a key. The time taken does not depend on which key
	 * matches.
	 * @param key the key from the request
	 * @return the caller, or empty if the key is unknown
	 */
	Optional<Caller> find(String key) {
		byte[] hash = sha256(key);
		Caller found = null;
		for (Entry entry : this.entries) {
			if (MessageDigest.isEqual(entry.hash, hash)) {
				found = entry.caller;
			}
		}
		return Optional.ofNullable(found);
	}

	private static byte[] sha256(String key) {
		try {
			return MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform has SHA-256", ex);
		}
	}

	// Entries are never compared, so the array's identity-based equals() is harmless.
	@SuppressWarnings("ArrayRecordComponent")
	private record Entry(byte[] hash, Caller caller) {
	}

}
