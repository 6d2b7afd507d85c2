package com.example.trips;

import java.time.Duration;

import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@EmbeddedRoster
@Import(TripsApplicationTests.BikesStub.class)
class MaintenanceTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	@Test
	void callersDoNotFindTheInstanceDuringMaintenance(@Autowired Maintenance maintenance,
			@Autowired DiscoveryClient discovery) {
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(discovery.getInstances("trips")).hasSize(1));
		maintenance.begin();
		try {
			await().atMost(PATIENCE).untilAsserted(() -> assertThat(discovery.getInstances("trips")).isEmpty());
		}
		finally {
			maintenance.end();
		}
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(discovery.getInstances("trips")).hasSize(1));
	}

}
