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
	static final int LARGEST_ANSWER = 16 << 20;

	private static final int SOME_PATHS = 100;

	private final Coordination coordination;

	private final ZnodeRoots roots;

	private final List<Team> configured;

	private final Clock clock;

	/**
	 * Opens a separate session that accepts large replies. Fails immediately if this
	 * server is not connected to ZooKeeper.
	 */
	private SeparateSession open() throws KeeperException, InterruptedException {
		if (this.coordination.sessionId().isEmpty()) {
			throw new KeeperException.ConnectionLossException();
		}
		return SeparateSession.open(this.coordination, this.coordination.access().clients(), LARGEST_ANSWER);
	}

	/**
	 * Writes all non-ephemeral znodes to the given snapshot.
	 * @param isPartial whether to skip unreadable znodes instead of failing
	 * @return the number of skipped znodes, not counting their descendants
	 */
	int backUp(SnapshotWriter target, boolean isPartial) throws KeeperException, IOException, InterruptedException {
		try (SeparateSession session = open()) {
			PathList missing = new EnsembleReader(session, this.roots, target).readAll(this.configured);
			if (missing.count() > 0 && !isPartial) {
				throw Problem.BACKUP_PARTIAL.exception(
						"Roster's ZooKeeper user cannot read these znodes, and all below them: " + missing + ".");
			}
			return missing.count();
		}
	}

	/**
	 * Restores the given backup and returns a report of the changes.
	 * <p>
	 * A full restore raises the fencing tokens first, so that they are safe even if the
	 * restore is interrupted. The tokens of the teams are raised once the teams' znodes
	 * have been restored.
	 * @param record the operation that creates the change log record, or {@code null} for
	 * a dry run
	 */
	RestoreView restore(Path backup, Request request, @Nullable Op record)
			throws KeeperException, InterruptedException {
		BackupSurvey survey = BackupSurvey.of(backup, "", this.roots, request.path());
		if (survey.isOfServer && !request.isPartial()) {
			throw Problem.BACKUP_PARTIAL.exception("This snapshot of a ZooKeeper server lacks the changes in the "
					+ "server's transaction log. Restore a tar archive with all its files snapshot.* and log.*.");
		}
		try (SeparateSession session = open()) {
			Answers.done(session.znodes().sync());
			Map<String, ZnodeAccess> teams = TeamAccess.of(this.coordination, this.configured, survey.teams);
			teams.keySet().forEach((team) -> survey.scope.learnTeam(team, survey.isOfServer));
			survey.scope.requireChosen();
			int maxListedPaths = request.isAllListed() ? Integer.MAX_VALUE : SOME_PATHS;
			RestoreWrites writes = new RestoreWrites(session.znodes(), record == null, maxListedPaths);
			Restore restore = new Restore(session, this.roots, survey, writes);
			boolean isWhole = request.path() == null;
			boolean isOther = isWhole && restore.isOfAnotherEnsemble();
			Stat recorded = new Stat();
			if (record != null) {
				recorded = record(session.znodes(), record);
			}
			TokenRaise raise = new TokenRaise(this.clock.instant(),
					Instant.ofEpochMilli(Math.max(recorded.getCtime(), survey.lastChange)), recorded.getCzxid(),
					this.roots.locks(), survey.floors, survey.lastZxid);
			try {
				boolean isRaised = false;
				if (isWhole) {
					isRaised = raise.run(session.znodes(), writes, "", this.roots.locks());
				}
				TeamRestore ofTeams = new TeamRestore(this.coordination, teams, writes, raise);
				for (String team : teams.keySet()) {
					if (isWhole || survey.scope.isChosenTeam(team)) {
						ofTeams.takeBack(session, team);
					}
				}
				restore.run();
				String path = request.path();
				if (path == null) {
					isRaised &= ofTeams.raiseAll();
				}
				else {
					isRaised = ofTeams.restore(survey, path);
				}
				return restore.view(isOther, isRaised);
			}
			catch (KeeperException ex) {
				if (record == null) {
					throw ex;
				}
				throw restoreInterrupted(writes, ex);
			}
		}
	}

	private static ProblemException restoreInterrupted(RestoreWrites writes, KeeperException failure) {
		int writtenCount = writes.created.count() + writes.changed.count();
		boolean timedOut = failure.code() == KeeperException.Code.OPERATIONTIMEOUT;
		String cause = timedOut ? "ZooKeeper does not answer" : failure.getMessage();
		return Problem.RESTORE_INTERRUPTED
			.exception("The restore broke off after %d znodes: %s.".formatted(writtenCount, cause));
	}

	/**
	 * Raises the fencing tokens of this installation and of all teams without a backup.
	 * Fails with the list of causes if any of the tokens cannot be raised.
	 * @param record the operation that creates the change log record
	 */
	void raiseTokens(Op record) throws KeeperException, InterruptedException {
		try (SeparateSession session = open()) {
			RestoreWrites writes = new RestoreWrites(session.znodes(), false, SOME_PATHS);
			Stat recorded = record(session.znodes(), record);
			TokenRaise raise = new TokenRaise(this.clock.instant(), Instant.ofEpochMilli(recorded.getCtime()),
					recorded.getCzxid(), this.roots.locks(), Map.of(), 0);
			raise.run(session.znodes(), writes, "", this.roots.locks());
			Map<String, ZnodeAccess> teams = TeamAccess.of(this.coordination, this.configured, Map.of());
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
	 * Writes the given change log record, creating its parent if necessary.
	 * @return the stat of the record, which provides a new transaction id and the current
	 * time on ZooKeeper's leader
	 */
	private static Stat record(Znodes znodes, Op record) throws KeeperException, InterruptedException {
		String parent = record.getPath().substring(0, record.getPath().lastIndexOf('/'));
		Answers.decided(znodes.ensure(parent, ZnodeGrant.PRIVATE));
		return Objects.requireNonNull(Answers.done(znodes.commit(List.of(record))).node().stat());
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
