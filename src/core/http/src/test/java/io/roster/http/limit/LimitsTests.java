package io.roster.http.limit;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LimitsTests {

	private static final Limit SEATS = new Limit("seats", "seats in %s", "bus.seats");

	private final List<LimitUsage> usage = new CopyOnWriteArrayList<>();

	private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

	private final Limits limits = new Limits(List.of(() -> List.copyOf(this.usage)), this.meters);

	@AfterEach
	void close() {
		this.limits.close();
	}

	@Test
	void aLimitIsNearFrom80PercentOnAndTheFullestComesFirst() {
		this.usage.addAll(List.of(SEATS.usage("a", null, 799, 1000), SEATS.usage("b%d", null, 800, 1000),
				SEATS.usage("c", "%s", 9, 10)));
		assertThat(this.limits.near()).extracting(LimitUsage::text)
			.containsExactly("The principal '%s' uses 9 of 10 seats in c (90%). The limit depends on bus.seats.",
					"800 of 1000 seats in b%d are in use (80%). The limit depends on bus.seats.");
	}

	@Test
	void aShareHasASeriesOnlyWhileItIsNear() {
		this.usage.addAll(List.of(SEATS.usage("a", null, 1, 10), SEATS.usage("b", null, 2, 10),
				SEATS.usage("a", "ann", 8, 10), SEATS.usage("a", "bob", 7, 10)));
		assertThat(series()).containsExactlyInAnyOrder("=0.2", "ann=0.8");
		this.usage.set(2, SEATS.usage("a", "ann", 9, 10));
		assertThat(series()).containsExactlyInAnyOrder("=0.2", "ann=0.9");
		this.usage.remove(2);
		assertThat(series()).containsExactly("=0.2");
	}

	@Test
	void manyFullSharesAreCutOffAndLeaveTheTotal() {
		this.usage.add(SEATS.usage("a", null, 8, 10));
		for (int i = 0; i < 100; i++) {
			this.usage.add(SEATS.usage("a", "principal-" + i, 1, 1));
		}
		assertThat(series()).hasSize(11).contains("=0.8");
		assertThat(this.limits.near()).hasSize(11);
	}

	private List<String> series() {
		this.limits.refreshGauge();
		return this.meters.get("roster.limits.usage").gauges().stream().map(LimitsTests::describe).toList();
	}

	private static String describe(Gauge gauge) {
		return gauge.getId().getTag("principal") + "=" + gauge.value();
	}

}
