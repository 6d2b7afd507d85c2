package io.roster.registry.instances.imports;

import java.net.URI;
import java.util.List;

import io.roster.registry.instances.imports.ImportProperties.Registry;
import org.junit.jupiter.api.Test;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class ImportBundleTests {

	@Test
	void aBundleThatDoesNotExistIsRefused() {
		assertThatExceptionOfType(FailureAnalyzedException.class)
			.isThrownBy(() -> registry("https://127.0.0.1").createClient(new DefaultSslBundleRegistry()))
			.withMessageContaining("roster.imports.ssl-bundle of https://127.0.0.1 is 'team-b'");
	}

	@Test
	void aBundleForAnAddressWithoutTlsIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> registry("http://127.0.0.1"))
			.withMessageContaining("must begin with https, but is http://127.0.0.1");
	}

	private static Registry registry(String url) {
		return new Registry(URI.create(url), null, List.of("billing"), "team-b", "");
	}

}
