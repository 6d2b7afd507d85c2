package io.roster.registry.ensemble.members;

import java.time.Duration;

import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Three members, and an observer that they do not list.
 */
@Tag("slow")
@Tag("variant")
class ObserverTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@Test
	void anObserverIsShownAndDoesNotCountAsAVoter() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(3)) {
			int id = ensemble.addObserver();
			try (ConfigurableApplicationContext server = new SpringApplicationBuilder(RegistryServerApplication.class)
				.run("--server.port=0", "--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
						"--roster.ensemble.observers=" + ensemble.connectString(id),
						"--roster.ensemble.survey-interval=200ms")) {
				ApiClient api = new ApiClient(
						server.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
				awaitRole(api, id, "observer");
				assertThat(api.json("/api/v1/ensemble").get("members")).hasSize(4)
					.allSatisfy((member) -> assertThat(member.get("voter").asBoolean())
						.isEqualTo(member.get("id").asInt() != id));
				assertThat(ElectionsTests.codes(api.json("/api/v1/ensemble/configuration")))
					.doesNotContain("members-disagree", "even-members");

				ensemble.stop(id);
				awaitRole(api, id, "unreachable");
				JsonNode without = await().atMost(BOUND)
					.until(() -> api.json("/api/v1/ensemble"), (each) -> each.get("quorum").asBoolean());
				assertThat(member(without, id).get("voter").asBoolean()).isFalse();
				await().atMost(BOUND)
					.untilAsserted(() -> assertThat(server.getBean(EnsembleMonitor.class).memberChanges())
						.filteredOn((change) -> !change.answers())
						.extracting(MemberChange::member)
						.contains(id));
			}
		}
	}

	private static void awaitRole(ApiClient api, int id, String role) {
		await().atMost(BOUND)
			.until(() -> member(api.json("/api/v1/ensemble"), id).path("role").asString("").equals(role));
	}

	private static JsonNode member(JsonNode ensemble, int id) {
		return ensemble.get("members")
			.valueStream()
			.filter((member) -> member.get("id").asInt(0) == id)
			.findFirst()
			.orElse(ensemble.path("none"));
	}

}
