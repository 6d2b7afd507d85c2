package com.example.trips;

import java.time.Duration;

import io.roster.testing.EmbeddedRoster;
import io.roster.testing.TestServices;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@EmbeddedRoster
@Import(TripsApplicationTests.BikesStub.class)
class TripsApplicationTests {

	@Test
	void registersWhenItIsReady(@Autowired DiscoveryClient discovery, @LocalServerPort int port) {
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(discovery.getInstances("trips")).singleElement()
				.satisfies((instance) -> assertThat(instance.getPort()).isEqualTo(port)));
	}

	@Test
	void asksTheBikesService(@Autowired TestServices services, @Autowired TripsController trips,
			@LocalServerPort int port) {
		services.register("bikes", port);
		assertThat(trips.start()).isEqualTo("Choose a bike: City, Cargo");
	}

	@Test
	void asksTheBikesServiceWithRestClient(@Autowired TestServices services,
			@Autowired @LoadBalanced RestClient.Builder clients, @LocalServerPort int port) {
		services.register("bikes", port);
		assertThat(clients.build().get().uri("http://bikes/bikes").retrieve().body(String.class))
			.isEqualTo("City, Cargo");
	}

	@Test
	void asksTheBikesServiceWithWebClient(@Autowired TestServices services,
			@Autowired @LoadBalanced WebClient.Builder clients, @LocalServerPort int port) {
		services.register("bikes", port);
		assertThat(clients.build().get().uri("http://bikes/bikes").retrieve().bodyToMono(String.class).block())
			.isEqualTo("City, Cargo");
	}

	@RestController
	static class BikesStub {

		@GetMapping("/bikes")
		String bikes() {
			return "City, Cargo";
		}

	}

}
