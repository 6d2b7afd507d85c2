package io.roster.footprint;

import java.util.List;
import java.util.stream.Stream;

/**
 * The post-processors that Roster's jars add to an application. The README of these tests
 * describes their effects without their names, so update it when these lists change.
 */
final class PostProcessors {

	/** Run unless lanes or failover are switched off. */
	static final List<String> OF_LANES_AND_FAILOVER = List.of("AsyncLanes", "BreakerLanes", "Resilience4jLanes",
			"HttpClientReplacement", "FailoverConfiguration.Precedence");

	/** Run even if lanes and failover are switched off. */
	static final List<String> LEFT_BY_THE_SWITCHES = List.of("LoadBalancerRestClientBuilderBeanPostProcessor",
			"LoadBalancerRestTemplateBuilderBeanPostProcessor", "LoadBalancerWebClientBuilderBeanPostProcessor",
			"InstanceAddress", "OwnZone", "ServiceWatchRemoval", "SpringCloudRegistrationBeans", "LaneStandby",
			"TestStandby", "WithLockPostProcessor", "LockedTasks", "TransactionManagerPostProcessor",
			"RepositoryPostProcessor", "LockClientPostProcessor");

	static final List<String> RUNNING = Stream.concat(OF_LANES_AND_FAILOVER.stream(), LEFT_BY_THE_SWITCHES.stream())
		.toList();

	/** Run only with OpenFeign, a gateway or the configuration in ZooKeeper. */
	static final List<String> OF_OPTIONAL_FEATURES = List.of("FailoverFeignClient.Replacement",
			"FailoverProxyExchange.Replacement", "FailoverWebSocketClient.Replacement", "CacheLanes", "BeanUses",
			"ConfigUpdates", "BootstrapLocator.Replacement", "BootstrapOfTest", "GatewayRouteLocator.Replacement");

	static final List<String> OF_THE_ENVIRONMENT = List.of("DefaultsEnvironmentPostProcessor",
			"PlainEnvironmentPostProcessor", "ConfigImportReader");

	private PostProcessors() {
	}

}
