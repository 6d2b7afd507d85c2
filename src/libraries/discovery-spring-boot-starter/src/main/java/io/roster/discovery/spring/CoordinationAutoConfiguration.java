package io.roster.discovery.spring;

import java.util.Objects;

import io.roster.coordination.ClientTls;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.ZnodeAccess;
import io.roster.discovery.spring.config.ConfigMirrors;
import io.roster.discovery.spring.config.ConnectString;
import org.apache.curator.framework.CuratorFramework;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;
import org.springframework.cloud.zookeeper.ZookeeperAutoConfiguration;
import org.springframework.cloud.zookeeper.ZookeeperProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * {@link AutoConfiguration Auto-configuration} for the ZooKeeper connection. A process
 * has only one, the client of Spring Cloud ZooKeeper. Discovery, locks and the
 * application's own code share its session.
 */
@AutoConfiguration(after = ZookeeperAutoConfiguration.class)
@ConditionalOnBean(CuratorFramework.class)
public final class CoordinationAutoConfiguration {

	/**
	 * The members' own idea of their addresses need not be reachable from here. The first
	 * customizer, so that one of the application can say otherwise.
	 */
	@Bean
	@Order(Ordered.HIGHEST_PRECEDENCE)
	CuratorFrameworkCustomizer rosterCuratorFrameworkCustomizer(ZookeeperProperties properties) {
		return (builder) -> {
			ConnectString.requireValid(properties.getConnectString());
			// Tomcat warns of a leak if ZooKeeper's event thread outlives the client.
			builder.ensembleTracker(false).waitForShutdownTimeoutMs(1_000);
		};
	}

	@Bean(destroyMethod = "close")
	@ConditionalOnMissingBean
	Coordination coordination(CuratorFramework client, ObjectProvider<ZnodeAccess> access,
			ObjectProvider<ClientTls> tls, ObjectProvider<ConfigMirrors> imported) {
		CoordinationOptions options = CoordinationOptions.defaults()
			.withAccess(access.getIfAvailable(ZnodeAccess::open))
			.withTls(tls.getIfAvailable());
		return imported.stream()
			.map(ConfigMirrors::coordination)
			.filter((early) -> early.client().equals(client) && early.access().equals(options.access())
					&& Objects.equals(early.tls(), options.tls()))
			.findAny()
			.orElseGet(() -> Coordination.over(client, options));
	}

}
