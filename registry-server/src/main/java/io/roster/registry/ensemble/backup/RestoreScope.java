package io.roster.registry.ensemble.backup;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.discovery.lane.Shares;
import io.roster.http.problem.InvalidRequestException;
import io.roster.locks.queue.FencingFloor;
import io.roster.locks.queue.LockConfig;
import io.roster.registry.shared.ZnodeRoots;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import static io.roster.registry.shared.ZnodeRoots.isBelow;
import static io.roster.registry.shared.ZnodeRoots.isIn;

/**
 * What a restore writes. Instances and leases are of those who live now, and the records
 * in {@code /roster} are of what has happened in this ensemble. So both stay as they are,
 * and so do other installations. The data of a team has a scope of its own. The shares of
 * lanes are restored like configuration. The record of a team and its empty znode are
 * restored where they are missing.
 */
@RequiredArgsConstructor
final class RestoreScope {

	private static final String QUOTAS = "/zookeeper/quota";

	/** Znodes that only Roster makes, below the root of each installation. */
	private static final Pattern MARK = Pattern
		.compile("(.+)/roster/(changes|events|replicas|registrations|elections|audit)");

	/** A lease, below any root. It may have been released since. */
	private static final Pattern LEASE = Pattern.compile("_c_[0-9a-f-]{36}-(lock-|__READ__|__WRIT__)-?\\d{10}$");

	private static final Pattern NUMBERED_TOP = Pattern.compile("/[^/]*\\d{10}");

	/** Where this installation has its data. */
	private final ZnodeRoots roots;

	/** Only this znode and all below it; {@code null} for everything. */
	private final @Nullable String chosen;

	private @Nullable StoredZnode found;

	/** The paths of other installations of Roster in the same ensemble. */
	private final Set<String> installations = new HashSet<>();

	/** The znodes of the teams. */
	private final Set<String> teams = new HashSet<>();

	private @Nullable String chosenTeam;

	private boolean hasNumberedTop;

	/** Takes each znode of the backup, before the first question. */
	void learn(StoredZnode znode) {
		if (znode.path().equals(this.chosen)) {
			this.found = znode;
		}
		if (isBelow(znode.path(), ZnodeRoots.TEAMS)) {
			this.teams.add(znode.path().substring(ZnodeRoots.TEAMS.length()));
		}
		Matcher mark = MARK.matcher(znode.path());
		if (mark.matches() && !isConfiguration(znode.path()) && !isIn(znode.path(), ZnodeRoots.ROSTER)) {
			this.installations.add(mark.group(1));
		}
		this.hasNumberedTop |= NUMBERED_TOP.matcher(znode.path()).matches();
	}

	/**
	 * Takes a team, before the first question.
	 * @param hasPrivateData whether the backup also has what only the team may read
	 */
	void learnTeam(String path, boolean hasPrivateData) {
		this.teams.add(path);
		if (this.chosen != null && isIn(this.chosen, path)) {
			this.chosenTeam = path;
		}
		if (hasPrivateData || isChosenTeam(path)) {
			this.installations.add(path);
		}
	}

	/** Whether the chosen znode is that of a team, or below it. */
	boolean isChosenTeam(String path) {
		return path.equals(this.chosenTeam);
	}

	/** The other installations in the backup, which stay as they are. */
	List<String> installations() {
		return this.installations.stream().filter((path) -> isChosen(path) && !isChosenTeam(path)).sorted().toList();
	}

	/** Refuses a path with a mistake in it. */
	void requireChosen() {
		if (this.chosen != null && (this.found == null || (this.chosenTeam == null && !includes(this.found)))) {
			throw new InvalidRequestException("path",
					"The backup has no znode '%s' that can be restored.".formatted(this.chosen));
		}
	}

	boolean includes(StoredZnode znode) {
		String path = znode.path();
		if (path.equals("/") || !znode.stays()
				|| (isIn(path, ZnodeRoots.ROSTER) && !isOfTeamRecords(path) && !isConfiguration(path))) {
			return false;
		}
		if (!isTeam(path) && this.installations.stream().anyMatch((team) -> isIn(path, team))) {
			return false;
		}
		if ((isIn(path, "/zookeeper") && !isBelow(path, QUOTAS)) || LEASE.matcher(path).find()) {
			return false;
		}
		if (isBelow(path, this.roots.instances()) || isBelow(path, this.roots.services())
				|| (isBelow(path, this.roots.locks()) && !isDeclaredLock(znode))) {
			return false;
		}
		return this.chosen == null || isIn(path, this.chosen) || isIn(this.chosen, path)
				|| (this.chosenTeam != null && Stream.of(ZnodeRoots.TEAMS + this.chosenTeam, QUOTAS + this.chosenTeam)
					.anyMatch((ofTeam) -> isIn(path, ofTeam) || isIn(ofTeam, path)));
	}

	boolean isChosen(String path) {
		return this.chosen == null || isIn(path, this.chosen);
	}

	/**
	 * Whether somebody may have had the children of a znode numbered, and keep the
	 * numbers.
	 */
	boolean hasNumbers(StoredZnode parent) {
		String path = parent.path();
		if (!isChosen(path) || path.equals("/")) {
			return isChosen(path) && this.hasNumberedTop;
		}
		return includes(parent) && (path.equals(this.roots.instances()) || !(isShared(path) || isConfiguration(path)
				|| isTeam(path) || isOfTeamRecords(path) || isBelow(path, QUOTAS)));
	}

	/** Others need no znode until somebody takes them. */
	private boolean isDeclaredLock(StoredZnode znode) {
		String name = znode.path().substring(this.roots.locks().length() + 1);
		return !FencingFloor.isStoredIn(name) && name.indexOf('/') < 0 && LockConfig.parse(znode.data()).declared();
	}

	/**
	 * Whether a znode keeps its data if it is there: ZooKeeper counts in it, it has the
	 * passwords or the roots that a team has now, or only what is below it was chosen.
	 */
	boolean keepsData(StoredZnode znode) {
		String path = znode.path();
		return (isBelow(path, QUOTAS) && path.endsWith("/zookeeper_stats")) || isOfTeamRecords(path)
				|| (isTeam(path) && znode.size() == 0) || !isChosen(path);
	}

	/** Whether only Roster may read what is created at a path. */
	boolean isOfTeamRecords(String path) {
		return isIn(path, ZnodeRoots.TEAMS);
	}

	/** Whether a path is the znode of a team. */
	boolean isTeam(String path) {
		return this.teams.contains(path);
	}

	/** Whether a path belongs to the quota of a team. */
	boolean isQuotaOfTeam(String path) {
		return isBelow(path, QUOTAS) && this.teams.stream().anyMatch((team) -> isIn(path, QUOTAS + team));
	}

	/** Whether applications can only read what is created at a path. */
	boolean isConfiguration(String path) {
		return isIn(path, this.roots.config()) || path.equals(Shares.PATH);
	}

	/** Whether applications can write what is created at a path. */
	boolean isShared(String path) {
		return isIn(path, this.roots.locks()) || path.equals(this.roots.instances())
				|| path.equals(this.roots.services());
	}

}
