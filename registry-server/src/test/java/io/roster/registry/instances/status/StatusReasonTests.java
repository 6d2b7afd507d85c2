package io.roster.registry.instances.status;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.Layout;
import io.roster.registry.instances.registration.ClientData;
import io.roster.registry.instances.status.StatusReason.Cause;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.roster.registry.instances.registration.StoredClients.checked;
import static io.roster.registry.instances.registration.StoredClients.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** In the JSON, {@code '} stands for {@code "}. */
class StatusReasonTests {

	private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

	private static final String PROBE = """
			{'address':'vm','port':80,'secure':false,'path':'/health?key=1','method':'GET','headers':{},
			'intervalMs':1000,'timeoutMs':500,'successes':1,'failures':1}""";

	@ParameterizedTest
	@CsvSource({ "true, GET /health at vm:80: 503, status 503",
			"true, GET /health at vm:80: Connection refused, connection refused",
			"true, a body, result of an earlier check", "false, TTL expired, TTL expired",
			"false, a body, reported by the instance" })
	void aFailureIsDescribedWithoutTheTextOfTheInstance(boolean hasProbe, String output, String detail) {
		ClientData failed = checked(hasProbe ? PROBE : "null", output, 1);
		assertThat(reasons(failed)).extracting(StatusReason::cause, StatusReason::detail)
			.containsExactly(tuple(Cause.CHECK_FAILED, detail));
	}

	@Test
	void aCheckWithoutAResultHasNotFailed() {
		ClientData pending = checked(PROBE, "", 0);
		assertThat(reasons(pending)).extracting(StatusReason::cause).containsExactly(Cause.CHECK_PENDING);
	}

	@Test
	void aFailureHasItsStoredTime() {
		ClientData failed = client("""
				'status':'OUT_OF_SERVICE','fields':{},'failedAt':{'c':%d},'checks':[{'id':'c','name':'c',
				'state':'CRITICAL','output':'','reports':1,'ttlMs':0,'removalMs':1}]""".formatted(NOW.toEpochMilli()));
		assertThat(reasons(failed)).extracting(StatusReason::since).containsExactly(NOW);
	}

	@Test
	void anOwnStatusDiffersFromAnOverride() {
		assertThat(reasons(null)).extracting(StatusReason::cause).containsExactly(Cause.OWN_STATUS);
		assertThat(reasons(client("'status':'OUT_OF_SERVICE','fields':{'status':'DOWN'}")))
			.extracting(StatusReason::cause, StatusReason::detail)
			.containsExactly(tuple(Cause.OWN_STATUS, "DOWN"));
		assertThat(reasons(client("'status':'UP','override':'OUT_OF_SERVICE','fields':{}")))
			.extracting(StatusReason::cause)
			.containsExactly(Cause.OVERRIDE);
	}

	@Test
	void anOwnStatusHasTheReasonAndTheTimeOfTheInstance() {
		Map<String, String> metadata = Map.of("instance_status_reason", "the health is DOWN: db", "instance_status_at",
				NOW.toString());
		assertThat(reasons(null, metadata)).extracting(StatusReason::cause, StatusReason::detail, StatusReason::since)
			.containsExactly(tuple(Cause.OWN_STATUS, "the health is DOWN: db", NOW));
		assertThat(reasons(client("'status':'OUT_OF_SERVICE','fields':{'status':'DOWN'}"), metadata))
			.extracting(StatusReason::detail)
			.containsExactly("DOWN");
	}

	@Test
	void aLongReasonIsCutBetweenCharacters() {
		assertThat(reasons(null, Map.of("instance_status_reason", "🚲".repeat(201)))).extracting(StatusReason::detail)
			.containsExactly("🚲".repeat(197) + "...");
	}

	@ParameterizedTest
	@CsvSource({ "yesterday", "+1000000000-01-01T00:00:00Z", "-1000000000-01-01T00:00:00Z" })
	void aBlankReasonAndATimeThatIsNoDateAreOmitted(String time) {
		assertThat(reasons(null, Map.of("instance_status_reason", " ", "instance_status_at", time)))
			.extracting(StatusReason::detail, StatusReason::since)
			.containsExactly(tuple(null, null));
	}

	private static List<StatusReason> reasons(@Nullable ClientData client) {
		return reasons(client, Map.of());
	}

	private static List<StatusReason> reasons(@Nullable ClientData client, Map<String, String> metadata) {
		InstanceData data = new InstanceData("vm", 80, false, InstanceStatus.OUT_OF_SERVICE, metadata);
		return StatusReason.allOf(Instance.of("maps0000000001", "maps", 1, "/servers/maps0000000001", data, NOW,
				Layout.SEQUENTIAL, 1, null, null, false), client);
	}

}
