package io.roster.discovery.spring;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.details.InstanceSerializer;
import org.apache.curator.x.discovery.details.JsonInstanceSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.EnableDiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.cloud.zookeeper.ZookeeperHealthIndicator;
import org.springframework.cloud.zookeeper.ZookeeperProperties;
import org.springframework.cloud.zookeeper.discovery.LoadBalancerZookeeperAutoConfiguration;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryClient;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;
import org.springframework.cloud.zookeeper.discovery.ZookeeperServiceInstance;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependencies;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependenciesAutoConfiguration;
import org.springframework.cloud.zookeeper.discovery.watcher.DependencyState;
import org.springframework.cloud.zookeeper.discovery.watcher.DependencyWatcherListener;
import org.springframework.cloud.zookeeper.discovery.watcher.presence.NoInstancesRunningException;
import org.springframework.cloud.zookeeper.serviceregistry.ServiceInstanceRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperServiceRegistry;
import org.springframework.cloud.zookeeper.support.ServiceDiscoveryCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.PropertySource;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/**
 * Runs the documented settings of Spring Cloud ZooKeeper with its own discovery and with
 * Roster's. Each difference has a row in
 * {@code how-to/move-from-spring-cloud-zookeeper.md}.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class SpringCloudZookeeperComparisonTests {

	private static final String ZOOKEEPER = "spring.cloud.zookeeper.";

	private static final String DISCOVERY = ZOOKEEPER + "discovery.";

	private static final String PAY = ZOOKEEPER + "dependencies.pay.";

	private static final String URI_SPEC = "{scheme}://{address}:{port}";

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext plainProvider;

	private final Deque<Runnable> cleanUps = new ArrayDeque<>();

	@BeforeAll
	static void startProvider() {
		ensemble = LocalEnsemble.start(1);
		plainProvider = TestApplication.start(ensemble, "acme/pay", "roster.discovery.enabled=false",
				ZOOKEEPER + "session-timeout=40s", DISCOVERY + "uri-spec=" + URI_SPEC + "/api");
	}

	@AfterEach
	void cleanUp() {
		this.cleanUps.forEach(Runnable::run);
	}

	@AfterAll
	static void stopProvider() {
		plainProvider.close();
		ensemble.close();
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource
	void autoRegisterFalsePreventsTheRegistration(Discovery discovery) {
		ConfigurableApplicationContext context = start(discovery, Unlisted.class, "unlisted");
		assertThat(context.getBeansOfType(AutoServiceRegistration.class)).isEmpty();
		assertThat(instances(context, "unlisted")).isEmpty();
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource
	void propertySourceOverridesTheDefaults(Discovery discovery) {
		ConfigurableApplicationContext context = start(discovery, WithPropertySource.class, "annotated",
				TestApplication.NO_SERVER);
		assertThat(context.getBeansOfType(AutoServiceRegistration.class)).isEmpty();
		assertThat(context.getBeansOfType(ZookeeperHealthIndicator.class)).hasSize(1);
		assertThat(context.getBeansOfType(LoadBalancerZookeeperAutoConfiguration.class)).hasSize(1);
		assertThat(context.getBean(ZookeeperProperties.class).getSessionTimeout()).hasSeconds(17);
	}

	@ParameterizedTest
	@EnumSource
	void propertiesOfAnInstanceReachItsCallers(Discovery discovery) throws Exception {
		ConfigurableApplicationContext context = start(discovery, Caller.class, "shop", DISCOVERY + "root=/other",
				DISCOVERY + "instance-id=shop-1", DISCOVERY + "instance-host=shop.invalid",
				DISCOVERY + "instance-port=8080", DISCOVERY + "instance-ssl-port=8443", DISCOVERY + "metadata.team=a",
				DISCOVERY + "order=7", DISCOVERY + "initial-status=STARTING",
				DISCOVERY + "uri-spec=" + URI_SPEC + "/{name}");
		@SuppressWarnings("unchecked")
		ServiceDiscovery<ZookeeperInstance> curator = context.getBean(ServiceDiscovery.class);
		await().until(() -> !curator.queryForInstances("shop").isEmpty());
		assertThat(curator.queryForInstances("shop").iterator().next().getPayload().getMetadata())
			.containsEntry("instance_status", discovery.either("STARTING", "OUT_OF_SERVICE"));
		assertThat(instances(context, "shop")).hasSize(discovery.either(1, 0));
		assertThat(context.getBean(LoadBalancerClient.class).choose("shop")).isNull();

		context.getBean(ZookeeperServiceRegistry.class).setStatus(context.getBean(ZookeeperRegistration.class), "UP");
		ServiceInstance instance = awaitInstances(context, "shop", 1).get(0);
		assertThat(instance).isInstanceOf(ZookeeperServiceInstance.class);
		assertThat(instance.getPort()).isEqualTo(8443);
		assertThat(instance.getUri()).hasToString("https://shop.invalid:" + discovery.either(8080, 8443) + "/shop");
		assertThat(instance.getMetadata()).containsEntry("team", "a").containsEntry("instance_status", "UP");
		assertThat(instance.getInstanceId()).matches(discovery.either("shop-1", "shop\\d{10}"));
		String path = discovery.either("/other/shop/", "/servers/") + instance.getInstanceId();
		assertThat(context.getBean(CuratorFramework.class).checkExists().forPath(path)).isNotNull();
		assertThat(context.getBean(ZookeeperDiscoveryClient.class).getOrder()).isEqualTo(7);
		awaitInstances(context, "SHOP", discovery.either(0, 1));
	}

	@ParameterizedTest
	@EnumSource
	void nestedDependencyIsFoundAtTheStartAndCalledWithItsHeaders(Discovery discovery) {
		ConfigurableApplicationContext context = start(discovery, Caller.class, "caller", PAY + "path=/acme/pay",
				PAY + "required=true", PAY + "headers.x-team[0]=rentals", PAY + "version=v2",
				PAY + "content-type-template=application/vnd.pay.$version+json", PAY + "stubs=com.acme:pay");
		assertThat(instances(context, "pay")).singleElement().satisfies((instance) -> {
			assertThat(instance.getUri()).hasPath("/api");
			assertThat(instance.getServiceId()).isEqualTo(discovery.either("/acme/pay", "acme.pay"));
		});
		assertThat(context.getBean(ReactiveDiscoveryClient.class).getInstances("pay").collectList().block()).hasSize(1);
		assertThat(context.getBean(DiscoveryClient.class).getServices()).contains(discovery.either("acme", "acme.pay"));
		assertThat(headersOfRestTemplate(context)).contains("rentals", "vnd.pay.v2+json");
		assertThat(context.getBean(PayClient.class).headers()).contains("Host").doesNotContain("rentals");
		String headers = TestApplication.client(context).get().uri("http://pay/headers").retrieve().body(String.class);
		assertThat(Objects.requireNonNull(headers).contains("rentals")).isEqualTo(discovery.either(false, true));
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource
	void switchesRemoveTheHeadersAndTheRegistrationButKeepTheAlias(Discovery discovery) {
		ConfigurableApplicationContext context = start(discovery, Caller.class, "switched", PAY + "path=/acme/pay",
				PAY + "headers.x-team[0]=rentals", ZOOKEEPER + "dependency.headers.enabled=false",
				ZOOKEEPER + "dependency.resttemplate.enabled=false", ZOOKEEPER + "dependency.enabled=false",
				ZOOKEEPER + "dependency.loadbalancer.enabled=false", DISCOVERY + "register=false");
		awaitInstances(context, "pay", 1);
		assertThat(headersOfRestTemplate(context)).doesNotContain("rentals");
		assertThat(instances(context, "switched")).isEmpty();
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource
	void missingRequiredDependencyFailsTheStart(Discovery discovery) {
		assertThatThrownBy(
				() -> start(discovery, Caller.class, "lonely", PAY + "path=/acme/nobody", PAY + "required=true"))
			.hasRootCauseInstanceOf(NoInstancesRunningException.class);
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource
	void dependencyBelowAPrefixFollowsInstancesOfBothKinds(Discovery discovery, CapturedOutput output) {
		ConfigurableApplicationContext context = start(discovery, Caller.class, "cart", ZOOKEEPER + "prefix=/team/a",
				PAY + "path=pay", PAY + "load-balancer-type=STICKY", "roster.discovery.register-in=both");
		Map<String, DependencyState> states = context.getBean(Caller.class).states;
		ZookeeperRegistration plain = register(plainProvider, "/team/a/pay", 1, URI_SPEC);
		await().until(() -> states.get("/team/a/pay") == DependencyState.CONNECTED);
		ZookeeperRegistration own = register(context, "/team/a/pay", 2, URI_SPEC);
		awaitInstances(context, "pay", 2);
		Set<Integer> chosenPorts = new HashSet<>();
		await("STICKY has no effect").until(() -> {
			chosenPorts.add(context.getBean(LoadBalancerClient.class).choose("pay").getPort());
			return chosenPorts.size() == 2;
		});
		assertThat(instances(plainProvider, "/team/a/pay")).hasSize(discovery.either(2, 1));
		assertThat(output.getAll().contains("The service /team/a/cart registers as team.a.cart"))
			.isEqualTo(discovery.either(false, true));

		plainProvider.getBean(ZookeeperServiceRegistry.class).deregister(plain);
		context.getBean(ZookeeperServiceRegistry.class).deregister(own);
		await().until(() -> states.get("/team/a/pay") == DependencyState.DISCONNECTED);
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource
	void unusualRegistrationsAreHandledAsDocumented(Discovery discovery) {
		register(plainProvider, "invalid", 1, URI_SPEC + "/a b");
		ConfigurableApplicationContext context = start(discovery, Unlisted.class, "reader", TestApplication.NO_SERVER);
		if (discovery == Discovery.PLAIN) {
			assertThatIllegalArgumentException().isThrownBy(() -> instances(context, "invalid"));
		}
		else {
			assertThat(awaitInstances(context, "invalid", 1).get(0).getUri()).hasToString("http://127.0.0.1:1");
			assertThatThrownBy(() -> register(context, "acme/pay", 1, URI_SPEC))
				.hasMessageContaining("must not contain a slash");
		}
		assertThat(instances(context, "/acme/pay")).as("a path that is no dependency").hasSize(discovery.either(1, 0));
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource
	void uriSpecNeverSendsPlainHttpToTheTlsPort(Discovery discovery, CapturedOutput output) {
		ConfigurableApplicationContext context = start(discovery, Caller.class, "dual",
				DISCOVERY + "instance-host=dual.invalid", DISCOVERY + "instance-port=8080",
				DISCOVERY + "instance-ssl-port=8443", DISCOVERY + "uri-spec=http://{address}:{port}");
		assertThat(awaitInstances(context, "dual", 1).get(0).getUri())
			.hasToString(discovery.either("http://dual.invalid:8080", "https://dual.invalid:8443"));
		assertThat(output.getAll().contains("would send plain HTTP to the TLS port"))
			.isEqualTo(discovery.either(false, true));
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource
	void discoveryWorksWithoutTheAutoConfigurationOfDependencies(Discovery discovery) {
		ConfigurableApplicationContext context = start(discovery, WithoutDependencies.class, "independent");
		assertThat(context.getBeansOfType(ZookeeperDependencies.class)).isEmpty();
		awaitInstances(context, "independent", 1);
	}

	@Test
	@Tag("variant")
	void startWarnsOnlyAboutIgnoredSettings(CapturedOutput output) {
		start(Discovery.ROSTER, Caller.class, "usual", DISCOVERY + "uri-spec=" + URI_SPEC + "/api");
		assertThat(output).doesNotContain("discovery ignores", "ignore the uri-spec");
		start(Discovery.ROSTER, WithCuratorBeans.class, "custom", DISCOVERY + "uri-spec=" + URI_SPEC + "/a b");
		assertThat(output).contains("ignores the ServiceDiscoveryCustomizer bean 'customizer'",
				"ignores the InstanceSerializer bean 'serializer'",
				"ignore the uri-spec of the service custom: Illegal character");
	}

	private ConfigurableApplicationContext start(Discovery discovery, Class<?> source, String name,
			String... properties) {
		SpringApplication application = TestApplication.application(ensemble, "spring.application.name=" + name,
				"roster.discovery.enabled=" + discovery.either(false, true));
		application.addPrimarySources(List.of(source));
		ConfigurableApplicationContext context = application
			.run(Stream.of(properties).map("--"::concat).toArray(String[]::new));
		this.cleanUps.push(context::close);
		return context;
	}

	private ZookeeperRegistration register(ConfigurableApplicationContext context, String name, int port,
			String uriSpec) {
		ZookeeperRegistration registration = ServiceInstanceRegistration.builder()
			.name(name)
			.address("127.0.0.1")
			.port(port)
			.uriSpec(uriSpec)
			.build();
		ZookeeperServiceRegistry registry = context.getBean(ZookeeperServiceRegistry.class);
		registry.register(registration);
		this.cleanUps.push(() -> registry.deregister(registration));
		return registration;
	}

	private static List<ServiceInstance> instances(ConfigurableApplicationContext context, String service) {
		return context.getBean(DiscoveryClient.class).getInstances(service);
	}

	private static List<ServiceInstance> awaitInstances(ConfigurableApplicationContext context, String service,
			int count) {
		return await().until(() -> instances(context, service), (instances) -> instances.size() == count);
	}

	private static @Nullable String headersOfRestTemplate(ConfigurableApplicationContext context) {
		return context.getBean(RestTemplate.class).getForObject("http://pay/headers", String.class);
	}

	enum Discovery {

		PLAIN, ROSTER;

		<T> T either(T plain, T roster) {
			return (this == PLAIN) ? plain : roster;
		}

	}

	@EnableDiscoveryClient(autoRegister = false)
	static class Unlisted {

	}

	@EnableAutoConfiguration(exclude = ZookeeperDependenciesAutoConfiguration.class)
	static class WithoutDependencies {

	}

	static class WithCuratorBeans {

		@Bean
		ServiceDiscoveryCustomizer customizer(CuratorFramework curator) {
			return (builder) -> builder.client(curator).basePath("/custom").build();
		}

		@Bean
		InstanceSerializer<ZookeeperInstance> serializer() {
			return new JsonInstanceSerializer<>(ZookeeperInstance.class);
		}

	}

	@PropertySource("classpath:defaults/annotation.properties")
	static class WithPropertySource {

	}

	@EnableDiscoveryClient
	@EnableFeignClients(clients = PayClient.class)
	static class Caller implements DependencyWatcherListener {

		private final Map<String, DependencyState> states = new ConcurrentHashMap<>();

		@Bean
		@LoadBalanced
		RestTemplate restTemplate() {
			return new RestTemplate();
		}

		@Override
		public void stateChanged(String dependency, DependencyState state) {
			this.states.put(dependency, state);
		}

	}

	@FeignClient("pay")
	interface PayClient {

		@GetMapping("/headers")
		String headers();

	}

}
