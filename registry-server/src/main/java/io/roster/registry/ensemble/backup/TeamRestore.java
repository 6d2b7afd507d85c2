package io.roster.registry.ensemble.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.SeparateSession;
import io.roster.registry.access.teams.TeamRoots;
import io.roster.registry.shared.ZnodeRoots;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;

/**
 * Restores data and raises fencing tokens on behalf of teams, as each team's own
 * registry-server would. Uses a session with the team's credentials and chroot. A refusal
 * for one team does not affect the others.
 */
@RequiredArgsConstructor
final class TeamRestore {

	private final Coordination coordination;

	private final Map<String, ZnodeAccess> teams;

	private final RestoreWrites all;

	private final TokenRaise raise;

	/**
	 * Regains access to a team's znode if this server is locked out of it.
	 * <p>
	 * On an empty ensemble, a team's process may have created its chroot with an ACL for
	 * its own users only. In that case, the given session additionally logs in as the
	 * team and corrects the ACLs of that znode and its parents. A dry run only logs in.
	 */
	void takeBack(SeparateSession session, String team) throws KeeperException, InterruptedException {
		ZnodeAccess users = Objects.requireNonNull(this.teams.get(team));
		List<String> closed = new ArrayList<>();
		for (String path = team; isRefused(session, path); path = path.substring(0, path.lastIndexOf('/'))) {
			closed.add(path);
		}
		ZnodeAccess own = this.coordination.access();
		List<ACL> top = new ArrayList<>();
		own.own().forEach((user) -> top.add(new ACL(Perms.ALL, user.id())));
		users.own().forEach((user) -> top.add(new ACL(Perms.ALL, user.id())));
		for (String path : closed) {
			users.own().forEach(session::logIn);
			users.clients().forEach(session::logIn);
			try {
				if (!this.all.isDryRun && !isRefused(session, path)) {
					List<ACL> acl = path.equals(team) ? top : own.acl(ZnodeGrant.READABLE);
					session.setAcl(path, acl);
				}
			}
			catch (KeeperException.NoAuthException ex) {
				this.all.refuse(path, "neither Roster's ZooKeeper user nor the team's may change its ACL");
			}
		}
	}

	/**
	 * Returns whether ZooKeeper refuses to let the session read the given znode. Returns
	 * {@code false} for an empty path.
	 */
	private static boolean isRefused(SeparateSession session, String path)
			throws KeeperException, InterruptedException {
		return !path.isEmpty() && Answers.decided(session.znodes().read(path)).outcome() == Outcome.REFUSED;
	}

	/**
	 * Raises the fencing tokens of every team.
	 * @return whether this succeeded for all teams
	 */
	boolean raiseAll() throws KeeperException, InterruptedException {
		boolean areRaised = true;
		for (String team : this.teams.keySet()) {
			areRaised &= as(team,
					(session, roots, writes) -> this.raise.run(session.znodes(), writes, team, roots.locks()));
		}
		return areRaised;
	}

	/**
	 * Restores the given path if it belongs to a team, and does nothing otherwise.
	 * @return whether fencing tokens were raised, which happens only when a whole team is
	 * restored
	 */
	boolean restore(BackupSurvey whole, String path) throws KeeperException, InterruptedException {
		String team = this.teams.keySet().stream().filter(whole.scope::isChosenTeam).findFirst().orElse("");
		if (team.isEmpty()) {
			return false;
		}
		return as(team, (session, roots, writes) -> {
			boolean isWhole = path.equals(team);
			String subtree = isWhole ? null : path.substring(team.length());
			BackupSurvey survey = BackupSurvey.of(whole.backup, team, roots, subtree);
			survey.scope.requireChosen();
			boolean isRaised = false;
			if (isWhole) {
				isRaised = this.raise.run(session.znodes(), writes, team, roots.locks());
			}
			if (!writes.isDryRun) {
				Answers.decided(session.znodes().ensure(ZnodeRoots.ROSTER, ZnodeGrant.PRIVATE));
			}
			new Restore(session, roots, survey, writes).run();
			return isRaised;
		});
	}

	/**
	 * Runs the given task in a new session with the team's credentials and chroot. If the
	 * credentials or the team's roots are unusable, records the team as refused instead.
	 * @return the result of the task, or {@code false} if the team was refused
	 */
	private boolean as(String team, Task task) throws KeeperException, InterruptedException {
		ZnodeAccess access = Objects.requireNonNull(this.teams.get(team));
		if (!access.closed()) {
			return refuse(team, "this server's ZooKeeper password does not decrypt the team's passwords");
		}
		try (SeparateSession session = SeparateSession.openBelow(this.coordination, team, access,
				Backups.LARGEST_ANSWER)) {
			Answers.done(session.znodes().sync());
			Reply top = Answers.decided(session.znodes().read("/"));
			if (top.outcome() == Outcome.REFUSED) {
				this.all.refuse(team,
						"the team has another password than this server knows. In zkCli.sh, log in as this "
								+ "server and as the team's users, run 'setAcl " + team
								+ " auth::cdrwa', and repeat the command");
				return false;
			}
			Node teamZnode = top.isDone() ? top.node() : null;
			ZnodeRoots roots = TeamRoots.of(teamZnode);
			if (roots == null) {
				return refuse(team, "the roots in the team's znode are not valid paths");
			}
			return task.run(session, roots, this.all.below(team, session.znodes(), roots));
		}
	}

	/**
	 * Records the team as refused, with the advice to run the command on its own server.
	 * @return always {@code false}
	 */
	private boolean refuse(String team, String cause) {
		this.all.refuse(team,
				cause + ". The team must run 'roster restore' or 'roster raise-tokens' at its own server");
		return false;
	}

	/**
	 * An action that runs in a team's session and returns whether it raised the fencing
	 * tokens.
	 */
	private interface Task {

		boolean run(SeparateSession session, ZnodeRoots roots, RestoreWrites writes)
				throws KeeperException, InterruptedException;

	}

}
