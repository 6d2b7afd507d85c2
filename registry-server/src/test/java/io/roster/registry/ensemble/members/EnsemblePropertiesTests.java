package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class EnsemblePropertiesTests {

	@Test
	void observersAreAddressesAndAWrongOneIsNamed() {
		assertThat(properties("observer-0:2181", "observer-1").observerAddresses()).extracting(Object::toString)
			.containsExactly("observer-0:2181", "observer-1:2181");
		assertThatIllegalArgumentException().isThrownBy(() -> properties("observer-0:client"))
			.withMessageContaining("observer-0:client");
	}

	private static EnsembleProperties properties(String... observers) {
		return new EnsembleProperties(Duration.ofSeconds(2), 100, List.of(observers));
	}

}
