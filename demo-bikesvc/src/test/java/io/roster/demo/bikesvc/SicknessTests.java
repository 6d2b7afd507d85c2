package io.roster.demo.bikesvc;

import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** With a ticker that the test moves. */
class SicknessTests {

	@Test
	void aSicknessEndsByItself() {
		AtomicLong nanos = new AtomicLong(-1);
		Sickness sickness = new Sickness(nanos::get);
		assertThat(sickness.isSick()).isFalse();
		sickness.setSick(true);
		nanos.addAndGet(Sickness.MAX_DURATION.toNanos() - 1);
		assertThat(sickness.isSick()).isTrue();
		nanos.incrementAndGet();
		assertThat(sickness.isSick()).isFalse();
	}

}
