package io.roster.discovery.spring.actuate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceEvent;
import io.roster.discovery.directory.ServiceListener;
import io.roster.discovery.spring.InstanceCounts;
import io.roster.discovery.spring.ServiceNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the {@code roster.discovery.instances} gauges, by service and status. The
 * gauges are added with a service's first instance and removed with its last, so that the
 * meter registry does not fill up with old services. A service that has not been read has
 * no gauges. At most {@value #MAX_SERVICES} services have gauges.
 */
final class ServiceMeters implements ServiceListener {

	static final int MAX_SERVICES = 500;

	private static final Logger logger = LoggerFactory.getLogger(ServiceMeters.class);

	private final Directory directory;

	private final MeterRegistry registry;

	private final Map<String, List<Gauge>> meters = new HashMap<>();

	private boolean limitWarningLogged;

	private boolean closed;

	ServiceMeters(Directory directory, MeterRegistry registry) {
		this.directory = directory;
		this.registry = registry;
	}

	/**
	 * Using the current list is safe: if it is newer than the event, another event
	 * follows.
	 */
	@Override
	public synchronized void onEvent(ServiceEvent event) {
		if (this.closed || event instanceof ServiceEvent.Updated || ServiceNames.isNameAlone(event)) {
			return;
		}
		String service = event.service();
		if (this.directory.instances(service).instances().isEmpty()) {
			this.meters.getOrDefault(service, List.of()).forEach(this.registry::remove);
			this.meters.remove(service);
		}
		else if (!this.meters.containsKey(service)) {
			addGauges(service);
		}
	}

	private void addGauges(String service) {
		if (this.meters.size() < MAX_SERVICES) {
			List<Gauge> gauges = InstanceCounts.STATUSES.stream().map((status) -> register(service, status)).toList();
			this.meters.put(service, gauges);
		}
		else if (!this.limitWarningLogged) {
			this.limitWarningLogged = true;
			logger.warn(
					"There are more than {} services. Further services, {} for example, have no metric roster.discovery.instances",
					MAX_SERVICES, service);
		}
	}

	private Gauge register(String service, String status) {
		return Gauge
			.builder("roster.discovery.instances", this.directory,
					(directory) -> InstanceCounts.count(directory.instances(service), status))
			.description("Instances of a service, by status")
			.baseUnit("instances")
			.tag("service", service)
			.tag("status", status)
			.register(this.registry);
	}

	/**
	 * Removes all gauges and ignores further events.
	 */
	synchronized void close() {
		this.closed = true;
		for (List<Gauge> gauges : this.meters.values()) {
			gauges.forEach(this.registry::remove);
		}
		this.meters.clear();
	}

}
