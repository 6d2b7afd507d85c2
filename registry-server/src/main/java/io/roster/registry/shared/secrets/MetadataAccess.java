package io.roster.registry.shared.secrets;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.http.access.Role;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.shared.ConsulTags;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides whether a caller gets the secrets in the metadata of instances, and applies the
 * {@link SecretRule} to metadata. Each Consul tag is treated as a separate value.
 * Metadata without secrets is never copied.
 * <p>
 * Only the role counts, and not the header {@code Roster-Secrets}, so a caller that can
 * write metadata never reads a mask. A cache must keep the answers for the two constants
 * apart.
 */
public enum MetadataAccess {

	/** The access of clients and operators. */
	REAL,

	/** The access of all other callers. */
	MASKED;

	/** Returns the access of the caller of a request. */
	public static MetadataAccess of(HttpServletRequest request) {
		return request.isUserInRole(Role.CLIENT.text()) ? REAL : MASKED;
	}

	/** Returns the metadata as the caller gets it. */
	public Map<String, String> show(Map<String, String> metadata) {
		return (this == REAL) ? metadata : rewrite(metadata, SecretRule::mask);
	}

	/** Returns whether the caller gets a mask in the metadata. */
	public boolean masks(Map<String, String> metadata) {
		return !show(metadata).equals(metadata);
	}

	/** Returns the metadata without the entries and tags that contain a secret. */
	public static Map<String, String> withoutSecrets(Map<String, String> metadata) {
		return rewrite(metadata, (key, value) -> SecretRule.mask(key, value).equals(value) ? value : null);
	}

	/** Returns the metadata without the entries and tags whose secret is masked. */
	public static Map<String, String> withoutMasks(Map<String, String> metadata) {
		return rewrite(metadata, MetadataAccess::unlessMasked);
	}

	/**
	 * Checks that an edit of metadata does not store a mask in place of a secret.
	 * @param entries the entries to set, with {@code null} for those to remove
	 * @throws InvalidRequestException if a value is masked
	 */
	public static void requireNoMask(Map<String, ? extends @Nullable String> entries) {
		entries.forEach((key, value) -> {
			if (value != null && !value.equals(rewrite(key, value, MetadataAccess::unlessMasked))) {
				throw new InvalidRequestException("metadata",
						"The entry '%s' contains the mask %s. Write the real value in place of the mask.".formatted(key,
								SecretRule.MASK));
			}
		});
	}

	/**
	 * Masks the metadata in the JSON of an instance znode. Returns any other text
	 * unchanged.
	 */
	public static String maskStoredJson(String text) {
		try {
			JsonNode stored = JsonMapper.shared().readTree(text);
			JsonNode masked = stored.deepCopy();
			masked.findValues("metadata").forEach(MASKED::showInPlace);
			return masked.equals(stored) ? text : masked.toString();
		}
		catch (JacksonException _) {
			return text;
		}
	}

	/**
	 * Replaces the values in a JSON object of metadata with those that the caller gets.
	 */
	public void showInPlace(JsonNode metadata) {
		if (metadata instanceof ObjectNode object) {
			Map<String, String> entries = new LinkedHashMap<>();
			object.forEachEntry((key, value) -> entries.put(key, value.isValueNode() ? value.asString("") : ""));
			show(entries).forEach((key, value) -> {
				if (!value.equals(entries.get(key))) {
					object.put(key, value);
				}
			});
		}
	}

	private static @Nullable String unlessMasked(String key, String value) {
		return SecretRule.carriesMask(value, (text) -> SecretRule.mask(key, text)) ? null : value;
	}

	private static Map<String, String> rewrite(Map<String, String> metadata, Rewriting rewriting) {
		Map<String, String> copy = null;
		for (Map.Entry<String, String> entry : metadata.entrySet()) {
			String value = rewrite(entry.getKey(), entry.getValue(), rewriting);
			if (!entry.getValue().equals(value)) {
				if (copy == null) {
					copy = new LinkedHashMap<>(metadata);
				}
				copy.compute(entry.getKey(), (_, _) -> value);
			}
		}
		return (copy != null) ? copy : metadata;
	}

	private static @Nullable String rewrite(String key, String value, Rewriting rewriting) {
		if (!key.equals(ConsulTags.KEY)) {
			return rewriting.apply(key, value);
		}
		List<String> tags = ConsulTags.read(Map.of(key, value));
		List<String> rewritten = tags.stream()
			.map((tag) -> rewriting.apply(key, tag))
			.filter(Objects::nonNull)
			.toList();
		if (rewritten.equals(tags)) {
			return value;
		}
		return rewritten.isEmpty() ? null : ConsulTags.write(rewritten);
	}

	private interface Rewriting {

		/** Returns the new value, or {@code null} to leave the value out. */
		@Nullable String apply(String key, String value);

	}

}
