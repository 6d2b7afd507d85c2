package io.roster.config.spring.startup;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import io.roster.config.spring.report.PeerReports;
import io.roster.config.spring.report.UsageReport;
import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.trial.ConfigState.CheckResult;
import io.roster.config.spring.trial.ConfigState.Refusal;
import io.roster.config.spring.values.PropertyChange;
import io.roster.config.spring.values.ValueAddress;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.report.ReportOnConfig;

/**
 * Decides whether an instance may leave out values that were stored before its start. A
 * bad value may always be left out. Values that may be good, such as the URL of a
 * database, may be left out only if the running instances have refused their transaction,
 * too.
 */
public final class FallbackRule {

	private static final int MAX_NAMED_VALUES = 5;

	private final ConfigState config;

	private final PeerReports peers;

	private final long startRevision;

	public FallbackRule(ConfigState config, PeerReports peers) {
		this.config = config;
		this.peers = peers;
		this.startRevision = config.stored().revision();
	}

	/**
	 * Returns a message that explains why the result must not be used, or empty if it may
	 * be used. Reads the reports only if the result newly leaves out good values.
	 */
	Optional<String> findViolation(CheckResult result) {
		Map<Long, List<Refusal>> byTransaction = result.refusals()
			.values()
			.stream()
			.collect(Collectors.groupingBy((refusal) -> refusal.change().zxid(), LinkedHashMap::new,
					Collectors.toList()));
		byTransaction.values().removeIf((step) -> step.stream().noneMatch(this::needsConfirmation));
		if (byTransaction.isEmpty()) {
			return Optional.empty();
		}
		List<ReportOnConfig> reports = readPeerReports();
		for (List<Refusal> step : byTransaction.values()) {
			List<ReportOnConfig> current = reports.stream().filter((report) -> hasRead(report, step)).toList();
			if (current.isEmpty()) {
				return Optional.of(describe(result, step.get(0), "no running instance reports the same refusal"));
			}
			for (ReportOnConfig report : current) {
				if (!refuses(report, step)) {
					return Optional
						.of(describe(result, step.get(0), "the instance " + report.instance() + " has accepted them"));
				}
			}
		}
		return Optional.empty();
	}

	/** The instances without a lane serve the requests of a lane that is empty. */
	private List<ReportOnConfig> readPeerReports() {
		String application = UsageReport.applicationName(this.config.environment());
		List<ReportOnConfig> reports = this.peers.read(application);
		if (reports.isEmpty() && Lanes.laneOf(application) != null) {
			return this.peers.read(Lanes.serviceOf(application));
		}
		return reports;
	}

	private boolean needsConfirmation(Refusal refusal) {
		PropertyChange change = refusal.change();
		boolean isNew = !this.config.refusals().containsKey(change.key());
		return refusal.mayBeGood() && isNew && change.zxid() <= this.startRevision;
	}

	private static boolean hasRead(ReportOnConfig report, List<Refusal> step) {
		PropertyChange cause = step.get(0).change();
		return report.revision() >= cause.zxid() && report.contexts().contains(cause.key().context());
	}

	/** One value is enough, because the report on a large step is truncated. */
	private static boolean refuses(ReportOnConfig report, List<Refusal> step) {
		Set<ValueAddress> keys = step.stream().map((refusal) -> refusal.change().key()).collect(Collectors.toSet());
		return report.refused()
			.stream()
			.anyMatch((refused) -> keys.contains(new ValueAddress(refused.context(), refused.property())));
	}

	private static String describe(CheckResult result, Refusal cause, String peerState) {
		List<String> suspects = result.refusals()
			.values()
			.stream()
			.filter((refusal) -> refusal.reason().equals(cause.reason()))
			.map(Refusal::subject)
			.toList();
		String names = suspects.stream().limit(MAX_NAMED_VALUES).collect(Collectors.joining(", "));
		if (suspects.size() > MAX_NAMED_VALUES) {
			names += " and " + (suspects.size() - MAX_NAMED_VALUES) + " more";
		}
		return "The application refuses " + names + ": " + cause.reason().logged()
				+ ". It would have to leave out other stored values, too, but " + peerState
				+ ". Correct the value, or give this instance what the value needs, such as an environment variable.";
	}

}
