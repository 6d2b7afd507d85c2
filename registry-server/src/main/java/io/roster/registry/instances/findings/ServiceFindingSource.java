package io.roster.registry.instances.findings;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.instances.history.InstanceHistory;
import io.roster.registry.instances.lane.FindingScope;
import io.roster.registry.instances.lane.LaneShares;
import io.roster.registry.instances.model.StatusSetting;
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
 * Words the findings about services that are down or partly down, and lists the instances
 * that come and go.
 */
@Component
@Order(20)
@RequiredArgsConstructor
class ServiceFindingSource implements FindingSource {

	private final ServiceFindings services;

	private final Directory directory;

	private final InstanceHistory history;

	private final LaneShares shares;

	@Override
	public String question() {
		return "Whether services are down";
	}

	@Override
	public void inspect(PartReport report, @Nullable String authorization) {
		if (!this.history.isLoaded()) {
			String text = question() + " is unknown: the server has not read its history yet.";
			report.addUnread(Finding.of(Kind.UNREAD, "", text));
			return;
		}
		RecentEvents events = this.services.recentEvents();
		for (ServiceFinding found : this.services.current().findings()) {
			report.add(toFinding(found).with("hosts", hostsOf(found.service(), events.lossesOf(found.service()))));
		}
		FindingScope scope = this.shares.findingScope();
		events.flapping()
			.find(Instant.now())
			.stream()
			.filter((each) -> scope.includes(each.subject()))
			.forEach(report::add);
	}

	/** Returns the hosts on which an instance of a service is lost, or is not up. */
	private Set<String> hostsOf(String service, List<HistoryEvent> losses) {
		List<Instance> instances = this.directory.instances(service).instances();
		Set<String> working = instances.stream()
			.filter((instance) -> instance.routable() && !instance.suspect())
			.map((instance) -> instance.address() + ":" + instance.port())
			.collect(Collectors.toSet());
		Stream<@Nullable String> lost = losses.stream()
			.filter((loss) -> !working.contains(loss.endpoint()))
			.map(HistoryEvent::address);
		Stream<@Nullable String> down = instances.stream()
			.filter((instance) -> !instance.routable() && StatusSetting.of(instance) == null)
			.map(Instance::address);
		Set<String> hosts = new TreeSet<>();
		Stream.concat(lost, down).filter(Objects::nonNull).forEach(hosts::add);
		return hosts;
	}

	private static Finding toFinding(ServiceFinding found) {
		Kind kind = switch (found.level()) {
			case CRITICAL -> Kind.DOWN;
			case WARNING -> Kind.DEGRADED;
			case NOTICE, PLANNED -> Kind.REDUCED;
		};
		ServiceFinding.Reason reason = found.reason();
		return Finding
			.of(kind, found.service(), found.service() + ": " + describe(found) + describeLosses(found.losses()))
			.with("registered", found.registered())
			.with("up", found.up())
			.with("down", found.down())
			.with("died", found.died())
			.with("takenOut", found.takenOut())
			.with("losses", found.losses())
			.with("lostAt", found.losses().isEmpty() ? null : found.losses().getFirst().at())
			.with("reason", reason)
			.with("since", (reason != null) ? reason.since() : null);
	}

	private static String describe(ServiceFinding found) {
		ServiceFinding.Reason reason = found.reason();
		if (reason == null || found.level() == Level.CRITICAL) {
			return describeOutage(found.registered(), reason);
		}
		int count = reason.instances();
		if (reason.cause() == ServiceFinding.Cause.LEFT) {
			return "%d of %s %s stopped or died.".formatted(count,
					Sentences.count(count + found.up() + found.takenOut(), "instance"), (count == 1) ? "has" : "have");
		}
		if (reason.cause() == ServiceFinding.Cause.REPLACED) {
			return "%s %s still registered.".formatted(Sentences.count(count, "replaced instance"),
					(count == 1) ? "is" : "are");
		}
		int failed = found.down() + found.died();
		String share = "%d of %s".formatted(failed,
				Sentences.count(failed + found.up() + found.takenOut(), "instance"));
		if (count == failed) {
			return "%s %s.".formatted(share, describeReason(reason));
		}
		return "%s are down or have died; %d %s.".formatted(share, count, describeReason(reason));
	}

	private static String describeLosses(List<ServiceFinding.Loss> losses) {
		if (losses.isEmpty()) {
			return "";
		}
		ServiceFinding.Loss latest = losses.getFirst();
		String text = (losses.size() == 1) ? " %s left at %s." : " The latest, %s, left at %s.";
		return text.formatted(latest.address(), latest.at());
	}

	private static String describeOutage(int registered, ServiceFinding.@Nullable Reason reason) {
		if (registered > 0) {
			String outage = "0 of %d instances are up.".formatted(registered);
			return (reason != null) ? "%s %d %s.".formatted(outage, reason.instances(), describeReason(reason))
					: outage;
		}
		if (reason == null || reason.since() == null) {
			return "no instance is up.";
		}
		return "0 up since %s (%s).".formatted(reason.since(), describeDetail(reason));
	}

	private static String describeReason(ServiceFinding.Reason reason) {
		boolean isOne = reason.instances() == 1;
		String predicate = switch (reason.cause()) {
			case CHECK_FAILED -> isOne ? "fails its health check" : "fail their health check";
			case OWN_STATUS -> isOne ? "reports itself as down" : "report themselves as down";
			case DIED -> isOne ? "has died" : "have died";
			default -> isOne ? "is down" : "are down";
		};
		String detail = describeDetail(reason);
		return (detail != null) ? predicate + " (" + detail + ")" : predicate;
	}

	private static @Nullable String describeDetail(ServiceFinding.Reason reason) {
		String detail = reason.detail();
		return (detail != null && reason.cause() == ServiceFinding.Cause.DIED) ? Flapping.describeLoss(detail) : detail;
	}

}
