package io.roster.registry.ensemble.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.roster.coordination.Coordination;
import io.roster.coordination.Snapshot;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.SeparateSession;
import io.roster.coordination.znode.Znodes;
import io.roster.http.problem.ProblemException;
import io.roster.registry.access.acl.AclProperties.Team;
import io.roster.registry.access.teams.TeamAccess;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Creates and restores backups, and raises the fencing tokens. Each operation blocks and
 * uses its own ZooKeeper session.
 */
@RequiredArgsConstructor
final class Backups {

	/**
	 * The maximum size of a ZooKeeper reply, in bytes. Large enough for the names of
	 * 200,000 children, and small enough for the usual heap.
	 */
	static final int MAX_REPLY_BYTES = 16 << 20;

	private static final int DEFAULT_LISTED_PATHS = 100;

	private final Coordination coordination;

	private final ZnodeRoots roots;

	private final List<Team> configuredTeams;

	private final EnsembleUse ensembleUse;

	private final Clock clock;

	private SeparateSession openSession() throws KeeperException, InterruptedException {
		if (this.coordination.sessionId().isEmpty()) {
			throw new KeeperException.ConnectionLossException();
		}
		return SeparateSession.open(this.coordination, this.coordination.access().clients(), MAX_REPLY_BYTES);
	}

	/**
	 * Writes all non-ephemeral znodes to the given snapshot. Unreadable znodes of teams
	 * and of running applications are always skipped, and are not counted.
	 * @param history the mirror of the configuration's history, which only supplies sizes
	 * @param isPartial whether to skip other unreadable or oversized znodes instead of
	 * failing. An unreadable {@code /} or {@code /roster} always fails the backup
	 * @return the number of skipped znodes, not counting their descendants
	 */
	int backUp(SnapshotWriter target, Snapshot history, boolean isPartial)
			throws KeeperException, IOException, InterruptedException {
		try (SeparateSession session = openSession()) {
			PathList missing = new EnsembleReader(session, this.roots, history, target).readAll(this.configuredTeams);
			if (missing.count() > 0 && !isPartial) {
				throw Problem.BACKUP_PARTIAL.exception(
						"Roster's ZooKeeper user cannot read these znodes, and all below them: " + missing + ".");
			}
			return missing.count();
		}
	}

	/**
	 * Restores the given backup and returns a report of the changes. Creates missing
	 * znodes, overwrites data that differs, advances sequence counters, and recreates
	 * instances with health checks. Znodes that were created after the backup are kept,
	 * unless they belong to a restored list.
	 * <p>
	 * Rejects a server's snapshot unless the request allows a partial backup, and a path
	 * that cannot be restored. Except in a dry run, writes the change log record first,
	 * and reports a later ZooKeeper failure as an interrupted restore.
	 * <p>
	 * If this server is locked out of an affected team, logs in as that team and rewrites
	 * the ACLs of the team's root and its unreadable parents. A path within a team is
	 * restored with the team's credentials.
	 * <p>
	 * A full restore raises the fencing tokens first, so that they are safe even if the
	 * restore is interrupted. The tokens of the teams are raised once the teams' znodes
	 * have been restored. A restore of a subtree raises tokens only if the subtree is a
	 * whole team.
	 * @param changeRecord the operation that creates the change log record, or
	 * {@code null} for a dry run, which changes nothing
	 */
	RestoreView restore(Path backup, Request request, @Nullable Op changeRecord)
			throws KeeperException, InterruptedException {
		BackupSurvey survey = BackupSurvey.of(backup, "", this.roots, request.path());
		if (survey.isServerSnapshot && !request.isPartial()) {
			throw Problem.BACKUP_PARTIAL.exception("This snapshot of a ZooKeeper server lacks the changes in the "
					+ "server's transaction log. Restore a tar archive with all its files snapshot.* and log.*.");
		}
		try (SeparateSession session = openSession()) {
			BlockingReplies.requireSuccess(session.znodes().sync());
			Map<String, ZnodeAccess> teams = TeamAccess.of(this.coordination, this.configuredTeams, survey.teams);
			teams.keySet().forEach((team) -> survey.scope.addTeam(team, survey.isServerSnapshot));
			survey.scope.validateSelection();
			int maxListedPaths = request.isAllListed() ? Integer.MAX_VALUE : DEFAULT_LISTED_PATHS;
			RestoreWrites writes = new RestoreWrites(session.znodes(), changeRecord == null, maxListedPaths);
			Restore restore = new Restore(session, this.roots, survey, writes);
			if (this.ensembleUse.mayBeShared()) {
				restore.leaveOutForeignTrees(this.ensembleUse.applicationRoots());
				restore.refuseLostTrees();
			}
			boolean isFullRestore = request.path() == null;
			boolean isOtherEnsemble = isFullRestore && restore.isFromAnotherEnsemble();
			Stat recorded = new Stat();
			if (changeRecord != null) {
				recorded = writeChangeRecord(session.znodes(), changeRecord);
			}
			TokenRaise raise = new TokenRaise(this.clock.instant(),
					Instant.ofEpochMilli(Math.max(recorded.getCtime(), survey.lastChange)), recorded.getCzxid(),
					this.roots.locks(), survey.floors, survey.lastZxid);
			try {
				boolean isRaised = false;
				if (isFullRestore) {
					isRaised = raise.run(session.znodes(), writes, "", this.roots.locks());
				}
				TeamRestore teamRestore = new TeamRestore(this.coordination, teams, writes, raise);
				for (String team : teams.keySet()) {
					if (isFullRestore || survey.scope.isSelectedTeam(team)) {
						teamRestore.regainAccess(session, team);
					}
				}
				restore.run();
				String path = request.path();
				if (path == null) {
					isRaised &= teamRestore.raiseAll();
				}
				else {
					isRaised = teamRestore.restore(survey, path);
				}
				return restore.toView(isOtherEnsemble, isRaised);
			}
			catch (KeeperException ex) {
				if (changeRecord == null) {
					throw ex;
				}
				throw restoreInterrupted(writes, ex);
			}
		}
	}

