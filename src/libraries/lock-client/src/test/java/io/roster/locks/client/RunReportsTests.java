package io.roster.locks.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import com.sun.net.httpserver.HttpExchange;
import io.roster.locks.client.json.Json;
import io.roster.locks.client.task.RunRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.roster.locks.client.ScriptedReplica.answers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The results of runs beside a lock service that does not store them at once. */
@Execution(ExecutionMode.CONCURRENT)
class RunReportsTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final ScriptedReplica.Step STORES = (exchange) -> {
		try (HttpExchange answered = exchange) {
			answered.sendResponseHeaders(204, -1);
		}
	};

	@Test
	void aFailedReportIsRepeatedAndPostponesNoTask() {
		try (ScriptedReplica replica = new ScriptedReplica(answers(503, "{}"));
				LockClient client = LockClient.builder().url(replica.url()).build()) {
			skip(client, "first");

			await().atMost(BOUND).until(() -> replica.bodies().size() >= 2);

			assertThat(names(replica)).startsWith("first", "first");
			assertThat(client.isReachable()).isTrue();
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 400, 403, 404 })
	void aRefusedReportIsDropped(int status) {
		try (ScriptedReplica replica = new ScriptedReplica(answers(status, "{}"), STORES);
				LockClient client = LockClient.builder().url(replica.url()).build()) {
			skip(client, "first");
			skip(client, "second");

			await().atMost(BOUND).untilAsserted(() -> assertThat(names(replica)).containsExactly("first", "second"));
		}
	}

	@Test
	void theNewestResultsWaitBehindAHangingRequestAndGoInBatches() {
		CountDownLatch added = new CountDownLatch(1);
		try (ScriptedReplica replica = new ScriptedReplica(STORES);
				LockClient client = LockClient.builder().url(replica.url()).bearerToken(() -> {
					await().atMost(BOUND).until(() -> added.getCount() == 0);
					return null;
				}).build()) {
			String padding = "任".repeat(200);
			for (int i = 0; i <= 1_500; i++) {
				skip(client, padding + i);
			}
			added.countDown();

			await().atMost(BOUND).until(() -> names(replica).contains(padding + 1_500));

			assertThat(names(replica)).hasSize(1_001).startsWith(padding + 0, padding + 501);
			assertThat(replica.bodies())
				.allSatisfy((body) -> assertThat(body.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(64_000));
		}
	}

	private static void skip(LockClient client, String task) {
		RunRecord.withoutResult(client, task).skipped("billing", "LATE", null);
	}

	private static List<String> names(ScriptedReplica replica) {
		return replica.bodies()
			.stream()
			.flatMap((body) -> Json.read(body).field("runs").elements().stream())
			.map((run) -> run.field("name").text())
			.toList();
	}

}
