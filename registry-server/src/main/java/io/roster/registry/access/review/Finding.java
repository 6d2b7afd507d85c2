package io.roster.registry.access.review;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.roster.registry.shared.findings.Level;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * A security gap in the installation, together with the action that closes it.
 */
@Schema(name = "AccessFinding", description = "What is open, to whom, and what closes it.")
record Finding(@Schema(description = "The kind, for programs", example = "root-open") String code,
		@JsonIgnore Level level,
		@Schema(description = "What is open, and to whom", example = "The znode / is open.") String detail,
		@Schema(description = "What closes it", example = "Set roster.zookeeper.own-ensemble=true.") String action) {

	static Finding warning(String code, String detail, String action) {
		return new Finding(code, Level.WARNING, detail, action);
	}

	static Finding note(String code, String detail, String action) {
		return new Finding(code, Level.NOTICE, detail, action);
	}

	@JsonProperty
	@Schema(description = "A warning if strangers or other teams can get in from the network",
			allowableValues = { "warning", "note" })
	String severity() {
		return (this.level == Level.WARNING) ? "warning" : "note";
	}

	/**
	 * The response body that lists all findings.
	 */
	@Schema(name = "AccessFindings", description = "What is open in the installation.")
	record All(@Schema(description = "Warnings first") List<Finding> findings) {
	}

}
