package io.roster.locks.spring.persistence;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class HibernateSpiTests {

	@Test
	void aMissingMethodNamesThePropertyThatSwitchesTheCheckOff() {
		LinkageError missing = new NoSuchMethodError("EntityEntry.getLoadedState()");
		assertThatIllegalStateException().isThrownBy(() -> HibernateSpi.use(() -> {
			throw missing;
		})).withMessageContaining("roster.locks.entity-check.enabled=false").withCause(missing);
	}

}
