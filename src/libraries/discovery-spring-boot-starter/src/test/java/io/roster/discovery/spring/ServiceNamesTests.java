package io.roster.discovery.spring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.discovery.InstanceData;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;
import io.roster.discovery.spring.loadbalancer.ServiceBalancers;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.zookeeper.discovery.watcher.DependencyState;
import org.springframework.cloud.zookeeper.discovery.watcher.DependencyWatcherListener;
import org.springframework.cloud.zookeeper.discovery.watcher.presence.NoInstancesRunningException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/**
 * The names by which real applications call {@code bike-svc}.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ServiceNamesTests {

	private static final String DEPENDENCIES = "spring.cloud.zookeeper.dependencies.";

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext service;

	private static ConfigurableApplicationContext caller;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		service = TestApplication.start(ensemble, "bike-svc");
		await().until(() -> !service.getBean(DiscoveryClient.class).getInstances("bike-svc").isEmpty());
		caller = start(DEPENDENCIES + "bikes.path=bike-svc", DEPENDENCIES + "bikes.version=v2",
				DEPENDENCIES + "bikes.content-type-template=application/vnd.bikes.$version+json",
				DEPENDENCIES + "bikes.headers.X-Team[0]=rentals", DEPENDENCIES + "cars.path=dead",
				DEPENDENCIES + "scooters.path=watched");
	}

	@AfterAll
	static void stop() {
		caller.close();
		service.close();
		ensemble.close();
	}

	@Test
	void everyClientFindsAServiceByItsNameInAnyCaseAndByItsAlias() {
		for (String name : List.of("bike-svc", "BIKE-SVC", "bikes")) {
			assertThat(caller.getBean(DiscoveryClient.class).getInstances(name)).hasSize(1);
			assertThat(caller.getBean(ReactiveDiscoveryClient.class).getInstances(name).collectList().block())
				.hasSize(1);
			String url = "http://" + name + "/port";
			assertThat(TestApplication.client(caller).get().uri(url).retrieve().body(String.class))
				.isEqualTo(TestApplication.port(service));
			WebClient webClient = caller.getBean(WebClient.Builder.class).build();
			assertThat(webClient.get().uri(url).retrieve().bodyToMono(String.class).block())
				.isEqualTo(TestApplication.port(service));
		}
	}

	@Test
	void anInstanceCalledByAnAliasIsEjectedUnderItsServiceName() throws Exception {
		TestApplication.registerRefusing(caller, "dead");
		await().until(() -> !caller.getBean(DiscoveryClient.class).getInstances("cars").isEmpty());
		RestClient client = TestApplication.client(caller);
		ServiceInstance instance = caller.getBean(DiscoveryClient.class).getInstances("dead").get(0);
		await().untilAsserted(() -> {
			for (String name : List.of("cars", "DEAD")) {
				assertThatThrownBy(() -> client.get().uri("http://" + name).retrieve().toBodilessEntity()).isNotNull();
			}
			assertThat(caller.getBean(ServiceBalancers.class).of("dead").ejection(instance)).isPresent();
		});
	}

	@Test
	void aMissingServiceIsExplainedOnce(CapturedOutput output) {
		RestClient client = TestApplication.client(caller);
		for (int i = 0; i < 3; i++) {
			assertThatThrownBy(() -> client.get().uri("http://bikesvc").retrieve().toBodilessEntity()).isNotNull();
		}
		assertThat(output).containsOnlyOnce("No service is called 'bikesvc'. A similar name: 'bike-svc'");
	}

	@Test
	void theHeadersOfADependencyAreSent() {
		String url = "http://bikes/headers";
		assertThat(List.of(caller.getBean(RestTemplate.class).getForObject(url, String.class),
				TestApplication.client(caller).get().uri(url).retrieve().body(String.class)))
			.allSatisfy((headers) -> assertThat(headers).containsIgnoringCase("x-team:\"rentals\"")
				.contains("application/vnd.bikes.v2+json"));
	}

	@Test
	void aListenerIsNotifiedWhenADependencyConnectsAndDisconnects() {
		Map<String, DependencyState> states = caller.getBean(States.class).last;
		Registration watched = caller.getBean(Registrar.class).register("watched", InstanceData.at("127.0.0.1", 4711));
		await().until(() -> states.get("/watched") == DependencyState.CONNECTED);
		watched.deregister().join();
		await().until(() -> states.get("/watched") == DependencyState.DISCONNECTED);
	}

	@Test
	@Tag("variant")
	void aRequiredDependencyMustBeThereWhenTheApplicationStarts() {
		String required = DEPENDENCIES + "bikes.required=true";
		start(DEPENDENCIES + "bikes.path=bike-svc", required).close();
		assertThatThrownBy(() -> start(DEPENDENCIES + "bikes.path=nobody", required))
			.hasRootCauseInstanceOf(NoInstancesRunningException.class);
	}

	@Test
	@Tag("variant")
	void thePrefixAppliesToRegistrationsAndDependencies() {
		String prefix = "spring.cloud.zookeeper.prefix=/team-a";
		try (ConfigurableApplicationContext registered = TestApplication.application(ensemble)
			.run("--spring.application.name=prefixed", "--" + prefix);
				ConfigurableApplicationContext rentals = start(prefix, DEPENDENCIES + "bikes.path=prefixed")) {
			await().until(() -> !rentals.getBean(DiscoveryClient.class).getInstances("bikes").isEmpty());
			await().untilAsserted(() -> assertThat(rentals.getBean(DiscoveryClient.class).getServices())
				.contains("team-a.prefixed", "team-a.rentals"));
			assertThat(TestApplication.client(rentals).get().uri("http://bikes/port").retrieve().body(String.class))
				.isEqualTo(TestApplication.port(registered));
		}
	}

	private static ConfigurableApplicationContext start(String... properties) {
		SpringApplication application = TestApplication.application(ensemble);
		application.addPrimarySources(List.of(Rentals.class));
		List<String> arguments = new ArrayList<>(List.of("--spring.application.name=rentals"));
		Arrays.stream(properties).forEach((property) -> arguments.add("--" + property));
		return application.run(arguments.toArray(String[]::new));
	}

	@Configuration(proxyBeanMethods = false)
	static class Rentals {

		@Bean
		@LoadBalanced
		RestTemplate restTemplate() {
			return new RestTemplate();
		}

		@Bean
		States states() {
			return new States();
		}

	}

	static class States implements DependencyWatcherListener {

		private final Map<String, DependencyState> last = new ConcurrentHashMap<>();

		@Override
		public void stateChanged(String dependency, DependencyState state) {
			this.last.put(dependency, state);
		}

	}

}
