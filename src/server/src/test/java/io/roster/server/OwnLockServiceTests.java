package io.roster.server;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

class OwnLockServiceTests {

	@ParameterizedTest
	@CsvSource({ "::1, [::1]", "[::1], [::1]", "127.0.0.1, 127.0.0.1", "localhost, localhost" })
	void theUrlUsesAnAddressThatIsSetLater(String address, String host) {
		MockEnvironment environment = new MockEnvironment().withProperty("server.address", "${later}");
		new OwnLockService().postProcessEnvironment(environment, new SpringApplication());
		environment.withProperty("later", address).withProperty("server.port", "8080");
		String url = Binder.get(environment).bind("roster.console.lock-service", String.class).get();
		assertThat(url).isEqualTo("http://" + host + ":8080");
	}

	@ParameterizedTest
	@CsvSource({ "127.0.0.1, '', http://127.0.0.1", "::1, '', http://[::1]", "0.0.0.0, roster, https://127.0.0.1" })
	void theUrlHasTheContextPath(String address, String bundle, String origin) {
		MockEnvironment environment = new MockEnvironment().withProperty("server.address", address)
			.withProperty("server.ssl.bundle", bundle)
			.withProperty("server.port", "8080")
			.withProperty("server.servlet.context-path", "/roster");
		new OwnLockService().postProcessEnvironment(environment, new SpringApplication());
		String url = Binder.get(environment).bind("roster.console.lock-service", String.class).get();
		assertThat(url).isEqualTo(origin + ":8080/roster");
	}

}
