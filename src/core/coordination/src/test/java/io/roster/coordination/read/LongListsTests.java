package io.roster.coordination.read;

import java.time.Duration;

import io.roster.coordination.read.ListMeasurement.Outcome;
import io.roster.coordination.read.LongLists.Verdict;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LongListsTests {

	private static final int BUFFER = 1_000;

	private long now;

	private final LongLists lists = new LongLists(() -> this.now);

	@BeforeEach
	void suspectOneList() {
		this.lists.suspect("/list");
	}

	@Test
	void onlyASuspectIsMeasured() {
		assertThat(this.lists.check("/other", 1_000_000, BUFFER)).isEqualTo(Verdict.LIST);
		assertThat(this.lists.check("/list", 1, BUFFER)).isEqualTo(Verdict.MEASURE);
	}

	@ParameterizedTest
	@CsvSource({ "MEASURED, 999, LIST, LIST", "MEASURED, 1000, TOO_LONG, TOO_LONG",
			"UNAVAILABLE, 0, LIST_UNMEASURED, LIST", "LOST, 0, MEASURE_LATER, MEASURE" })
	void aMeasurementDecidesThisAttemptAndTheNext(Outcome outcome, int bytes, Verdict verdict, Verdict next) {
		assertThat(this.lists.recordMeasurement("/list", 100, BUFFER, new ListMeasurement(outcome, bytes)))
			.isEqualTo(verdict);
		assertThat(this.lists.check("/list", 100, BUFFER)).isEqualTo(next);
	}

	@Test
	void aListThatWasTooLongIsMeasuredAgainWhenItHasFewEnoughChildren() {
		measureTwiceTheBuffer();
		assertThat(this.lists.check("/list", 50, BUFFER)).isEqualTo(Verdict.TOO_LONG);
		assertThat(this.lists.check("/list", 49, BUFFER)).isEqualTo(Verdict.MEASURE);
	}

	@Test
	void aListThatWasTooLongIsMeasuredAgainAfterTenMinutes() {
		measureTwiceTheBuffer();
		this.now += Duration.ofMinutes(10).toNanos() - 1;
		assertThat(this.lists.check("/list", 100, BUFFER)).isEqualTo(Verdict.TOO_LONG);
		this.now++;
		assertThat(this.lists.check("/list", 100, BUFFER)).isEqualTo(Verdict.MEASURE);
	}

	@Test
	void aCompleteReadClearsTheSuspects() {
		measureTwiceTheBuffer();
		this.lists.clear();
		assertThat(this.lists.check("/list", 100, BUFFER)).isEqualTo(Verdict.LIST);
	}

	private void measureTwiceTheBuffer() {
		this.lists.recordMeasurement("/list", 100, BUFFER, new ListMeasurement(Outcome.MEASURED, 2 * BUFFER));
	}

}
