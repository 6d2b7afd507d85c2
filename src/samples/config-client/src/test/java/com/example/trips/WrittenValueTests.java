package com.example.trips;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

import io.roster.testing.EmbeddedRoster;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@SpringBootTest
@EmbeddedRoster
class WrittenValueTests {

	@Test
	void aPriceThatAnotherProgramWritesIsTaken(@Autowired RideProperties ride, @Autowired CuratorFramework zookeeper)
			throws Exception {
		zookeeper.create()
			.orSetData()
			.creatingParentsIfNeeded()
			.forPath("/config/trips/ride.price", "1.95".getBytes(StandardCharsets.UTF_8));
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(ride.getPrice()).isEqualByComparingTo("1.95"));
	}

}
