package io.roster.discovery.spring.loadbalancer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import reactor.core.publisher.Flux;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Spring Cloud's configurations of the load balancer beside another registry, whose
 * client precedes or follows Roster's. No request is sent to the instances.
 *
 * @see WaitForOtherRegistryTests
 */
@ParameterizedClass
@CsvSource({ "true, -1", "true, 1", "false, -1", "false, 1" })
@Tag("slow")
@Tag("variant")
@SuppressWarnings("NullAway.Init") // the application starts once for all tests
class OtherRegistriesTests {

	static final List<String> CONFIGURATIONS = List.of("weighted", "zone-preference", "request-based-sticky-session",
			"same-instance-preference", "subset");

	private static final Map<String, List<ServiceInstance>> OTHER = new ConcurrentHashMap<>();

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext caller;

	private final boolean otherFirst;

	OtherRegistriesTests(boolean reactive, int order) {
		this.otherFirst = order < 0;
	}

	@BeforeParameterizedClassInvocation
	static void start(boolean reactive, int order) {
		ensemble = LocalEnsemble.start(1);
		List<String> properties = new ArrayList<>(List.of(TestApplication.NO_SERVER,
				"spring.cloud.discovery.reactive.enabled=" + reactive, "spring.cloud.loadbalancer.zone=north",
				"roster.discovery.drain-grace=0s", "spring.cloud.loadbalancer.configurations=zone-preference",
				"spring.cloud.discovery.client.simple.instances.unrelated[0].uri=http://127.0.0.1:1"));
		for (String name : CONFIGURATIONS) {
			properties.add("spring.cloud.loadbalancer.clients." + name + ".configurations=" + name);
		}
		SpringApplication application = TestApplication.application(ensemble, properties.toArray(String[]::new));
		application.addInitializers((GenericApplicationContext context) -> {
			if (reactive) {
				context.registerBean(ReactiveRegistry.class, () -> new ReactiveRegistry(order));
			}
			else {
				context.registerBean(BlockingRegistry.class, () -> new BlockingRegistry(order));
			}
			context.registerBean("own", LoadBalancerClientSpecification.class,
					() -> new LoadBalancerClientSpecification("own", new Class<?>[] { OwnLoadBalancer.class }));
		});
		caller = application.run();
	}

	@AfterParameterizedClassInvocation(injectArguments = false)
	static void stop() {
		caller.close();
		ensemble.close();
		OTHER.clear();
	}

	@ParameterizedTest
	@FieldSource("CONFIGURATIONS")
	void theFirstListHasEachInstanceOfBothRegistriesOnce(String service) {
		inRoster(service, at(1), at(2));
		inOther(service, Map.of(), 2, 3);
		assertThat(supplied(service)).containsExactlyInAnyOrder(1, 2, 3);
	}

	@Test
	void requestsGoToBothRegistriesButNotToADrainingInstance() {
		inRoster("drained", at(1), new InstanceData("127.0.0.1", 2, false, InstanceStatus.DRAINING, Map.of()));
		inOther("drained", Map.of(), 2, 3);
		LoadBalancerClient client = caller.getBean(LoadBalancerClient.class);
		assertThat(Stream.generate(() -> client.choose("drained")).limit(20)).extracting(ServiceInstance::getPort)
			.containsOnly(1, 3);
	}

	@Test
	void anInstanceInBothRegistriesKeepsTheMetadataOfTheFirst() {
		inRoster("zoned", new InstanceData("127.0.0.1", 1, false, InstanceStatus.UP, Map.of("zone", "north")), at(2));
		inOther("zoned", Map.of(), 1);
		inOther("zoned", Map.of("zone", "north"), 2);
		assertThat(supplied("zoned")).containsExactly(this.otherFirst ? 2 : 1);
	}

	@Test
	void aServiceInOneRegistryIsFoundEvenIfTheOtherFails() {
		inOther("old", Map.of(), 3);
		assertThat(supplied("old")).containsExactly(3);
		inRoster("unanswered", at(1));
		assertThat(supplied("unanswered")).containsExactly(1);
	}

	@Test
	void anAddressInThePropertiesStaysAFallback() {
		inRoster("unrelated", at(2));
		inOther("unrelated", Map.of(), 3);
		assertThat(supplied("unrelated")).containsExactly(this.otherFirst ? 3 : 2);
	}

	/** Such a load balancer may cast the instances to the class of its registry. */
	@Test
	void anotherLoadBalancerKeepsTheListOfTheFirstRegistry() {
		inRoster("own", at(1));
		inOther("own", Map.of(), 3);
		assertThat(supplied("own")).containsExactly(this.otherFirst ? 3 : 1);
	}

	private static InstanceData at(int port) {
		return InstanceData.at("127.0.0.1", port);
	}

	private static void inRoster(String service, InstanceData... instances) {
		for (InstanceData instance : instances) {
			caller.getBean(Registrar.class).register(service, instance);
		}
		await().until(() -> caller.getBean(ServiceLookup.class).all(service).instances().size() == instances.length);
	}

	private static void inOther(String service, Map<String, String> metadata, int... ports) {
		for (int port : ports) {
			OTHER.computeIfAbsent(service, (name) -> new ArrayList<>())
				.add(new DefaultServiceInstance("other-" + port, service, "127.0.0.1", port, false, metadata));
		}
	}

	private static List<ServiceInstance> lookUpInOther(String service) {
		return Objects.requireNonNull(OTHER.get(service), "The other registry does not answer");
	}

	private static List<Integer> supplied(String service) {
		return Objects.requireNonNull(supplier(service).get().blockFirst())
			.stream()
			.map(ServiceInstance::getPort)
			.toList();
	}

	private static ServiceInstanceListSupplier supplier(String service) {
		return caller.getBean(LoadBalancerClientFactory.class)
			.getProvider(service, ServiceInstanceListSupplier.class)
			.getObject();
	}

	record BlockingRegistry(int getOrder) implements DiscoveryClient {

		@Override
		public String description() {
			return "Another registry";
		}

		@Override
		public List<ServiceInstance> getInstances(String service) {
			return lookUpInOther(service);
		}

		@Override
		public List<String> getServices() {
			return List.copyOf(OTHER.keySet());
		}

	}

	record ReactiveRegistry(int getOrder) implements ReactiveDiscoveryClient {

		@Override
		public String description() {
			return "Another registry";
		}

		@Override
		public Flux<ServiceInstance> getInstances(String service) {
			return Flux.defer(() -> Flux.fromIterable(lookUpInOther(service)));
		}

		@Override
		public Flux<String> getServices() {
			return Flux.fromIterable(OTHER.keySet());
		}

	}

	static class OwnLoadBalancer {

		@Bean
		ReactorLoadBalancer<ServiceInstance> random(ObjectProvider<ServiceInstanceListSupplier> instances) {
			return new RandomLoadBalancer(instances, "own");
		}

	}

}
