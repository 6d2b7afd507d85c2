package io.roster.registry.appconfig;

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

	/**
	 * Checks a value that is to be written.
	 * @param key the property
	 * @param value its value
	 * @throws InvalidRequestException if applications could not bind it
	 */
	void require(PropertyKey key, String value) {
		if (value.startsWith(CIPHER) && !isReadable(value.substring(CIPHER.length()))) {
			throw new InvalidRequestException("value",
					"The value begins with {cipher}, and registry-server cannot decrypt it. An application that cannot "
							+ "decrypt one value binds no change at all. Set encrypt.key to the key of your applications.");
		}
		if (isFile(value)) {
			throw new InvalidRequestException("value",
					"The value is a whole YAML or properties file. Write each property by itself: its name in the path, "
							+ "such as ride.price, and its value in the body. To write the text as one value all the same, "
							+ "write the znode: PUT /api/v1/znodes?path=" + this.tree.pathOf(key) + "&force=true.");
		}
		if (reaches(key.key(), value, known(key.application()), new HashSet<>())) {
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

	/** What an application finds in the ensemble, its own values before those for all. */
	private Map<String, String> known(String application) {
		Map<String, String> values = new HashMap<>();
		for (String context : List.of("application", application.split(",", 2)[0], application)) {
			this.tree.application(context, false)
				.properties()
				.forEach((name, property) -> values.put(name, property.value()));
		}
		return values;
	}

	private static boolean reaches(String key, String value, Map<String, String> known, Set<String> seen) {
		return PLACEHOLDER.matcher(value)
			.results()
			.map((MatchResult placeholder) -> placeholder.group(1))
			.anyMatch((name) -> name.equals(key)
					|| (seen.add(name) && reaches(key, known.getOrDefault(name, ""), known, seen)));
	}

}
