package io.roster.discovery.spring;

import java.util.Objects;

import io.roster.config.spring.ConfigMirrors;
import io.roster.config.spring.ConnectString;
import io.roster.coordination.ClientTls;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.ZnodeAccess;
import io.roster.discovery.spring.support.Warnings;
import org.apache.curator.ensemble.EnsembleProvider;
import org.apache.curator.framework.CuratorFramework;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 * has a single connection, which belongs to the client of Spring Cloud ZooKeeper.
 * Discovery, locks and application code share its session.
 */
@AutoConfiguration(after = ZookeeperAutoConfiguration.class)
@ConditionalOnBean({ CuratorFramework.class, ZookeeperProperties.class })
public final class CoordinationAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(CoordinationAutoConfiguration.class);

	/**
	 * Creates a customizer that validates the connect string, makes the client wait for
	 * its threads on close, and disables Curator's ensemble tracking, because the
	 * addresses that the members advertise may be unreachable from this host. The
	 * customizer runs first so that the application can override these settings.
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

	/**
	 * Creates the {@link Coordination} for the given client, or reuses that of a
	 * configuration import if it has the same client, access and TLS settings. Access is
	 * open by default. Logs a warning if the client does not use the configured connect
	 * string, unless it comes from an import or there is an {@link EnsembleProvider}.
	 */
	@Bean(destroyMethod = "close")
	@ConditionalOnMissingBean
	Coordination rosterCoordination(CuratorFramework client, ObjectProvider<ZnodeAccess> access,
			ObjectProvider<ClientTls> tls, ObjectProvider<ConfigMirrors> imported, ZookeeperProperties properties,
			ObjectProvider<EnsembleProvider> ensembles) {
		// An import or an EnsembleProvider may replace the property on purpose.
		boolean fromImport = imported.stream()
			.anyMatch((importedMirrors) -> importedMirrors.coordination().client().equals(client));
		if (!fromImport && ensembles.stream().findAny().isEmpty()) {
			Warnings.check(() -> warnIfConnectStringDiffers(client, properties.getConnectString()));
		}
		CoordinationOptions options = CoordinationOptions.defaults()
			.withAccess(access.getIfAvailable(ZnodeAccess::open))
			.withTls(tls.getIfAvailable());
		for (ConfigMirrors mirrors : imported) {
			Coordination existing = mirrors.coordination();
			if (existing.client().equals(client) && hasSameSecurity(existing, options)) {
				return existing;
			}
		}
		return Coordination.over(client, options);
	}

	private static boolean hasSameSecurity(Coordination coordination, CoordinationOptions options) {
		return coordination.access().equals(options.access()) && Objects.equals(coordination.tls(), options.tls());
	}

	private static void warnIfConnectStringDiffers(CuratorFramework client, String configured) {
		String actual = client.getZookeeperClient().getCurrentConnectionString();
		if (!configured.equals(actual)) {
			logger.warn(
					"Roster uses the application's CuratorFramework, which connects to {}, and ignores "
							+ "spring.cloud.zookeeper.connect-string={}. Give both the address of Roster's ensemble",
					actual, configured);
		}
	}

}
