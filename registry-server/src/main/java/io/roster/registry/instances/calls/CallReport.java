package io.roster.registry.instances.calls;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.discovery.report.ReportOnCalls;
import io.roster.discovery.report.ReportOnCalls.Failures;
import io.roster.discovery.report.ReportOnCalls.FaultyInstance;
import io.roster.discovery.report.ReportOnCalls.Service;
import io.roster.registry.instances.calls.CallsView.State;
import io.roster.registry.shared.reports.ReportData;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ReportOnCalls} with absolute timestamps, indexed for use by {@link Verdicts}.
 *
 * @param caller the instance that wrote the report
 * @param created the zxid of the transaction that created the report's znode
 * @param calls one entry for each called service
 * @param truncated whether calls or ejections are missing from the report
 */
record CallReport(Caller caller, long created, List<Call> calls, boolean truncated) {

	/**
	 * Creates a report from the data of a znode. Returns {@code null} if the znode
	 * contains no call report, or if the report names no application. If a service is
	 * listed twice, keeps its last entry and marks the report as truncated.
	 */
	static @Nullable CallReport of(ReportData data) {
		if (!(data.report() instanceof ReportOnCalls report) || report.application().isEmpty()) {
			return null;
		}
		Caller caller = new Caller(report.application(), report.instance());
		Instant writtenAt = Instant.ofEpochMilli(data.stat().getMtime());
		Map<String, Call> calls = new HashMap<>();
		for (Service service : report.calls()) {
			calls.put(service.name(), toCall(caller, service, writtenAt));
		}
		return new CallReport(caller, data.stat().getCzxid(), List.copyOf(calls.values()),
				report.truncated() || calls.size() < report.calls().size());
	}

	private static Call toCall(Caller caller, Service service, Instant writtenAt) {
		Map<Target, ReportedEjection> ejected = new HashMap<>();
		for (FaultyInstance each : service.ejected()) {
			ejected.put(new Target(service.name(), each.address()), new ReportedEjection(caller, each.isUnreachable(),
					each.reason(), writtenAt.minusMillis(each.forMs())));
		}
		return new Call(service.name(), service.instances(), service.idle() && ejected.isEmpty(),
				!service.failing().isEmpty(), Map.copyOf(ejected), toFailedRequests(service, writtenAt));
	}

	private static FailedRequests toFailedRequests(Service service, Instant writtenAt) {
		Failures failed = service.failed();
		if (service.idle() || failed == null) {
			return FailedRequests.UNKNOWN;
		}
		return FailedRequests.of(failed.percent(), failed.reason(), writtenAt.minusMillis(failed.forMs()));
	}

	/**
	 * Returns the calls that are not idle. Only these indicate the health of a service.
	 */
	List<Call> activeCalls() {
		return this.calls.stream().filter((call) -> !call.idle()).toList();
	}

	/**
	 * Returns the ejections of all called services, keyed by the ejected instance.
	 */
	Map<Target, ReportedEjection> allEjections() {
		Map<Target, ReportedEjection> all = new HashMap<>();
		this.calls.forEach((call) -> all.putAll(call.ejected()));
		return all;
	}

	/**
	 * A calling instance, identified by its application name and its address.
	 */
	record Caller(String application, String instance) {
	}

	/**
	 * A called instance, identified by its service name and its address.
	 */
	record Target(String service, String address) {
	}

	/**
	 * The ejection of an instance from the load balancing of one caller.
	 */
	record ReportedEjection(Caller caller, boolean unreachable, String reason, Instant since) {
	}

	/**
	 * The calls from one instance to one service.
	 *
	 * @param service the name of the called service
	 * @param instances the number of instances of the service that the caller has
	 * discovered
	 * @param idle whether the caller sends too few requests to assess the service
	 * @param failing whether an instance fails but still receives requests
	 * @param ejected the ejections, keyed by the ejected instance
	 * @param failed the share of failed requests
	 */
	record Call(String service, int instances, boolean idle, boolean failing, Map<Target, ReportedEjection> ejected,
			FailedRequests failed) {

		/**
		 * Returns the first state that applies: {@code NO_INSTANCE} if the caller knows
		 * no instance, {@code FAILING} if a failing instance still receives requests,
		 * {@code EJECTED} if there is an ejection, or else {@code WELL}.
		 */
		State state() {
			if (this.instances == 0) {
				return State.NO_INSTANCE;
			}
			if (this.failing) {
				return State.FAILING;
			}
			return this.ejected.isEmpty() ? State.WELL : State.EJECTED;
		}

		/**
		 * Returns whether the caller has ejected every instance of the service as
		 * unreachable. Also returns {@code true} if the service has no instances.
		 */
		boolean allInstancesUnreachable() {
			return this.ejected.values().stream().filter(ReportedEjection::unreachable).count() >= this.instances;
		}

	}

}
