package io.roster.discovery.spring;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the starter's dependencies that other libraries detect. The mappers are
 * configured as Hibernate configures them for JSON columns.
 */
class ClassPathTests {

	private final ObjectMapper withStarter = new ObjectMapper().findAndRegisterModules();

	@Test
	void timesAndOptionalsHaveTheSameJsonAsWithoutTheStarter() throws IOException {
		Delivery delivery = new Delivery(LocalDate.of(2030, 1, 2), Instant.ofEpochMilli(1_500), Duration.ofMinutes(5),
				Optional.of("glass"));
		String withoutStarter = JsonMapper.builderWithJackson2Defaults().build().writeValueAsString(delivery);
		assertThat(this.withStarter.writeValueAsString(delivery)).isEqualTo(withoutStarter);
		assertThat(this.withStarter.readValue(withoutStarter, Delivery.class)).isEqualTo(delivery);
	}

	@Test
	void jsonThatWasStoredWithoutTheModulesKeepsItsForm() throws IOException {
		Plan plan = new Plan(Date.from(Instant.EPOCH), Month.MARCH, Locale.US, Map.of(LocalDate.of(2030, 1, 2), 3));
		String stored = new ObjectMapper().writeValueAsString(plan);
		assertThat(this.withStarter.readValue(stored, Plan.class)).isEqualTo(plan);
		assertThat(this.withStarter.writeValueAsString(plan)).isEqualTo(stored);
	}

	@Test
	void nettyUsesTheTlsOfTheJdk() {
		assertThat(SslContext.defaultClientProvider()).isEqualTo(SslProvider.JDK);
	}

	record Delivery(LocalDate day, Instant ordered, Duration window, Optional<String> note) {
	}

	record Plan(Date created, Month month, Locale locale, Map<LocalDate, Integer> parcels) {
	}

}
