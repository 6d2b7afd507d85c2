package io.roster.registry.instances.calls;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

import io.roster.registry.instances.calls.CallReport.Call;
import io.roster.registry.instances.calls.CallReport.ReportedEjection;
import io.roster.registry.instances.calls.CallReport.Target;
import io.roster.registry.instances.calls.CallsView.CallView;
import io.roster.registry.instances.calls.CallsView.CutOffView;
import io.roster.registry.instances.calls.CallsView.EjectionView;
import io.roster.registry.instances.calls.CallsView.FailureView;
import io.roster.registry.instances.calls.CallsView.State;
import io.roster.registry.instances.lane.FindingScope;

/**
 * Evaluates call reports to find failing services, sick instances and cut-off callers.
 * <ul>
 * <li>A service is <em>failing</em> if the failed requests of an application reach the
 * threshold.</li>
 * <li>An instance is <em>sick</em> if it is up, but most of its callers have ejected it.
 * Each ejection counts as one vote.</li>
 * <li>A caller is <em>cut off</em> if it appears to have lost its own connectivity. Its
 * votes do not count.</li>
 * </ul>
 */
final class Verdicts {

	private static final int MAX_APPLICATIONS = 20;

	private final Collection<ApplicationSummary> applications;

	private final List<CallReport> cutOff;

	private final Map<Target, Set<ReportedEjection>> ejections = new HashMap<>();

	/**
	 * The number of instances that actively call each service. Idle callers do not count.
	 */
	private final Map<String, Integer> callers = new HashMap<>();

	/**
	 * The number of active callers of each service, excluding lanes without a share.
	 */
	private final Map<String, Integer> voters = new HashMap<>();

	/**
	 * The percentage of failed requests at or above which a service is failing.
	 */
	private final int threshold;

	private final FindingScope scope;

	/**
	 * Counts the active callers and the ejections of the given applications. Then
	 * identifies the cut-off callers, and removes them and their votes from these counts.
	 */
	Verdicts(Collection<ApplicationSummary> all, int threshold, FindingScope scope) {
		this.scope = scope;
		this.threshold = threshold;
		this.applications = all;
		for (ApplicationSummary application : all) {
			application.activeCallerCounts
				.forEach((service, instances) -> addCallers(application.name, service, instances));
		}
		List<CallReport> reports = all.stream().flatMap((each) -> each.reportsWithEjections.stream()).toList();
		for (CallReport report : reports) {
			report.allEjections().forEach(this::addVote);
		}
		this.cutOff = reports.stream().filter(this::isCutOff).toList();
		for (CallReport report : this.cutOff) {
			report.activeCalls().forEach((call) -> addCallers(report.caller().application(), call.service(), -1));
			report.allEjections().forEach((target, ejected) -> getVotes(target).remove(ejected));
		}
		this.ejections.values().removeIf(Set::isEmpty);
	}

	private void addCallers(String application, String service, int instances) {
		this.callers.merge(service, instances, Integer::sum);
		int votingInstances = this.scope.includes(application) ? instances : 0;
		this.voters.merge(service, votingInstances, Integer::sum);
	}

	private void addVote(Target target, ReportedEjection ejected) {
		this.ejections.computeIfAbsent(target, (_) -> new HashSet<>()).add(ejected);
	}

	private Set<ReportedEjection> getVotes(Target target) {
		return Objects.requireNonNull(this.ejections.get(target));
	}

	private int countCallers(Target target) {
		return this.callers.getOrDefault(target.service(), 0);
	}

	/**
	 * Requires ejections for at least two services: a single service is no evidence,
	 * because its other callers may just have become idle.
	 */
	private boolean isCutOff(CallReport report) {
		if (report.truncated() || !report.activeCalls().stream().allMatch(Call::allInstancesUnreachable)) {
			return false;
		}
		Set<Target> targets = report.allEjections().keySet();
		if (targets.stream().map(Target::service).distinct().count() < 2) {
			return false;
		}
		boolean isAlone = targets.stream().allMatch((target) -> getVotes(target).size() == 1);
		return isAlone || targets.stream().anyMatch((target) -> 2 * getVotes(target).size() <= countCallers(target));
	}

