package io.roster.registry.instances.lane;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import io.roster.discovery.lane.Shares;
import io.roster.registry.AbstractRegistryTests;
import io.roster.registry.ApiClient;
import io.roster.registry.Problems;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Lanes and their shares over HTTP. */
class LanesTests extends AbstractRegistryTests {

	private final String lane = "l" + UUID.randomUUID();

	@BeforeEach
	void awaitTheServer() {
		await().atMost(Duration.ofSeconds(30)).until(() -> this.api.get("/api/v1/lanes").statusCode() == 200);
	}

	@AfterEach
	void endAllShares() throws Exception {
		this.nodes.write(Shares.PATH, "");
	}

	@Test
	void aLaneHasItsInstancesAndIsHiddenFromOtherClients() throws Exception {
		String id = this.nodes.add("s" + this.lane + "@" + this.lane, 9001);
		await().atMost(Duration.ofSeconds(30)).until(() -> listed().isPresent());
		assertThat(listed().orElseThrow().at("/instances/0/id").asString()).isEqualTo(id);
		assertThat(this.api.json("/api/v1/services/s" + this.lane).get("instances")).isEmpty();
		assertThat(this.api.json("/v1/health/service/s" + this.lane)).isEmpty();
		assertThat(this.api.get("/api/v1/prometheus/targets").body()).contains("\"instance_lane\":\"" + this.lane);
	}

	@Test
	void aShareIsListedRecordedAndEnded() throws Exception {
		HttpResponse<String> answer = share(this.lane.toUpperCase(Locale.ROOT), "2.5,\"reason\":\"release 42\"");
		assertThat(ApiClient.json(answer).get("percent").asDouble()).as(answer.body()).isEqualTo(2.5);
		assertThat(listed().orElseThrow().get("percent").asDouble()).isEqualTo(2.5);
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(this.api.json("/api/v1/changes?limit=1&path=" + Shares.PATH).toString())
				.contains("\"LANE\"", this.lane, "\"before\":\"0%\"", "\"value\":\"2.5%\"", "release 42"));
		share(this.lane, "0");
		assertThat(listed()).isEmpty();
	}

	@Test
	void aShareIsChangedOnlyFromTheOneThatWasShown() throws Exception {
		String path = "/api/v1/lanes/" + this.lane + "/share?ifPercent=";
		assertThat(this.api.send("PUT", path + "0", "{\"percent\":20}").statusCode()).isEqualTo(200);
		HttpResponse<String> refused = this.api.send("PUT", path + "0", "{\"percent\":5}");
		Problems.assertProblem(refused, 412, "share-changed");
		assertThat(ApiClient.json(refused).get("percent").asDouble()).isEqualTo(20);
		assertThat(this.api.send("PUT", path + "20.0", "{\"percent\":0}").statusCode()).isEqualTo(200);
		assertThat(listed()).isEmpty();
	}

	@Test
	void theEndOfAMisspeltLaneFailsWhileAnotherHasAShare() throws Exception {
		share("canary", "50");
		HttpResponse<String> answer = share("canry", "0");
		Problems.assertProblem(answer, 400, "invalid-request");
		assertThat(answer.body()).contains("canry", "canary (50%)");
		this.nodes.add("s" + this.lane + "@" + this.lane, 9001);
		await().atMost(Duration.ofSeconds(30)).until(() -> listed().isPresent());
		assertThat(share(this.lane, "0").statusCode()).isEqualTo(200);
		assertThat(share("canary", "0").statusCode()).isEqualTo(200);
		assertThat(share("canary", "0").statusCode()).as("repeated").isEqualTo(200);
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "a, 101", "a, -1", "a, 0.001", "a, null", "a_b, 5", "a-, 5" })
	void aWrongShareChangesNothing(String name, String percent) throws Exception {
		Problems.assertProblem(share(name, percent), 400, "invalid-request");
		assertThat(this.api.json("/api/v1/lanes").get("lanes")).map((each) -> each.get("name").asString())
			.noneMatch((each) -> each.startsWith("a"));
	}

	@Test
	void concurrentlySetSharesDoNotExceedOneHundredPercent() throws Exception {
		ExecutorService operators = Executors.newFixedThreadPool(8);
		try {
			List<Future<Integer>> answers = operators.invokeAll(IntStream.range(0, 8)
				.mapToObj((number) -> (Callable<Integer>) () -> share("lane-" + number, "30").statusCode())
				.toList());
			assertThat(answers).extracting(Future::get)
				.containsExactlyInAnyOrder(200, 200, 200, 400, 400, 400, 400, 400);
		}
		finally {
			operators.shutdown();
		}
	}

	private HttpResponse<String> share(String name, String percent) throws Exception {
		return this.api.send("PUT", "/api/v1/lanes/" + name + "/share", "{\"percent\":" + percent + "}");
	}

	private Optional<JsonNode> listed() throws Exception {
		return this.api.json("/api/v1/lanes")
			.get("lanes")
			.valueStream()
			.filter((each) -> each.get("name").asString().equals(this.lane))
			.findFirst();
	}

}
