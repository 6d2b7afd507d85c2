package io.roster.registry.config.file;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Warns of the properties that control which files Spring Boot reads. They have no such
 * effect as stored values.
 */
public final class FileSelection {

	private static final Pattern KEYS = Pattern
		.compile("spring\\.(config\\.import|profiles\\.(active|include|default|group\\..+))(\\[\\d+])?");

	private FileSelection() {
	}

	/**
	 * Returns a warning if a property selects files or profiles.
	 * @param application the name of the application, with any profile
	 * @param key the name of the property
	 * @return the warning, or nothing for any other property
	 */
	public static Optional<String> warning(String application, String key) {
		if (!KEYS.matcher(key).matches()) {
			return Optional.empty();
		}
		return Optional.of("%s of %s selects no files or profiles in Roster. Set it in the application itself."
			.formatted(key, application));
	}

}
