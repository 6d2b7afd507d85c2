package io.roster.registry.shared;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts Consul tags to and from instance metadata. Roster has no tags, so they are
 * stored in a metadata entry, which applications with Roster's starter can also set. The
 * value is a list such as {@code v1,blue}, or a JSON array if a tag contains a comma.
 */
public final class ConsulTags {

	/**
	 * The metadata key under which the tags are stored.
	 */
	public static final String KEY = "tags";

	private ConsulTags() {
	}

	/**
	 * Joins the tags with commas, or returns a JSON array if the joined text would be
	 * read back differently.
	 */
	public static String write(List<String> tags) {
		String text = String.join(",", tags);
		if (read(Map.of(KEY, text)).equals(tags)) {
			return text;
		}
		return JsonMapper.shared().writeValueAsString(tags);
	}

	/**
	 * Parses the tags in the metadata from a JSON array or a comma-separated list, or
	 * returns an empty list if there are none. Whitespace around comma-separated tags is
	 * removed. A value that begins with a bracket but is not valid JSON counts as a
	 * single tag.
	 */
	public static List<String> read(Map<String, String> metadata) {
		String text = metadata.getOrDefault(KEY, "").strip();
		if (text.startsWith("[")) {
			try {
				return JsonMapper.shared().readTree(text).valueStream().map((tag) -> tag.asString("")).toList();
			}
			catch (JacksonException _) {
				// The value is not JSON, but a tag that begins with a bracket.
				return List.of(text);
			}
		}
		if (text.isEmpty()) {
			return List.of();
		}
		// A regular expression for the spaces would retry at each position of a very long
		// run of spaces.
		return Stream.of(text.split(",")).map(String::strip).toList();
	}

}
