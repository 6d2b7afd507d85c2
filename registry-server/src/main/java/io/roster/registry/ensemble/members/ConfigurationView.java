package io.roster.registry.ensemble.members;

import java.util.List;
import java.util.Locale;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.ensemble.status.SettingsWarning;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The API representation of the ensemble's settings.
 */
@Schema(name = "EnsembleConfiguration", description = "The effective settings, as the members report them.")
@JsonInclude(JsonInclude.Include.ALWAYS)
record ConfigurationView(
		@Schema(description = "The five main parameters, then further ones") List<Parameter> parameters,
		@Schema(description = "The server.N lines; empty for a standalone member") List<Server> servers,
		@Schema(description = "The version of the list of servers, if the ensemble reports it",
				example = "0") @Nullable String serversVersion,
		@Schema(description = "Warnings about unsafe or unreported settings") List<Warning> warnings) {

	/**
	 * A parameter of {@code zoo.cfg}, with its value on each member.
	 */
	@Schema(name = "EnsembleParameter", description = "A parameter of zoo.cfg and its value on each member.")
	@JsonInclude(JsonInclude.Include.ALWAYS)
	record Parameter(@Schema(description = "Its name in zoo.cfg", example = "initLimit") String name,
			@Schema(description = "Whether it is one of the five main ones") boolean main,
			@Schema(description = "The unit of the value", allowableValues = {
					"ms", "ticks", "path", "port", "count", "hours" }, example = "ticks") String unit,
			@Schema(description = "What it means",
					example = "Ticks that a follower has for connecting to the leader and catching up.") String meaning,
			@Schema(description = "One for each member") List<Value> values){
	}

	/**
	 * The value of a parameter on one member.
	 */
	@Schema(name = "EnsembleParameterValue", description = "The value of a parameter on one member.")
	@JsonInclude(JsonInclude.Include.ALWAYS)
	record Value(
			@Schema(description = "The member's id, null where it is not known",
					example = "1") @Nullable Integer member,
			@Schema(description = "The address at which the member was queried",
					example = "127.0.0.1:2181") String address,
			@Schema(description = "The value, null if the member does not report it",
					example = "10") @Nullable String value,
			@Schema(description = "The value as a duration, null if it is not a time or is not reported",
					example = "20s") @Nullable String effective) {
	}

	/**
	 * A {@code server.N} line.
	 */
	@Schema(name = "EnsembleServer", description = "A server.N line.")
	@JsonInclude(JsonInclude.Include.ALWAYS)
	record Server(@Schema(description = "The N", example = "1") int id,
			@Schema(example = "server.1=127.0.0.1:2888:3888:participant;127.0.0.1:2181") String line,
			@Schema(description = "The host that other members connect to, null if the line cannot be read",
					example = "127.0.0.1") @Nullable String host,
			@Schema(description = "Where followers connect while it leads",
					example = "2888") @Nullable Integer quorumPort,
			@Schema(description = "Where votes are exchanged", example = "3888") @Nullable Integer electionPort,
			@Schema(description = "Whether it votes", allowableValues = {
					"participant", "observer" }, example = "participant") @Nullable String role,
			@Schema(description = "The client address, null if only the member's own zoo.cfg specifies it",
					example = "127.0.0.1:2181") @Nullable String client,
			@Schema(description = "What the line means",
					example = "Member 1 votes at 127.0.0.1: followers connect to port 2888 while it leads.") String meaning,
			@Schema(description = "The addresses of the members that report this line; config is the ensemble's own znode",
					example = "[\"127.0.0.1:2181\",\"config\"]") List<String> toldBy){
	}

	/**
	 * A warning about a setting that is unsafe or that no member reports.
	 */
	@Schema(name = "EnsembleWarning", description = "A warning about an unsafe or unreported setting.")
	record Warning(@Schema(description = "The kind of warning. These codes are stable", allowableValues = {
			"even-members", "single-member", "no-autopurge", "autopurge-not-told", "temporary-folder",
			"session-timeout-out-of-range", "members-disagree", "settings-not-told" },
			example = "even-members") String code,
			@Schema(description = "How much it matters", allowableValues = { "warning", "notice" },
					example = "warning") String severity,
			@Schema(description = "The ids of the affected members; empty if all are affected",
					example = "[1]") List<Integer> members,
			@Schema(description = "What was found",
					example = "4 members vote: a majority is 3, so no more of them may fail than of 3.") String detail,
			@Schema(description = "What to do",
					example = "Add a member or remove one; an observer does not count.") String action){

		static Warning of(SettingsWarning warning) {
			return new Warning(warning.code(), warning.severity().name().toLowerCase(Locale.ROOT), warning.members(),
					warning.fact(), warning.action());
		}

	}

}
