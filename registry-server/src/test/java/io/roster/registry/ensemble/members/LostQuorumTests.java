package io.roster.registry.ensemble.members;

import java.time.Duration;

import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A server that is connected to only one of three members, as to an embedded one.
 */
@Tag("slow")
@Tag("variant")
class LostQuorumTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@Test
	void theDeadMembersStayListedBesideTheOneThatRuns() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(3);
				ConfigurableApplicationContext server = new SpringApplicationBuilder(RegistryServerApplication.class)
					.run("--server.port=0", "--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(2))) {
			ApiClient api = new ApiClient(
					server.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
			await().atMost(BOUND).until(() -> api.json("/api/v1/ensemble").get("quorum").asBoolean());
			ensemble.stop(1);
			ensemble.stop(3);
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(api.json("/api/v1/ensemble").get("members"))
					.map((member) -> member.get("id") + " " + member.get("role").asString() + " "
							+ member.get("answers"))
					.containsExactly("1 unreachable false", "2 unreachable true", "3 unreachable false"));
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(api.json("/api/v1/ensemble").get("quorum")).hasToString("false"));
		}
	}

}