	private List<CallView> listCalls() {
		Comparator<CallView> troubleFirst = Comparator.comparing(CallView::state)
			.thenComparing(CallView::caller)
			.thenComparing(CallView::service);
		List<CallView> calls = new ArrayList<>();
		for (ApplicationSummary application : this.applications) {
			application.calls.forEach((service, sum) -> {
				State state = sum.state();
				if (isFailing(sum.failed())) {
					state = state.orWorse(State.FAILING);
				}
				calls.add(new CallView(application.name, service, sum.instances(), state, sum.failed().percent()));
			});
		}
		calls.sort(troubleFirst);
		return calls;
	}

	/**
	 * The threshold applies to each application separately, so that callers of working
	 * routes do not hide the failures of other callers.
	 */
	private List<FailureView> findFailingServices() {
		Map<String, Map<String, FailedRequests>> byService = new HashMap<>();
		for (ApplicationSummary application : this.applications) {
			application.calls.forEach((service, sum) -> {
				if (isFailing(sum.failed()) && this.scope.includes(service) && this.scope.includes(application.name)) {
					byService.computeIfAbsent(service, (_) -> new HashMap<>()).put(application.name, sum.failed());
				}
			});
		}
		return byService.entrySet()
			.stream()
			.map((entry) -> toFailureView(entry.getKey(), entry.getValue()))
			.sorted(Comparator.comparingInt(FailureView::failedPercent).reversed().thenComparing(FailureView::service))
			.toList();
	}

	private boolean isFailing(FailedRequests failed) {
		return failed.percent() >= this.threshold;
	}

	private static FailureView toFailureView(String service, Map<String, FailedRequests> byApplication) {
		FailedRequests all = byApplication.values().stream().reduce(FailedRequests.UNKNOWN, FailedRequests::plus);
		List<String> names = byApplication.keySet().stream().sorted().limit(MAX_APPLICATIONS).toList();
		return new FailureView(service, all.percent(), names, all.worst().reason(), all.worst().since());
	}

	private static CutOffView toCutOffView(CallReport report) {
		return new CutOffView(report.caller().application(), report.caller().instance(),
				Collections.max(report.allEjections().values().stream().map(ReportedEjection::since).toList()));
	}

	/**
	 * Creates the sorted and untruncated view of all results.
	 * @param isUp tests whether an instance is registered and receives requests
	 * @param stale whether to mark the view as possibly outdated
	 */
	CallsView createView(Predicate<Target> isUp, boolean stale) {
		List<EjectionView> ejected = this.ejections.keySet()
			.stream()
			.map((target) -> toEjectionView(target, isUp))
			.sorted(Comparator.comparing(EjectionView::sick, Comparator.reverseOrder())
				.thenComparing(EjectionView::service)
				.thenComparing(EjectionView::address))
			.toList();
		List<CutOffView> cutOffCallers = this.cutOff.stream()
			.map(Verdicts::toCutOffView)
			.sorted(Comparator.comparing(CutOffView::application).thenComparing(CutOffView::instance))
			.toList();
		int unknown = this.applications.stream().mapToInt((each) -> each.instancesWithoutReport).sum();
		boolean truncated = this.applications.stream().anyMatch((each) -> each.truncated);
		return new CallsView(listCalls(), findFailingServices(), ejected, cutOffCallers, unknown, truncated, stale);
	}

	private EjectionView toEjectionView(Target target, Predicate<Target> isUp) {
		ReportedEjection first = Collections.min(getVotes(target), Comparator.comparing(ReportedEjection::since));
		List<String> names = getVotes(target).stream().map((each) -> each.caller().application()).toList();
		long votes = names.stream().filter(this.scope::includes).count();
		int voters = this.voters.getOrDefault(target.service(), 0);
		boolean sick = 2 * votes > voters && this.scope.includes(target.service()) && isUp.test(target);
		return new EjectionView(target.service(), target.address(), names.size(), countCallers(target),
				names.stream().distinct().sorted().limit(MAX_APPLICATIONS).toList(), first.reason(), first.since(),
				sick);
	}

}
