package io.roster.registry.instances.edits;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.time.Duration;

import io.roster.registry.AbstractRegistryTests;
import io.roster.registry.ApiClient;
import io.roster.registry.Problems;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("slow")
class InstancePatchTests extends AbstractRegistryTests {

	@Test
	void anInstanceIsDrainedAndPutBack() throws Exception {
		String id = add("drained");
		HttpResponse<String> drained = patch("drained", id, "{\"status\":\"DRAINING\"}");
		assertThat(drained.statusCode()).as(drained.body()).isEqualTo(200);
		assertThat(ApiClient.json(drained).get("status").asString()).isEqualTo("DRAINING");
		assertThat(ApiClient.json(drained).get("metadata").get("zone").asString()).isEqualTo("a");
		assertThat(payload(id).get("metadata").get("instance_status").asString()).isEqualTo("DRAINING");
		awaitStatus("drained", "DRAINING");
		assertThat(patch("drained", id, "{\"status\":\"UP\"}").statusCode()).isEqualTo(200);
		awaitStatus("drained", "UP");
	}

	@Test
	void theAuthorAndReasonOfAStatusAreKeptUntilTheInstanceIsUp() throws Exception {
		String id = add("explained");
		assertThat(instance("explained").get("statusSetting").isNull()).isTrue();
		JsonNode drained = ApiClient.json(patch("explained", id, "{\"status\":\"DRAINING\",\"reason\":\"new disk\"}"));
		assertThat(drained.get("statusSetting").get("by").asString()).isEqualTo("anonymous");
		assertThat(drained.get("metadata").propertyNames()).containsExactly("zone");
		awaitStatus("explained", "DRAINING");
		assertThat(instance("explained").get("statusSetting").get("reason").asString()).isEqualTo("new disk");
		assertThat(instance("explained").get("statusSetting").get("at").asString()).isNotEmpty();
		assertThat(ApiClient.json(patch("explained", id, "{\"status\":\"UP\"}")).get("statusSetting").isNull())
			.isTrue();
		assertThat(payload(id).get("metadata").propertyNames()).doesNotContain("instance_status_by",
				"instance_status_reason", "instance_status_at");
	}

	private JsonNode instance(String service) throws Exception {
		return this.api.json("/api/v1/services/" + service).get("instances").get(0);
	}

	@Test
	void metadataIsMergedAndAllElseStays() throws Exception {
		String id = add("merged");
		JsonNode before = data(id);
		JsonNode after = ApiClient.json(patch("merged", id, "{\"metadata\":{\"zone\":null,\"weight\":\"3\"}}"));
		assertThat(after.get("metadata").propertyNames()).containsExactly("weight");
		assertThat(after.get("status").asString()).isEqualTo("UP");
		assertThat(data(id).get("id")).isEqualTo(before.get("id"));
		assertThat(data(id).get("registrationTimeUTC")).isEqualTo(before.get("registrationTimeUTC"));
		assertThat(payload(id).get("@class")).isEqualTo(before.get("payload").get("@class"));
	}

	@Test
	void aWeightOutlastsHeartbeatsButNotANewRegistration() throws Exception {
		String body = "{\"address\":\"127.0.0.1\",\"port\":9001,\"metadata\":{\"weight\":\"1\"},\"ttl\":\"60s\"}";
		String id = register("beating", body);
		assertThat(patch("beating", id, "{\"metadata\":{\"weight\":\"3\"}}").statusCode()).isEqualTo(200);
		assertThat(this.api.send("PUT", "/api/v1/services/beating/instances/" + id + "/heartbeat").statusCode())
			.isEqualTo(200);
		assertThat(weight(id)).isEqualTo("3");
		assertThat(weight(register("beating", body))).isEqualTo("1");
	}

	@Test
	void theWeightOfACheckedInstanceStaysUntilItDeregisters() throws Exception {
		try (ServerSocket socket = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
			String body = """
					{"address":"127.0.0.1","port":%d,"metadata":{"weight":"1"},"check":{"http":"/health"}}"""
				.formatted(socket.getLocalPort());
			String first = register("probed", body);
			assertThat(patch("probed", first, "{\"metadata\":{\"weight\":\"3\"}}").statusCode()).isEqualTo(200);
			String second = register("probed", body);
			assertThat(weight(second)).isEqualTo("3");
			deregister("probed", second);
			String third = register("probed", body);
			assertThat(weight(third)).isEqualTo("1");
			deregister("probed", third);
		}
	}

	private String register(String service, String body) throws Exception {
		String path = "/api/v1/services/" + service;
		HttpResponse<String> created = this.api.send("POST", path + "/instances", body);
		assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
		String id = ApiClient.json(created).get("id").asString();
		await().atMost(Duration.ofSeconds(30)).until(() -> this.api.get(path).body().contains(id));
		return id;
	}

	private void deregister(String service, String id) throws Exception {
		assertThat(this.api.send("DELETE", "/api/v1/services/" + service + "/instances/" + id).statusCode())
			.isEqualTo(204);
	}

	private String weight(String id) throws Exception {
		return payload(id).at("/metadata/weight").asString();
	}

	@Test
	void patchingAnUnknownOrForeignInstanceIsRejected() throws Exception {
		Problems.assertProblem(patch("nowhere", "nowhere0000000001", "{\"status\":\"UP\"}"), 404, "no-such-instance");
		String foreign = this.nodes.add("foreign", "127.0.0.1:9001");
		awaitListed("foreign");
		Problems.assertProblem(patch("foreign", foreign, "{\"status\":\"DRAINING\"}"), 409, "foreign-instance");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "{} | body", "{\"status\":\"up\"} | status", "{\"status\":1} | status",
					"{\"metadata\":{\"instance_status\":\"UP\"}} | metadata",
					"{\"metadata\":{\"instance_status_by\":\"ann\"}} | metadata", "{\"metadata\":[]} | metadata",
					"{\"state\":\"UP\"} | state" })
	void anInvalidBodyIsRejectedWithItsField(String body, String field) throws Exception {
		HttpResponse<String> refused = patch("any", "any0000000001", body);
		Problems.assertProblem(refused, 400, "invalid-request");
		assertThat(ApiClient.json(refused).get("field").asString()).isEqualTo(field);
	}

	private String add(String service) throws Exception {
		String id = this.nodes.add(service, 9001);
		awaitListed(service);
		return id;
	}

	private void awaitListed(String service) {
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(this.api.json("/api/v1/services/" + service).get("instances")).hasSize(1));
	}

	private void awaitStatus(String service, String status) {
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(
					this.api.json("/api/v1/services/" + service).get("instances").get(0).get("status").asString())
				.isEqualTo(status));
	}

	private HttpResponse<String> patch(String service, String id, String body) throws Exception {
		return this.api.send("PATCH", "/api/v1/services/" + service + "/instances/" + id, body);
	}

	private JsonNode payload(String id) throws Exception {
		return data(id).get("payload");
	}

	private JsonNode data(String id) throws Exception {
		return ApiClient.parse(this.api.json("/api/v1/znodes?path=/servers/" + id).get("data").asString());
	}

}
