package io.roster.registry.shared.changes;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.registry.AbstractServerTests;
import io.roster.registry.ApiClient;
import io.roster.registry.Problems;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A large step of the configuration does not erase the changes before it. */
@TestPropertySource(properties = "test.own=large-steps")
@Tag("slow")
@TestMethodOrder(OrderAnnotation.class)
@Tag("variant")
class LargeStepTests extends AbstractServerTests {

	@Test
	@Order(1)
	void aDrainOutlastsFourImports(@Autowired ChangeLog log) throws Exception {
		String instance = "/api/v1/services/patched/instances/" + this.nodes.add("patched", 9001);
		String drain = ApiClient.body("status", "DRAINING", "reason", "kernel update");
		await().atMost(Duration.ofSeconds(30)).until(() -> this.api.send("PATCH", instance, drain).statusCode() == 200);
		assertThat(this.api.json("/api/v1/changes").has("completeSince")).isFalse();
		String values = IntStream.range(0, 400)
			.mapToObj("{\"key\":\"k%d\",\"value\":\"1\"}"::formatted)
			.collect(Collectors.joining(",", "{\"changes\":[", "]}"));
		for (String application : List.of("a", "b", "c", "d")) {
			assertThat(this.api.send("POST", "/api/v1/config/" + application, values).statusCode()).isEqualTo(200);
		}
		await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
			log.caughtUp().get();
			log.deleteOldest();
			assertThat(this.api.json("/api/v1/changes?limit=11000").get("changes")).hasSize(1000 + 10 + 1);
		});
		assertThat(this.api.json("/api/v1/changes?area=INSTANCE").findValuesAsString("reason"))
			.containsExactly("kernel update");
		assertThat(this.api.json("/api/v1/changes?area=INSTANCE").get("completeSince"))
			.isEqualTo(this.api.json("/api/v1/changes?name=b").at("/changes/0/at"));
		Problems.assertProblem(this.api.get("/api/v1/changes?area=hosts"), 400, "invalid-request");
	}

	@Test
	void aBurstOfStepsIsShortenedBeforeTheMinuteEnds(@Autowired ChangeLog log) throws Exception {
		for (int step = 0; step < 31; step++) {
			String change = "{\"key\":\"k%d\",\"value\":\"" + step + "\"}";
			String values = IntStream.range(0, 400)
				.mapToObj(change::formatted)
				.collect(Collectors.joining(",", "{\"changes\":[", "]}"));
			var answer = this.api.send("POST", "/api/v1/config/burst", values);
			assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
		}
		await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
			log.caughtUp().get();
			log.deleteOldestEarly();
			assertThat(log.latest().count()).isLessThan(ChangeLog.MAX_RECORDS);
		});
	}

}
