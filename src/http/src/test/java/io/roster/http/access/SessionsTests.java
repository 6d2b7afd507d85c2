package io.roster.http.access;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class SessionsTests {

	private static final Duration LENGTH = Duration.ofHours(1);

	private final TestKey key = TestKey.make("sessions", "none");

	@Test
	void aSessionIsReadByEachServiceThatHasTheKey() {
		Caller ada = sessions(this.key, Clock.systemUTC())
			.caller(Map.of("sub", "7", "preferred_username", "ada", "roles", List.of("operator")));
		String session = sessions(this.key, Clock.systemUTC()).begin(ada);
		Caller read = sessions(this.key, Clock.systemUTC()).read(session);
		assertThat(read).returns("ada", Caller::name).returns(Role.OPERATOR, Caller::role);
		assertThat(read.expiresAt()).isBetween(Instant.now().plus(LENGTH).minusSeconds(60), Instant.now().plus(LENGTH));
	}

	@Test
	void aSessionThatHasEndedOrHasAnotherKeyIsRefused() {
		Clock past = Clock.offset(Clock.systemUTC(), LENGTH.plusMinutes(2).negated());
		Sessions before = sessions(this.key, past);
		String ended = before.begin(before.caller(Map.of("sub", "ada", "roles", "viewer")));
		String foreign = sessions(TestKey.make("other", "none"), Clock.systemUTC())
			.begin(new Caller("ada", Role.OPERATOR, Instant.now().plus(LENGTH)));
		for (String bad : List.of(ended, foreign, "rs_", "rs_x", foreign.replace("rs_", "rs_e"))) {
			assertThatExceptionOfType(InvalidBearerTokenException.class).as(bad)
				.isThrownBy(() -> sessions(this.key, Clock.systemUTC()).read(bad));
		}
	}

	@Test
	void whoHasNoNameIsRefused() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> sessions(this.key, Clock.systemUTC()).caller(Map.of("sub", "a\nb")))
			.withMessageContaining("preferred_username");
	}

	@Test
	void whoHasNoRoleOrTheNameOfAKeyIsRefused() {
		Sessions sessions = sessions(this.key, Clock.systemUTC());
		assertThatIllegalArgumentException().isThrownBy(() -> sessions.caller(Map.of("sub", "bob")))
			.withMessageContaining("'bob' has no role here");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> sessions.caller(Map.of("sub", "billing", "roles", "client")))
			.withMessageContaining("An API key has the principal 'billing'");
	}

	@Test
	void aShortKeyIsRefused() {
		assertThatExceptionOfType(AccessConfigurationException.class)
			.isThrownBy(() -> sessions(new TestKey("short", "none", "x".repeat(31)), Clock.systemUTC()))
			.withMessageContaining("roster.access.session.key");
	}

	private static Sessions sessions(TestKey key, Clock clock) {
		AccessProperties.Groups none = new AccessProperties.Groups(List.of(), List.of(), List.of());
		return new Sessions(new AccessProperties(List.of(new AccessProperties.ApiKey("billing", "client", key.hash())),
				new AccessProperties.Jwt("roles", none),
				new AccessProperties.Session(key.value(), LENGTH, "preferred_username"), DataSize.ofKilobytes(1),
				List.of(), null, null), clock);
	}

}
