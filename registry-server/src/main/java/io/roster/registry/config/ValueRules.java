package io.roster.registry.config;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.roster.http.problem.InvalidRequestException;
import lombok.RequiredArgsConstructor;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.security.crypto.encrypt.TextEncryptor;
import org.springframework.stereotype.Component;

/**
 * Refuses the values of which no application can make use, and those that stop an
 * application from binding any other change.
 */
@Component
@RequiredArgsConstructor
class ValueRules {

	private static final String CIPHER = "{cipher}";

	/** The name in a placeholder, without its default. */
	private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\\\)\\$\\{([^{}:]+)");

	/** A line of YAML or of a properties file that is not part of the value before. */
	private static final Pattern ENTRY = Pattern.compile("[\\w.\\[\\]'\"-]+\\s*(?::(?:\\s.*)?|=.*)");

	/** Lines that stand in such a file without being entries. */
	private static final Pattern BETWEEN = Pattern.compile("\\s.*|#.*|-(?:\\s.*|--)?|");

	private final ConfigTree tree;

	/** Spring Cloud's, which has the key of {@code encrypt.key} or fails. */
	private final ObjectProvider<TextEncryptor> encryptor;

	private final ConfigProperties properties;

	/**
	 * Checks values that are to be written together.
	 * @param edits the values, and the deletions beside them
	 * @throws InvalidRequestException if applications could not bind a value
	 */
	void require(List<Edit> edits) {
		Map<String, Map<String, String>> known = new HashMap<>();
		for (Edit edit : edits) {
			if (edit.value() != null) {
				require(edit.key(), edit.value(),
						known.computeIfAbsent(edit.key().application(), (application) -> known(application, edits)));
			}
		}
	}

	/**
	 * Finds the mistake of sending a file as one value. Whoever sends a step has split
	 * the file already, so there such a text is meant.
	 */
	void requireNoFile(PropertyKey key, String value) {
		if (isFile(value)) {
			throw new InvalidRequestException("value",
					"The value is a whole YAML or properties file. Use 'roster config import', or write each property "
							+ "by itself, such as ride.price. To write the text as one value all the same, "
							+ "use POST /api/v1/config/" + key.application() + ".");
		}
	}

	private void require(PropertyKey key, String value, Map<String, String> known) {
		int bytes = value.getBytes(StandardCharsets.UTF_8).length;
		long most = this.properties.maxValueSize().toBytes();
		if (bytes > most) {
			throw new InvalidRequestException("value",
					"The value of '%s' has %d bytes, and roster.config.max-value-size is %d.".formatted(key.key(),
							bytes, most));
		}
		if (value.startsWith(CIPHER) && !isReadable(value.substring(CIPHER.length()))) {
			throw new InvalidRequestException("value", "The value of '" + key.key()
					+ "' begins with {cipher}, and registry-server cannot decrypt it. An application that cannot "
					+ "decrypt one value binds no change at all. Set encrypt.key to the key of your applications.");
		}
		if (reaches(key.key(), value, known)) {
			throw new InvalidRequestException("value",
					"The placeholders of the value lead back to '" + key.key() + "' itself, and cannot be resolved.");
		}
	}

	private boolean isReadable(String encrypted) {
		TextEncryptor decryptor = this.encryptor.getIfAvailable();
		try {
			return decryptor != null && decryptor.decrypt(encrypted) != null;
		}
		catch (RuntimeException ex) {
			return false;
		}
	}

	/** A text of one line is a value, whatever it looks like; so is JSON. */
	private static boolean isFile(String value) {
		List<String> lines = value.lines().toList();
		return value.indexOf('\n') >= 0 && lines.stream().anyMatch((line) -> ENTRY.matcher(line).matches())
				&& lines.stream().allMatch((line) -> ENTRY.matcher(line).matches() || BETWEEN.matcher(line).matches());
	}

	/** What an application finds after the edits, its own values before those for all. */
	private Map<String, String> known(String application, List<Edit> edits) {
		Map<String, String> known = new HashMap<>();
		for (String context : List.of("application", application.split(",", 2)[0], application)) {
			Map<String, String> values = new HashMap<>();
			this.tree.nodes(context).forEach((name, nodes) -> values.put(name, nodes.value()));
			edits.stream()
				.filter((edit) -> edit.key().application().equals(context))
				.forEach((edit) -> values.compute(edit.key().key(), (name, before) -> edit.value()));
			known.putAll(values);
		}
		return known;
	}

	private static boolean reaches(String key, String value, Map<String, String> known) {
		Set<String> seen = new HashSet<>();
		Deque<String> texts = new ArrayDeque<>(List.of(value));
		while (!texts.isEmpty() && !seen.contains(key)) {
			PLACEHOLDER.matcher(texts.remove())
				.results()
				.map((MatchResult placeholder) -> placeholder.group(1))
				.filter(seen::add)
				.forEach((name) -> texts.add(known.getOrDefault(name, "")));
		}
		return seen.contains(key);
	}

}
