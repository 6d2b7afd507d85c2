package io.roster.registry.config;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.http.problem.InvalidRequestException;
import lombok.RequiredArgsConstructor;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.security.crypto.encrypt.TextEncryptor;
import org.springframework.stereotype.Component;

/**
 * Validates property values. Rejects values that no application can use, and values that
 * would prevent an application from binding any other change.
 */
@Component
@RequiredArgsConstructor
public class ValueRules {

	private static final String CIPHER = "{cipher}";

	/**
	 * The pattern that captures the name in a placeholder, without the default value.
	 */
	private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\\\)\\$\\{([^{}:]+)");

	/**
	 * The pattern of a line that starts a new entry in a YAML or properties file.
	 */
	private static final Pattern ENTRY_LINE = Pattern.compile("[\\w.\\[\\]'\"-]+\\s*(?::(?:\\s.*)?|=.*)");

	/**
	 * The pattern of the other lines in such a file: indented or empty lines, comments,
	 * list items and document separators.
	 */
	private static final Pattern NON_ENTRY_LINE = Pattern.compile("\\s.*|#.*|-(?:\\s.*|--)?|");

	private final ConfigTree tree;

	/**
	 * Spring Cloud's encryptor, which uses {@code encrypt.key}, and fails if no key is
	 * set.
	 */
	private final ObjectProvider<TextEncryptor> encryptor;

	private final ConfigProperties properties;

	/**
	 * Validates values that are to be written together. Deletions are not checked.
	 * @param edits all writes and deletions of the transaction
	 * @throws InvalidRequestException if a value is too large, cannot be decrypted, or
	 * would refer to itself through placeholders after the edits
	 */
	public void validate(List<Edit> edits) {
		edits.forEach(validatorFor(edits));
	}

	/**
	 * Returns a check that validates one of the given edits at a time, like
	 * {@link #validate(List)}.
	 */
	Consumer<Edit> validatorFor(List<Edit> edits) {
		Map<String, Map<String, String>> knownValues = new HashMap<>();
		return (edit) -> {
			if (edit.value() != null) {
				Map<String, String> visibleValues = knownValues.computeIfAbsent(edit.key().application(),
						(application) -> getValuesAfterEdits(application, edits));
				validate(edit.key(), edit.value(), visibleValues);
			}
		};
	}

	/**
	 * Rejects a value that looks like a whole YAML or properties file, which is usually a
	 * mistake. A request that changes several properties does not need this check: its
	 * client has already split the file, so such a value is intentional.
	 */
	void requireNoFile(PropertyKey key, String value) {
		if (looksLikeFile(value)) {
			throw new InvalidRequestException("value",
					"The value is a whole YAML or properties file. Use 'roster config import', or write each property "
							+ "by itself, such as ride.price. To write the text as one value all the same, "
							+ "use POST /api/v1/config/" + key.application() + ".");
		}
	}

	private void validate(PropertyKey key, String value, Map<String, String> knownValues) {
		int bytes = value.getBytes(StandardCharsets.UTF_8).length;
		long maxBytes = this.properties.maxValueSize().toBytes();
		if (bytes > maxBytes) {
			throw new InvalidRequestException("value",
					"The value of '%s' has %d bytes, and roster.config.max-value-size is %d.".formatted(key.key(),
							bytes, maxBytes));
		}
		if (value.startsWith(CIPHER) && !canDecrypt(value.substring(CIPHER.length()))) {
			throw new InvalidRequestException("value", "The value of '" + key.key()
					+ "' begins with {cipher}, and registry-server cannot decrypt it. An application that cannot "
					+ "decrypt one value binds no change at all. Set encrypt.key to the key of your applications.");
		}
		if (refersTo(key.key(), value, knownValues)) {
			throw new InvalidRequestException("value",
					"The placeholders of the value lead back to '" + key.key() + "' itself, and cannot be resolved.");
		}
	}

	private boolean canDecrypt(String encrypted) {
		TextEncryptor decryptor = this.encryptor.getIfAvailable();
		try {
			return decryptor != null && decryptor.decrypt(encrypted) != null;
		}
		catch (RuntimeException ex) {
			return false;
		}
	}

	private static boolean looksLikeFile(String value) {
		if (value.indexOf('\n') < 0) {
			return false;
		}
		boolean hasEntry = false;
		for (String line : value.lines().toList()) {
			if (ENTRY_LINE.matcher(line).matches()) {
				hasEntry = true;
			}
			else if (!NON_ENTRY_LINE.matcher(line).matches()) {
				return false;
			}
		}
		return hasEntry;
	}

	private Map<String, String> getValuesAfterEdits(String application, List<Edit> edits) {
		Map<String, String> knownValues = new HashMap<>();
		for (String context : List.of("application", application.split(",", 2)[0], application)) {
			Map<String, String> values = new HashMap<>();
			this.tree.getProperties(context).forEach((name, nodes) -> values.put(name, nodes.value()));
			for (Edit edit : edits) {
				if (!edit.key().application().equals(context)) {
					continue;
				}
				if (edit.value() != null) {
					values.put(edit.key().key(), edit.value());
				}
				else {
					values.remove(edit.key().key());
				}
			}
			knownValues.putAll(values);
		}
		return knownValues;
	}

	private static boolean refersTo(String key, String value, Map<String, String> knownValues) {
		Set<String> seen = new HashSet<>();
		Deque<String> texts = new ArrayDeque<>(List.of(value));
		while (!texts.isEmpty() && !seen.contains(key)) {
			Matcher placeholders = PLACEHOLDER.matcher(texts.remove());
			while (placeholders.find()) {
				String name = placeholders.group(1);
				if (seen.add(name)) {
					texts.add(knownValues.getOrDefault(name, ""));
				}
			}
		}
		return seen.contains(key);
	}

}
