package io.roster.discovery.spring;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.InstanceProperties;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryProperties;
import org.springframework.cloud.gateway.discovery.DiscoveryClientRouteDefinitionLocator;
import org.springframework.cloud.gateway.discovery.DiscoveryLocatorProperties;
import org.springframework.cloud.gateway.discovery.GatewayDiscoveryClientAutoConfiguration;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.gateway.route.RouteDefinitionLocator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/**
 * The gateway's discovery locator beside services with unusual names.
 */
@ExtendWith(OutputCaptureExtension.class)
class GatewayRouteLocatorTests {

	private static final String GATEWAY = "spring.cloud.gateway.server.webflux.";

	private static final String LOCATOR = GATEWAY + "discovery.locator.";

	private static final String WARNING = "The discovery locator makes no route to '";

	@Test
	@Tag("slow")
	void aGatewayStartsAndRoutesToNewServicesBesideInvalidNames(CapturedOutput output) throws Exception {
		List<String> invalid = List.of("Monthly Reports", "reports(old", "**");
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext docks = TestApplication.start(ensemble, "docks")) {
			for (String service : invalid) {
				TestApplication.registerRefusing(docks, service);
			}
			try (ConfigurableApplicationContext gateway = startGateway(ensemble)) {
				String port = TestApplication.port(docks);
				TestApplication.register(docks, "vans", port);
				String url = "http://127.0.0.1:" + TestApplication.port(gateway) + "/vans/port";
				await().ignoreExceptions()
					.until(() -> port.equals(RestClient.create().get().uri(url).retrieve().body(String.class)));
				DiscoveryClient blocking = gateway.getBean(DiscoveryClient.class);
				ReactiveDiscoveryClient reactive = gateway.getBean(ReactiveDiscoveryClient.class);
				for (String service : invalid) {
					assertThat(output).containsOnlyOnce(WARNING + service + "'");
					assertThat(blocking.getServices()).contains(service);
					assertThat(blocking.getInstances(service)).hasSize(1);
					assertThat(reactive.getServices().toIterable()).contains(service);
					assertThat(reactive.getInstances(service).toIterable()).hasSize(1);
				}
			}
		}
	}

	@Test
	void anInvalidUriPathOrRegularExpressionCostsOnlyItsOwnRoute() {
		gatewayWith("docks", "a b", "100%", "a(b", "c+++", "**")
			.run((context) -> assertThat(routeIds(context)).containsExactly("to-docks"));
		gatewayWith("docks", "a{b", "a_b").withPropertyValues(LOCATOR + "url-expression='http://'+serviceId")
			.run((context) -> assertThat(routeIds(context)).containsExactly("to-docks"));
		gatewayWith("docks", "a(b").withPropertyValues(LOCATOR + "filters[0]=RewritePath='/'+serviceId,'/'")
			.run((context) -> assertThat(routeIds(context)).containsExactly("to-docks"));
	}

	@Test
	void unusualNamesWithValidRoutesKeepThem() {
		gatewayWith("a_b", "a(b)", "c++", "订单").run((context) -> assertRoutesAsInSpring(context, 4));
	}

	@Test
	void expressionsThatCopeWithANameKeepTheirRoutes(CapturedOutput output) {
		ApplicationContextRunner gateway = gatewayWith("docks", "Weekly Reports");
		gateway.withPropertyValues(LOCATOR + "url-expression=uri").run((context) -> assertRoutesAsInSpring(context, 2));
		gateway.withPropertyValues(LOCATOR + "include-expression=serviceId matches '[a-z]+'")
			.run((context) -> assertRoutesAsInSpring(context, 1));
		gatewayWith("Weekly(Reports")
			.withPropertyValues(LOCATOR + "filters[0].name=RewritePath",
					LOCATOR + "filters[0].args.regexp='#{\"/api\"}'", LOCATOR + "filters[0].args.replacement='/'")
			.run((context) -> assertRoutesAsInSpring(context, 1));
		assertThat(output).doesNotContain(WARNING + "Weekly");
	}

	@Test
	void aMistakeInTheUrlExpressionStillFails() {
		gatewayWith("docks").withPropertyValues(LOCATOR + "url-expression='lb:// '+serviceId")
			.run((context) -> assertThatThrownBy(() -> routeIds(context))
				.hasRootCauseInstanceOf(URISyntaxException.class));
	}

	@Test
	void anOwnLocatorIsKept() {
		DiscoveryClientRouteDefinitionLocator own = new DiscoveryClientRouteDefinitionLocator(clientOf("docks"),
				new DiscoveryLocatorProperties());
		gatewayWith("docks").withBean("own", DiscoveryClientRouteDefinitionLocator.class, () -> own)
			.run((context) -> assertThat(context.getBean("own")).isSameAs(own));
	}

	private static void assertRoutesAsInSpring(ApplicationContext context, int count) {
		RouteDefinitionLocator spring = new DiscoveryClientRouteDefinitionLocator(
				context.getBean(ReactiveDiscoveryClient.class), context.getBean(DiscoveryLocatorProperties.class));
		assertThat(routes(context.getBean(GatewayRouteLocator.class))).hasSize(count).isEqualTo(routes(spring));
	}

	private static List<String> routeIds(ApplicationContext context) {
		return routes(context.getBean(RouteDefinitionLocator.class)).stream().map(RouteDefinition::getId).toList();
	}

	private static List<RouteDefinition> routes(RouteDefinitionLocator locator) {
		return locator.getRouteDefinitions().toStream().toList();
	}

	private static ApplicationContextRunner gatewayWith(String... services) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(GatewayDiscoveryClientAutoConfiguration.class))
			.withUserConfiguration(RosterDiscoveryAutoConfiguration.GatewayConfiguration.class)
			.withBean(ReactiveDiscoveryClient.class, () -> clientOf(services))
			.withPropertyValues(GATEWAY + "enabled=true", LOCATOR + "enabled=true", LOCATOR + "route-id-prefix=to-");
	}

	private static ReactiveDiscoveryClient clientOf(String... services) {
		Map<String, List<InstanceProperties>> instances = new HashMap<>();
		for (String service : services) {
			InstanceProperties instance = new InstanceProperties();
			instance.setUri(URI.create("http://127.0.0.1:4711"));
			instances.put(service, List.of(instance));
		}
		SimpleReactiveDiscoveryProperties properties = new SimpleReactiveDiscoveryProperties();
		properties.setInstances(instances);
		properties.afterPropertiesSet();
		return new SimpleReactiveDiscoveryClient(properties);
	}

	private static ConfigurableApplicationContext startGateway(LocalEnsemble ensemble) {
		Stream<String> properties = Stream.of(GATEWAY + "enabled=true", LOCATOR + "enabled=true", "server.port=0",
				"spring.main.banner-mode=off", "spring.main.register-shutdown-hook=false",
				"spring.cloud.zookeeper.discovery.register=false",
				"spring.cloud.zookeeper.connect-string=" + ensemble.connectString());
		return new SpringApplicationBuilder(Gateway.class).web(WebApplicationType.REACTIVE)
			.run(properties.map("--"::concat).toArray(String[]::new));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Gateway {

		@Bean
		NettyReactiveWebServerFactory webServerFactory() {
			return new NettyReactiveWebServerFactory();
		}

	}

}
