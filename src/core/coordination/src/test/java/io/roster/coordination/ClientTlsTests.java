package io.roster.coordination;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

class ClientTlsTests {

	@ParameterizedTest
	@ValueSource(strings = { "3.9.6", "3.9.10", "3.10.0", "3.9.6-vendor-20260101120000", "4.0.0-SNAPSHOT" })
	void aClientThatUsesTheSslContextIsAccepted(String version) {
		assertThatNoException().isThrownBy(() -> ClientTls.requireSupport(version));
	}

	@ParameterizedTest
	@ValueSource(strings = { "3.7.2", "3.8.6", "3.9.0", "3.9.5" })
	void anOlderClientIsRejected(String version) {
		assertThatIllegalStateException().isThrownBy(() -> ClientTls.requireSupport(version))
			.withMessageContainingAll("3.9.6 or newer", version);
	}

}
