package io.roster.registry.instances.replicas;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import io.roster.registry.instances.replicas.CheckReport.Unreachable;
import io.roster.registry.instances.replicas.WorkShares.CheckDuty;
import io.roster.registry.instances.replicas.WorkShares.Replica;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The data of a replica's znode. */
class ReplicaDataTests {

	private static final Unreachable UNREACHABLE = new Unreachable("roster-3:8760", 2, "10.0.0.7:80");

	private static final ReplicaData ASIDE = new ReplicaData("new", Set.of("import"),
			new CheckReport(true, Set.of("10.0.0.7:80"), Map.of("[fd00::1]:80", 3), UNREACHABLE));

	@Test
	void dataIsReadAsItWasWritten() {
		assertThat(ReplicaData.read(ASIDE.toBytes())).isEqualTo(ASIDE);
	}

	@Test
	void unknownFieldsAreIgnored() {
		assertThat(read("""
				{"process":"new","offers":["import"],"other":1,"checks":{"takesPart":true,"sample":[],"reached":{},
				"unreachable":null,"questions":[]}}"""))
			.isEqualTo(new ReplicaData("new", Set.of("import"), CheckReport.EMPTY));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "{", "{}", "{\"process\":\"a\",\"offers\":[],\"checks\":{\"takesPart\":true}}" })
	void incompleteDataIsUnreadable(String json) {
		assertThat(read(json)).isNull();
	}

	@Test
	void aReplicaThatIsStartingOrUnreadableKeepsItsChecksAndTakesOverNone() {
		Replica sound = new Replica("a", new ReplicaData("new", Set.of(), CheckReport.EMPTY));
		Replica aside = new Replica("a", ASIDE);
		Replica starting = new Replica("b", new ReplicaData("other", Set.of(), CheckReport.STARTING));
		List<CheckDuty> byHash = dutiesOf(sound, starting);
		assertThat(byHash).contains(CheckDuty.DECIDE, CheckDuty.NONE);
		assertThat(dutiesOf(aside, starting)).isEqualTo(byHash);
		assertThat(dutiesOf(aside, new Replica("b", null))).isEqualTo(byHash);
	}

	private static @Nullable ReplicaData read(String json) {
		return ReplicaData.read(json.getBytes(StandardCharsets.UTF_8));
	}

	private static List<CheckDuty> dutiesOf(Replica own, Replica other) {
		WorkShares shares = new WorkShares(List.of(own, other));
		return IntStream.range(0, 50).mapToObj((id) -> shares.dutyFor("rest-" + id, own.name()::equals)).toList();
	}

}
