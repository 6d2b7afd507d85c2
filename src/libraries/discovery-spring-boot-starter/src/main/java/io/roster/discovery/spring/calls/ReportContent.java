package io.roster.discovery.spring.calls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.roster.discovery.balance.Ejection.Cause;
import io.roster.discovery.balance.Symptom;
import io.roster.discovery.report.ReportOnCalls;
import io.roster.discovery.report.ReportOnCalls.Failures;
import io.roster.discovery.report.ReportOnCalls.FaultyInstance;
import io.roster.discovery.report.ReportOnCalls.Service;
import io.roster.discovery.spring.calls.CalledServices.ServiceStatistics;
import io.roster.discovery.spring.calls.FailureRateTracker.ReportedRate;

/**
 * The data from which a {@link ReportOnCalls} is written. All times are in nanoseconds.
 *
 * @param caller this application
 * @param summaries the called services. Unhealthy services are sorted first, so that they
 * survive truncation
 * @param truncated whether some service names were dropped
 */
record ReportContent(ReportingApplication caller, List<CallSummary> summaries, boolean truncated) {

	private static final int MAX_SERVICES = 200;

	private static final int MAX_FAULTS = 100;

	/**
	 * Sorts the unhealthy services first, and otherwise keeps the order.
	 */
	ReportContent {
		summaries = summaries.stream().sorted(Comparator.comparing(CallSummary::isHealthy)).toList();
	}

	/**
	 * Returns a key of the caller, the truncation flag and the keys of the summaries. The
	 * report is worth rewriting only if this key differs from the previous one.
	 */
	Object changeKey() {
		return List.of(this.caller, this.truncated, this.summaries.stream().map(CallSummary::changeKey).toList());
	}

	/**
	 * Serializes the report. Beyond {@link #MAX_SERVICES} services or a total of
	 * {@link #MAX_FAULTS} faults, omits the rest and marks the report as truncated. Each
	 * listed service with faults keeps at least one of them.
	 */
	String toJson(long now) {
		List<Service> calls = new ArrayList<>();
		int remainingFaults = MAX_FAULTS;
		for (CallSummary summary : this.summaries.subList(0, Math.min(this.summaries.size(), MAX_SERVICES))) {
			// Keep at least one fault per service, or the service would appear healthy.
			calls.add(summary.toReportEntry(Math.max(remainingFaults, 1), now));
			remainingFaults -= summary.faults().size();
		}
		boolean isTruncated = this.truncated || remainingFaults < 0 || this.summaries.size() > MAX_SERVICES;
		return new ReportOnCalls(this.caller.application(), this.caller.instance(), calls, isTruncated).toJson();
	}

	/**
	 * The name and the instance address of the reporting application.
	 */
	record ReportingApplication(String application, String instance) {
	}

	/**
	 * A summary of the calls to one service.
	 */
	record CallSummary(String service, int instances, boolean idle, ReportedRate failed, List<Fault> faults) {

		/**
		 * Creates a summary from the statistics of a service, and updates their reported
		 * failure rate. A service with faults or a reported failure rate above zero is
		 * never idle, and a service from another registry counts as having at least one
		 * instance.
		 */
		static CallSummary of(String service, ServiceStatistics statistics, int listed, List<Fault> faults, long now) {
			ReportedRate failed = statistics.failureRate.current(now);
			boolean idle = faults.isEmpty() && failed.percent() == 0 && statistics.isIdle(now);
			int minInstances = statistics.inOtherRegistry ? 1 : 0;
			return new CallSummary(service, Math.max(listed, minInstances), idle, failed, faults);
		}

		private boolean isHealthy() {
			return this.instances > 0 && this.faults.isEmpty() && this.failed.percent() == 0;
		}

		/**
		 * The key omits the number of instances, so that a new instance does not make all
		 * callers of its service rewrite their reports.
		 */
		private Object changeKey() {
			boolean allInstancesFaulty = this.instances == this.faults.size();
			List<?> faultKeys = this.faults.stream()
				.map((fault) -> List.of(fault.address(), fault.symptom().ejected(), fault.symptom().cause()))
				.toList();
			return List.of(this.service, this.idle, this.failed.percent(), allInstancesFaulty, faultKeys);
		}

		private Service toReportEntry(int maxFaults, long now) {
			List<FaultyInstance> ejected = new ArrayList<>();
			List<FaultyInstance> failing = new ArrayList<>();
			for (Fault fault : this.faults.stream().limit(maxFaults).toList()) {
				List<FaultyInstance> list = fault.symptom().ejected() ? ejected : failing;
				list.add(fault.toReportEntry(now));
			}
			Failures failures = new Failures(this.failed.percent(), this.failed.reason(),
					TimeUnit.NANOSECONDS.toMillis(now - this.failed.since()));
			return new Service(this.service, this.instances, this.idle, failures, ejected, failing);
		}

	}

	/**
	 * A failing or ejected instance.
	 */
	record Fault(String address, Symptom symptom, boolean grpc) {

		private FaultyInstance toReportEntry(long now) {
			return new FaultyInstance(this.address, this.symptom.cause().name(), reason(),
					TimeUnit.NANOSECONDS.toMillis(now - this.symptom.since()));
		}

		private String reason() {
			if (this.grpc) {
				return "gRPC errors";
			}
			if (this.symptom.cause() == Cause.CONNECTION) {
				return "no connection";
			}
			return (this.symptom.status() > 0) ? String.valueOf(this.symptom.status()) : "no answer";
		}

	}

}
