package io.roster.registry.backup;

import java.util.HashSet;
import java.util.Set;

import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.ZnodeRoots;
import org.jspecify.annotations.Nullable;

/**
 * What a restore writes. Instances and leases are of those who live now, and the records
 * in {@code /roster} are of what has happened in this ensemble. So both stay as they are,
 * also those of teams, whose own registry-servers restore them. The record of a team and
 * its empty znode are restored where they are missing.
 */
final class RestoreScope {

	private static final String QUOTAS = "/zookeeper/quota";

	/**
	 * What raises the fencing tokens, beside the locks, with a number of seconds behind
	 * it. {@code FencingTokens} in the module of the locks reads it.
	 */
	static final String FENCING_BASE = "/ fencing-base-";

	/** A znode that only Roster makes, below the root of each installation. */
	private static final String MARK = ZnodeRoots.ROSTER + "/changes";

	private final ZnodeRoots roots;

	private final @Nullable String chosen;

	private @Nullable StoredZnode found;

	/** The paths of other installations of Roster in the same ensemble. */
	private final Set<String> teams = new HashSet<>();

	/** The znodes of the teams that have a record. */
	private final Set<String> addedTeams = new HashSet<>();

	/**
	 * A scope.
	 * @param roots where this installation has its data
	 * @param chosen only this znode and all below it; {@code null} for everything
	 */
	RestoreScope(ZnodeRoots roots, @Nullable String chosen) {
		this.roots = roots;
		this.chosen = chosen;
	}

	/** Takes each znode of the backup, before the first question. */
	void learn(StoredZnode znode) {
		if (znode.path().equals(this.chosen)) {
			this.found = znode;
		}
		if (isBelow(znode.path(), ZnodeRoots.TEAMS)) {
			this.addedTeams.add(znode.path().substring(ZnodeRoots.TEAMS.length()));
		}
		if (znode.path().endsWith(MARK) && !znode.path().equals(MARK)) {
			this.teams.add(znode.path().substring(0, znode.path().length() - MARK.length()));
		}
	}

	/** Refuses a path with a mistake in it. */
	void requireChosen() {
		if (this.chosen != null && (this.found == null || !includes(this.found))) {
			throw new InvalidRequestException("path",
					"The backup has no znode '%s' that can be restored.".formatted(this.chosen));
		}
	}

	boolean includes(StoredZnode znode) {
		String path = znode.path();
		if (path.equals("/") || !znode.stays() || (isIn(path, ZnodeRoots.ROSTER) && !isOfTeamRecords(path))) {
			return false;
		}
		if (!isTeam(path) && this.teams.stream().anyMatch((team) -> isIn(path, team))) {
			return false;
		}
		if (isIn(path, "/zookeeper") && !isBelow(path, QUOTAS)) {
			return false;
		}
		if (isBelow(path, this.roots.instances()) || isBelow(path, this.roots.services())
				|| (isBelow(path, this.roots.locks()) && !isDeclaredLock(znode))) {
			return false;
		}
		return this.chosen == null || isIn(path, this.chosen) || isIn(this.chosen, path);
	}

	/** Others need no znode until somebody takes them. */
	private boolean isDeclaredLock(StoredZnode znode) {
		byte[] data = znode.data();
		return !isFencingBase(znode.path()) && znode.path().indexOf('/', this.roots.locks().length() + 1) < 0
				&& data != null && data.length > 2;
	}

	boolean isFencingBase(String path) {
		return path.startsWith(this.roots.locks() + FENCING_BASE);
	}

	/**
	 * Whether a znode keeps its data if it is there: ZooKeeper counts in it, it has the
	 * passwords that a team has now, or only what is below it was chosen.
	 */
	boolean keepsData(String path) {
		return (isBelow(path, QUOTAS) && path.endsWith("/zookeeper_stats")) || isOfTeamRecords(path)
				|| (this.chosen != null && !isIn(path, this.chosen));
	}

	/** Whether only Roster may read what is created at a path. */
	boolean isOfTeamRecords(String path) {
		return isIn(path, ZnodeRoots.TEAMS);
	}

	/** Whether a path is the znode of a team that has a record. */
	boolean isTeam(String path) {
		return this.addedTeams.contains(path);
	}

	/** Whether a path belongs to the quota of a team that has a record. */
	boolean isQuotaOfTeam(String path) {
		return isBelow(path, QUOTAS) && this.addedTeams.stream().anyMatch((team) -> isIn(path, QUOTAS + team));
	}

	/** Whether applications can only read what is created at a path. */
	boolean isConfiguration(String path) {
		return isIn(path, this.roots.config());
	}

	/** Whether applications can write what is created at a path. */
	boolean isShared(String path) {
		return isIn(path, this.roots.locks()) || path.equals(this.roots.instances())
				|| path.equals(this.roots.services());
	}

	private static boolean isIn(String path, String root) {
		return path.equals(root) || isBelow(path, root);
	}

	private static boolean isBelow(String path, String root) {
		return path.startsWith(root.equals("/") ? root : root + "/");
	}

}
