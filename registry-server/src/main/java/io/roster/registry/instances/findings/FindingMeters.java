package io.roster.registry.instances.findings;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.roster.registry.shared.findings.Level;

/**
 * Publishes the findings as two gauges for each service. A gauge is above 0 only at the
 * level of its alert, so the alerts need no thresholds of their own.
 */
final class FindingMeters {

	private final MultiGauge downGauge;

	private final MultiGauge degradedGauge;

	private volatile Map<String, ServiceFinding> findingsByService = Map.of();

	private Set<String> registered = Set.of();

	FindingMeters(MeterRegistry meters) {
		this.downGauge = MultiGauge.builder("roster.services.down")
			.description("1 while a service has no instance that is up")
			.register(meters);
		this.degradedGauge = MultiGauge.builder("roster.services.degraded")
			.description("The share of a service's instances that are down or have died; 0 below the threshold")
			.register(meters);
	}

	void update(Set<String> listedServices, List<ServiceFinding> findings) {
		this.findingsByService = findings.stream()
			.collect(Collectors.toMap(ServiceFinding::service, Function.identity()));
		// A service that has lost all its instances is no longer listed.
		Set<String> services = new HashSet<>(listedServices);
		services.addAll(this.findingsByService.keySet());
		if (!services.equals(this.registered)) {
			this.registered = services;
			register(this.downGauge, Level.CRITICAL, (_) -> 1);
			register(this.degradedGauge, Level.WARNING, ServiceFinding::failedShare);
		}
	}

	private void register(MultiGauge gauge, Level level, ToDoubleFunction<ServiceFinding> value) {
		gauge.register(this.registered.stream()
			.map((service) -> MultiGauge.Row.of(Tags.of("service", service), () -> valueAt(service, level, value)))
			.toList());
	}

	private double valueAt(String service, Level level, ToDoubleFunction<ServiceFinding> value) {
		ServiceFinding finding = this.findingsByService.get(service);
		return (finding != null && finding.level() == level) ? value.applyAsDouble(finding) : 0;
	}

}
