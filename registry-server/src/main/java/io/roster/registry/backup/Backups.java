package io.roster.registry.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeoutException;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.SeparateSession;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.queue.FencingFloor;
import io.roster.registry.ZnodeRoots;
import io.roster.registry.problem.Problem;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * Backs up, restores, and raises the fencing tokens. Each method blocks, and has a
 * ZooKeeper session of its own.
 */
final class Backups {

	/** The names of 200,000 children fit, and the usual heap has room for them. */
	static final int LARGEST_ANSWER = 16 << 20;

	private static final int SOME_PATHS = 100;

	private final Coordination coordination;

	private final ZnodeRoots roots;

	private final Clock clock;

	Backups(Coordination coordination, ZnodeRoots roots, Clock clock) {
		this.coordination = coordination;
		this.roots = roots;
		this.clock = clock;
	}

	private SeparateSession open() throws KeeperException, InterruptedException {
		if (this.coordination.sessionId().isEmpty()) {
			throw new KeeperException.ConnectionLossException();
		}
		return SeparateSession.open(this.coordination, this.coordination.access().clients(), LARGEST_ANSWER);
	}

	/**
	 * Backs up.
	 * @param isPartial whether znodes may be missing
	 * @return how many znodes are missing, without those below them
	 */
	int backUp(SnapshotWriter target, boolean isPartial)
			throws KeeperException, IOException, TimeoutException, InterruptedException {
		try (SeparateSession session = open()) {
			PathList missing = new EnsembleReader(session, this.roots, target).readAll();
			if (missing.count() > 0 && !isPartial) {
				throw Problem.BACKUP_PARTIAL.exception(
						"Roster's ZooKeeper user cannot read these znodes, and all below them: " + missing + ".");
			}
			return missing.count();
		}
	}

	/**
	 * Restores. The tokens rise first, so that they are safe if the restore breaks off.
	 * @param record creates the record for the change log; {@code null} for a dry run
	 */
	RestoreView restore(Path backup, Request request, @Nullable Op record)
			throws KeeperException, TimeoutException, InterruptedException {
		BackupSurvey survey = BackupSurvey.of(backup, this.roots, new RestoreScope(this.roots, request.path()));
		if (survey.isOfServer && !request.isPartial()) {
			throw Problem.BACKUP_PARTIAL.exception("This snapshot of a ZooKeeper server lacks the changes in the "
					+ "server's transaction log. Restore a tar archive with all its files snapshot.* and log.*.");
		}
		try (SeparateSession session = open()) {
			Answers.done(session.znodes().sync());
			RestoreWrites writes = new RestoreWrites(session.znodes(), record == null,
					request.isAllListed() ? Integer.MAX_VALUE : SOME_PATHS);
			Restore restore = new Restore(session, this.roots, survey, writes);
			boolean isWhole = request.path() == null;
			boolean isOther = isWhole && restore.isOfAnotherEnsemble();
			long zxid = (record != null) ? record(session.znodes(), record) : 0;
			try {
				boolean isRaised = isWhole && raise(session.znodes(), writes, zxid, survey.floor, survey.lastZxid);
				restore.run(backup);
				return restore.view(isOther, isRaised);
			}
			catch (KeeperException | TimeoutException ex) {
				if (record == null) {
					throw ex;
				}
				throw Problem.RESTORE_INTERRUPTED.exception("The restore broke off after %d znodes: %s.".formatted(
						writes.created.count() + writes.changed.count(),
						(ex instanceof KeeperException) ? ex.getMessage() : "ZooKeeper does not answer"));
			}
		}
	}

	/**
	 * Raises the tokens without a backup.
	 * @param record creates the record for the change log
	 */
	void raiseTokens(Op record) throws KeeperException, TimeoutException, InterruptedException {
		try (SeparateSession session = open()) {
			RestoreWrites writes = new RestoreWrites(session.znodes(), false, 1);
			if (!raise(session.znodes(), writes, record(session.znodes(), record), FencingFloor.NONE, 0)) {
				throw Problem.TOKENS_NOT_RAISED
					.exception("The cause: " + String.join("", writes.reasons.values()) + ".");
			}
		}
	}

	/** Returns the transaction. */
	private static long record(Znodes znodes, Op record)
			throws KeeperException, TimeoutException, InterruptedException {
		String parent = record.getPath().substring(0, record.getPath().lastIndexOf('/'));
		Answers.decided(znodes.ensure(parent, ZnodeGrant.PRIVATE));
		return Answers.done(znodes.commit(List.of(record))).node().czxid();
	}

	private boolean raise(Znodes znodes, RestoreWrites writes, long zxid, FencingFloor before, long zxidBefore)
			throws KeeperException, TimeoutException, InterruptedException {
		String locks = this.roots.locks();
		FencingFloor stored = FencingFloor.NONE;
		for (String parent : List.of(locks, locks + "/" + FencingFloor.EPOCHS)) {
			for (Node node : Answers.decided(znodes.list(parent)).nodes()) {
				stored = stored.with(node.path().substring(locks.length() + 1));
			}
		}
		FencingFloor raised = stored.raised(this.clock.instant(), zxid, before, zxidBefore);
		for (String path : raised.paths(locks)) {
			Reply reply = Answers.decided(writes.isDryRun()
					? writes.commitBelowRestored(List
						.of(znodes.creation(path, FencingFloor.data(), ZnodeGrant.SHARED, CreateMode.PERSISTENT)))
					: znodes.ensure(path, FencingFloor.data(), ZnodeGrant.SHARED));
			if (!reply.isDone() && !(reply.failure() instanceof KeeperException.NodeExistsException)) {
				writes.refuse(path, RestoreWrites.reason(reply));
				return false;
			}
		}
		if (raised.equals(stored.atLeast(before))) {
			writes.refuse(locks,
					"higher fencing tokens would not fit into 63 bits. Check the clock of this server, and fencing-epoch");
			return false;
		}
		return true;
	}

	/**
	 * What to restore.
	 *
	 * @param path only this znode and all below it; {@code null} for everything
	 * @param isPartial whether a server's snapshot without its log is good enough
	 * @param isAllListed whether the answer has all paths
	 */
	record Request(@Nullable String path, boolean isPartial, boolean isAllListed) {
	}

}
