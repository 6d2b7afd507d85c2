package io.roster.registry.instances.calls;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.registry.instances.lane.FindingScope;
import io.roster.registry.instances.lane.LaneShares;
import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.Level;
import io.roster.registry.shared.findings.PartReport;
import io.roster.registry.shared.findings.Sentences;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Lists the problems that callers report.
 */
@Component
@Order(50)
@RequiredArgsConstructor
class CallFindingSource implements FindingSource {

	/** The number of applications at which the list of a failure or an ejection ends. */
	private static final int MAX_APPLICATIONS = 20;

	private final Calls calls;

	private final LaneShares shares;

	@Override
	public String question() {
		return "Whether requests fail or callers have ejected an instance";
	}

	@Override
	public void inspect(PartReport report, @Nullable String authorization) {
		report.summarize("Calls", "unknown");
		CallsView view = this.calls.getView(null);
		if (view.stale()) {
			report.summarize("Calls", "unknown (ZooKeeper does not answer the server)");
			report.addUnread(Finding.of(Kind.UNREAD, Level.NOTICE, "", question() + " is unknown."));
			return;
		}
		report.summarize("Calls", summarize(view));
		FindingScope scope = this.shares.findingScope();
		view.failures().forEach((failure) -> report.add(toFinding(failure)));
		view.cutOff()
			.stream()
			.filter((each) -> scope.includes(each.application()))
			.forEach((each) -> report.add(toFinding(each)));
		addCalls(report, view, scope, CallsView.State.FAILING, Kind.FAILING,
				"Requests to %s fail at an instance that cannot be ejected.");
		addCalls(report, view, scope, CallsView.State.NO_INSTANCE, Kind.MISSING,
				"\"%s\" is called, but has no instance.");
		view.ejections()
			.stream()
			.filter((each) -> scope.includes(each.service()))
			.forEach((each) -> report.add(toFinding(each)));
	}

	private static String summarize(CallsView view) {
		long callers = view.calls().stream().map(CallsView.CallView::caller).distinct().count();
		long services = view.calls().stream().map(CallsView.CallView::service).distinct().count();
		String text = Sentences.count(callers, "caller") + " of " + Sentences.count(services, "service");
		if (view.unknown() > 0) {
			text += "; the calls of %s are unknown (older version, or no starter)"
				.formatted(Sentences.count(view.unknown(), "instance"));
		}
		return view.truncated() ? text + "; the list is incomplete" : text;
	}

	private static Finding toFinding(CallsView.FailureView failure) {
		String text = "About %d%% of the requests to %s fail: %s since %s.".formatted(failure.failedPercent(),
				failure.service(), describeReason(failure.reason()), failure.since());
		return Finding.of(Kind.FAILURE, failure.service(), text)
			.withDetail("Affected callers: %s.".formatted(describeApplications(failure.applications())))
			.with("report", failure)
			.with("since", failure.since());
	}

	private static Finding toFinding(CallsView.EjectionView ejection) {
		String text = "%s %s %s: %s since %s.".formatted(ejection.service(), ejection.address(),
				ejection.sick() ? "is UP, but fails" : "has failed", describeReason(ejection.reason()),
				ejection.since());
		Finding finding = ejection.sick() ? Finding.of(Kind.SICK, ejection.service(), text)
				: Finding.of(Kind.EJECTED, ejection.service(), text);
		return finding
			.withDetail("Ejected by %d of %s: %s.".formatted(ejection.ejectedBy(),
					Sentences.count(ejection.callers(), "caller"), describeApplications(ejection.applications())))
			.with("report", ejection)
			.with("since", ejection.since());
	}

	private static Finding toFinding(CallsView.CutOffView cutOff) {
		String instance = Objects.requireNonNullElse(cutOff.instance(), "(no address)");
		String text = "%s %s is cut off since %s.".formatted(cutOff.application(), instance, cutOff.since());
		return Finding.of(Kind.CUTOFF, cutOff.application(), text)
			.withDetail("It reaches none of the instances that it calls.")
			.with("address", instance)
			.with("since", cutOff.since());
	}

	private static void addCalls(PartReport report, CallsView view, FindingScope scope, CallsView.State state,
			Kind kind, String text) {
		Map<String, List<String>> callers = new LinkedHashMap<>();
		for (CallsView.CallView call : view.calls()) {
			if (call.state() == state && scope.includes(call.caller()) && scope.includes(call.service())) {
				callers.computeIfAbsent(call.service(), (_) -> new ArrayList<>()).add(call.caller());
			}
		}
		view.failures().forEach((failure) -> callers.remove(failure.service()));
		callers.forEach((service,
				names) -> report.add(Finding.of(kind, service, text.formatted(service))
					.withDetail("Affected callers: %s.".formatted(Sentences.names(names, names.size())))
					.with("callers", names)));
	}

	private static String describeReason(String reason) {
		if (reason.isEmpty()) {
			return "errors";
		}
		return reason.matches("\\d+") ? "status " + reason : reason;
	}

	private static String describeApplications(List<String> names) {
		if (names.size() < MAX_APPLICATIONS) {
			return Sentences.names(names, names.size());
		}
		return Sentences.names(names.subList(0, MAX_APPLICATIONS - 1), names.size(), " and at least %d more");
	}

}
