package io.roster.registry.shared.reports;

import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * What stands in the znode of a report. Any application may have written anything.
 *
 * @param path the znode
 * @param stat when it was written
 * @param json a missing node if the znode is deleted, or its data is not JSON
 */
public record ReportData(String path, Stat stat, JsonNode json) {

	/** Accepts any data. */
	public static ReportData parse(String path, Stat stat, byte @Nullable [] data) {
		try {
			return new ReportData(path, stat, JsonMapper.shared().readTree((data != null) ? data : new byte[0]));
		}
		catch (JacksonException ex) {
			return new ReportData(path, stat, MissingNode.getInstance());
		}
	}

	/** Whether the report is about calls, and not about configuration. */
	public boolean isOfCalls() {
		return this.json.path("calls").isArray();
	}

	/** The first characters of a string; {@code null} for other JSON. */
	public static @Nullable String text(JsonNode node, int longest) {
		if (!node.isString()) {
			return null;
		}
		// Half of a surrogate pair cannot be written as UTF-8.
		StringBuilder text = new StringBuilder();
		node.asString()
			.codePoints()
			.limit(longest)
			.forEach((each) -> text.appendCodePoint((Character.getType(each) != Character.SURROGATE) ? each : '?'));
		return text.toString();
	}

}
