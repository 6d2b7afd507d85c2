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
 * A {@link ReportOnCalls} with absolute times, indexed for the {@link Verdicts}.
 *
 * @param caller the instance
 * @param created the czxid of the znode
 * @param calls each service once
 * @param truncated whether calls or ejections are missing
 */
record CallReport(Caller caller, long created, List<Call> calls, boolean truncated) {

	/** Returns {@code null} unless the znode has an application's report on calls. */
	static @Nullable CallReport of(ReportData data) {
		if (!(data.report() instanceof ReportOnCalls report) || report.application().isEmpty()) {
			return null;
		}
		Caller caller = new Caller(report.application(), report.instance());
		Instant written = Instant.ofEpochMilli(data.stat().getMtime());
		Map<String, Call> calls = new HashMap<>();
		for (Service service : report.calls()) {
			calls.put(service.name(), call(caller, service, written));
		}
		return new CallReport(caller, data.stat().getCzxid(), List.copyOf(calls.values()),
				report.truncated() || calls.size() < report.calls().size());
	}

	private static Call call(Caller caller, Service service, Instant written) {
		Map<Target, Ejected> ejected = new HashMap<>();
		for (FaultyInstance each : service.ejected()) {
			ejected.put(new Target(service.name(), each.address()),
					new Ejected(caller, each.isUnreachable(), each.reason(), written.minusMillis(each.forMs())));
		}
		return new Call(service.name(), service.instances(), service.idle() && ejected.isEmpty(),
				!service.failing().isEmpty(), Map.copyOf(ejected), failed(service, written));
	}

	private static FailedRequests failed(Service service, Instant written) {
		Failures failed = service.failed();
		if (service.idle() || failed == null) {
			return FailedRequests.UNKNOWN;
		}
		return FailedRequests.of(failed.percent(), failed.reason(), written.minusMillis(failed.forMs()));
	}

	/** The calls that say something about the health of their services. */
	List<Call> active() {
		return this.calls.stream().filter((call) -> !call.idle()).toList();
	}

	Map<Target, Ejected> ejected() {
		Map<Target, Ejected> all = new HashMap<>();
		this.calls.forEach((call) -> all.putAll(call.ejected()));
		return all;
	}

	record Caller(String application, String instance) {
	}

	record Target(String service, String address) {
	}

	record Ejected(Caller caller, boolean unreachable, String reason, Instant since) {
	}

	record Call(String service, int instances, boolean idle, boolean failing, Map<Target, Ejected> ejected,
			FailedRequests failed) {

		State state() {
			if (this.instances == 0) {
				return State.NO_INSTANCE;
			}
			if (this.failing) {
				return State.FAILING;
			}
			return this.ejected.isEmpty() ? State.WELL : State.EJECTED;
		}

		boolean reachesNobody() {
			return this.ejected.values().stream().filter(Ejected::unreachable).count() >= this.instances;
		}

	}

}
