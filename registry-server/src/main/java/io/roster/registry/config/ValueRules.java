package io.roster.registry.config;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.roster.http.access.ContextName;
import io.roster.http.problem.InvalidRequestException;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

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
	 * The pattern of a line that starts a new entry in a YAML or properties file.
	 */
	private static final Pattern ENTRY_LINE = Pattern.compile("[\\w.\\[\\]'\"-]+\\s*(?::(?:\\s.*)?|=.*)");

	/**
	 * The pattern of the other lines in such a file: indented or empty lines, comments,
	 * list items and document separators.
	 */
	private static final Pattern NON_ENTRY_LINE = Pattern.compile("\\s.*|#.*|-(?:\\s.*|--)?|");

	private static final Pattern BRACKETS = Pattern.compile("\\[(?:[^\\[\\]]|\\[[^\\[\\]]*+])*+]");

	private static final Pattern SPACE = Pattern.compile("\\p{Z}");

	private static final Pattern START_OF_VALUE = Pattern.compile("=|:\\p{Z}");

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
		ValuesAfterEdits values = new ValuesAfterEdits(edits);
		return (edit) -> {
			if (edit.value() != null) {
				validate(edit.key(), edit.value(), values.cyclesOf(edit.key().application()));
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

	/**
	 * Rejects a new name that includes its value. A step does not need this check,
	 * because a file has such a name only in quotes or with escapes.
	 */
	void requireNoValueInNewName(PropertyKey key) {
		if (isNewNameWith(START_OF_VALUE, key)) {
			throw new InvalidRequestException("key",
					("The name '%s' includes a value. Give only the name, such as ride.price. "
							+ "Write such a key of a map in brackets: labels[a=b].")
						.formatted(key.key()));
		}
	}

	/**
	 * Rejects a new name with a space outside of brackets, where Spring Boot drops it. An
	 * undo does not need this check, because it only brings back what was stored.
	 */
	void requireNoSpaceInNewName(Edit edit) {
		if (edit.value() != null && isNewNameWith(SPACE, edit.key())) {
			throw new InvalidRequestException("key",
					("The name '%s' has a space. Remove it, or use a hyphen, as in ride.base-price. "
							+ "Write a map key with a space in brackets: fares[New York].")
						.formatted(edit.key().key()));
		}
	}

	private boolean isNewNameWith(Pattern mistake, PropertyKey key) {
		String outsideBrackets = BRACKETS.matcher(key.key()).replaceAll("[]");
		return mistake.matcher(outsideBrackets).find()
				&& !this.tree.getProperties(key.application()).containsKey(key.key());
	}

	private void validate(PropertyKey key, String value, PlaceholderCycles cycles) {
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
		if (cycles.leadsBackTo(key.key())) {
			throw new InvalidRequestException("value",
					"The placeholders of the value lead back to '" + key.key() + "' itself, and cannot be resolved.");
		}
	}

	private boolean canDecrypt(String encrypted) {
		TextEncryptor decryptor = this.encryptor.getIfAvailable();
		try {
			return decryptor != null && decryptor.decrypt(encrypted) != null;
		}
		catch (RuntimeException _) {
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

	/** The values that applications will see, which are read when they are needed. */
	private final class ValuesAfterEdits {

		private final Map<String, List<Edit>> editsByContext;

		private final Map<String, Map<String, Supplier<String>>> valuesByContext = new HashMap<>();

		private String searchedContext = "";

		private @Nullable PlaceholderCycles cycles;

		ValuesAfterEdits(List<Edit> edits) {
			this.editsByContext = edits.stream().collect(Collectors.groupingBy((edit) -> edit.key().application()));
		}

		/** Keeps only the latest search, because each may cover all shared values. */
		PlaceholderCycles cyclesOf(String context) {
			if (this.cycles == null || !this.searchedContext.equals(context)) {
				List<String> byPriority = List.of(context, ContextName.applicationOf(context), "application");
				this.searchedContext = context;
				this.cycles = new PlaceholderCycles((name) -> find(name, byPriority));
			}
			return this.cycles;
		}

		private String find(String name, List<String> contexts) {
			for (String context : contexts) {
				Supplier<String> value = this.valuesByContext.computeIfAbsent(context, this::read).get(name);
				if (value != null) {
					return value.get();
				}
			}
			return "";
		}

		private Map<String, Supplier<String>> read(String context) {
			Map<String, Supplier<String>> values = new HashMap<>();
			ValueRules.this.tree.getProperties(context).forEach((name, nodes) -> values.put(name, nodes::value));
			for (Edit edit : this.editsByContext.getOrDefault(context, List.of())) {
				String value = edit.value();
				if (value != null) {
					values.put(edit.key().key(), () -> value);
				}
				else {
					values.remove(edit.key().key());
				}
			}
			return values;
		}

	}

}
