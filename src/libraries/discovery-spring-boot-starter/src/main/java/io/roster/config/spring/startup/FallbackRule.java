package io.roster.config.spring.startup;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import io.roster.config.spring.beans.Verdict;
import io.roster.config.spring.report.PeerReports;
import io.roster.config.spring.report.UsageReport;
import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.trial.ConfigState.CheckResult;
import io.roster.config.spring.trial.ConfigState.Refusal;
import io.roster.config.spring.trial.Reasons;
import io.roster.config.spring.values.Placeholders;
import io.roster.config.spring.values.PropertyChange;
import io.roster.config.spring.values.PropertyReader;
import io.roster.config.spring.values.StoredValues.StoredValue;
import io.roster.config.spring.values.ValueAddress;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.report.ReportOnConfig;
import io.roster.discovery.report.ReportOnConfig.Kind;

import org.springframework.boot.context.properties.bind.Binder;

/**
 * Decides whether an instance may leave out values that were stored before its start. A
 * bad value may always be left out. The other values of its transaction may be good, and
 * so may a value with a placeholder. Their predecessors may name a retired database, so
 * the running instances must have refused the transaction, too. While no instance runs, a
 * typo in a value that was good before is sufficient, unless the fallback is
 * {@code confirmed}.
 * <p>
 * A typo is a value that violates its type or a standard constraint. An exception from
 * the application's own code is not a typo. Nor is a value that is encrypted or has a
 * placeholder, even with a default, because its result depends on the instance.
 * <p>
 * The running instances confirm a refusal if at least one refuses the transaction, and
 * all others report the bad value as unread or overridden. Only the instances of the same
 * application and lane count or, if the lane is empty, the instances without a lane. A
 * parent context counts as a running instance while its child starts.
 * <p>
 * A single value with a placeholder that replaces a stored value needs no confirmation.
 * But if a running instance uses that value, the start fails: the value works there, so
 * the starting instance probably lacks a variable.
 */
public final class FallbackRule {

	private static final int MAX_NAMED_VALUES = 5;

	private final ConfigState config;

	private final PeerReports peers;

	private final long startRevision;

	private final Fallback fallback;

	public FallbackRule(ConfigState config, PeerReports peers) {
		this.config = config;
		this.peers = peers;
		// Values from a snapshot file have their transactions, but no revision.
		this.startRevision = config.stored()
			.values()
			.values()
			.stream()
			.mapToLong(StoredValue::zxid)
			.reduce(config.stored().revision(), Math::max);
		this.fallback = Binder.get(config.environment())
			.bind("roster.config.fallback", Fallback.class)
			.orElse(Fallback.SAFE);
	}

	/**
	 * Returns a message that explains why the result must not be used, or empty if it may
	 * be used. Reads the reports only if the result newly leaves out good values.
	 * @param readers the readers that accept the result
	 */
	Optional<String> findViolation(CheckResult result, List<PropertyReader> readers) {
		if (this.fallback == Fallback.ALWAYS) {
			return Optional.empty();
		}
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
			boolean isConfirmed = replacesOneValue(step)
					|| current.stream().anyMatch((report) -> refuses(report, step));
			boolean needsAll = this.fallback == Fallback.CONFIRMED && step.stream().anyMatch(Refusal::mayBeGood);
			for (ReportOnConfig report : current) {
				boolean hasVeto = needsAll || !isConfirmed || mayUseBadValue(report, step);
				if (hasVeto && !refuses(report, step)) {
					return Optional
						.of(describe(result, step.get(0), "the instance " + report.instance() + " has accepted them"));
				}
			}
			if (!isConfirmed && (needsAll || !hasTypo(step, result, readers))) {
				return Optional.of(describe(result, step.get(0), "no running instance reports the same refusal"));
			}
		}
		return Optional.empty();
	}

	private static boolean replacesOneValue(List<Refusal> step) {
		Refusal cause = step.get(0);
		return step.size() == 1 && !cause.mayBeGood() && cause.change().before() != null;
	}

	private boolean hasTypo(List<Refusal> step, CheckResult result, List<PropertyReader> readers) {
		return step.stream().anyMatch((refusal) -> isTypo(refusal.change(), result, readers));
	}

	/**
	 * Tries the change alone, because the failure of a whole step may name no property.
	 */
	private boolean isTypo(PropertyChange change, CheckResult result, List<PropertyReader> readers) {
		if (change.before() == null || change.after() == null || dependsOnInstance(change)) {
			return false;
		}
		return readers.stream()
			.filter((reader) -> reader.reads(change.names()))
			.anyMatch((reader) -> Reasons
				.isMalformed(this.config.values().runTrial(result.values(), List.of(change), reader)));
	}

	private static boolean dependsOnInstance(PropertyChange change) {
		return hasPlaceholder(change) || String.valueOf(change.after()).startsWith(ConfigState.CIPHER);
	}

	private static boolean hasPlaceholder(PropertyChange change) {
		return change.after() != null && !Placeholders.namesIn(change.after()).isEmpty();
	}

	private static boolean mayUseBadValue(ReportOnConfig report, List<Refusal> step) {
		return step.stream()
			.filter((refusal) -> refusal.reason().equals(step.get(0).reason()))
			.map(Refusal::change)
			.anyMatch((change) -> change.after() != null && !ignores(report, change.key()));
	}

	private static boolean ignores(ReportOnConfig report, ValueAddress key) {
		return report.notes()
			.stream()
			.filter((note) -> key.equals(new ValueAddress(note.context(), note.property())))
			.anyMatch((note) -> note.kind() == Kind.UNREAD || note.kind() == Kind.OVERRIDDEN);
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
		boolean mayBeGood = refusal.mayBeGood() || hasPlaceholder(change);
		return mayBeGood && isNew && change.zxid() <= this.startRevision;
	}

	private static boolean hasRead(ReportOnConfig report, List<Refusal> step) {
		PropertyChange cause = step.get(0).change();
		return report.revision() >= cause.zxid() && report.contexts().contains(cause.key().context())
				&& !hasSkipped(report, cause.key());
	}

	/** An instance that does not refresh reports on changes that it has never checked. */
	private static boolean hasSkipped(ReportOnConfig report, ValueAddress key) {
		return report.notes()
			.stream()
			.filter((note) -> Verdict.NOT_REFRESHED.reason().equals(note.reason()))
			.anyMatch((note) -> !report.complete() || key.equals(new ValueAddress(note.context(), note.property())));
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
				+ ". It would have to leave out stored values that may be good, but " + peerState
				+ ". Correct the value, or give this instance what the value needs, such as an environment variable.";
	}

	enum Fallback {

		CONFIRMED, SAFE, ALWAYS

	}

}
