package io.roster.registry.access.review;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * A security gap in the installation, together with the action that closes it.
 */
@Schema(name = "AccessFinding", description = "What is open, to whom, and what closes it.")
record Finding(@Schema(description = "The kind, for programs", example = "root-open") String code,
		@Schema(description = "A warning if strangers or other teams can get in from the network", allowableValues = {
				Finding.WARNING, Finding.NOTE }) String severity,
		@Schema(description = "What is open, and to whom", example = "The znode / is open.") String detail,
		@Schema(description = "What closes it", example = "Set roster.zookeeper.own-ensemble=true.") String action){

	static final String WARNING = "warning";

	static final String NOTE = "note";

	static Finding warning(String code, String detail, String action) {
		return new Finding(code, WARNING, detail, action);
	}

	static Finding note(String code, String detail, String action) {
		return new Finding(code, NOTE, detail, action);
	}

	/**
	 * The response body that lists all findings.
	 */
	@Schema(name = "AccessFindings", description = "What is open in the installation.")
	record All(@Schema(description = "Warnings first") List<Finding> findings) {
	}

}
