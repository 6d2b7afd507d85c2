package com.example.trips;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

import feign.FeignException;
import feign.RetryableException;
import io.roster.testing.EmbeddedRoster;
import io.roster.testing.TestServices;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import org.springframework.web.reactive.function.client.WebClientResponseException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@EmbeddedRoster
@Import(TripsApplicationTests.BikesStub.class)
class FailedCallTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	@Autowired
	private TestServices services;

	@Autowired
	private BikeCatalog catalog;

	@Autowired
	private BikesClient feignClient;

	@Autowired
	@LoadBalanced
	private WebClient.Builder webClients;

	@Test
	void aDeadInstanceFailsNoCall(@LocalServerPort int port) throws IOException {
		try (Socket dead = refusingSocket()) {
			this.services.register("bikes", dead.getLocalPort());
			this.services.register("bikes", port);
			await().atMost(PATIENCE).untilAsserted(() -> assertThat(this.catalog.addresses()).extracting("port")
				.containsExactlyInAnyOrder(dead.getLocalPort(), port));
			for (int call = 0; call < 4; call++) {
				assertThat(this.catalog.bikesOrApology()).isEqualTo("City, Cargo");
			}
		}
	}

	@Test
	void callsFailIfAllInstancesAreDead() throws IOException {
		try (Socket dead = refusingSocket()) {
			this.services.register("bikes", dead.getLocalPort());
			assertThatExceptionOfType(ResourceAccessException.class).isThrownBy(this.catalog::bikes);
			assertThatExceptionOfType(WebClientRequestException.class).isThrownBy(this::callWithWebClient);
			assertThatExceptionOfType(RetryableException.class).isThrownBy(this.feignClient::bikes);
			assertThat(this.catalog.bikesOrApology()).isEqualTo("Please try again later");
		}
	}

	@Test
	void callsFailIfTheServiceHasNoInstance(@LocalServerPort int port) {
		// The registration replaces the stubs of earlier tests.
		this.services.register("bikes", port).close();
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(this.catalog.addresses()).isEmpty());
		assertThatIllegalStateException().isThrownBy(this.catalog::bikes)
			.withMessage("No instances available for bikes");
		assertThatExceptionOfType(WebClientResponseException.ServiceUnavailable.class)
			.isThrownBy(this::callWithWebClient);
		assertThatExceptionOfType(FeignException.ServiceUnavailable.class).isThrownBy(this.feignClient::bikes);
		assertThat(this.catalog.bikesOrApology()).isEqualTo("Please try again later");
	}

	private void callWithWebClient() {
		this.webClients.build().get().uri("http://bikes/bikes").retrieve().bodyToMono(String.class).block();
	}

	/** Occupies a port without listening on it. */
	private static Socket refusingSocket() throws IOException {
		Socket socket = new Socket();
		socket.bind(new InetSocketAddress("127.0.0.1", 0));
		return socket;
	}

}
