package io.roster.registry.instances.calls;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.roster.discovery.lane.Lanes;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The API representation of the calls between applications and services. Each list has
 * its problems first, so that they survive truncation.
 * <p>
 * A service in a lane without a share is never listed among the failures, and its
 * instances are never sick. Callers in such a lane count toward neither verdict. A
 * cut-off caller is left out of the ejections, both as a caller and as a vote against an
 * instance.
 */
@Schema(name = "Calls", description = "What applications report on their calls.")
public record CallsView(@Schema(description = "Who calls whom, trouble first.") List<CallView> calls, @Schema(
		description = "The failing services, worst first. Lanes count only with a share.") List<FailureView> failures,
		@Schema(description = "The ejected instances, sick ones first.") List<EjectionView> ejections,
		@Schema(description = "Callers that reach nobody. Their ejections do not count.") List<CutOffView> cutOff,
		@Schema(description = "Instances of all services that do not report.", example = "4") int unknown,
		@Schema(description = "Whether a list or a report was cut.", example = "false") boolean truncated,
		@Schema(description = "Whether ZooKeeper is unreachable.", example = "false") boolean stale) {

	static final int MAX_CALLS = 5_000;

	static final int MAX_FAILURES = 500;

	private static final int MAX_INSTANCES = 500;

	/**
	 * Returns a copy that contains only the calls from and to the given service, its
	 * ejections, its failures and those of its lanes, and the cut-off instances of the
	 * applications that make these calls. The number of instances without a report still
	 * covers all services.
	 */
	CallsView filterByService(String service) {
		List<CallView> related = this.calls.stream()
			.filter((call) -> call.service().equals(service) || call.caller().equals(service))
			.toList();
		Set<String> callers = related.stream().map(CallView::caller).collect(Collectors.toSet());
		List<FailureView> failing = this.failures.stream()
			.filter((each) -> service.equals(each.service()) || service.equals(Lanes.serviceOf(each.service())))
			.toList();
		return new CallsView(related, failing,
				this.ejections.stream().filter((each) -> each.service().equals(service)).toList(),
				this.cutOff.stream().filter((each) -> callers.contains(each.application())).toList(), this.unknown,
				this.truncated, this.stale);
	}

	/**
	 * Returns a copy with each list limited to its maximum size. The copy is marked as
	 * truncated if entries were dropped.
	 */
	CallsView truncateLists() {
		boolean exceedsLimits = this.calls.size() > MAX_CALLS || this.failures.size() > MAX_FAILURES
				|| Math.max(this.ejections.size(), this.cutOff.size()) > MAX_INSTANCES;
		return new CallsView(this.calls.stream().limit(MAX_CALLS).toList(),
				this.failures.stream().limit(MAX_FAILURES).toList(),
				this.ejections.stream().limit(MAX_INSTANCES).toList(),
				this.cutOff.stream().limit(MAX_INSTANCES).toList(), this.unknown, this.truncated || exceedsLimits,
				this.stale);
	}

	/**
	 * The health of the calls to a service, ordered from worst to best.
	 */
	enum State {

		NO_INSTANCE, FAILING, EJECTED, WELL;

		/**
		 * Returns the worse of this state and the given state.
		 */
		State orWorse(State other) {
			return (compareTo(other) < 0) ? this : other;
		}

	}

	@Schema(name = "Call", description = "An application calls a service.")
	record CallView(@Schema(description = "The application.", example = "consumer") String caller,
			@Schema(description = "The called service.", example = "bikesvc") String service,
			@Schema(description = "How many instances of the application call it.", example = "2") int instances,
			@Schema(description = "The worst that one of them reports. FAILING: failedPercent reaches the threshold, or an instance fails but may not be ejected.",
					example = "WELL") State state,
			@Schema(description = "The approximate percentage of requests that fail after all attempts.",
					example = "0") int failedPercent) {
	}

	@Schema(name = "FailingService",
			description = "A service that fails too many requests of at least one application.")
	record FailureView(@Schema(description = "The service.", example = "bikesvc") String service, @Schema(
			description = "The approximate percentage of these applications' requests that fail after all attempts.",
			example = "75") int failedPercent,
			@Schema(description = "Up to 20 applications whose failures reach the threshold.",
					example = "[\"consumer\"]") List<String> applications,
			@Schema(description = "How a request of the most affected caller has failed.",
					example = "500") String reason,
			@Schema(description = "When this caller first reported the failures.",
					example = "2026-01-05T10:15:30Z") Instant since) {
	}

	@Schema(name = "Ejection", description = "An instance that callers have ejected.")
	record EjectionView(@Schema(description = "Its service.", example = "bikesvc") String service,
			@Schema(description = "Its host and port.", example = "10.0.0.7:8080") String address,
			@Schema(description = "How many instances have ejected it.", example = "3") int ejectedBy,
			@Schema(description = "How many instances call the service, without idle ones.", example = "3") int callers,
			@Schema(description = "Up to 20 applications that have ejected it.",
					example = "[\"consumer\"]") List<String> applications,
			@Schema(description = "The reason of the first ejection.", example = "500") String reason,
			@Schema(description = "The time of the first ejection.", example = "2026-01-05T10:15:30Z") Instant since,
			@Schema(description = "Whether it is UP, and most callers have ejected it. Lanes count only with a share.",
					example = "true") boolean sick) {
	}

	@Schema(name = "CutOffCaller",
			description = "A caller that calls several services, and can connect to no instance.")
	record CutOffView(@Schema(description = "Its application.", example = "billing") String application,
			@Schema(description = "Its host and port.", example = "10.0.0.9:8080") String instance,
			@Schema(description = "When it ejected the last instance.",
					example = "2026-01-05T10:15:30Z") Instant since) {
	}

}
