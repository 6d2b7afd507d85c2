package io.roster.lockservice;

import io.roster.coordination.Coordination;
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

}
