package io.roster.registry.access.teams;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.acl.AclKeeper;
import io.roster.coordination.thread.TaskThread;
import io.roster.coordination.znode.SeparateSession;
import io.roster.locks.queue.FencingFloor;
import io.roster.registry.access.acl.AclProperties;
import io.roster.registry.access.teams.TeamStore.Stored;
import io.roster.registry.shared.ZnodeRoots;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.data.ACL;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/**
 * Keeps the added teams in step with the ZooKeeper users of this server: the ACLs of
 * their znodes and quotas, and the keys of their passwords. Runs at the start, and every
 * few minutes. Teams in the properties get the floor of the fencing tokens. A team's own
 * server publishes its {@link TeamRoots}.
 */
@Slf4j
@Component
@ConditionalOnProperty("roster.zookeeper.username")
@RequiredArgsConstructor
class TeamRounds {

	private static final Duration RETRY = Duration.ofSeconds(2);

	private static final int LARGEST_ANSWER = 1 << 20;

	private final Coordination coordination;

	private final AclProperties properties;

	private final ZnodeRoots roots;

	private final AclKeeper keeper;

	private final TaskThread thread = new TaskThread("roster-teams-1");

	@PostConstruct
	void start() {
		if (this.coordination.access().closed()) {
			this.thread.execute(this::round);
		}
	}

	private void round() {
		Duration pause = RETRY;
		try {
			TeamStore store = TeamStore.of(this.coordination);
			for (Stored team : store.all()) {
				if (team.record().removing() == null) {
					keep(team);
				}
			}
			for (AclProperties.Team team : this.properties.teams()) {
				giveFloor(store, team);
			}
			pause = this.properties.aclInterval();
			if (this.coordination.client().getZookeeperClient().getCurrentConnectionString().matches(".*/.+")) {
				TeamRoots.publish(store, this.roots);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (Exception ex) {
			// The connection logs its own state.
			log.debug("The teams could not be checked", ex);
		}
		finally {
			this.thread.runAfter(pause, this::round);
		}
	}

	/** A team in the properties has missed the raises before its znode was created. */
	private void giveFloor(TeamStore store, AclProperties.Team team) throws Exception {
		String path = team.strippedPath();
		try {
			if (store.read(path) == null) {
				this.keeper.converge().get();
			}
			Node top = store.read(path);
			ZnodeRoots ofTeam = TeamRoots.of(top);
			if (top == null || ofTeam == null) {
				return;
			}
			for (String floor : store.floor(this.roots.locks(), top.czxid()).paths(ofTeam.locks())) {
				try (SeparateSession session = SeparateSession.openBelow(this.coordination, path,
						ZnodeAccess.as(team.user()), LARGEST_ANSWER)) {
					TeamStore.done(session.znodes().ensure(floor, FencingFloor.data(), ZnodeGrant.SHARED));
				}
			}
		}
		catch (KeeperException.NoAuthException | KeeperException.QuotaExceededException ex) {
			log.warn("After a loss of data, the team {} must run 'roster raise-tokens': {}", path, ex.getMessage());
		}
	}

	private void keep(Stored team) throws Exception {
		TeamRecord renewed = team.record().encryptedFor(team.name(), TeamUsers.keys(this.coordination.access().own()));
		boolean changed = !renewed.equals(team.record());
		if (!changed && corrections(team).isEmpty()) {
			return;
		}
		try (SeparateSession session = SeparateSession.open(this.coordination, List.of(), LARGEST_ANSWER)) {
			TeamStore store = TeamLock.acquire(session.znodes(), team);
			if (changed) {
				store.commit(team.replaceWith(renewed));
			}
			for (Map.Entry<String, List<ACL>> correction : corrections(team).entrySet()) {
				changed |= setAcl(session, correction.getKey(), correction.getValue());
			}
		}
		if (changed) {
			log.info("The team {} now has the ZooKeeper users of this server", team.name().text());
		}
	}

	/** The ACLs that znodes are to get, by their paths. */
	private Map<String, List<ACL>> corrections(Stored team) throws Exception {
		ZnodeAccess access = this.coordination.access();
		String path = team.name().path();
		Map<String, List<ACL>> corrections = new LinkedHashMap<>();
		// Without the owner, the znode is another program's, or its removal has begun.
		if (differs(path, team.record().acl(access),
				(acl) -> team.record().hasOwnerIn(acl.stream().map(ACL::getId).toList()))) {
			corrections.put(path, team.record().acl(access));
		}
		for (String quota : List.of(Quotas.quotaPath(path), Quotas.limitPath(path), Quotas.statPath(path))) {
			if (differs(quota, access.acl(ZnodeGrant.READABLE), (acl) -> true)) {
				corrections.put(quota, access.acl(ZnodeGrant.READABLE));
			}
		}
		return corrections;
	}

	private boolean differs(String path, List<ACL> wanted, Predicate<List<ACL>> isOfTeam) throws Exception {
		try {
			List<ACL> now = this.coordination.client().getACL().forPath(path);
			return isOfTeam.test(now) && !Set.copyOf(now).equals(Set.copyOf(wanted));
		}
		catch (KeeperException.NoNodeException | KeeperException.NoAuthException ex) {
			log.debug("The ACL of {} cannot be read", path, ex);
			return false;
		}
	}

	private static boolean setAcl(SeparateSession session, String path, List<ACL> acl) throws Exception {
		try {
			session.setAcl(path, acl);
			return true;
		}
		catch (KeeperException.NoNodeException | KeeperException.NoAuthException ex) {
			log.debug("The ACL of {} stays as it is", path, ex);
			return false;
		}
	}

	@PreDestroy
	void close() {
		this.thread.close();
	}

}
