package io.roster.discovery.report;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * A list in an application's own configuration that a stored list replaces.
 *
 * @param context the znode that has the stored list, such as {@code /config/gateway}
 * @param list the name of the list, spelled as in the stored keys
 * @param elements the number of the application's elements that the stored list lacks
 */
public record HiddenList(String context, String list, int elements) {

	private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

	/**
	 * Returns the name of the outermost list that a property belongs to.
	 * @param key the name of a property, such as {@code routes[0].id}
	 * @return the name of the list, or {@code null} if the key has no index
	 */
	public static @Nullable String listOf(String key) {
		Matcher index = INDEX.matcher(key);
		return index.find() ? key.substring(0, index.start()) : null;
	}

}
