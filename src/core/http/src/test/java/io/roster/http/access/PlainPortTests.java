package io.roster.http.access;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class PlainPortTests {

	@ParameterizedTest
	@CsvSource({ "8760, false", "8763, true", "0, true", "65536, true" })
	void aPortThatCannotBeOpenedBesideHttpsIsRejected(int port, boolean tls) {
		TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(8763);
		factory.setSsl(tls ? Ssl.forBundle("http") : null);
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> new PlainPort(port).customize(factory))
			.withMessageContainingAll("roster.access.plain-port", "server.port", "server.ssl");
	}

}
