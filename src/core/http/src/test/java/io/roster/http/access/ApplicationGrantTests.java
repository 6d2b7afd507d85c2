package io.roster.http.access;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class ApplicationGrantTests {

	private final TestKey key = TestKey.make("pipeline", "viewer");

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			orders       | orders           | true
			orders       | orders,prod      | true
			orders       | orders-eu        | false
			orders       | Orders           | false
			orders       | billing,orders   | false
			orders*      | orders           | true
			orders*      | orders-eu,prod   | true
			orders-*     | orders           | false
			*            | billing          | true
			*            | application      | false
			app*         | application,prod | false
			application* | application      | false
			application* | applications     | true
			application  | application,prod | true
			application  | orders           | false
			""")
	void aNameMatchesAnApplicationWithItsProfiles(String name, String context, boolean isIncluded) {
		assertThat(ApplicationGrant.createValidated("names", List.of(name)).includes(context)).isEqualTo(isIncluded);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "orders,prod", "*-eu", "or*ders", "orders**", "orders billing" })
	void aMalformedNameFailsTheStart(String name) {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> keys("viewer", name))
			.withMessageContaining("roster.access.api-keys[0].applications has '" + name + "'");
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> sessions("team", List.of(name)))
			.withMessageContaining("roster.access.jwt.grants[0].applications has '" + name + "'");
	}

	@Test
	void anOperatorCannotBeLimitedToApplications() {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> keys("operator", "orders"))
			.withMessageContaining("may configure all applications");
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> sessions("ops", List.of("orders")))
			.withMessageContaining("may configure all applications");
	}

	@Test
	void theVariablesOfTheChartAreBound() {
		var variables = new SystemEnvironmentPropertySource("systemEnvironment",
				Map.of("ROSTER_ACCESS_APIKEYS_0_APPLICATIONS", "orders,orders-*", "ROSTER_ACCESS_JWT_GRANTS_0_GROUP",
						"CN=orders,DC=example", "ROSTER_ACCESS_JWT_GRANTS_0_APPLICATIONS", "orders"));
		AccessProperties bound = new Binder(ConfigurationPropertySources.from(variables)).bindOrCreate("roster.access",
				AccessProperties.class);
		assertThat(bound.apiKeys().getFirst().applications()).containsExactly("orders", "orders-*");
		assertThat(bound.jwt().grants())
			.containsExactly(new AccessProperties.Grant("CN=orders,DC=example", List.of("orders")));
	}

	@Test
	void anIncompleteGrantFailsTheStart() {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> sessions("team", List.of()))
			.withMessageContaining("lacks its group or its applications");
	}

	@Test
	void aSessionHasTheApplicationsOfItsCurrentGroups() {
		Sessions sessions = sessions("CN=orders, DC=example", List.of("orders"));
		Session session = sessions.begin(Map.of("sub", "ada", "groups", List.of("staff", "CN=orders,DC=example")));
		Sessions.Tokens tokens = sessions.issueTokens(session, Map.of());
		assertThat(sessions.authenticate(tokens.token()).grant().names()).containsExactly("orders");
		Session renewed = sessions.readRenewal(Objects.requireNonNull(tokens.renewal())).session();
		assertThat(renewed).isEqualTo(session);
		assertThat(sessions.updateRole(renewed, Map.of("groups", List.of("staff"))).grant().names()).isEmpty();
	}

	@Test
	void aSessionOfTheLastReleaseHasNoGrant() {
		String json = "{\"id\":\"1-a\",\"name\":\"ada\",\"role\":\"VIEWER\"}";
		assertThat(JsonMapper.shared().readValue(json, Session.class).grant()).isEqualTo(ApplicationGrant.NONE);
	}

	private ApiKeys keys(String role, String application) {
		return new ApiKeys(
				List.of(new AccessProperties.ApiKey("pipeline", role, this.key.hash(), List.of(application))));
	}

	private Sessions sessions(String group, List<String> applications) {
		var jwt = new AccessProperties.Jwt("groups",
				new AccessProperties.Groups(List.of("staff"), List.of(), List.of("ops")),
				List.of(new AccessProperties.Grant(group, applications)));
		var session = new AccessProperties.Session(this.key.value(), Duration.ofHours(1), "sub", false);
		return new Sessions(
				new AccessProperties(List.of(), jwt, session, DataSize.ofKilobytes(1), List.of(), null, null),
				(id) -> false, Clock.systemUTC());
	}

}
