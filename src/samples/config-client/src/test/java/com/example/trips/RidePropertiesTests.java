package com.example.trips;

import io.roster.testing.EmbeddedRoster;
import io.roster.testing.TestConfig;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

@SpringBootTest
@EmbeddedRoster
class RidePropertiesTests {

	@Test
	void aChangedPriceNeedsNoRestart(@Autowired RideProperties ride, @Autowired TestConfig config) {
		config.set("ride.price", "2.75");
		assertThat(ride.getPrice()).isEqualByComparingTo("2.75");
		assertThatIllegalStateException().isThrownBy(() -> config.set("ride.price", "3,20"))
			.withMessageContaining("'3,20' is not a number");
		config.unset("ride.price");
		assertThat(ride.getPrice()).isNotEqualByComparingTo("2.75");
	}

}
