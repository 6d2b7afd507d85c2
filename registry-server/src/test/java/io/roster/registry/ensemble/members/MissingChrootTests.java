package io.roster.registry.ensemble.members;

import java.time.Duration;

import io.roster.coordination.Coordination;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A server whose chroot does not exist, and that may not create it.
 */
@Tag("slow")
@Tag("variant")
class MissingChrootTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final String READINESS = "/actuator/health/readiness";

	@Test
	void theServerNamesTheChrootAndIsNotReadyUntilItAppears() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Coordination operator = Coordination.connect(ensemble.connectString(), BOUND)) {
			CuratorFramework client = operator.client();
			client.create().withACL(Ids.READ_ACL_UNSAFE).forPath("/company");
			try (ConfigurableApplicationContext server = new SpringApplicationBuilder(RegistryServerApplication.class)
				.run("--server.port=0",
						"--spring.cloud.zookeeper.connect-string=" + ensemble.connectString() + "/company/roster")) {
				ApiClient api = new ApiClient(
						server.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
				await().atMost(BOUND)
					.untilAsserted(() -> assertThat(api.get("/api/v1/ensemble").body()).contains("chroot-missing",
							"/company/roster"));
				assertThat(api.get(READINESS).statusCode()).isEqualTo(503);
				assertThat(api.get("/api/v1/findings").body()).contains("chroot-missing").doesNotContain("nolocks");
				client.delete().forPath("/company");
				client.create().creatingParentsIfNeeded().forPath("/company/roster");
				await().atMost(BOUND).until(() -> api.get(READINESS).statusCode() == 200);
				await().atMost(BOUND).until(() -> api.json("/api/v1/ensemble").get("findings").isEmpty());
			}
		}
	}

}
