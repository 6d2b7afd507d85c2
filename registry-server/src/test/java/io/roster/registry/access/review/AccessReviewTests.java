package io.roster.registry.access.review;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import io.roster.coordination.DigestCredentials;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** An installation with weak settings starts, locks nobody out, and says what is open. */
@ExtendWith(OutputCaptureExtension.class)
@Isolated("the servers of other tests log the same warnings")
@Tag("slow")
class AccessReviewTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final List<String> WEAK = List.of("server.port=0",
			"roster.console.lock-service=http://" + RefusingPort.address(), "roster.access.api-keys[0].principal=demo",
			"roster.access.api-keys[0].role=operator",
			"roster.access.api-keys[0].hash=c9e8e99c7ef9b185017773effc77af000b7a05485d5418c9403e593daa71403d",
			"roster.access.api-keys[1].principal=pipeline", "roster.access.api-keys[1].role=viewer",
			"roster.access.api-keys[1].hash=" + "0".repeat(64), "roster.access.api-keys[1].applications=orders",
			"roster.zookeeper.username=roster", "roster.zookeeper.password=test-only",
			"roster.zookeeper.acl-interval=100ms", "roster.zookeeper.teams[0].path=/twin-a",
			"roster.zookeeper.teams[0].username=twins", "roster.zookeeper.teams[0].password=same",
			"roster.zookeeper.teams[1].path=/twin-b", "roster.zookeeper.teams[1].username=twins",
			"roster.zookeeper.teams[1].password=same");

	@Test
	void anEnsembleThatOthersUseStaysOpenAndIsReportedOnce(CapturedOutput output) throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				CuratorFramework other = CuratorFrameworkFactory.newClient(ensemble.connectString(),
						new RetryOneTime(100));
				ConfigurableApplicationContext app = start(ensemble)) {
			other.start();
			ApiClient api = new ApiClient(app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
			await().atMost(BOUND).until(() -> output.toString().contains("Open access: The znode / is open"));
			assertThat(codes(api)).containsExactly("demo-key", "shared-user", "root-open");
			other.create().forPath("/brokers");

			List<ACL> ofStranger = Arrays.asList(new ACL(Perms.ALL, new DigestCredentials("other", "test-only").id()),
					new ACL(Perms.READ, Ids.ANYONE_ID_UNSAFE));
			other.transaction()
				.forOperations(other.transactionOp().delete().forPath("/config"),
						other.transactionOp().create().withACL(ofStranger).forPath("/config"));
			await().atMost(BOUND).until(() -> output.toString().contains("Another ZooKeeper user owns /config."));
			assertThat(output.toString()).containsOnlyOnce("The znode / is open").containsOnlyOnce("key rk_demo");

			other.setACL().withACL(ofStranger).forPath("/");
			assertThat(codes(api)).contains("znodes-foreign").doesNotContain("root-open");

			ensemble.close();
			await().atMost(BOUND).untilAsserted(() -> assertThat(codes(api)).contains("demo-key", "acls-unknown"));
		}
	}

	private static ConfigurableApplicationContext start(LocalEnsemble ensemble) {
		return new SpringApplicationBuilder(RegistryServerApplication.class).run(Stream
			.concat(WEAK.stream(), Stream.of("spring.cloud.zookeeper.connect-string=" + ensemble.connectString()))
			.map((setting) -> "--" + setting)
			.toArray(String[]::new));
	}

	private static List<String> codes(ApiClient api) throws Exception {
		JsonNode answer = ApiClient.json(api.get("/api/v1/access", "Authorization", "Bearer rk_demo"));
		return answer.path("findings").findValuesAsString("code");
	}

}
