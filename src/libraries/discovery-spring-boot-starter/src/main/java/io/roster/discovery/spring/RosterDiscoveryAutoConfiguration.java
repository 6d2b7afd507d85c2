package io.roster.discovery.spring;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.Layout;
import io.roster.discovery.NestedFolder;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.DirectoryOptions;
import io.roster.discovery.reserve.Reserves;
import io.roster.discovery.spring.lane.LaneConfiguration;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.gateway.discovery.DiscoveryClientRouteDefinitionLocator;
import org.springframework.cloud.zookeeper.discovery.ConditionalOnZookeeperDiscoveryEnabled;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryAutoConfiguration;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryClient;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryClientConfiguration;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependencies;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependency;
import org.springframework.cloud.zookeeper.discovery.reactive.ZookeeperReactiveDiscoveryClient;
import org.springframework.cloud.zookeeper.discovery.reactive.ZookeeperReactiveDiscoveryClientConfiguration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperServiceRegistryAutoConfiguration;
import org.springframework.cloud.zookeeper.support.CuratorServiceDiscoveryAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.StringUtils;

/**
 * {@link AutoConfiguration Auto-configuration} for the {@link Directory}, which holds the
 * instance lists, and for the {@code DiscoveryClient} that reads it. In a hierarchy of
 * application contexts, the first context owns the connection and the lists, and its
 * child contexts share them.
 */
@AutoConfiguration(after = CoordinationAutoConfiguration.class,
		before = { CuratorServiceDiscoveryAutoConfiguration.class, ZookeeperServiceRegistryAutoConfiguration.class,
				ZookeeperDiscoveryAutoConfiguration.class, ZookeeperDiscoveryClientConfiguration.class,
				ZookeeperReactiveDiscoveryClientConfiguration.class })
