package io.roster.registry.instances.check;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.coordination.Coordination;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Replicas that divide the checks.
 */
class CheckingReplicasTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final List<String> IDS = IntStream.range(0, 1_000).mapToObj((number) -> "rest-" + number).toList();

	@Test
	void aReplicaJoinsOnceItMayCreateItsZnode() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Coordination one = Coordination.connect(ensemble.connectString(), Duration.ofSeconds(10));
				CheckingReplicas replicas = new CheckingReplicas(one)) {
			await().atMost(BOUND).until(() -> replicas.checkersOf("any").isFirst());
			replicas.offer(List.of("task"));
			CuratorFramework client = one.client();
			String znode = CheckingReplicas.ROOT + "/" + client.getChildren().forPath(CheckingReplicas.ROOT).get(0);
			ACL withoutCreate = new ACL(Perms.ALL & ~Perms.CREATE, Ids.ANYONE_ID_UNSAFE);
			client.setACL().withACL(Arrays.asList(withoutCreate)).forPath(CheckingReplicas.ROOT);
			client.delete().forPath(znode);
			await().atMost(BOUND).until(() -> replicas.states().isEmpty());
			client.setACL().withACL(Ids.OPEN_ACL_UNSAFE).forPath(CheckingReplicas.ROOT);
			await().atMost(BOUND).until(() -> replicas.isResponsibleFor("task", List.of("task")));
		}
	}

	@Test
	void replicasDivideTheChecksAndTakeOverFromAStoppedReplica() {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Coordination one = Coordination.connect(ensemble.connectString(), Duration.ofSeconds(10));
				Coordination other = Coordination.connect(ensemble.connectString(), Duration.ofSeconds(10))) {
			try (CheckingReplicas first = new CheckingReplicas(one);
					CheckingReplicas second = new CheckingReplicas(other)) {
				await().atMost(BOUND)
					.untilAsserted(() -> assertThat(IDS)
						.allMatch((id) -> first.checkersOf(id).isFirst() != second.checkersOf(id).isFirst()));
				long part = IDS.stream().filter((id) -> first.checkersOf(id).isFirst()).count();
				assertThat(part).isBetween(350L, 650L);
				other.close();
				await().atMost(BOUND)
					.untilAsserted(() -> assertThat(IDS).allMatch((id) -> first.checkersOf(id).isFirst()));
				assertThat(IDS).noneMatch((id) -> second.checkersOf(id).isFirst());
			}
		}
	}

}
