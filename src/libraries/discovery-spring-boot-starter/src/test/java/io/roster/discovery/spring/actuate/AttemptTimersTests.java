package io.roster.discovery.spring.actuate;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;

import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.observation.MeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.spring.loadbalancer.Attempt;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the timers with those of Micrometer's default handler. */
@NullMarked
class AttemptTimersTests {

	@Test
	void recordsTheSameTimersWithFiltersErrorsAndAClearedRegistry() {
		assertThat(timers(AttemptTimers::new)).hasSize(4)
			.containsExactlyInAnyOrder(timers(DefaultMeterObservationHandler::new));
	}

	private static String[] timers(Function<MeterRegistry, MeterObservationHandler<?>> handler) {
		MockClock clock = new MockClock();
		SimpleMeterRegistry meters = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
		ObservationRegistry observations = ObservationRegistry.create();
		observations.observationConfig().observationHandler(handler.apply(meters)).observationFilter((context) -> {
			context.setName("renamed");
			return context.addLowCardinalityKeyValue(KeyValue.of("region", "north"));
		});
		for (int call = 0; call < 24; call++) {
			if (call == 12) {
				meters.clear();
			}
			Observation attempt = Observation.start(Attempt.OBSERVATION, Attempt.Context::new, observations)
				.lowCardinalityKeyValue("service", "service-" + call % 2);
			clock.add(Duration.ofMillis(call));
			if (call % 3 == 0) {
				attempt.error(new IOException());
			}
			attempt.stop();
		}
		return meters.getMetersAsString().lines().filter((line) -> line.contains("(TIMER)")).toArray(String[]::new);
	}

}
