package io.roster.registry.access.teams;

import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.roster.coordination.Coordination;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.acl.SubtreeRemoval;
import io.roster.coordination.acl.SubtreeRemoval.Ownership;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.access.teams.TeamStore.Stored;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.KeeperException.NotEmptyException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;

/**
 * One removal of a team. The record is marked first and deleted last, so that any replica
 * can end a removal that was interrupted. All writes go through the session that holds
 * the {@link TeamLock}.
 */
@RequiredArgsConstructor
final class TeamRemoval {

	private final Coordination coordination;

	private final Stored team;

	/**
	 * Removes the team. Blocks.
	 * @param force whether to remove a team whose processes still run
	 * @param change records the removal in the change log
	 */
	void run(boolean force, Supplier<Op> change) throws KeeperException, TimeoutException, InterruptedException {
		try (SubtreeRemoval removal = SubtreeRemoval.open(this.coordination, users())) {
			TeamStore store = TeamLock.acquire(removal.znodes(), this.team);
			long czxid = check(removal, force);
			Stored marked = (this.team.record().removing() != null) ? this.team : mark(store, czxid, change.get());
			delete(removal, marked, czxid != 0);
			store.commit(TeamLock.release(marked), Op.delete(marked.name().recordPath(), marked.version()));
			// It stays if there are other teams.
			TeamStore.decided(store.znodes().commit(List.of(Op.delete(ZnodeRoots.TEAMS, Znodes.ANY))));
		}
	}

	/** None if the password of this server has changed without the record. */
	private List<DigestCredentials> users() {
		if (!this.coordination.access().closed()) {
			throw Problem.TEAM_REFUSED.exception("This server has no ZooKeeper user. Set roster.zookeeper.username.");
		}
		return this.team.record().users(this.team.name(), TeamUsers.keys(this.coordination.access().own()));
	}

	/**
	 * Refuses before anything is changed.
	 * @return the czxid of the team's znode, 0 if it is gone
	 */
	private long check(SubtreeRemoval removal, boolean force)
			throws KeeperException, TimeoutException, InterruptedException {
		String path = this.team.name().path();
		TeamRecord record = this.team.record();
		try {
			Ownership top = removal.ownership(path);
			if (top == null) {
				return 0;
			}
			if (!record.hasOwnerIn(top.users()) && !Long.valueOf(top.czxid()).equals(record.removing())) {
				throw Problem.TEAM_REFUSED
					.exception(("The ACL of '%s' does not name the user of the team, so the znode "
							+ "may be another program's. Delete the znode yourself, and repeat the removal.")
						.formatted(path));
			}
			List<String> ephemerals = removal.ephemerals(path);
			if (!ephemerals.isEmpty() && !force && record.removing() == null) {
				throw Problem.TEAM_REFUSED.exception(("Processes of the team still run: '%s' belongs to a session. "
						+ "Stop them, and wait until their sessions end, or force the removal.")
					.formatted(ephemerals.get(0)));
			}
			return top.czxid();
		}
		catch (NoAuthException ex) {
			throw Problem.TEAM_REFUSED.exception(notDeletable(ex));
		}
	}

	private Stored mark(TeamStore store, long czxid, Op change) throws KeeperException, InterruptedException {
		TeamRecord marked = this.team.record().withRemoving(czxid);
		store.commit(this.team.replaceWith(marked), change);
		return new Stored(this.team.name(), this.team.id(), marked, this.team.version() + 1);
	}

	private void delete(SubtreeRemoval removal, Stored marked, boolean hasZnode)
			throws KeeperException, TimeoutException, InterruptedException {
		TeamName name = marked.name();
		try {
			// Without a znode at the check, one that is there now is not the team's.
			if (hasZnode) {
				removal.delete(name.path(), marked.check());
			}
			removal.delete(Quotas.quotaPath(name.path()), marked.check());
		}
		catch (NoAuthException | NotEmptyException ex) {
			throw Problem.TEAM_PARTLY_REMOVED.exception(notDeletable(ex));
		}
	}

	private static String notDeletable(KeeperException failure) {
		return ("The ZooKeeper users that this server knows may not delete '%s'. Delete this znode as its owner, "
				+ "and repeat the removal.")
			.formatted(failure.getPath());
	}

}
