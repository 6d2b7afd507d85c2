package io.roster.discovery.spring;

import java.util.List;

import io.roster.coordination.Coordination;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.spring.loadbalancer.ServiceBalancers;
import io.roster.discovery.spring.registration.RegisteredInstance;
import io.roster.discovery.spring.registration.RosterRegistrationAutoConfiguration;
import io.roster.ensemble.RefusingPort;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.cloud.gateway.server.mvc.GatewayServerMvcAutoConfiguration;
import org.springframework.cloud.gateway.server.mvc.filter.FilterAutoConfiguration;
import org.springframework.cloud.zookeeper.ZookeeperAutoConfiguration;
import org.springframework.cloud.zookeeper.ZookeeperHealthIndicator;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryAutoConfiguration;
import org.springframework.cloud.zookeeper.discovery.ZookeeperServiceWatch;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependenciesAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The conditions, without an ensemble: its port refuses connections.
 */
class RosterDiscoveryAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withInitializer((context) -> new DefaultsEnvironmentPostProcessor()
			.postProcessEnvironment(context.getEnvironment(), new SpringApplication()))
		.withUserConfiguration(Application.class)
		.withPropertyValues("spring.application.name=bikes",
				"spring.cloud.zookeeper.connect-string=" + RefusingPort.address(), "roster.discovery.startup-wait=0s");

	/** Discovery, the registration, and the auto-configurations that they need. */
	private final ApplicationContextRunner few = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ZookeeperAutoConfiguration.class, CoordinationAutoConfiguration.class,
				RosterDiscoveryAutoConfiguration.class, RosterRegistrationAutoConfiguration.class,
				ZookeeperDiscoveryAutoConfiguration.class, ZookeeperDependenciesAutoConfiguration.class,
				UtilAutoConfiguration.class))
		.withPropertyValues("spring.cloud.zookeeper.connect-string=" + RefusingPort.address(),
				"spring.cloud.zookeeper.block-until-connected-wait=0", "roster.discovery.startup-wait=0s");

	@Test
	void replacesTheDiscoveryBeansOfSpringCloudZookeeper() {
		this.runner.run((context) -> {
			assertThat(context).hasSingleBean(Coordination.class)
				.hasSingleBean(Directory.class)
				.hasSingleBean(Registrar.class)
				.hasSingleBean(RegisteredInstance.class)
				.hasSingleBean(RosterDiscoveryClient.class)
				.hasSingleBean(RosterReactiveDiscoveryClient.class)
				.hasSingleBean(DirectoryHeartbeat.class)
				.hasBean("rosterInstanceAddress")
				.doesNotHaveBean(ZookeeperServiceWatch.class)
				.doesNotHaveBean(ZookeeperHealthIndicator.class);
			assertThat(context.getBean(ServiceDiscovery.class)).isSameAs(context.getBean("rosterServiceDiscovery"));
			assertThat(context.getBean(RosterDiscoveryProperties.class).root()).isEqualTo("/servers");
			assertThat(context.getBean(RegisteredInstance.class).id()).isEmpty();
		});
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void eachSpringCloudSwitchDisablesDiscovery() {
		for (String property : new String[] { "spring.cloud.zookeeper.enabled",
				"spring.cloud.zookeeper.discovery.enabled", "spring.cloud.discovery.enabled" }) {
			this.runner.withPropertyValues(property + "=false")
				.run((context) -> assertThat(context).hasNotFailed()
					.doesNotHaveBean(Directory.class)
					.doesNotHaveBean(RosterDiscoveryClient.class)
					.doesNotHaveBean(ServiceBalancers.class));
		}
	}

	@Test
	@Tag("slow")
	void disablingRosterDiscoveryLeavesPlainSpringCloudZookeeper() {
		this.runner.withPropertyValues("roster.discovery.enabled=false", "spring.cloud.service-registry.enabled=false")
			.withPropertyValues("spring.cloud.service-registry.auto-registration.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(Directory.class)
				.hasSingleBean(Coordination.class)
				.hasBean("zookeeperDiscoveryClient"));
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void everySpellingOfFalseDisablesCuratorsLayout() {
		for (String property : List.of("follow=off", "curator-layout=no", "curator-layout=0")) {
			this.few.withPropertyValues("roster.discovery." + property)
				.run((context) -> assertThat(context).hasNotFailed()
					.doesNotHaveBean(RosterDiscoveryAutoConfiguration.CURATOR_MIRROR));
		}
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void readsCuratorsLayoutUnlessAPropertySaysOtherwise() {
		String mirror = RosterDiscoveryAutoConfiguration.CURATOR_MIRROR;
		this.few.run((context) -> assertThat(context).hasBean(mirror));
		for (String property : List.of("roster.discovery.follow=false", "roster.discovery.curator-layout=false")) {
			this.few.withPropertyValues(property, "roster.discovery.register-in=both")
				.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(mirror));
			for (String byService : List.of("by-service", "BY_SERVICE")) {
				this.few.withPropertyValues(property, "roster.discovery.layout=" + byService)
					.run((context) -> assertThat(context).hasNotFailed().hasBean(mirror));
			}
		}
	}

	@Test
	@Tag("slow")
	void beansOfTheApplicationWin() {
		this.runner.withUserConfiguration(OwnCoordination.class)
			.run((context) -> assertThat(context).hasSingleBean(Coordination.class).hasBean("ownCoordination"));
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void worksWithoutActuatorWebClientAndRestClient() {
		this.runner.withClassLoader(new FilteredClassLoader(HealthIndicator.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean("rosterHealthIndicator"));
		this.runner.withClassLoader(new FilteredClassLoader(WebClient.class))
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(RosterDiscoveryClient.class)
				.doesNotHaveBean(ReactiveDiscoveryClient.class));
		this.runner.withClassLoader(new FilteredClassLoader("org.springframework.web"))
			.withPropertyValues("spring.autoconfigure.exclude=" + GatewayServerMvcAutoConfiguration.class.getName()
					+ "," + FilterAutoConfiguration.class.getName())
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(RosterDiscoveryClient.class));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnCoordination {

		@Bean
		Coordination ownCoordination(CuratorFramework client) {
			return Coordination.over(client);
		}

	}

}
