package io.roster.discovery.spring.calls;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

import io.roster.coordination.Coordination;
import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.ReportNode;
import io.roster.discovery.balance.Symptom;
import io.roster.discovery.spring.ReserveLookup;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.calls.CalledServices.ServiceStatistics;
import io.roster.discovery.spring.calls.ReportContent.ReportingApplication;
import io.roster.discovery.spring.calls.ReportContent.CallSummary;
import io.roster.discovery.spring.calls.ReportContent.Fault;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Publishes this application's call report to ZooKeeper. Every three seconds, the
 * {@link CalledServices} are compared with the current instance lists, and the report is
 * written if it has changed significantly.
 * <p>
 * A failing instance, or a service without instances, is reported until it recovers, or
 * until a minute after the last failed request.
 */
final class CallReportPublisher implements SmartInitializingSingleton, AutoCloseable {

	private static final Duration INTERVAL = Duration.ofSeconds(3);

	private final TaskThread thread = new TaskThread("roster-call-report");

	private final CalledServices services;

	private final ServiceLookup lookup;

	private final ReserveLookup reserves;

	private final Coordination coordination;

	private final Supplier<ReportingApplication> caller;

	private final ReportNode node;

	CallReportPublisher(CalledServices services, ServiceLookup lookup, ReserveLookup reserves,
			Coordination coordination, Supplier<ReportingApplication> caller) {
		this.services = services;
		this.lookup = lookup;
		this.reserves = reserves;
		this.coordination = coordination;
		this.caller = caller;
		this.node = new ReportNode(coordination.client());
	}

	@Override
	public void afterSingletonsInstantiated() {
		// Delay the first report, because the application's port is not known yet.
		this.thread.runAfter(INTERVAL, () -> this.thread.repeat(this::publish, INTERVAL));
	}

	/**
	 * Builds the report and writes it if it has changed significantly. A service whose
	 * summary counts no instances is included only if a request recently failed to find
	 * one and its list is loaded. Does nothing while disconnected.
	 */
	synchronized void publish() {
		if (!this.coordination.status().connected()) {
			return;
		}
		List<CallSummary> summaries = new ArrayList<>();
		for (Map.Entry<String, ServiceStatistics> service : this.services.current().entrySet()) {
			CallSummary summary = summarizeCalls(service.getKey(), service.getValue());
			if (summary.instances() > 0 || isConfirmedMissing(service.getKey())) {
				summaries.add(summary);
			}
		}
		ReportContent content = new ReportContent(this.caller.get(), summaries, this.services.isTruncated());
		this.node.publish(content.changeKey(), () -> content.toJson(System.nanoTime()), this.node.session());
	}

	/** May block briefly to load the list. */
	private boolean isConfirmedMissing(String service) {
		return this.services.isMissed(service) && this.lookup.all(service).loaded();
	}

	/**
	 * Also updates the service's reported failure rate, and may block while the service
	 * is first read.
	 */
	private CallSummary summarizeCalls(String name, ServiceStatistics statistics) {
		List<ServiceInstance> listed = new ArrayList<>(this.lookup.routable(name));
		listed.addAll(this.reserves.instances(name));
		listed.removeIf((instance) -> this.reserves.areSuspects(List.of(instance)));
		Set<String> addresses = new HashSet<>();
		Map<String, Fault> faults = new TreeMap<>();
		for (ServiceInstance instance : listed) {
			String address = instance.getHost() + ':' + instance.getPort();
			addresses.add(address);
			statistics.balancers.forEach((balancer, grpc) -> {
				Symptom symptom = balancer.symptom(instance).orElse(null);
				if (symptom != null) {
					faults.merge(address, new Fault(address, symptom, grpc), CallReportPublisher::preferEjected);
				}
			});
		}
		return CallSummary.of(this.lookup.name(name), statistics, addresses.size(), List.copyOf(faults.values()),
				System.nanoTime());
	}

	private static Fault preferEjected(Fault first, Fault second) {
		return first.symptom().ejected() ? first : second;
	}

	/**
	 * Stops the publishing thread, without deleting the report.
	 */
	@Override
	public void close() {
		this.thread.close();
	}

}
