package io.roster.http.limit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.roster.coordination.thread.TaskThread;

/**
 * Collects the usage of all limits of this process, and publishes it as a gauge. This
 * class is thread-safe.
 * <p>
 * The number of principals has no bound. So a share has a series only while it is near
 * its limit, and only the fullest shares of each limit are reported.
 */
public final class Limits implements AutoCloseable {

	private static final int MAX_REPORTED_PER_LIMIT = 10;

	private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

	private final List<LimitSource> sources;

	private final MultiGauge gauge;

	private final TaskThread thread = new TaskThread("limit-usage");

	private volatile Map<Tags, Double> fractions = Map.of();

	/**
	 * Creates an instance, and starts to refresh the gauge periodically.
	 * @param sources the beans that have limits
	 * @param meters the registry for the gauge
	 */
	public Limits(List<LimitSource> sources, MeterRegistry meters) {
		this.sources = List.copyOf(sources);
		this.gauge = MultiGauge.builder("roster.limits.usage")
			.description("Used fraction of a limit, or of a principal's share of it")
			.register(meters);
		this.thread.repeat(this::refreshGauge, REFRESH_INTERVAL);
	}

	/**
	 * Returns the limits and shares of which at least 80% are in use now.
	 * @return the usages, the fullest first
	 */
	public List<LimitUsage> near() {
		return fullestUsages().stream().filter(LimitUsage::reachesWarning).toList();
	}

	private List<LimitUsage> fullestUsages() {
		List<LimitUsage> all = this.sources.stream()
			.flatMap((source) -> source.limitUsage().stream())
			.filter((usage) -> usage.principal() == null || usage.reachesWarning())
			.sorted(Comparator.comparingDouble(LimitUsage::fraction).reversed())
			.toList();
		Map<List<?>, Integer> counts = new HashMap<>();
		List<LimitUsage> fullest = new ArrayList<>();
		for (LimitUsage usage : all) {
			// Count the shares separately, so that they never displace the total.
			List<?> group = List.of(usage.limit(), usage.principal() != null);
			if (counts.merge(group, 1, Integer::sum) <= MAX_REPORTED_PER_LIMIT) {
				fullest.add(usage);
			}
		}
		return fullest;
	}

	synchronized void refreshGauge() {
		Map<Tags, Double> latest = new HashMap<>();
		for (LimitUsage usage : fullestUsages()) {
			Tags tags = Tags.of("limit", usage.limit(), "principal", Objects.requireNonNullElse(usage.principal(), ""));
			latest.merge(tags, usage.fraction(), Math::max);
		}
		this.fractions = latest;
		// Overwriting a row would remove its series for a moment, which resets an alert.
		List<MultiGauge.Row<?>> rows = new ArrayList<>();
		for (Tags tags : latest.keySet()) {
			rows.add(MultiGauge.Row.of(tags, this, (limits) -> limits.fractions.getOrDefault(tags, 0.0)));
		}
		this.gauge.register(rows);
	}

	@Override
	public void close() {
		this.thread.close();
	}

}
