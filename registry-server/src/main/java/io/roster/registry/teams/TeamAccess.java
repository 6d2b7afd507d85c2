package io.roster.registry.teams;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.registry.acl.AclProperties;
import org.apache.zookeeper.KeeperException;

/** Finds the ZooKeeper users with which this server can act for each team. */
public final class TeamAccess {

	private TeamAccess() {
	}

	/**
	 * All teams but those whose removal has begun. Blocks.
	 * @param configured the teams in the properties
	 * @param saved the records in a backup, by name. The ensemble's records come first
	 * @return the users by the team's path; no users if the passwords cannot be decrypted
	 */
	public static Map<String, ZnodeAccess> of(Coordination coordination, List<AclProperties.Team> configured,
			Map<String, byte[]> saved) throws KeeperException, TimeoutException, InterruptedException {
		TeamStore store = TeamStore.of(coordination);
		List<DigestCredentials> keys = TeamUsers.keys(coordination.access().own());
		Map<String, ZnodeAccess> teams = new TreeMap<>();
		for (TeamName name : Stream
			.concat(store.names().stream(), saved.keySet().stream().filter(TeamName::isValid).map(TeamName::new))
			.distinct()
			.toList()) {
			TeamStore.Stored team = store.find(name);
			TeamRecord record = (team != null) ? team.record() : TeamRecord.read(saved.get(name.text()));
			if (record != null && record.removing() == null) {
				teams.put(name.path(), record.access(name, keys));
			}
		}
		if (coordination.access().closed()) {
			configured.forEach((team) -> teams.put(team.strippedPath(), ZnodeAccess.as(team.user())));
		}
		return teams;
	}

}
