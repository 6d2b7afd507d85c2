package io.roster.registry.compat.consul;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The tags of an instance. Roster has none, so they stand in its metadata, where an
 * application with Roster's starter can set them, too: {@code v1,blue}, or a JSON array
 * if a tag contains a comma.
 */
final class ConsulTags {

	/** The key of the metadata. */
	static final String KEY = "tags";

	private ConsulTags() {
	}

	static String write(List<String> tags) {
		String text = String.join(",", tags);
		return read(Map.of(KEY, text)).equals(tags) ? text : JsonMapper.shared().writeValueAsString(tags);
	}

	static List<String> read(Map<String, String> metadata) {
		String text = metadata.getOrDefault(KEY, "").strip();
		if (text.startsWith("[")) {
			try {
				return JsonMapper.shared().readTree(text).valueStream().map((tag) -> tag.asString("")).toList();
			}
			catch (JacksonException ex) {
				// A tag that begins with a bracket.
				return List.of(text);
			}
		}
		// No pattern for the spaces: it would try each of a hundred thousand in a row.
		return text.isEmpty() ? List.of() : Stream.of(text.split(",")).map(String::strip).toList();
	}

}
