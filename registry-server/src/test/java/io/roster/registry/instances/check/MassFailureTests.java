package io.roster.registry.instances.check;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Which failures of checks are written late. */
class MassFailureTests {

	private final AtomicLong now = new AtomicLong();

	private final MassFailure<Integer> failure = new MassFailure<>(this.now::get);

	@ParameterizedTest
	@CsvSource({ "2, 2, false", "3, 3, true", "100, 25, false", "100, 26, true" })
	void needsMoreThanTwoChecksAndMoreThanAQuarter(int checks, int failing, boolean expected) {
		IntStream.range(0, checks).forEach(this.failure::markPassing);
		IntStream.range(0, failing).forEach(this.failure::markNewlyFailing);
		assertThat(this.failure.includes(0)).isEqualTo(expected);
	}

	@Test
	void eachFailureCountsForItsOwnGracePeriod() {
		IntStream.range(0, 4).forEach(this.failure::markNewlyFailing);
		this.now.addAndGet(Duration.ofSeconds(29).toNanos());
		IntStream.range(0, 3).forEach(this.failure::markPassing);
		IntStream.range(0, 3).forEach(this.failure::markNewlyFailing);
		assertThat(IntStream.range(0, 4).filter(this.failure::includes)).containsExactly(0, 1, 2, 3);
		this.now.addAndGet(Duration.ofSeconds(1).toNanos());
		assertThat(IntStream.range(0, 4).filter(this.failure::includes)).containsExactly(0, 1, 2);
	}

	@Test
	void endsWhenChecksPassOrLeave() {
		IntStream.range(0, 4).forEach(this.failure::markNewlyFailing);
		this.failure.markPassing(3);
		assertThat(IntStream.range(0, 4).filter(this.failure::includes)).containsExactly(0, 1, 2);
		this.failure.remove(2);
		assertThat(this.failure.includes(0)).isFalse();
	}

}
