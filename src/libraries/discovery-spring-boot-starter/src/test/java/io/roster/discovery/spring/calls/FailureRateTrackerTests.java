package io.roster.discovery.spring.calls;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class FailureRateTrackerTests {

	private final FailureRateTracker share = new FailureRateTracker();

	private final SplittableRandom random = new SplittableRandom(1);

	private long now = -TimeUnit.SECONDS.toNanos(30);

	@ParameterizedTest
	@CsvSource({ "7,0.43", "6,0.75", "2,1", "1000,0.25" })
	void failuresAreReportedWithinTwelveSecondsAndUntilRecovery(int perSecond, double failing) {
		play(120, perSecond, 0);
		assertThat(play(12, perSecond, failing).get(3)).isGreaterThanOrEqualTo(20);
		assertThat(play(60, perSecond, failing)).allMatch((percent) -> percent >= 20);
		assertThat(play(15, perSecond, 0).get(4)).isLessThan(20);
	}

	@ParameterizedTest
	@CsvSource({ "1,0.05", "2,0.03", "10,0.05", "200,0.02", "200,0.05" })
	void anHourOfBackgroundErrorsCostsFewWritesAndRaisesNoAlarm(int perSecond, double failing) {
		List<Integer> figures = play(3600, perSecond, failing);
		assertThat(figures).allMatch((percent) -> percent < 20);
		long writes = IntStream.range(1, figures.size())
			.filter((i) -> !figures.get(i).equals(figures.get(i - 1)))
			.count();
		assertThat(writes).isLessThanOrEqualTo(30);
	}

	@Test
	void aSingleBurstOfFailuresIsNotReported() {
		play(60, 2, 0);
		IntStream.range(0, 500).forEach((i) -> this.share.recordFailure("no answer", this.now));
		assertThat(play(90, 2, 0)).containsOnly(0);
	}

	@Test
	void aSingleBurstOnTopOfBackgroundErrorsRaisesNoAlarm() {
		play(60, 50, 0.03);
		IntStream.range(0, 500).forEach((i) -> this.share.recordFailure("no answer", this.now));
		assertThat(play(90, 50, 0.03)).allMatch((percent) -> percent < 20);
	}

	@Test
	void theFailureRateExpiresAfterAMinuteWithoutRequests() {
		assertThat(play(6, 2, 1)).endsWith(100);
		this.now += TimeUnit.MINUTES.toNanos(1);
		assertThat(this.share.current(this.now).percent()).isZero();
	}

	/** Returns the figure of every third second. */
	private List<Integer> play(int seconds, int perSecond, double failing) {
		List<Integer> figures = new ArrayList<>();
		for (int request = 1; request <= seconds * perSecond; request++) {
			this.now += TimeUnit.SECONDS.toNanos(1) / perSecond;
			if (this.random.nextDouble() < failing) {
				this.share.recordFailure("500", this.now);
			}
			else {
				this.share.recordSuccess(this.now);
			}
			if (request % (3 * perSecond) == 0) {
				figures.add(this.share.current(this.now).percent());
			}
		}
		return figures;
	}

}
