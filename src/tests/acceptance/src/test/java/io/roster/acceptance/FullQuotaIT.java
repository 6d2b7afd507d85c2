package io.roster.acceptance;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * What the servers of a team do by themselves while its quota is full. {@link TeamsIT}
 * has the calls of their clients.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("faults")
class FullQuotaIT {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final String EUREKA = """
			{"instanceId":"one","hostName":"10.0.0.8","port":8080,"leaseInfo":{"durationInSecs":5}}""";

	private Path folder;

	private LocalEnsemble ensemble;

	private RunningApplication registry;

	private RunningApplication locks;

	@BeforeAll
	void start(@TempDir Path temporary) throws Exception {
		this.folder = temporary;
		this.ensemble = LocalEnsemble.start(1);
		zkCli("create /team");
		this.registry = launch("registry-server");
		this.locks = launch("lock-service");
		this.registry.awaitReady();
		this.locks.awaitReady();
	}

	@AfterEach
	void makeRoom() throws Exception {
		zkCli("setquota -N 100000 /team", "setquota -B 100000000 /team");
	}

	@AfterAll
	void stop() {
		this.registry.close();
		this.locks.close();
		this.ensemble.close();
	}

	/** One znode and one byte are less than the team has, so no delete makes room. */
	@ParameterizedTest
	@ValueSource(strings = { "-N", "-B" })
	void leasesAndInstancesExpireAndTheWaiterGetsTheLock(String limit) throws Exception {
		URI holder = this.locks.uri("/api/v1/locks/job/leases/" + UUID.randomUUID());
		URI waiter = this.locks.uri("/api/v1/locks/job/leases/" + UUID.randomUUID());
		String waits = "{\"owner\":\"waiter\",\"ttl\":\"5m\",\"wait\":\"100ms\"}";
		JsonNode held = Http.put(holder, "{\"owner\":\"holder\",\"ttl\":\"5s\"}").json();
		assertThat(held.path("state").asString()).isEqualTo("HELD");
		assertThat(Http.put(waiter, waits).json().path("state").asString()).isEqualTo("WAITING");
		assertThat(Http.post(this.registry.uri("/eureka/apps/job"), "{\"instance\":" + EUREKA + "}").status())
			.isEqualTo(204);
		// What an operator has said makes the expiry a write.
		assertThat(Http.put(this.registry.uri("/eureka/apps/job/one/status?value=OUT_OF_SERVICE"), "").status())
			.isEqualTo(200);
		zkCli("setquota " + limit + " 1 /team");

		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(Http.put(waiter, waits).json().path("state").asString()).isEqualTo("HELD"));
		assertThat(Http.get(holder).status()).isIn(404, 410);
		await().atMost(BOUND).untilAsserted(() -> assertThat(children("/servers")).isEmpty());
		assertThat(Http.delete(waiter).status()).isIn(200, 204);
	}

	@Test
	void eurekaReplicationGets429AtAFullQuota() throws Exception {
		zkCli("setquota -N 1 /team");
		Http.Answer answer = Http.post(this.registry.uri("/eureka/peerreplication/batch/"), """
				{"replicationList":[{"action":"Register","appName":"PEER","id":"one","instanceInfo":%s}]}"""
			.formatted(EUREKA));
		assertThat(answer.json().path("responseList").path(0).path("statusCode").asInt()).isEqualTo(429);
	}

	@Test
	void aReplicaThatHasStartedAtAFullQuotaChecksInstancesWhenThereIsRoom() throws Exception {
		this.registry.stop();
		zkCli("setquota -N 1 /team");
		this.registry = launch("registry-server").awaitReady();
		await().atMost(BOUND).untilAsserted(() -> assertThat(children("/roster/replicas")).isEmpty());
		makeRoom();

		Http.Answer registered = Http.post(this.registry.uri("/api/v1/services/checked/instances"), """
				{"address":"127.0.0.1","port":%d,"check":{"tcp":true,"interval":"1s"}}"""
			.formatted(this.locks.uri("").getPort()));
		assertThat(registered.status()).as(registered.body()).isEqualTo(201);
		URI instance = this.registry
			.uri("/api/v1/services/checked/instances/" + registered.json().path("id").asString());
		try {
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(Http.get(this.registry.uri("/api/v1/services/checked")).body())
					.contains("\"status\":\"UP\""));
			assertThat(this.registry.output()).containsOnlyOnce("neither checks nor imports instances");
		}
		finally {
			Http.delete(instance);
		}
	}

	private JsonNode children(String path) {
		Http.Answer answer = Http.get(this.registry.uri("/api/v1/znodes?path=" + path));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return answer.json().required("children");
	}

	private void zkCli(String... commands) throws Exception {
		ZkCli.run(this.ensemble.connectString(), List.of(commands));
	}

	private RunningApplication launch(String module) {
		return RunningApplication.launch(module, FreePorts.next(), this.folder,
				"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString() + "/team");
	}

}
