package io.roster.registry.instances.calls;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.roster.registry.instances.calls.CallsView.EjectionView;
import io.roster.registry.instances.calls.CallsView.FailureView;

/**
 * Publishes two gauges for each service: the number of sick instances, which most callers
 * have ejected, and the share of failed requests.
 */
final class CallMeters {

	private final MultiGauge sickGauge;

	private final MultiGauge failingGauge;

	private volatile Map<String, Long> sickInstanceCounts = Map.of();

	private volatile Map<String, Double> failureRatios = Map.of();

	private Set<String> registered = Set.of();

	CallMeters(MeterRegistry meters) {
		this.sickGauge = MultiGauge.builder("roster.calls.sick")
			.description("Instances that are UP, and that most callers have ejected")
			.register(meters);
		this.failingGauge = MultiGauge.builder("roster.calls.failing")
			.description("The share of failed requests of a failing service; 0 below the threshold")
			.register(meters);
	}

	/**
	 * Updates the gauge values from the given view, using only its first
	 * {@link CallsView#MAX_FAILURES} failing services. Registers the gauges again if the
	 * set of registered or failing services has changed.
	 */
	void update(CallsView view, Set<String> registered) {
		Set<String> failingBefore = this.failureRatios.keySet();
		this.sickInstanceCounts = view.ejections()
			.stream()
			.filter(EjectionView::sick)
			.collect(Collectors.groupingBy(EjectionView::service, Collectors.counting()));
		this.failureRatios = view.failures()
			.stream()
			.limit(CallsView.MAX_FAILURES)
			.collect(Collectors.toMap(FailureView::service, (failure) -> failure.failedPercent() / 100.0));
		boolean hasSameServices = registered.equals(this.registered)
				&& failingBefore.equals(this.failureRatios.keySet());
		this.registered = registered;
		if (!hasSameServices) {
			registerGauges();
		}
	}

	private void registerGauges() {
		Set<String> services = new HashSet<>(this.registered);
		register(this.sickGauge, services, (service) -> this.sickInstanceCounts.getOrDefault(service, 0L));
		// A service that has lost all its instances is no longer registered.
		services.addAll(this.failureRatios.keySet());
		register(this.failingGauge, services, (service) -> this.failureRatios.getOrDefault(service, 0.0));
	}

	private static void register(MultiGauge gauge, Set<String> services, Function<String, Number> value) {
		gauge.register(services.stream()
			.map((service) -> MultiGauge.Row.of(Tags.of("service", service), () -> value.apply(service)))
			.toList());
	}

}
