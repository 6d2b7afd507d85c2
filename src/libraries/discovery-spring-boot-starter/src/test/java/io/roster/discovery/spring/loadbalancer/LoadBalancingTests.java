package io.roster.discovery.spring.loadbalancer;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.roster.discovery.spring.Load;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * {@code @LoadBalanced} clients of a real application against real instances.
 */
class LoadBalancingTests {

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext bikes;

	private static ConfigurableApplicationContext consumer;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		bikes = TestApplication.start(ensemble, "bikes");
		consumer = TestApplication.startConsumer(ensemble);
	}

	@AfterAll
	static void stop() {
		consumer.close();
		bikes.close();
		ensemble.close();
	}

	@Test
	void requestsAreSharedEvenlyByRestClientAndWebClient() throws Exception {
		try (Peer peer = Peer.answering()) {
			String one = TestApplication.port(bikes);
			String two = String.valueOf(peer.port());
			TestApplication.register(consumer, "even", one);
			TestApplication.register(consumer, "even", two);
			awaitInstances("even", 2);
			RestClient client = TestApplication.client(consumer);
			assertThat(counts(100, () -> get(client, "even"))).isEqualTo(Map.of(one, 50, two, 50));
			WebClient reactive = consumer.getBean(WebClient.Builder.class).build();
			assertThat(counts(100,
					() -> reactive.get().uri("http://even/port").retrieve().bodyToMono(String.class).block()))
				.isEqualTo(Map.of(one, 50, two, 50));
		}
	}

	@Test
	@Tag("slow")
	void stoppingAnInstanceUnderLoadFailsNoRequest() throws Exception {
		try (ConfigurableApplicationContext noFailover = TestApplication.startConsumer(ensemble,
				"roster.discovery.failover.enabled=false");
				ConfigurableApplicationContext leaves = TestApplication.start(ensemble, "bikes",
						"roster.discovery.drain-grace=4s");
				Load load = new Load()) {
			awaitInstances(noFailover, "bikes", 2);
			RestClient client = TestApplication.client(noFailover);
			load.start("client", 8, () -> get(client, "bikes"));
			String staying = TestApplication.port(bikes);
			String leaving = TestApplication.port(leaves);
			await().until(() -> load.answers("client", leaving) > 100 && load.answers("client", staying) > 100);
			leaves.close();
			int before = load.answers("client", staying);
			await().until(() -> load.answers("client", staying) > before + 100);
			assertThat(load.stop()).as("failed requests").isEmpty();
		}
	}

	@Test
	void aDeadInstanceFailsNoRequestWhileItIsStillListed() throws Exception {
		String alive = TestApplication.port(bikes);
		TestApplication.register(consumer, "half", alive);
		TestApplication.registerRefusing(consumer, "half");
		awaitInstances("half", 2);
		RestClient client = TestApplication.client(consumer);
		assertThat(counts(20, () -> get(client, "half"))).isEqualTo(Map.of(alive, 20));
		assertThat(counts(20, () -> client.post().uri("http://half/port").retrieve().body(String.class)))
			.as("a POST that was never sent may go to another instance")
			.isEqualTo(Map.of(alive, 20));
	}

	/** Of Spring Cloud's own registries, the one in the properties needs no server. */
	@Test
	@Tag("slow")
	void aServiceThatMovesFromAnotherRegistryIsCalledInBoth() {
		String registry = "spring.cloud.discovery.client.simple.instances.moving";
		try (ConfigurableApplicationContext moved = TestApplication.start(ensemble, "moving");
				Peer old = Peer.answering();
				ConfigurableApplicationContext caller = TestApplication.startConsumer(ensemble,
						registry + "[0].uri=http://127.0.0.1:" + old.port(),
						registry + "[1].uri=http://127.0.0.1:" + TestApplication.port(moved))) {
			awaitInstances("moving", 1);
			RestClient client = TestApplication.client(caller);
			String oldPort = String.valueOf(old.port());
			await().until(() -> get(client, "moving").equals(oldPort));
			assertThat(counts(100, () -> get(client, "moving"))).containsOnlyKeys(TestApplication.port(moved), oldPort)
				.allSatisfy((port, requests) -> assertThat(requests).isBetween(40, 60));
			moved.close();
			await().until(() -> caller.getBean(ServiceLookup.class).routable("moving").isEmpty());
			assertThat(caller.getBean(LoadBalancerClientFactory.class)
				.getInstance("moving", ServiceInstanceListSupplier.class)
				.get()
				.blockFirst()).as("the other registry still has both").hasSize(1);
		}
	}

	/** {@code LeastRequests} sorts a list once, as long as it gets the same object. */
	@Test
	@Tag("slow")
	@Tag("variant")
	void requestsGetTheSameListUntilTheInstancesChange() {
		try (ConfigurableApplicationContext caller = TestApplication.startConsumer(ensemble,
				"spring.cloud.discovery.client.simple.instances.bikes[0].uri=http://127.0.0.1:1")) {
			awaitInstances("bikes", 1);
			List<ServiceInstance> list = list(consumer, "bikes");
			assertThat(list(consumer, "bikes")).isSameAs(list).isSameAs(List.copyOf(list)).hasSize(1);
			await().until(() -> list(caller, "bikes").size() == 2);
			await("the list with another registry is made once a second").until(() -> {
				List<ServiceInstance> both = list(caller, "bikes");
				return list(caller, "bikes") == both && List.copyOf(both) == both;
			});
		}
	}

	private static List<ServiceInstance> list(ConfigurableApplicationContext caller, String service) {
		return Objects.requireNonNull(caller.getBean(LoadBalancerClientFactory.class)
			.getInstance(service, ServiceInstanceListSupplier.class)
			.get()
			.blockFirst());
	}

	private static void awaitInstances(String service, int count) {
		awaitInstances(consumer, service, count);
	}

	private static void awaitInstances(ConfigurableApplicationContext consumer, String service, int count) {
		DiscoveryClient client = consumer.getBean(DiscoveryClient.class);
		await().until(() -> client.getInstances(service).size() == count);
	}

	private static String get(RestClient client, String service) {
		return Objects.requireNonNull(client.get().uri("http://" + service + "/port").retrieve().body(String.class));
	}

	private static Map<String, Integer> counts(int requests, Supplier<String> request) {
		Map<String, Integer> counts = new ConcurrentHashMap<>();
		IntStream.range(0, requests).forEach((i) -> counts.merge(request.get(), 1, Integer::sum));
		return counts;
	}

}
