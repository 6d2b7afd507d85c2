package io.roster.registry.access.teams;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.access.teams.TeamStore.StoredTeam;
import io.roster.registry.shared.problem.Problem;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;

/**
 * A lock that prevents a stalled change from affecting a later team of the same name. The
 * version of the team's record is not sufficient: a new team repeats the same version
 * numbers, and an ACL update cannot be made conditional on the record.
 * <p>
 * The lock is an ephemeral child of the record, owned by the session that makes the
 * change. While that session is alive, the record cannot be deleted, so the team cannot
 * be added again. Once the session has ended, ZooKeeper rejects its requests.
 */
final class TeamLock {

	/**
	 * The maximum time to wait for the lock, which exceeds the session timeout of a
	 * holder that was killed.
	 */
	private static final Duration ACQUIRE_TIMEOUT = Duration.ofSeconds(40);

	private TeamLock() {
	}

	/**
	 * Acquires the lock and holds it until the session ends. If another session holds the
	 * lock, waits up to 40 seconds for its release and tries once more. Rejects the
	 * request if the lock is then still taken.
	 * @param session a session dedicated to this change, which must be used for all its
	 * writes
	 * @param team the team's record. The request is rejected if the record has been
	 * changed or deleted since it was read
	 * @return a store that uses the given session
	 */
	static TeamStore acquire(Znodes session, StoredTeam team) throws KeeperException, InterruptedException {
		RequestOutcome outcome = tryCreateLockNode(session, team);
		if (outcome == RequestOutcome.EXISTS) {
			session.awaitChange(lockPath(team))
				.completeOnTimeout(null, ACQUIRE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
				.join();
			outcome = tryCreateLockNode(session, team);
		}
		if (outcome == RequestOutcome.EXISTS) {
			throw Problem.TEAM_REFUSED.exception(
					"Another call still changes the team '%s'. Repeat this call later.".formatted(team.name().text()));
		}
		TeamStore store = new TeamStore(session);
		if (outcome != RequestOutcome.DONE || !team.equals(store.find(team.name()))) {
			throw Problem.TEAM_REFUSED.exception(("Another call has just changed or removed the team '%s'. "
					+ "Read the list of the teams before you repeat this call.")
				.formatted(team.name().text()));
		}
		return store;
	}

	/**
	 * Returns the operation that releases the lock, for use in the transaction that
	 * deletes the record.
	 */
	static Op releaseOperation(StoredTeam team) {
		return Op.delete(lockPath(team), Znodes.ANY_VERSION);
	}

	private static RequestOutcome tryCreateLockNode(Znodes session, StoredTeam team)
			throws KeeperException, InterruptedException {
		return TeamStore
			.awaitReply(session.create(lockPath(team), new byte[0], ZnodeGrant.PRIVATE, CreateMode.EPHEMERAL))
			.outcome();
	}

	private static String lockPath(StoredTeam team) {
		return team.name().recordPath() + "/lock";
	}

}
