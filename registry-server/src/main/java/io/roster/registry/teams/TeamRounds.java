package io.roster.registry.teams;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import io.roster.coordination.Coordination;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import io.roster.registry.acl.AclProperties;
import io.roster.registry.teams.TeamStore.Stored;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.stereotype.Component;

/**
 * Keeps the added teams in step with the ZooKeeper users of this server: the ACLs of
 * their znodes and quotas, and the keys of their passwords. Runs at the start, and every
 * few minutes.
 */
@Slf4j
@Component
@ConditionalOnProperty("roster.zookeeper.username")
@RequiredArgsConstructor
class TeamRounds {

	private static final Duration RETRY = Duration.ofSeconds(2);

	private final Coordination coordination;

	private final AclProperties properties;

	private final ScheduledExecutorService thread = Executors
		.newSingleThreadScheduledExecutor(new CustomizableThreadFactory("roster-teams-"));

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
			for (TeamName name : store.names()) {
				Stored team = store.find(name);
				if (team != null && team.record().removing() == null) {
					keep(store, team);
				}
			}
			pause = this.properties.aclInterval();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (Exception ex) {
			// The connection logs its own state.
			log.debug("The teams could not be checked", ex);
		}
		finally {
			if (!this.thread.isShutdown()) {
				var unused = this.thread.schedule(this::round, pause.toMillis(), TimeUnit.MILLISECONDS);
			}
		}
	}

	private void keep(TeamStore store, Stored team) throws Exception {
		ZnodeAccess access = this.coordination.access();
		TeamRecord record = team.record();
		String path = team.name().path();
		// Without the owner, the znode is another program's, or its removal has begun.
		boolean changed = keepAcl(path, record.acl(access),
				(acl) -> acl.stream().anyMatch((entry) -> entry.getId().equals(record.ownerId())));
		for (String quota : List.of(Quotas.quotaPath(path), Quotas.limitPath(path), Quotas.statPath(path))) {
			changed |= keepAcl(quota, access.acl(ZnodeGrant.READABLE), (acl) -> true);
		}
		changed |= keepPasswords(store, team, TeamUsers.keys(access.own()));
		if (changed) {
			log.info("The team {} now has the ZooKeeper users of this server", team.name().text());
		}
	}

	private boolean keepAcl(String path, List<ACL> wanted, Predicate<List<ACL>> isOfTeam) throws Exception {
		try {
			Stat stat = new Stat();
			List<ACL> now = this.coordination.client().getACL().storingStatIn(stat).forPath(path);
			if (!isOfTeam.test(now) || Set.copyOf(now).equals(Set.copyOf(wanted))) {
				return false;
			}
			this.coordination.client().setACL().withVersion(stat.getAversion()).withACL(wanted).forPath(path);
			return true;
		}
		catch (KeeperException.NoNodeException | KeeperException.NoAuthException ex) {
			log.debug("The ACL of {} stays as it is", path, ex);
			return false;
		}
	}

	private static boolean keepPasswords(TeamStore store, Stored team, List<DigestCredentials> keys) throws Exception {
		List<String> texts = team.record().passwords();
		TeamUsers users = TeamUsers.decrypt(team.name(), texts, keys).orElse(null);
		if (users == null || (texts.size() == keys.size()
				&& keys.stream().allMatch((key) -> TeamUsers.decrypt(team.name(), texts, List.of(key)).isPresent()))) {
			return false;
		}
		TeamRecord renewed = new TeamRecord(team.record().owner(), users.encrypt(keys), null);
		TeamStore.done(store.znodes().commit(List.of(team.replaceWith(renewed))));
		return true;
	}

	@PreDestroy
	void close() {
		this.thread.shutdownNow();
	}

}
