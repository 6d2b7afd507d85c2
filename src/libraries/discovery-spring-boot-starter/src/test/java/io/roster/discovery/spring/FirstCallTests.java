package io.roster.discovery.spring;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.discovery.directory.Directory;
import io.roster.ensemble.LocalEnsemble;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** An application reads the services that it calls, from the first call on. */
@Tag("slow")
class FirstCallTests {

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext bikes;

	private static ConfigurableApplicationContext cars;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		bikes = TestApplication.start(ensemble, "bikes");
		cars = TestApplication.start(ensemble, "cars", "roster.discovery.register-in=both");
		for (ConfigurableApplicationContext each : List.of(bikes, cars)) {
			DiscoveryClient client = each.getBean(DiscoveryClient.class);
			await().until(() -> !client.getInstances("bikes").isEmpty() && !client.getInstances("cars").isEmpty());
		}
	}

	@AfterAll
	static void stop() {
		cars.close();
		bikes.close();
		ensemble.close();
	}

	@Test
	void everyFirstCallFindsTheServiceAndOnlyThatIsRead() {
		try (ConfigurableApplicationContext caller = TestApplication.startConsumer(ensemble)) {
			assertThat(caller.getBean(DiscoveryClient.class).getServices()).containsExactly("bikes", "cars");
			assertThat(read(caller)).isEmpty();
			assertThat(TestApplication.client(caller).get().uri("http://BIKES/port").retrieve().body(String.class))
				.isEqualTo(TestApplication.port(bikes));
			assertThat(read(caller)).hasSize(1).allMatch((name) -> name.startsWith("bikes"));
		}
	}

	@Test
	void aReactiveCallerWaitsWithoutBlocking() {
		try (ConfigurableApplicationContext caller = TestApplication.startConsumer(ensemble)) {
			AtomicReference<String> thread = new AtomicReference<>();
			List<ServiceInstance> found = Mono
				.defer(() -> caller.getBean(ReactiveDiscoveryClient.class).getInstances("cars").collectList())
				.doOnNext((instances) -> thread.set(Thread.currentThread().getName()))
				.subscribeOn(Schedulers.parallel())
				.block(Duration.ofSeconds(30));
			assertThat(found).hasSize(1);
			assertThat(thread.get()).startsWith("parallel");
			WebClient client = caller.getBean(WebClient.Builder.class).build();
			assertThat(client.get().uri("http://bikes/port").retrieve().bodyToMono(String.class).block())
				.isEqualTo(TestApplication.port(bikes));
		}
	}

	@Test
	@Tag("variant")
	void configuredServicesAreReadBeforeTheFirstCall() {
		for (String property : List.of("roster.discovery.services=cars",
				"spring.cloud.zookeeper.dependencies.vehicles.path=cars")) {
			try (ConfigurableApplicationContext caller = TestApplication.startConsumer(ensemble, property)) {
				await().until(() -> read(caller).size() == 1);
				assertThat(read(caller)).allMatch((name) -> name.startsWith("cars"));
			}
		}
		try (ConfigurableApplicationContext caller = TestApplication.startConsumer(ensemble,
				"roster.discovery.services=*")) {
			await().until(() -> read(caller).size() == 2);
		}
	}

	/** The first caller waits, and the others do not, whatever service they call. */
	@Test
	@Tag("variant")
	void aServiceThatIsFirstCalledDuringAnOutageIsFoundAfterIt() throws Exception {
		List<String> others = List.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "j");
		try (LocalEnsemble leaving = LocalEnsemble.start(1);
				ConfigurableApplicationContext called = TestApplication.start(leaving, "called");
				ConfigurableApplicationContext caller = TestApplication.startConsumer(leaving)) {
			DiscoveryClient client = caller.getBean(DiscoveryClient.class);
			for (String other : others) {
				TestApplication.registerRefusing(caller, other);
			}
			await().until(() -> client.getServices().contains("called") && client.getServices().containsAll(others));
			leaving.stop(1);
			Directory directory = caller.getBean(Directory.class);
			await().until(directory::stale);
			assertThat(client.getInstances("called")).isEmpty();
			long begun = System.nanoTime();
			for (int i = 0; i < 100; i++) {
				assertThat(client.getInstances("called")).isEmpty();
				assertThat(client.getInstances(others.get(i % others.size()))).isEmpty();
			}
			assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(15));
			assertThat(directory).as("what each call has left behind")
				.extracting("pendingReads.called.numberOfDependents", InstanceOfAssertFactories.INTEGER)
				.isLessThan(10);
			leaving.start(1, false);
			await().until(() -> client.getInstances("called").size() == 1);
			assertThat(TestApplication.client(caller).get().uri("http://called/port").retrieve().body(String.class))
				.isEqualTo(TestApplication.port(called));
		}
	}

	/** The instances whose data the application has. */
	private static List<String> read(ConfigurableApplicationContext caller) {
		return caller.getBean(RosterDiscoveryAutoConfiguration.MIRROR, Mirror.class)
			.snapshot()
			.children("/servers")
			.stream()
			.filter((node) -> node.data() != null)
			.map(Node::name)
			.toList();
	}

}
