package io.roster.registry.instances.replicas;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.coordination.Coordination;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.instances.replicas.WorkShares.CheckDuty;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Replicas that divide the checks.
 */
class ReplicaMembershipTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final List<String> IDS = IntStream.range(0, 1_000).mapToObj((number) -> "rest-" + number).toList();

	@Test
	@Tag("slow")
	@Tag("variant")
	void aReplicaJoinsOnceItMayCreateItsZnode() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Coordination one = Coordination.connect(ensemble.connectString(), Clients.SESSION);
				ReplicaMembership replicas = new ReplicaMembership(one)) {
			await().atMost(BOUND).until(() -> decides(replicas, "any"));
			replicas.offer(List.of("task"));
			CuratorFramework client = one.client();
			String znode = ReplicaMembership.ROOT + "/" + client.getChildren().forPath(ReplicaMembership.ROOT).get(0);
			ACL withoutCreate = new ACL(Perms.ALL & ~Perms.CREATE, Ids.ANYONE_ID_UNSAFE);
			client.setACL().withACL(Arrays.asList(withoutCreate)).forPath(ReplicaMembership.ROOT);
			client.delete().forPath(znode);
			await().atMost(BOUND).until(() -> replicas.reports().isEmpty());
			client.setACL().withACL(Ids.OPEN_ACL_UNSAFE).forPath(ReplicaMembership.ROOT);
			await().atMost(BOUND).until(() -> replicas.isResponsibleFor(List.of("task")));
		}
	}

	@Test
	void replicasDivideTheChecksAndTakeOverFromAStoppedReplica() {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Coordination one = Coordination.connect(ensemble.connectString(), Clients.SESSION);
				Coordination other = Coordination.connect(ensemble.connectString(), Clients.SESSION)) {
			try (ReplicaMembership first = new ReplicaMembership(one);
					ReplicaMembership second = new ReplicaMembership(other)) {
				await().atMost(BOUND)
					.untilAsserted(() -> assertThat(IDS).allMatch((id) -> decides(first, id) != decides(second, id)));
				long part = IDS.stream().filter((id) -> decides(first, id)).count();
				assertThat(part).isBetween(350L, 650L);
				other.close();
				await().atMost(BOUND).untilAsserted(() -> assertThat(IDS).allMatch((id) -> decides(first, id)));
				assertThat(IDS).noneMatch((id) -> decides(second, id));
			}
		}
	}

	@Test
	@Tag("slow")
	void aReplicaTakesPartInComparisonsOnlyOnceItsChecksRun() {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				JoinedReplica running = new JoinedReplica(ensemble.connectString());
				JoinedReplica starting = new JoinedReplica(ensemble.connectString())) {
			await().atMost(BOUND).until(() -> running.replicas.reports().size() == 2);
			assertThat(running.replicas.reportsOfOthers()).isEmpty();
			starting.replicas.report(CheckReport.EMPTY);
			await().atMost(BOUND).until(() -> running.replicas.reportsOfOthers().size() == 1);
		}
	}

	private static boolean decides(ReplicaMembership replica, String registrationId) {
		return replica.dutyFor(registrationId) == CheckDuty.DECIDE;
	}

}
