package io.roster.registry.ensemble.embedded;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.coordination.DigestCredentials;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class MemberLoginTests {

	private static final DigestCredentials OLD = new DigestCredentials("roster", "old-password");

	@ParameterizedTest
	@ValueSource(strings = { "roster", "roster2" })
	void membersAcceptEachOtherInEachStepOfANewPassword(String newName) {
		DigestCredentials next = new DigestCredentials(newName, "new-password");
		List<List<DigestCredentials>> steps = List.of(List.of(OLD), List.of(OLD, next), List.of(next, OLD),
				List.of(next));
		for (int step = 1; step < steps.size(); step++) {
			assertThat(accepts(steps.get(step), steps.get(step - 1))).as("step %d accepts", step).isTrue();
			assertThat(accepts(steps.get(step - 1), steps.get(step))).as("step %d is accepted", step).isTrue();
		}
		assertThat(accepts(List.of(next), List.of(OLD))).as("the old user at the end").isFalse();
	}

	@Test
	void aUserWithOnePasswordLogsInWithItsPlainName() {
		assertThat(options(List.of(OLD), "QuorumLearner").get("username")).isEqualTo("roster");
	}

	private static boolean accepts(List<DigestCredentials> server, List<DigestCredentials> learner) {
		Map<String, ?> login = options(learner, "QuorumLearner");
		return Objects.equals(options(server, "QuorumServer").get("user_" + login.get("username")),
				login.get("password"));
	}

	private static Map<String, ?> options(List<DigestCredentials> users, String section) {
		return Objects.requireNonNull(new MemberLogin(users).getAppConfigurationEntry(section))[0].getOptions();
	}

}
