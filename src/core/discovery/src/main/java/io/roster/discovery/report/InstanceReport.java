package io.roster.discovery.report;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/**
 * A report that an instance stores in a znode for registry-server. The JSON format is
 * described on the manual's page about znodes. For internal use only.
 */
public sealed interface InstanceReport permits ReportOnCalls, ReportOnConfig {

	/**
	 * Reads a report. Any application may have written anything, so unknown fields are
	 * ignored, invalid fields get defaults, and all texts and lists are bounded.
	 * @param data the data of the znode
	 * @return a {@link ReportOnCalls} for a JSON object with a {@code calls} array, a
	 * {@link ReportOnConfig} for a valid report on configuration, or {@code null} for
	 * other data
	 */
	static @Nullable InstanceReport parse(byte @Nullable [] data) {
		JsonNode json = ReportJson.parse(data);
		if (!json.isObject()) {
			return null;
		}
		if (ReportOnCalls.matches(json)) {
			return ReportOnCalls.read(json);
		}
		return ReportOnConfig.read(json);
	}

	/**
	 * Writes the report in the current format. The caller limits the size of the lists.
	 * @return the JSON, which is the same for equal reports
	 */
	String toJson();

}
