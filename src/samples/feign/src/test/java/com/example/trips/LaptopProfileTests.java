package com.example.trips;

import io.roster.testing.EmbeddedRoster;
import io.roster.testing.TestServices;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ActiveProfiles;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@EmbeddedRoster
@Import(TripsApplicationTests.BikesStub.class)
@ActiveProfiles("laptop")
class LaptopProfileTests {

	@Test
	void callsServicesWithoutRegistering(@Autowired TestServices services, @Autowired TripsController trips,
			@Autowired DiscoveryClient discovery, @LocalServerPort int port) {
		services.register("bikes", port);
		assertThat(trips.start()).isEqualTo("Choose a bike: City, Cargo");
		assertThat(discovery.getServices()).containsExactly("bikes");
	}

}
