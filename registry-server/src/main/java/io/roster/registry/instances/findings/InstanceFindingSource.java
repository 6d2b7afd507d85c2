package io.roster.registry.instances.findings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.registry.instances.catalog.DirectoryCache;
import io.roster.registry.instances.lane.FindingScope;
import io.roster.registry.instances.lane.LaneShares;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.PartReport;
import io.roster.registry.shared.findings.Sentences;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Counts the instances, and lists those that may be gone or that an operator has taken
 * out.
 */
@Component
@Order(21)
class InstanceFindingSource implements FindingSource {

	private final DirectoryCache<PartReport> current;

	InstanceFindingSource(Directory directory, LaneShares shares) {
		this.current = new DirectoryCache<>(directory, () -> inspect(directory, shares.findingScope()));
		shares.onChange(this.current::invalidate);
	}

	@Override
	public String question() {
		return "Whether instances are taken out";
	}

	@Override
	public String topic() {
		return "Services";
	}

	@Override
	public void inspect(PartReport report, @Nullable String authorization) {
		report.include(this.current.get());
	}

	private static PartReport inspect(Directory directory, FindingScope scope) {
		PartReport report = new PartReport();
		List<ServiceCatalog.Entry> services = directory.services().services();
		List<Instance> counted = new ArrayList<>();
		long all = 0;
		long up = 0;
		for (ServiceCatalog.Entry service : services) {
			List<Instance> instances = directory.instances(service.name()).instances();
			all += instances.size();
			up += instances.stream().filter(ServiceState::isUp).count();
			if (scope.includes(service.name())) {
				counted.addAll(instances);
				addSuspects(report, service.name(), instances);
			}
		}
		report.summarize("Services", "%s, %s, %d up".formatted(Sentences.count(services.size(), "service"),
				Sentences.count(all, "instance"), up));
		addPlannedWork(report, counted.stream().filter((instance) -> !instance.suspect()).toList());
		return report;
	}

	/** A single suspect is the last instance, so its service is reported as down. */
	private static void addSuspects(PartReport report, String service, List<Instance> instances) {
		long suspects = instances.stream().filter((instance) -> instance.suspect() && instance.routable()).count();
		if (suspects > 1) {
			report.add(Finding.of(Kind.SUSPECTS, service, "%s: %d instances may be gone.".formatted(service, suspects))
				.withDetail(
						"They left ZooKeeper at the same time, which can be a network fault, so Roster still lists them.")
				.with("suspects", suspects));
		}
	}

	private static void addPlannedWork(PartReport report, List<Instance> instances) {
		Map<String, Long> outByHost = instances.stream()
			.filter((instance) -> StatusSetting.of(instance) != null)
			.collect(Collectors.groupingBy(InstanceFindingSource::hostOf, Collectors.counting()));
		if (outByHost.isEmpty()) {
			return;
		}
		instances.stream().filter(Instance::routable).map(InstanceFindingSource::hostOf).forEach(outByHost::remove);
		for (Instance instance : instances) {
			StatusSetting setting = StatusSetting.of(instance);
			if (setting != null) {
				String host = hostOf(instance);
				boolean isHostOut = !host.isEmpty() && outByHost.getOrDefault(host, 0L) > 1;
				report.add(toFinding(instance, setting).with("wholeHost", isHostOut ? host : null));
			}
		}
	}

	private static String hostOf(Instance instance) {
		return Objects.requireNonNullElse(instance.address(), "").toLowerCase(Locale.ROOT);
	}

	private static Finding toFinding(Instance instance, StatusSetting setting) {
		String address = Sentences.address(instance.address(), instance.port(), instance.id());
		String since = (setting.at() != null) ? " since " + setting.at() : "";
		String reason = (setting.reason() != null) ? " (" + setting.reason() + ")" : "";
		String text = "%s %s is %s%s, by %s%s.".formatted(instance.name(), address, instance.status(), since,
				setting.by(), reason);
		return Finding.of(Kind.OUT, instance.name(), text)
			.with("address", address)
			.with("status", instance.status())
			.with("since", setting.at())
			.with("by", setting.by())
			.with("reason", setting.reason());
	}

}
