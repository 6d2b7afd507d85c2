package io.roster.http.access;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Settings that would let strangers in stop the start. */
class UnsafeSettingsTests {

	private static final String JWT = "spring.security.oauth2.resourceserver.jwt.";

	@Test
	void anIssuerWithoutAnAudienceStopsTheStart() {
		try (TokenIssuer issuer = TokenIssuer.start()) {
			assertThatThrownBy(() -> TestService.start(issuer.properties()[0]).close()).rootCause()
				.isInstanceOf(FailureAnalyzedException.class)
				.hasMessageContaining(JWT + "audiences");
		}
	}

	@Test
	void anExamplePasswordStopsTheStart() {
		assertThatThrownBy(() -> TestService.start("roster.zookeeper.password=PASSWORD").close())
			.isInstanceOf(FailureAnalyzedException.class)
			.hasMessageContaining("roster.zookeeper.password is still the example PASSWORD");
	}

	@ParameterizedTest
	@CsvSource({ "roster.zookeeper.password, LONG-RANDOM-PASSWORD",
			"roster.zookeeper.clients[0].password, ANOTHER-LONG-RANDOM-PASSWORD",
			"roster.zookeeper.teams[1].password, LONG-RANDOM-PASSWORD", "roster.imports[0].token, API-KEY",
			"spring.security.oauth2.client.registration.login.client-secret, SECRET" })
	void theExamplesOfTheManualAreRefused(String property, String value) {
		assertThatThrownBy(() -> check(new MockEnvironment().withProperty(property, value)))
			.hasMessageContaining(property + " is still the example " + value);
	}

	@Test
	void anExampleInAVariableIsRefusedUnlessItIsOverridden() {
		MockEnvironment environment = new MockEnvironment();
		environment.getPropertySources()
			.addLast(new SystemEnvironmentPropertySource("systemEnvironment",
					Map.of("ROSTER_ZOOKEEPER_CLIENTS_0_PASSWORD", "ANOTHER-PASSWORD")));
		assertThatThrownBy(() -> check(environment)).hasMessageContaining("roster.zookeeper.clients[0].password");
		environment.setProperty("roster.zookeeper.clients[0].password", "only-for-tests");
		assertThatCode(() -> check(environment)).doesNotThrowAnyException();
	}

	@ParameterizedTest
	@ValueSource(strings = { "roster.zookeeper.additional[0].password", "roster.zookeeper.username",
			"server.ssl.key-store-password" })
	void otherPropertiesMayHaveAnExampleValue(String property) {
		assertThatCode(() -> check(new MockEnvironment().withProperty(property, "PASSWORD")))
			.doesNotThrowAnyException();
	}

	private static void check(MockEnvironment environment) {
		new ExampleSecrets().postProcessEnvironment(environment, new SpringApplication());
	}

}
