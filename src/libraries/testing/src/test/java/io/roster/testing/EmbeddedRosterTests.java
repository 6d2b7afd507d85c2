package io.roster.testing;

import java.time.Duration;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@EmbeddedRoster
class EmbeddedRosterTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@Autowired
	private DiscoveryClient discovery;

	@Autowired
	private TestServices services;

	@Autowired
	private Environment environment;

	@LocalServerPort
	private int port;

	@Test
	void theApplicationRegistersThoughItsConfigurationNamesAnotherEnsemble() {
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(this.discovery.getInstances("bikes")).singleElement()
				.extracting(ServiceInstance::getHost, ServiceInstance::getPort)
				.containsExactly("127.0.0.1", this.port));
	}

	@Test
	void aStubIsFoundAsSoonAsItIsRegistered() {
		try (var stub = this.services.register("riders", 4711)) {
			assertThat(stub.service()).isEqualTo("riders");
			assertThat(this.discovery.getInstances("riders")).singleElement()
				.extracting(ServiceInstance::getPort)
				.isEqualTo(4711);
		}
		await().atMost(BOUND).untilAsserted(() -> assertThat(this.discovery.getInstances("riders")).isEmpty());
	}

	@Test
	@Tag("slow")
	void aSecondApplicationJoinsByTheConnectStringOfTheFirst() {
		String connectString = this.environment.getRequiredProperty("spring.cloud.zookeeper.connect-string");
		try (ConfigurableApplicationContext second = new SpringApplicationBuilder(BikesApplication.class).run(
				"--spring.cloud.zookeeper.connect-string=" + connectString, "--spring.application.name=trips",
				"--spring.cloud.zookeeper.discovery.instance-host=127.0.0.1", "--server.port=0")) {
			assertThat(second.isRunning()).isTrue();
			await().atMost(BOUND).untilAsserted(() -> assertThat(this.discovery.getInstances("trips")).hasSize(1));
		}
	}

	@Nested
	@TestPropertySource(properties = "spring.application.name=trips")
	class AnotherContext {

		@Test
		@Tag("slow")
		void secondContextDoesNotDiscoverTheFirstApplication(@Autowired DiscoveryClient others) {
			await().atMost(BOUND).untilAsserted(() -> assertThat(others.getServices()).containsExactly("trips"));
		}

	}

}
