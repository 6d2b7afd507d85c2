package io.roster.lockservice;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.Mode;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskScope;
import io.roster.locks.client.task.TaskClaims;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The claims of scheduled tasks in meters, lists and the audit trail. */
@Tag("slow")
class TaskMonitoringTests {

	private static final String DUE = "2026-01-31T04:00:00Z";

	private static LocalEnsemble ensemble;

	private static Replica replica;

	private static MeterRegistry meters;

	private final String task = "task:Shop.mail:" + UUID.randomUUID().toString().substring(0, 8);

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		replica = Replica.start(ensemble.connectString()).awaitReady();
		meters = replica.bean(MeterRegistry.class);
	}

	@AfterAll
	static void stop() {
		replica.close();
		ensemble.close();
	}

	@AfterEach
	void releaseAll() {
		for (JsonNode lock : replica.get("/api/v1/locks").json().path("locks")) {
			String name = lock.path("name").asString();
			holders(name).forEach((holder) -> replica.release(name, UUID.fromString(holder.path("lease").asString())));
		}
	}

	@Test
	void claimsThatWinAndLoseChangeNoMeterOfLocks() throws InterruptedException {
		List<Number> before = measurements();
		try (LockClient client = replica.client("shop")) {
			assertThat(TaskClaims.claim(client, this.task, Instant.EPOCH)).isTrue();
			assertThat(TaskClaims.claim(client, this.task, Instant.EPOCH)).isFalse();
			assertThat(TaskClaims.claim(client, this.task, Instant.parse(DUE))).isTrue();
			await().until(() -> holders(this.task).size() == 1);
		}
		assertThat(measurements()).isEqualTo(before);
		assertThat(trail(this.task)).isEmpty();
	}

	@Test
	void theEndOfAClaimIsNoExpiry() {
		acquire(this.task, Mode.SHARED, DUE, "1s");
		acquire("task:abandoned:20260131", Mode.EXCLUSIVE, "importer", "1s");

		await().until(() -> holders(this.task).isEmpty() && trail("task:abandoned:20260131").contains("EXPIRED"));

		await().untilAsserted(() -> assertThat(meters.get("roster.locks.expiries").counter().count()).isOne());
		assertThat(trail(this.task)).isEmpty();
	}

	@Test
	void aTaskHasTheLatestDueTimeOfItsClaims() {
		for (String due : List.of("2026-01-30T04:00:00Z", DUE, "2026-01-29T04:00:00Z")) {
			acquire(this.task, Mode.SHARED, due, "1h");
		}

		JsonNode listed = listed(this.task);

		assertThat(listed.at("/task/name").asString()).isEqualTo("Shop.mail");
		assertThat(listed.at("/task/due").asString()).isEqualTo(DUE);
		assertThat(listed.path("holders").asInt()).isEqualTo(3);
		assertThat(replica.queue(this.task).json().path("task")).isEqualTo(listed.path("task"));
	}

	@Test
	void aTaskHasTheApplicationOfItsLastClaim() throws InterruptedException {
		try (LockClient orders = replica.client(TaskScope.shared("orders"))) {
			assertThat(TaskClaims.claim(orders, this.task, Instant.EPOCH)).isTrue();
		}
		acquire(this.task, Mode.SHARED, Instant.EPOCH.toString(), "1h");

		assertThat(listed(this.task).path("application").asString()).isEqualTo("orders");
		assertThat(replica.queue(this.task).json().path("application").asString()).isEqualTo("orders");
		assertThat(holders(this.task).findValuesAsString("owner")).containsOnly(Instant.EPOCH.toString());

		acquire(this.task, Mode.SHARED, DUE, "1h");

		assertThat(listed(this.task).propertyNames()).contains("task").doesNotContain("application");
	}

	@Test
	void aShortListPrefersLocksAndCountsTasksApart() {
		acquire(this.task, Mode.SHARED, DUE, "1h");
		acquire("warehouse", Mode.EXCLUSIVE, "ann", "1h");

		JsonNode list = replica.get("/api/v1/locks?limit=1").json();

		assertThat(list.at("/locks/0/name").asString()).isEqualTo("warehouse");
		assertThat(list.path("all")).hasToString("{\"locks\":1,\"held\":1,\"waiting\":0,\"tasks\":1}");
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			task:import,      SHARED,    2026-01-31T04:00:00Z
			task:a:202601310, SHARED,    2026-01-31T04:00:00Z
			task:b:20260131,  EXCLUSIVE, 2026-01-31T04:00:00Z
			task:c:20260131,  SHARED,    importer
			task:d:20260131,  SHARED,    2026-importer
			task:e:20260131,  SHARED,    +1000000000-01-01T00:00:00Z
			""")
	void aLockThatOnlyResemblesATaskStaysALock(String lock, Mode mode, String owner) {
		acquire(lock, mode, owner, "1h");

		assertThat(listed(lock).propertyNames()).contains("holder").doesNotContain("task");
		assertThat(replica.queue(lock).json().has("task")).isFalse();
		assertThat(meters.get("roster.locks.held").gauge().value()).isOne();
		assertThat(trail(lock)).containsExactly("GRANTED");
	}

	@Test
	void anOperatorRemovesAClaimWithAWrongTime() throws InterruptedException {
		String lease = acquire(this.task, Mode.SHARED, "2999-01-01T00:00:00Z", "1h");
		try (LockClient client = replica.client("shop")) {
			replica.send(replica.request(lease + "?force=true&reason=clock").DELETE());

			assertThat(TaskClaims.claim(client, this.task, Instant.parse(DUE))).isTrue();
		}
		assertThat(trail(this.task)).containsExactly("FORCED");
	}

	private static String acquire(String lock, Mode mode, String owner, String ttl) {
		String lease = Replica.lease(lock, UUID.randomUUID());
		String body = "{\"mode\":\"%s\",\"owner\":\"%s\",\"ttl\":\"%s\"}".formatted(mode, owner, ttl);
		assertThat(replica.put(lease, body).status()).isEqualTo(200);
		return lease;
	}

	private static JsonNode holders(String lock) {
		return replica.queue(lock).json().path("holders");
	}

	private static JsonNode listed(String lock) {
		return replica.get("/api/v1/locks?search=" + lock).json().at("/locks/0");
	}

	private static List<String> trail(String lock) {
		return replica.get("/api/v1/audit?lock=" + lock).json().findValuesAsString("change");
	}

	private static List<Number> measurements() {
		return List.of(meters.get("roster.locks.held").gauge().value(), meters.get("roster.locks.wait").timer().count(),
				meters.get("roster.locks.hold").timer().count(),
				meters.get("roster.locks.acquires").counters().stream().mapToDouble(Counter::count).sum());
	}

}
