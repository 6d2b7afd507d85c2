package io.roster.registry.instances.replicas;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import io.roster.registry.instances.replicas.CheckReport.Unreachable;
import io.roster.registry.instances.replicas.WorkShares.CheckDuty;
import io.roster.registry.instances.replicas.WorkShares.Replica;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The data of a replica's znode, beside a replica of 0.1.0-preview.9.
 */
class ReplicaDataTests {

	private static final Unreachable UNREACHABLE = new Unreachable("roster-3:8760", 2, "10.0.0.7:80");

	private static final ReplicaData ASIDE = new ReplicaData("new", Set.of("import"),
			new CheckReport(true, Set.of("10.0.0.7:80"), Map.of("[fd00::1]:80", 3), UNREACHABLE));

	private static final byte[] OF_PREVIEW_9 = """
			{"process":"old","offers":["import"],"checks":{"questions":["k1"],"answering":[],"lost":[],"silent":["k2"],
			"unreachable":{"replica":"roster-3:8760","instances":2,"example":"10.0.0.7:80"}}}"""
		.getBytes(StandardCharsets.UTF_8);

	@Test
	void dataIsReadAsItWasWritten() {
		assertThat(ReplicaData.read(ASIDE.toBytes())).isEqualTo(ASIDE);
	}

	@Test
	void dataHasTheFieldsThatPreview9Requires() {
		JsonNode checks = JsonMapper.shared().readTree(ASIDE.toBytes()).required("checks");
		assertThat(List.of("questions", "answering", "lost", "silent"))
			.allSatisfy((field) -> assertThat(checks.path(field)).hasToString("[]"));
	}

	@Test
	void theOffersAndTheFindingOfPreview9AreRead() {
		assertThat(ReplicaData.read(OF_PREVIEW_9)).isEqualTo(
				new ReplicaData("old", Set.of("import"), new CheckReport(false, Set.of(), Map.of(), UNREACHABLE)));
	}

	@Test
	void preview9NeitherStepsAsideNorTakesOver() {
		ReplicaData sound = new ReplicaData("new", Set.of(), CheckReport.EMPTY);
		ReplicaData soundOfPreview9 = new ReplicaData("old", Set.of(), new CheckReport(null, null, null, null));
		List<CheckDuty> byHash = dutiesOfNewReplica(new Replica("a", sound), new Replica("b", null));
		assertThat(byHash).contains(CheckDuty.DECIDE, CheckDuty.NONE);
		assertThat(dutiesOfNewReplica(new Replica("a", sound), new Replica("b", ReplicaData.read(OF_PREVIEW_9))))
			.isEqualTo(byHash);
		assertThat(dutiesOfNewReplica(new Replica("a", ASIDE), new Replica("b", soundOfPreview9))).isEqualTo(byHash);
	}

	private static List<CheckDuty> dutiesOfNewReplica(Replica own, Replica other) {
		WorkShares shares = new WorkShares(List.of(own, other));
		return IntStream.range(0, 50).mapToObj((id) -> shares.dutyFor("rest-" + id, own.name()::equals)).toList();
	}

}
