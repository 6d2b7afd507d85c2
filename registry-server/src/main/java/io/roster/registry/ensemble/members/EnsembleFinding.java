package io.roster.registry.ensemble.members;

import java.util.Map;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * One problem of the ensemble or of a member, with its remedy.
 *
 * @param code the kind of the problem
 * @param severity critical, warning or notice
 * @param detail what is wrong, in English
 * @param action what to do, in English
 * @param values the variable parts of both texts
 */
@Schema(description = "A problem of the ensemble or of a member, with its remedy.")
public record EnsembleFinding(@Schema(description = "The kind, for programs", example = "member-down") String code,
		@Schema(description = "critical, warning or notice", example = "warning") String severity,
		@Schema(description = "What is wrong", example = "ZooKeeper member zk2:2181 is down.") String detail,
		@Schema(description = "What to do", example = "Start it.") String action,
		@Schema(description = "The variable parts of the texts. The key member has the address of the member",
				example = "{\"member\":\"zk2:2181\"}") Map<String, String> values) {
}
