package io.roster.registry.access.teams;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.access.teams.TeamStore.Stored;
import io.roster.registry.shared.problem.Problem;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;

/**
 * Ties a change to one team, however long the change stalls. The version of the record
 * cannot do this: a new team of the same name has the same versions, and a change of an
 * ACL takes no condition.
 * <p>
 * The lock is an ephemeral znode below the record, in the session that makes the change.
 * While the session lives, nobody can delete the record, and so nobody can add the team
 * again. When the session has ended, ZooKeeper refuses its requests.
 */
final class TeamLock {

	/** Longer than the session of a holder that was killed. */
	private static final Duration WAIT = Duration.ofSeconds(40);

	private TeamLock() {
	}

	/**
	 * Acquires the lock until the session ends. Blocks.
	 * @param session a session for this change alone, which must send all its writes
	 * @param team the record, which must still be as it was read
	 * @return the records, in that session
	 */
	static TeamStore acquire(Znodes session, Stored team) throws KeeperException, InterruptedException {
		Outcome outcome = create(session, team);
		if (outcome == Outcome.EXISTS) {
			session.awaitChange(path(team)).completeOnTimeout(null, WAIT.toSeconds(), TimeUnit.SECONDS).join();
			outcome = create(session, team);
		}
		if (outcome == Outcome.EXISTS) {
			throw Problem.TEAM_REFUSED.exception(
					"Another call still changes the team '%s'. Repeat this call later.".formatted(team.name().text()));
		}
		TeamStore store = new TeamStore(session);
		if (outcome != Outcome.DONE || !team.equals(store.find(team.name()))) {
			throw Problem.TEAM_REFUSED.exception(("Another call has just changed or removed the team '%s'. "
					+ "Read the list of the teams before you repeat this call.")
				.formatted(team.name().text()));
		}
		return store;
	}

	/** Releases the lock in the transaction that deletes the record. */
	static Op release(Stored team) {
		return Op.delete(path(team), Znodes.ANY);
	}

	private static Outcome create(Znodes session, Stored team) throws KeeperException, InterruptedException {
		return TeamStore.decided(session.create(path(team), new byte[0], ZnodeGrant.PRIVATE, CreateMode.EPHEMERAL))
			.outcome();
	}

	private static String path(Stored team) {
		return team.name().recordPath() + "/lock";
	}

}
