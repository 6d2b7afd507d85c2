package io.roster.coordination.spring;

import io.roster.coordination.ClientTls;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;
import org.springframework.cloud.zookeeper.ZookeeperAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * {@link AutoConfiguration Auto-configuration} for TLS between this process and
 * ZooKeeper. The client for {@code spring.config.import=zookeeper:} gets its TLS settings
 * from {@link ZookeeperAccessBootstrap}.
 */
@AutoConfiguration(before = ZookeeperAutoConfiguration.class, after = SslAutoConfiguration.class)
@ConditionalOnClass(CuratorFrameworkCustomizer.class)
@ConditionalOnProperty(BundleTls.PROPERTY)
@EnableConfigurationProperties(ZookeeperTlsProperties.class)
public final class ZookeeperTlsAutoConfiguration {

	/**
	 * Creates TLS settings that follow updates of the SSL bundle. Reuses the bundle from
	 * the bootstrap phase if there is one.
	 */
	@Bean
	@ConditionalOnMissingBean
	ClientTls rosterClientTls(ZookeeperTlsProperties properties, SslBundles bundles, ObjectProvider<BundleTls> early) {
		early.ifAvailable((first) -> first.contexts().follow(bundles));
		return early.getIfAvailable(() -> BundleTls.of(properties.bundle(), bundles)).toClientTls();
	}

	/**
	 * Creates the customizer that enables TLS. It runs last, so that it retains the
	 * client configuration set by the application's customizers.
	 */
	@Bean
	@Order(Ordered.LOWEST_PRECEDENCE)
	CuratorFrameworkCustomizer rosterClientTlsCustomizer(ClientTls tls) {
		return tls::applyTo;
	}

}
