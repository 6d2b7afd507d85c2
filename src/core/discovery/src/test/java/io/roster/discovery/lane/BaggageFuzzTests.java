package io.roster.discovery.lane;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Anybody may send any header, and write any share into the znode. */
class BaggageFuzzTests {

	static Stream<byte[]> seeds() {
		return Stream
			.of("", "lane=anna", "a=1, Lane = BOB;p=2,lane=x", "lane=,lane=a-", "lane=b%6fb,,", "a=lane=b",
					"lane=\u212a", "{\"canary\":5}")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void aRequestHasOnlyTheLaneThatItIsGiven(byte[] data) {
		List<String> lines = new String(data, StandardCharsets.UTF_8).lines().toList();
		assertThat(Optional.ofNullable(Baggage.lane(lines)).stream())
			.allMatch((lane) -> lane.matches("[a-z0-9-]{1,40}"));
		List<String> without = Baggage.withLane(lines, null);
		assertThat(Baggage.lane(without)).isNull();
		assertThat(Baggage.lane(Baggage.withLane(lines, "mine"))).isEqualTo("mine");
		assertThat(Baggage.withLane(Baggage.withLane(lines, "mine"), null)).isEqualTo(without);
		assertThat(Shares.parse(data).lanes()).allMatch((lane) -> lane.equals(Lanes.parse(lane)));
	}

}
