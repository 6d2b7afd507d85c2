package io.roster.lockservice;

import io.roster.coordination.Coordination;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/** What a running replica is made of. */
@ExtendWith(SharedReplicas.Resolver.class)
class LockServiceConfigurationTests {

	@Test
	void theHandleOfAReplicaReconnectsQuickly(SharedReplicas replicas) {
		assertThat(replicas.replica().context().getBean(Coordination.class).currentHandle()).extracting("hostProvider")
			.isInstanceOf(QuickReconnects.class);
	}

	/** Only Curator's ensemble tracker provides a current configuration. */
	@Test
	void aReplicaKeepsTheServersOfItsConnectString(SharedReplicas replicas) {
		assertThat(replicas.replica().bean(CuratorFramework.class).getCurrentConfig()).isNull();
	}

	@Test
	@Tag("variant")
	void aReplicaThatKeepsAddressesReconnectsQuicklyAndDoesNotTrackTheEnsemble() {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Replica replica = Replica.start(ensemble.connectString(), "roster.zookeeper.keep-addresses=true")) {
			replica.awaitReady();
			assertThat(replica.bean(Coordination.class).currentHandle()).extracting("hostProvider")
				.isInstanceOf(QuickReconnects.class);
			assertThat(Thread.getAllStackTraces().keySet()).map(Thread::getName).contains("roster-zookeeper-addresses");
			assertThat(replica.bean(CuratorFramework.class).getCurrentConfig()).isNull();
		}
	}

}
