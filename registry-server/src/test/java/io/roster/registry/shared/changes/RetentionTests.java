package io.roster.registry.shared.changes;

import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RetentionTests {

	private final Retention retention = new Retention(1000);

	@Test
	void theLatestSingleChangesAreKept() {
		assertThat(countKept(5000, (entry) -> entry, (entry) -> null)).isEqualTo(1000);
	}

	@Test
	void largeTransactionsStayBounded() {
		assertThat(countKept(1_000_000, (entry) -> entry / 500, (entry) -> null))
			.isLessThanOrEqualTo(ChangeLog.MAX_RECORDS);
	}

	@Test
	void largeHostsStayBounded() {
		assertThat(countKept(1_000_000, (entry) -> entry, (entry) -> "h" + entry / 500))
			.isLessThanOrEqualTo(ChangeLog.MAX_RECORDS);
	}

	@Test
	void eachChangeOfAHostDisplacesOneSingleChangeEvenIfTheyOverlap() {
		countKept(80 * 13, (entry) -> -entry, (entry) -> "h" + entry % 80);
		assertThat(countKept(5000, (entry) -> entry, (entry) -> null)).isEqualTo(1000 - 80);
	}

	@Test
	void changesOfHostsDoNotShortenAnEarlierImport() {
		assertThat(countKept(80 * 13, (entry) -> -entry, (entry) -> "h" + entry / 13)).isGreaterThan(1000);
		assertThat(countKept(900, (entry) -> 1, (entry) -> null)).isEqualTo(900);
	}

	private long countKept(int entries, LongUnaryOperator revision, LongFunction<@Nullable String> hostChange) {
		return LongStream.range(0, entries)
			.filter((entry) -> this.retention.keeps(revision.applyAsLong(entry), hostChange.apply(entry)))
			.count();
	}

}
