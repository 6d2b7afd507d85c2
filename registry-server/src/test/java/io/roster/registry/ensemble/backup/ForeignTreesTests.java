package io.roster.registry.ensemble.backup;

import java.time.Duration;
import java.util.List;
import java.util.Set;

import io.roster.registry.access.acl.AclProperties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ForeignTreesTests {

	private final ForeignTrees trees = new ForeignTrees(Set.of("/config", "/company/locks"), Set.of("/config/topics"));

	@ParameterizedTest
	@CsvSource(textBlock = """
			/brokers,                                  /brokers,       false
			/brokers/topics/orders,                    /brokers,       false
			/config,                                   ,               false
			/config/topics-api/limit,                  ,               false
			/config/topics/orders,                     /config/topics, false
			/configs/solr,                             /configs,       false
			/company,                                  ,               true
			/company/locks/stock,                      ,               false
			/company/kafka/brokers,                    /company/kafka, false
			/zookeeper/quota/brokers/zookeeper_limits, /brokers,       false
			/zookeeper/quota/company/zookeeper_limits, ,               true
			/zookeeper/quota/config/zookeeper_stats,   ,               false
			""")
	void aForeignTreeBeginsWhereAPathLeavesRostersRoots(String path, @Nullable String tree, boolean isCommonParent) {
		assertThat(this.trees.treeOf(path)).isEqualTo(tree);
		assertThat(this.trees.isCommonParent(path)).isEqualTo(isCommonParent);
		assertThat(ForeignTrees.NONE.treeOf(path)).isNull();
		assertThat(ForeignTrees.NONE.isCommonParent(path)).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "zk:2181,false,false,true", "zk:2181/,false,false,true", "zk:2181/prod,false,false,false",
			"zk:2181,true,false,false", "zk:2181,false,true,false" })
	void onlyTheTopOfAnExternalEnsembleMayBeShared(String connectString, boolean isEmbedded, boolean isOwn,
			boolean mayBeShared) {
		AclProperties properties = new AclProperties(isOwn, List.of(), List.of(), Duration.ofMinutes(10));
		assertThat(EnsembleUse.of(connectString, isEmbedded, properties).mayBeShared()).isEqualTo(mayBeShared);
	}

}
