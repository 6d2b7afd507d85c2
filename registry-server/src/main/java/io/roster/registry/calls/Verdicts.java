package io.roster.registry.calls;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.roster.discovery.lane.Lanes;
import io.roster.registry.calls.CallReport.Call;
import io.roster.registry.calls.CallReport.Ejected;
import io.roster.registry.calls.CallReport.Target;
import io.roster.registry.calls.CallsView.CallView;
import io.roster.registry.calls.CallsView.CutOffView;
import io.roster.registry.calls.CallsView.EjectionView;

/**
 * Decides who is sick: an instance, or its caller. Reads only the reports with ejections.
 */
final class Verdicts {

	private static final int MOST_APPLICATIONS = 20;

	private final Collection<Application> applications;

	private final List<CallReport> cutOff;

	private final Map<Target, Set<Ejected>> ejections = new HashMap<>();

	/** By service, how many instances call it and are not idle. */
	private final Map<String, Integer> callers = new HashMap<>();

	/** The same without the instances in lanes. */
	private final Map<String, Integer> voters = new HashMap<>();

	Verdicts(Collection<Application> all) {
		this.applications = all;
		all.forEach((each) -> each.callers.forEach((service, instances) -> count(each.name, service, instances)));
		List<CallReport> reports = all.stream().flatMap((each) -> each.withEjections.stream()).toList();
		reports.forEach((report) -> report.ejected().forEach((target, ejected) -> votes(target).add(ejected)));
		this.cutOff = reports.stream().filter(this::isCutOff).toList();
		for (CallReport report : this.cutOff) {
			report.active().forEach((call) -> count(report.caller().application(), call.service(), -1));
			report.ejected().forEach((target, ejected) -> votes(target).remove(ejected));
		}
		this.ejections.values().removeIf(Set::isEmpty);
	}

	private void count(String application, String service, int instances) {
		this.callers.merge(service, instances, Integer::sum);
		this.voters.merge(service, isInLane(application) ? 0 : instances, Integer::sum);
	}

	private Set<Ejected> votes(Target target) {
		return this.ejections.computeIfAbsent(target, (key) -> new HashSet<>());
	}

	private int callers(Target target) {
		return this.callers.getOrDefault(target.service(), 0);
	}

	/**
	 * A caller that connects to nobody is cut off if other callers disagree. Without
	 * other callers, one fault of the caller is more likely than faults of several
	 * services.
	 */
	private boolean isCutOff(CallReport report) {
		if (report.truncated() || !report.active().stream().allMatch(Call::reachesNobody)) {
			return false;
		}
		Set<Target> targets = report.ejected().keySet();
		boolean isAlone = targets.stream().allMatch((target) -> votes(target).size() == 1);
		return targets.stream().anyMatch((target) -> 2 * votes(target).size() <= callers(target))
				|| (isAlone && targets.stream().map(Target::service).distinct().count() > 1);
	}

	private List<CallView> calls() {
		Comparator<CallView> troubleFirst = Comparator.comparing(CallView::state)
			.thenComparing(CallView::caller)
			.thenComparing(CallView::service);
		return this.applications.stream().flatMap((each) -> each.calls.values().stream()).sorted(troubleFirst).toList();
	}

	private static CutOffView cutOff(CallReport report) {
		return new CutOffView(report.caller().application(), report.caller().instance(),
				Collections.max(report.ejected().values().stream().map(Ejected::since).toList()));
	}

	CallsView view(Predicate<Target> isUp, boolean stale) {
		List<EjectionView> ejected = this.ejections.keySet()
			.stream()
			.map((target) -> ejection(target, isUp))
			.sorted(Comparator.comparing(EjectionView::sick, Comparator.reverseOrder())
				.thenComparing(EjectionView::service)
				.thenComparing(EjectionView::address))
			.toList();
		List<CutOffView> lost = this.cutOff.stream()
			.map(Verdicts::cutOff)
			.sorted(Comparator.comparing(CutOffView::application).thenComparing(CutOffView::instance))
			.toList();
		int unknown = this.applications.stream().mapToInt((each) -> each.unknown).sum();
		boolean truncated = this.applications.stream().anyMatch((each) -> each.truncated);
		return new CallsView(calls(), ejected, lost, unknown, truncated, stale);
	}

	private EjectionView ejection(Target target, Predicate<Target> isUp) {
		Ejected first = Collections.min(votes(target), Comparator.comparing(Ejected::since));
		List<String> names = votes(target).stream().map((each) -> each.caller().application()).toList();
		long votes = names.stream().filter((name) -> !isInLane(name)).count();
		int voters = this.voters.getOrDefault(target.service(), 0);
		boolean sick = 2 * votes > voters && !isInLane(target.service()) && isUp.test(target);
		return new EjectionView(target.service(), target.address(), names.size(), callers(target),
				names.stream().distinct().sorted().limit(MOST_APPLICATIONS).toList(), first.reason(), first.since(),
				sick);
	}

	/** An experiment neither raises nor prevents an alert. */
	private static boolean isInLane(String name) {
		return Lanes.laneOf(name) != null;
	}

}