	private static ProblemException restoreInterrupted(RestoreWrites writes, KeeperException failure) {
		int writtenCount = writes.created.count() + writes.changed.count() + writes.deleted.count();
		boolean timedOut = failure.code() == KeeperException.Code.OPERATIONTIMEOUT;
		String cause = timedOut ? "ZooKeeper does not answer" : failure.getMessage();
		return Problem.RESTORE_INTERRUPTED
			.exception("The restore broke off after %d znodes: %s.".formatted(writtenCount, cause));
	}

	/**
	 * Writes the change log record, and then raises the fencing tokens of this
	 * installation and of all teams without using a backup. Logs in as each team to raise
	 * its tokens. Fails with the list of causes if any of the tokens cannot be raised,
	 * but still raises the others.
	 * @param changeRecord the operation that creates the change log record
	 */
	void raiseTokens(Op changeRecord) throws KeeperException, InterruptedException {
		try (SeparateSession session = openSession()) {
			RestoreWrites writes = new RestoreWrites(session.znodes(), false, DEFAULT_LISTED_PATHS);
			Stat recorded = writeChangeRecord(session.znodes(), changeRecord);
			TokenRaise raise = new TokenRaise(this.clock.instant(), Instant.ofEpochMilli(recorded.getCtime()),
					recorded.getCzxid(), this.roots.locks(), Map.of(), 0);
			raise.run(session.znodes(), writes, "", this.roots.locks());
			Map<String, ZnodeAccess> teams = TeamAccess.of(this.coordination, this.configuredTeams, Map.of());
			new TeamRestore(this.coordination, teams, writes, raise).raiseAll();
			if (!writes.reasons.isEmpty()) {
				throw Problem.TOKENS_NOT_RAISED.exception(writes.reasons.entrySet()
					.stream()
					.map((each) -> "The cause at '%s': %s.".formatted(each.getKey(), each.getValue()))
					.collect(Collectors.joining(" ")));
			}
		}
	}

	/**
	 * The returned stat provides a new transaction id and the current time on ZooKeeper's
	 * leader.
	 */
	private static Stat writeChangeRecord(Znodes znodes, Op changeRecord) throws KeeperException, InterruptedException {
		String parent = changeRecord.getPath().substring(0, changeRecord.getPath().lastIndexOf('/'));
		BlockingReplies.requireReply(znodes.ensure(parent, ZnodeGrant.PRIVATE));
		return Objects
			.requireNonNull(BlockingReplies.requireSuccess(znodes.commit(List.of(changeRecord))).node().stat());
	}

	/**
	 * The options of a restore.
	 *
	 * @param path the root of the subtree to restore, or {@code null} to restore
	 * everything
	 * @param isPartial whether to accept a server's snapshot without its transaction log
	 * @param isAllListed whether the response lists all paths rather than the first 100
	 */
	record Request(@Nullable String path, boolean isPartial, boolean isAllListed) {
	}

}
