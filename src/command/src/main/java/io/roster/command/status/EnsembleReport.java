package io.roster.command.status;

import java.util.List;
import java.util.Set;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import org.jspecify.annotations.Nullable;

/**
 * The server's report on the members of the ZooKeeper ensemble. The server diagnoses the
 * problems.
 *
 * @param json the response to {@code GET /ensemble}
 * @param sessionWorks whether the server has current data from ZooKeeper
 */
record EnsembleReport(JsonObject json, boolean sessionWorks) {

	/** The states of members that answer, but do not serve in the ensemble. */
	private static final Set<String> NOT_SERVING = Set.of("waiting", "looking", "alone");

	/** Returns whether the ensemble has a quorum, or {@code null} if that is unknown. */
	@Nullable Boolean quorum() {
		return (this.json.get("quorum") instanceof Boolean quorum) ? quorum : null;
	}

	List<JsonObject> members() {
		return Api.entries(this.json, "members");
	}

	/**
	 * Returns one line, such as "3 of 3 members answer, zk1:2181 leads". Counts only
	 * voting members, and also mentions how many are not serving or unknown, if any.
	 * Counts the observers if no voting member is known.
	 */
	String summary() {
		List<JsonObject> voters = voters();
		if (voters.isEmpty()) {
			return "voting members unknown, %d of %d observers answer"
				.formatted(members().stream().filter(EnsembleReport::isResponding).count(), members().size());
		}
		StringBuilder summary = new StringBuilder("%d of %d members answer"
			.formatted(voters.stream().filter(EnsembleReport::isResponding).count(), voters.size()));
		long idle = voters.stream().filter((voter) -> NOT_SERVING.contains(stateOrRole(voter))).count();
		if (idle > 0) {
			summary.append(" (").append(idle).append(" not serving)");
		}
		long unknown = voters.stream()
			.filter((voter) -> stateOrRole(voter).equals("unknown") && !isResponding(voter))
			.count();
		if (unknown > 0) {
			summary.append(", ").append(unknown).append(" unknown");
		}
		for (JsonObject member : members()) {
			if (role(member).equals("leader")) {
				summary.append(", ").append(member.getString("address")).append(" leads");
			}
		}
		return summary.toString();
	}

	/** Returns a line with the address and the role or the state for each member. */
	List<String> memberLines() {
		int width = members().stream().mapToInt((member) -> member.getString("address").length()).max().orElse(1);
		return members().stream()
			.map((member) -> ("%-" + width + "s  %s").formatted(member.getString("address"), stateOrRole(member)))
			.toList();
	}

	List<Finding> findings() {
		return Api.entries(this.json, "findings")
			.stream()
			.map((finding) -> new Finding(finding.getString("severity", "warning"), finding.getString("detail", ""),
					finding.getString("action", "")))
			.toList();
	}

	/**
	 * Returns whether the server reports a missing chroot. That finding already explains
	 * why locks do not work.
	 */
	boolean isChrootMissing() {
		return Api.entries(this.json, "findings")
			.stream()
			.anyMatch((finding) -> "chroot-missing".equals(finding.getString("code")));
	}

	private List<JsonObject> voters() {
		return members().stream().filter((member) -> member.getBoolean("voter")).toList();
	}

	private static String role(JsonObject member) {
		return member.getString("role", "");
	}

	private static String stateOrRole(JsonObject member) {
		String state = member.getString("state");
		return state.equals("serving") ? role(member) : state;
	}

	private static boolean isResponding(JsonObject member) {
		return member.getBoolean("answers");
	}

	/**
	 * A problem and its remedy.
	 *
	 * @param severity critical, warning or notice
	 * @param detail what is wrong
	 * @param action what to do
	 */
	record Finding(String severity, String detail, String action) {

		boolean isCritical() {
			return this.severity.equals("critical");
		}

		boolean isNotice() {
			return this.severity.equals("notice");
		}

	}

}