@ConditionalOnDiscoveryEnabled
@ConditionalOnZookeeperDiscoveryEnabled
@ConditionalOnProperty(name = "roster.discovery.enabled", matchIfMissing = true)
@ConditionalOnBean(Coordination.class)
@EnableConfigurationProperties(RosterDiscoveryProperties.class)
@Import({ LaneConfiguration.class, DirectoryHeartbeat.class, ServiceWatchRemoval.class })
public final class RosterDiscoveryAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(RosterDiscoveryAutoConfiguration.class);

	/**
	 * The name of the bean that mirrors the znodes below {@code roster.discovery.root}.
	 */
	public static final String MIRROR = "rosterDiscoveryMirror";

	/**
	 * The name of the bean that mirrors the znodes of Curator's layout. The bean exists
	 * only if the application reads this layout.
	 */
	public static final String CURATOR_MIRROR = "rosterCuratorMirror";

	/**
	 * Validates {@code roster.discovery.root}, and opens its mirror in the sequential
	 * layout. Logs a notice if the application does not follow other services.
	 */
	@Bean(name = MIRROR, destroyMethod = "close", defaultCandidate = false)
	@ConditionalOnMissingBean(name = MIRROR)
	@Qualifier(MIRROR)
	Mirror mirror(Coordination coordination, RosterDiscoveryProperties properties) {
		if (!properties.follow()) {
			logger.info("This application finds only its own instance (roster.discovery.follow=false)");
		}
		return openMirror(coordination, DiscoveryRoot.requireValid(properties.root()), properties, Layout.SEQUENTIAL);
	}

	private static Mirror openMirror(Coordination coordination, String root, RosterDiscoveryProperties properties,
			Layout layout) {
		if (!properties.follow()) {
			Mirror ownNodes = coordination.mirror(root, MirrorOptions.ownNodes());
			// From now on, the registrar announces the znodes that it creates.
			ownNodes.announceOwnNodes();
			return ownNodes;
		}
		if (properties.readsAll()) {
			return coordination.mirror(root, MirrorOptions.withData());
		}
		return coordination.mirror(root, layout.onDemand());
	}

	/**
	 * Opens a mirror of {@code spring.cloud.zookeeper.discovery.root} in Curator's
	 * layout, or in the sequential layout if that root is also
	 * {@code roster.discovery.root}.
	 */
	@Bean(name = CURATOR_MIRROR, destroyMethod = "close", defaultCandidate = false)
	@ConditionalOnMissingBean(name = CURATOR_MIRROR)
	@Qualifier(CURATOR_MIRROR)
	@Conditional(OnCuratorLayout.class)
	Mirror curatorMirror(Coordination coordination, RosterDiscoveryProperties roster,
			ZookeeperDiscoveryProperties properties) {
		String root = DiscoveryRoot.ofCurator(properties.getRoot());
		Layout layout = root.equals(roster.root()) ? Layout.SEQUENTIAL : Layout.CURATOR;
		return openMirror(coordination, root, roster, layout);
	}

	/**
	 * Creates the directory over the main mirror and, if present, the mirror of Curator's
	 * layout, with the configured suspect grace and snapshot file.
	 */
	@Bean(destroyMethod = "close")
	@ConditionalOnMissingBean
	@RegisterReflectionForBinding(classNames = "io.roster.discovery.directory.SnapshotFile$Stored")
	Directory rosterDirectory(@Qualifier(MIRROR) Mirror mirror,
			@Qualifier(CURATOR_MIRROR) ObjectProvider<Mirror> curatorMirror, RosterDiscoveryProperties properties,
			ObjectProvider<ZookeeperDependencies> dependencies) {
		return Directory.over(mirror,
				DirectoryOptions.defaults()
					.withCurator(curatorMirror.getIfAvailable())
					.withSuspectGrace(properties.suspectGrace())
					.withSnapshotFile(properties.snapshotFile()),
				nestedFolders(dependencies.getIfAvailable(ZookeeperDependencies::new)));
	}

	private static Set<NestedFolder> nestedFolders(ZookeeperDependencies dependencies) {
		Set<NestedFolder> folders = new HashSet<>();
		for (String path : dependencies.getDependencyNames()) {
			String[] segments = StringUtils.tokenizeToStringArray(path, "/");
			if (segments.length > 1) {
				folders.add(new NestedFolder(String.join("/", segments)));
			}
		}
		return folders;
	}

	/**
	 * Creates the lookup, and starts reading the services that are listed in
	 * {@code roster.discovery.services} or declared as dependencies.
	 */
	@Bean
	@ConditionalOnMissingBean
	ServiceLookup rosterServiceLookup(Directory directory, CuratorFramework client,
			RosterDiscoveryProperties properties, ObjectProvider<ZookeeperDependencies> dependencies) {
		ZookeeperDependencies declared = dependencies.getIfAvailable(ZookeeperDependencies::new);
		List<String> preloadedServices = new ArrayList<>(properties.services());
		for (ZookeeperDependency dependency : declared.getDependencyConfigurations()) {
			preloadedServices.add(ServiceNames.ofPath(dependency.getPath()));
		}
		for (String service : preloadedServices) {
			var _ = directory.read(service);
		}
		return new ServiceLookup(directory, new ServiceNames(directory, declared), client, properties.startupWait());
	}

	@Bean
	@ConditionalOnMissingBean
	ReserveLookup rosterReserveLookup(Coordination coordination, Directory directory, ServiceLookup lookup) {
		return new ReserveLookup(new Reserves(coordination), directory, lookup);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBlockingDiscoveryEnabled
	static class BlockingConfiguration {

		@Bean
		@ConditionalOnMissingBean(ZookeeperDiscoveryClient.class)
		RosterDiscoveryClient rosterDiscoveryClient(ServiceLookup lookup,
				ServiceDiscovery<ZookeeperInstance> serviceDiscovery,
				ObjectProvider<ZookeeperDependencies> dependencies, ZookeeperDiscoveryProperties properties) {
			return new RosterDiscoveryClient(lookup, serviceDiscovery,
					dependencies.getIfAvailable(ZookeeperDependencies::new), properties);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnReactiveDiscoveryEnabled
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnMissingBean(ZookeeperReactiveDiscoveryClient.class)
		RosterReactiveDiscoveryClient rosterReactiveDiscoveryClient(ServiceLookup lookup,
				ServiceDiscovery<ZookeeperInstance> serviceDiscovery,
				ObjectProvider<ZookeeperDependencies> dependencies, ZookeeperDiscoveryProperties properties) {
			return new RosterReactiveDiscoveryClient(lookup, serviceDiscovery,
					dependencies.getIfAvailable(ZookeeperDependencies::new), properties);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(DiscoveryClientRouteDefinitionLocator.class)
	@ConditionalOnProperty("spring.cloud.gateway.server.webflux.discovery.locator.enabled")
	static class GatewayConfiguration {

		@Bean
		static GatewayRouteLocator.Replacement rosterGatewayRouteLocatorReplacement(
				ConfigurableListableBeanFactory beans) {
			return new GatewayRouteLocator.Replacement(beans);
		}

	}

}
