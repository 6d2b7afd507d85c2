package io.roster.discovery.lane;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Which requests and which users enter a lane. */
class SharesTests {

	private static final int USERS = 20_000;

	private final Shares canary = share(Shares.NONE, "canary", "5");

	@ParameterizedTest
	@CsvSource({ "200, 1", "1000, 1", "100000, 1", "1000, 2", "1000, 20" })
	void aFivePercentShareGetsFourToSixPercentOfAnyRegularSampleOfRequests(int requests, int step) {
		new Random(1).longs(20)
			.forEach((first) -> assertThat(LongStream.range(0, requests)
				.filter((number) -> this.canary.chooseLaneForRequest(first + number * step) != null)
				.count() * 100.0 / requests).isBetween(4.0, 6.0));
	}

	@Test
	void eachLaneGetsItsShareOfTheUsers() {
		Shares shares = share(share(this.canary, "blue", "45"), "green", "50");
		Map.of("canary", 5.0, "blue", 45.0, "green", 50.0)
			.forEach((lane, percent) -> assertThat(users(shares, lane).size() * 100.0 / USERS).isBetween(percent - 1,
					percent + 1));
	}

	@Test
	void usersStayWhileTheirShareGrowsAndMostStayWhenAnotherEnds() {
		Set<Integer> before = users(this.canary, "canary");
		assertThat(users(share(this.canary, "canary", "20"), "canary").containsAll(before)).isTrue();
		Set<Integer> beside = users(share(this.canary, "blue", "5"), "canary");
		assertThat(beside.stream().filter(before::contains).count()).isGreaterThan(beside.size() * 9L / 10);
	}

	@ParameterizedTest
	@ValueSource(strings = { "-1", "95.01", "101", "0.001", "1e999999999" })
	void anInvalidShareIsRejected(String percent) {
		assertThatIllegalArgumentException().isThrownBy(() -> share(this.canary, "blue", percent));
	}

	@Test
	void theZnodeKeepsSharesAndForgetsZero() {
		byte[] data = share(share(share(this.canary, "Blue", "0.25"), "green", "50"), "canary", "0").toBytes();
		assertThat(new String(data, StandardCharsets.UTF_8)).isEqualTo("{\"blue\":0.25,\"green\":50}");
		assertThat(Shares.parse(data).toBytes()).isEqualTo(data);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "", "canary=5", "[5]", "{\"a b\":5}", "{\"a\":60,\"b\":60}", "{\"a\":\"5\"}", "{\"a\":1e999}" })
	void invalidZnodeDataYieldsNoShares(String data) {
		assertThat(Shares.parse(data.getBytes(StandardCharsets.UTF_8)).lanes()).isEmpty();
	}

	private static Shares share(Shares shares, String lane, String percent) {
		return shares.with(lane, new BigDecimal(percent));
	}

	private static Set<Integer> users(Shares shares, String lane) {
		return IntStream.range(0, USERS)
			.filter((user) -> lane.equals(shares.chooseLaneForUser("user-" + user)))
			.boxed()
			.collect(Collectors.toSet());
	}

}
