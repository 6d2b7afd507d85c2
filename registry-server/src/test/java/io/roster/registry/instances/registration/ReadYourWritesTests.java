package io.roster.registry.instances.registration;

import java.time.Duration;

import io.roster.registry.AbstractRegistryTests;
import io.roster.registry.ApiClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Whoever has the answer to a write reads the change at the same replica. Clients such as
 * Go's {@code fargo} read an instance, change it, and write it back.
 */
@Tag("slow")
class ReadYourWritesTests extends AbstractRegistryTests {

	private static final int ROUNDS = 50;

	private int rounds = 10;

	@Test
	@Tag("variant")
	void overEachApiInManyRounds() throws Exception {
		this.rounds = ROUNDS;
		overEurekasApi();
		overConsulsApi();
		overRostersApi();
	}

	@Test
	void overEurekasApi() throws Exception {
		String path = "/eureka/apps/RW-EUREKA/rw-1";
		for (int i = 0; i < this.rounds; i++) {
			String status = (i % 2 == 0) ? "UP" : "DOWN";
			send("POST", "/eureka/apps/RW-EUREKA", """
					{"instance":{"instanceId":"rw-1","hostName":"127.0.0.1","port":{"$":%d},"status":"%s"}}"""
				.formatted(9001 + i, status), 204);
			JsonNode registered = eureka(path);
			assertThat(registered.at("/port/$").asInt()).isEqualTo(9001 + i);
			assertThat(registered.get("status").asString()).isEqualTo(status);
			send("PUT", path + "/metadata?round=" + i, "", 200);
			assertThat(eureka(path).at("/metadata/round").asString()).isEqualTo(String.valueOf(i));
			send("PUT", path + "/status?value=OUT_OF_SERVICE", "", 200);
			assertThat(eureka(path).get("status").asString()).isEqualTo((i % 2 == 0) ? "OUT_OF_SERVICE" : "DOWN");
			send("DELETE", path, "", 200);
			assertThat(this.api.get(path).statusCode()).isEqualTo(404);
		}
	}

	private JsonNode eureka(String path) throws Exception {
		return ApiClient.json(this.api.get(path, "Accept", "application/json")).path("instance");
	}

	@Test
	void overConsulsApi() throws Exception {
		for (int i = 0; i < this.rounds; i++) {
			send("PUT", "/v1/agent/service/register", """
					{"ID":"rw-consul","Name":"rw-consul","Port":%d,"Check":{"TTL":"10m"}}""".formatted(9001 + i), 200);
			assertThat(this.api.json("/v1/health/service/rw-consul").at("/0/Service/Port").asInt()).isEqualTo(9001 + i);
			send("PUT", "/v1/agent/check/pass/service:rw-consul", "", 200);
			assertThat(this.api.json("/v1/health/service/rw-consul?passing=1")).hasSize(1);
			assertThat(this.api.json("/v1/agent/checks").at("/service:rw-consul/Status").asString())
				.isEqualTo("passing");
			send("PUT", "/v1/agent/service/deregister/rw-consul", "", 200);
			assertThat(this.api.json("/v1/catalog/service/rw-consul")).isEmpty();
			assertThat(this.api.json("/v1/agent/services").has("rw-consul")).isFalse();
		}
	}

	@Test
	void overRostersApi() throws Exception {
		String list = "/api/v1/services/rw-rest";
		for (int i = 0; i < this.rounds; i++) {
			String id = ApiClient
				.parse(send("POST", list + "/instances", "{\"address\":\"127.0.0.1\",\"port\":9001}", 201))
				.get("id")
				.asString();
			assertThat(this.api.json(list).at("/instances/0/id").asString()).isEqualTo(id);
			send("PATCH", list + "/instances/" + id, "{\"status\":\"DRAINING\"}", 200);
			assertThat(this.api.json(list).at("/instances/0/status").asString()).isEqualTo("DRAINING");
			send("DELETE", list + "/instances/" + id, "", 204);
			assertThat(this.api.json(list).get("instances")).isEmpty();
		}
	}

	@Test
	void anOperatorReadsTheStatusOfAnInstanceWithItsOwnSession() throws Exception {
		String list = "/api/v1/services/rw-session";
		String id = this.nodes.add("rw-session", 9001);
		await().atMost(Duration.ofSeconds(30)).until(() -> this.api.json(list).get("instances").size() == 1);
		for (int i = 0; i < ROUNDS; i++) {
			String status = (i % 2 == 0) ? "OUT_OF_SERVICE" : "UP";
			send("PATCH", list + "/instances/" + id, "{\"status\":\"" + status + "\"}", 200);
			assertThat(this.api.json(list).at("/instances/0/status").asString()).isEqualTo(status);
		}
	}

	private String send(String method, String path, String body, int status) throws Exception {
		var answer = this.api.send(method, path, body);
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
		return answer.body();
	}

}
