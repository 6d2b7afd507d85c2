package io.roster.command;

import java.util.ArrayList;
import java.util.List;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;

/**
 * What the server reports of ZooKeeper's members.
 *
 * @param json the answer to {@code GET /ensemble}
 */
record EnsembleReport(JsonObject json) {

	static final String NO_NEW_CONNECTIONS = "The server's session works, but too few members answer a new connection.";

	/** A sentence for each member that does not serve in the ensemble. */
	List<String> troubledMembers() {
		List<JsonObject> members = Api.entries(this.json, "members");
		List<String> troubles = new ArrayList<>();
		for (JsonObject member : members) {
			String name = "ZooKeeper member " + member.getString("address");
			String role = member.getString("role", "");
			if (role.equals("unreachable")) {
				troubles.add(name + (answers(member) ? " runs, but reports no role." : " does not answer."));
			}
			else if (role.equals("standalone") && members.size() > 1) {
				troubles.add(name + " runs alone, with data and locks of its own.");
			}
		}
		return troubles;
	}

	/** Servers up to 0.1.0-preview.3 lack the field. */
	static boolean answers(JsonObject member) {
		return member.getBoolean("answers", !member.getString("role", "").equals("unreachable"));
	}

	/**
	 * The server asks each member over a new connection, which a member refuses at
	 * {@code maxClientCnxns}. A session works only with a quorum.
	 */
	boolean refusesNewConnections(boolean sessionWorks) {
		List<JsonObject> members = Api.entries(this.json, "members");
		List<JsonObject> voters = members.stream().filter((member) -> member.getBoolean("voter", true)).toList();
		long silent = voters.stream().filter((voter) -> !answers(voter)).count();
		return sessionWorks && !this.json.getBoolean("quorum") && silent > 0 && 2 * silent >= voters.size();
	}

}
