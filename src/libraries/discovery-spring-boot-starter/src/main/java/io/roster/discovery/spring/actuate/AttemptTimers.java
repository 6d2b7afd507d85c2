package io.roster.discovery.spring.actuate;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.micrometer.common.KeyValues;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.observation.MeterObservationHandler;
import io.micrometer.observation.Observation;
import io.roster.discovery.spring.loadbalancer.Attempt;

import org.springframework.core.Ordered;

/**
 * Records the timer of attempts. Micrometer's default handler records the same timer, but
 * looks it up in the registry for each observation, and may add a long task timer. Spring
 * Boot gives an observation only to the first meter handler that supports it.
 */
final class AttemptTimers implements MeterObservationHandler<Observation.Context>, Ordered {

	/** An observation filter can add tags with any number of values. */
	private static final int MAX_CACHED = 10_000;

	private final MeterRegistry registry;

	private final Map<Key, Timer> timers = new ConcurrentHashMap<>();

	AttemptTimers(MeterRegistry registry) {
		this.registry = registry;
		registry.config().onMeterRemoved((meter) -> {
			if (meter instanceof Timer) {
				this.timers.clear();
			}
		});
	}

	@Override
	public int getOrder() {
		return 0;
	}

	@Override
	public boolean supportsContext(Observation.Context context) {
		return context instanceof Attempt.Context;
	}

	@Override
	public void onStart(Observation.Context context) {
		context.put(Timer.Sample.class, Timer.start(this.registry));
	}

	@Override
	public void onStop(Observation.Context context) {
		Throwable error = context.getError();
		Key key = new Key(String.valueOf(context.getName()), context.getLowCardinalityKeyValues(),
				(error != null) ? error.getClass().getSimpleName() : "none");
		Timer cached = this.timers.get(key);
		Timer.Sample sample = context.getRequired(Timer.Sample.class);
		sample.stop((cached != null) ? cached : register(key));
	}

	private Timer register(Key key) {
		Timer.Builder builder = Timer.builder(key.name());
		key.tags().forEach((tag) -> builder.tag(tag.getKey(), tag.getValue()));
		Timer timer = builder.tag("error", key.error()).register(this.registry);
		if (this.timers.size() < MAX_CACHED) {
			this.timers.put(key, timer);
		}
		return timer;
	}

	private record Key(String name, KeyValues tags, String error) {
	}

}
