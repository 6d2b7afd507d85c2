package io.roster.registry.ensemble.members;

import java.util.Locale;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.roster.registry.shared.findings.Level;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * One problem of the ensemble or of a member, with its remedy.
 *
 * @param code the kind of the problem
 * @param level how serious the problem is
 * @param detail what is wrong, in English
 * @param action what to do, in English
 * @param values the variable parts of both texts
 */
@Schema(description = "A problem of the ensemble or of a member, with its remedy.")
public record EnsembleFinding(@Schema(description = "The kind, for programs", example = "member-down") String code,
		@JsonIgnore Level level,
		@Schema(description = "What is wrong", example = "ZooKeeper member zk2:2181 is down.") String detail,
		@Schema(description = "What to do", example = "Start it.") String action,
		@Schema(description = "The variable parts of the texts. The key member has the address of the member",
				example = "{\"member\":\"zk2:2181\"}") Map<String, String> values) {

	@JsonProperty
	@Schema(description = "critical, warning or notice", example = "warning")
	public String severity() {
		return this.level.name().toLowerCase(Locale.ROOT);
	}

}
