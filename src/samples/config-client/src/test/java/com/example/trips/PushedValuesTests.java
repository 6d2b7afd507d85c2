package com.example.trips;

import io.roster.testing.EmbeddedRoster;
import io.roster.testing.TestConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

@SpringBootTest
@EmbeddedRoster
class PushedValuesTests {

	@Autowired
	private TestConfig config;

	@AfterEach
	void deleteValues() {
		this.config.unset("ride.price");
		this.config.unset("booking.max-bikes");
		this.config.unset("greeting");
	}

	@Test
	void aFareFollowsThePrice(@Autowired Fares fares) {
		this.config.set("ride.price", "2.75");
		assertThat(fares.total(2)).isEqualByComparingTo("5.50");
	}

	@Test
	void aValueThatViolatesAConstraintIsRefused(@Autowired BookingProperties booking) {
		this.config.set("booking.max-bikes", "6");
		assertThatIllegalStateException().isThrownBy(() -> this.config.set("booking.max-bikes", "50"))
			.withMessageContaining("did not apply booking.max-bikes");
		assertThat(booking.getMaxBikes()).isEqualTo(6);
	}

	@Test
	void aValueAnnotationInTheRefreshScopeFollowsAChange(@Autowired Greeter greeter) {
		assertThat(greeter.greet("Ada")).isEqualTo("Hello, Ada");
		this.config.set("greeting", "Welcome");
		assertThat(greeter.greet("Ada")).isEqualTo("Welcome, Ada");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aListenerSeesTheNewValue(CapturedOutput output) {
		this.config.set("ride.price", "3.10");
		assertThat(output).contains("A ride now costs 3.10");
	}

}
