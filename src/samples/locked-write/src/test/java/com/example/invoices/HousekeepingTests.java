package com.example.invoices;

import java.time.Duration;

import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@SpringBootTest
@EmbeddedRoster
class HousekeepingTests {

	@Test
	void theSchedulerRunsTheTasksWithARateAndADelay(@Autowired Mailer mailer) {
		await().atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(mailer.sent()).contains("Hourly summary", "Open alerts"));
	}

}
