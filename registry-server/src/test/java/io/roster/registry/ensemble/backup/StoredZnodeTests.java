package io.roster.registry.ensemble.backup;

import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class StoredZnodeTests {

	@ParameterizedTest
	@ValueSource(ints = { 1, 1000, 1_500_000_000, Integer.MAX_VALUE })
	void sequenceCounterIsRecoveredFromTheStatThatClientsGet(int counter) {
		StatPersisted stored = new StatPersisted();
		stored.setCversion(counter);
		DataNode node = new DataNode(new byte[0], -1L, stored);
		node.addChild("lease");
		Stat reported = new Stat();
		node.copyStat(reported);
		assertThat(StoredZnode.countCreatedChildren(reported)).isEqualTo(counter);
	}

}
