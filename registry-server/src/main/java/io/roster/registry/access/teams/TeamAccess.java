package io.roster.registry.access.teams;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.roster.coordination.Coordination;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.registry.access.acl.AclProperties;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/** Finds the ZooKeeper users with which this server can act for each team. */
public final class TeamAccess {

	private TeamAccess() {
	}

	/**
	 * Returns the credentials of the teams, skipping invalid records and teams that are
	 * being removed. Blocks while the team records are read.
	 * @param configured the teams in the configuration properties. They override the
	 * records, but are included only if this server has ZooKeeper credentials
	 * @param saved the team records from a backup, by name. The records in the ensemble
	 * take precedence
	 * @return the credentials by team path. A team has no users if its passwords cannot
	 * be decrypted
	 */
	public static Map<String, ZnodeAccess> of(Coordination coordination, List<AclProperties.Team> configured,
			Map<String, byte[]> saved) throws KeeperException, InterruptedException {
		Map<String, @Nullable TeamRecord> records = new HashMap<>();
		saved.forEach((name, data) -> records.put(name, TeamRecord.read(data)));
		TeamStore.of(coordination).findAll().forEach((team) -> records.put(team.name().text(), team.record()));
		List<DigestCredentials> keys = TeamUsers.encryptionKeys(coordination.access().own());
		Map<String, ZnodeAccess> teams = new TreeMap<>();
		records.forEach((name, record) -> {
			if (TeamName.isValid(name) && record != null && record.removing() == null) {
				TeamName team = new TeamName(name);
				teams.put(team.path(), record.access(team, keys));
			}
		});
		if (coordination.access().closed()) {
			configured.forEach((team) -> teams.put(team.strippedPath(), ZnodeAccess.as(team.user())));
		}
		return teams;
	}

}
