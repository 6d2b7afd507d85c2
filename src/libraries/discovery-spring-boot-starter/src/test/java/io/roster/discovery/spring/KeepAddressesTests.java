package io.roster.discovery.spring;

import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * {@code roster.zookeeper.keep-addresses} in the auto-configured client, and in the
 * client that an import creates before there are beans.
 */
class KeepAddressesTests {

	@AutoClose
	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	@ParameterizedTest
	@ValueSource(strings = { "", "optional:zookeeper:" })
	void theClientUsesKnownAddresses(String imports) throws Exception {
		try (ConfigurableApplicationContext context = TestApplication.startConsumer(this.ensemble,
				"spring.config.import=" + imports, "roster.zookeeper.keep-addresses=true")) {
			assertThat(handle(context)).extracting("hostProvider.resolver.class.simpleName")
				.isEqualTo("KnownAddresses");
		}
	}

	/** Curator's {@code reconfig()} needs a {@link ZooKeeperAdmin}. */
	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "", "optional:zookeeper:" })
	void theHandleIsAZooKeeperAdminByDefault(String imports) throws Exception {
		try (ConfigurableApplicationContext context = TestApplication.startConsumer(this.ensemble,
				"spring.config.import=" + imports)) {
			assertThat(handle(context)).isInstanceOf(ZooKeeperAdmin.class);
		}
	}

	private static ZooKeeper handle(ConfigurableApplicationContext context) throws Exception {
		return context.getBean(CuratorFramework.class).getZookeeperClient().getZooKeeper();
	}

}
