package io.roster.registry.instances.findings;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.registry.instances.findings.Lifetime.End;
import io.roster.registry.instances.findings.ServiceFinding.Cause;
import io.roster.registry.instances.findings.ServiceFinding.Loss;
import io.roster.registry.instances.findings.ServiceFinding.Reason;
import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.instances.status.StatusReason;
import io.roster.registry.shared.findings.Level;
import org.jspecify.annotations.Nullable;

/**
 * The instances and the recent events of one service, and the rule that makes a finding
 * of them. The reference of the servers states the same thresholds.
 *
 * @param name the name of the service
 * @param listed the instances, including suspects and the reserve
 * @param fallsBack whether this is a lane whose requests the normal instances can take
 * over
 * @param timeline the recent events
 * @param now the current time
 */
record ServiceState(String name, List<Instance> listed, boolean fallsBack, Timeline timeline, Instant now) {

	/** A finding is a warning if one of so many instances has failed. */
	private static final int WARNING_FROM_ONE_IN = 3;

	/** How long a new instance may need until it is up. */
	private static final Duration START = Duration.ofMinutes(5);

	/** A client of Eureka reports {@code DOWN} for a few seconds of each normal stop. */
	private static final Duration STOP = Duration.ofSeconds(10);

	/**
	 * Returns the finding, or {@code null} if there is none.
	 * @param faults returns why an instance is down, unless that is by plan
	 */
	@Nullable ServiceFinding finding(Function<Instance, @Nullable StatusReason> faults) {
		HistoryEvent finalLoss = this.timeline.finalLoss(this.now);
		if (this.listed.isEmpty() && finalLoss == null) {
			// Somebody has stopped the service, whatever has happened before.
			return null;
		}
		if (!this.listed.isEmpty() && !this.timeline.hasDeaths() && this.listed.stream().allMatch(ServiceState::isUp)) {
			return null;
		}
		List<Instance> registered = this.listed.stream().filter(ServiceState::isRegisteredHere).toList();
		int up = (int) registered.stream().filter(ServiceState::isUp).count();
		Missing missing = findMissing(registered, faults);
		List<Reason> reasons = missing.reasons();
		List<Reason> failures = reasons.stream().filter((reason) -> reason.cause().isFailure()).toList();
		Reason reason = mostCommon(failures);
		Level level = Level.NOTICE;
		if (!this.fallsBack && this.listed.stream().noneMatch(ServiceState::isUp)) {
			level = Level.CRITICAL;
			if (reason == null && registered.isEmpty() && finalLoss != null) {
				reason = reasonOf(finalLoss, Cause.DIED);
			}
		}
		else if (reasons.isEmpty()) {
			return null;
		}
		else if (failures.isEmpty()) {
			reason = mostCommon(reasons);
		}
		else if (failures.size() * WARNING_FROM_ONE_IN >= failures.size() + up) {
			level = Level.WARNING;
		}
		int died = count(failures, Cause.DIED);
		int takenOut = (int) registered.stream().filter((each) -> !isUp(each) && faults.apply(each) == null).count();
		return new ServiceFinding(this.name, level, registered.size(), up, failures.size() - died, died, takenOut,
				reason, missing.latestLosses());
	}

	private static int count(List<Reason> reasons, Cause cause) {
		return (int) reasons.stream().filter((reason) -> reason.cause() == cause).count();
	}

	private static boolean isRegisteredHere(Instance instance) {
		return !instance.suspect() && !instance.metadata().containsKey(ReserveFormat.CENTRE_KEY);
	}

	static boolean isUp(Instance instance) {
		return instance.status() == InstanceStatus.UP && !instance.suspect();
	}

	private Missing findMissing(List<Instance> registered, Function<Instance, @Nullable StatusReason> faults) {
		Map<String, Lifetime> current = currentLifetimes(registered, faults);
		List<Lifetime> all = new ArrayList<>(this.timeline.ended());
		all.addAll(current.values());
		Set<Lifetime> unreplaced = Replacements.findUnreplaced(all, this.now.minus(Timeline.LENGTH));
		Set<String> replacedPaths = current.values()
			.stream()
			.filter((instance) -> instance.end() != null && !unreplaced.contains(instance))
			.map(Lifetime::path)
			.collect(Collectors.toSet());
		List<Reason> reasons = findDown(registered, faults, replacedPaths);
		List<HistoryEvent> losses = new ArrayList<>();
		for (Lifetime instance : all) {
			End end = instance.end();
			HistoryEvent death = (end != null && end.isLoss()) ? end.departure() : null;
			if (death != null && unreplaced.contains(instance) && isWithin(Timeline.DEATH_PERIOD, death.at())) {
				reasons.add(reasonOf(death, death.mayBeStop() ? Cause.LEFT : Cause.DIED));
				losses.add(death);
			}
		}
		return new Missing(reasons, losses);
	}

	/**
	 * Returns the instances that have not left, by their first znode. An instance with a
	 * health check stays registered when it is killed, so it ends when it ceases to
	 * answer.
	 */
	private Map<String, Lifetime> currentLifetimes(List<Instance> registered,
			Function<Instance, @Nullable StatusReason> faults) {
		Map<String, Lifetime> lifetimes = new HashMap<>();
		this.timeline.running().forEach((instance) -> lifetimes.put(instance.path(), instance));
		for (Instance instance : registered) {
			Lifetime joined = this.timeline.joined(instance.path());
			Instant start = (joined != null) ? joined.start() : instance.registeredAt();
			if (start == null) {
				continue;
			}
			End end = endOf(instance, start, faults.apply(instance));
			if (joined == null || end != null) {
				String endpoint = (instance.address() != null) ? instance.address() + ":" + instance.port()
						: instance.id();
				lifetimes.put((joined != null) ? joined.path() : instance.path(),
						new Lifetime(instance.path(), endpoint, start, end));
			}
		}
		return lifetimes;
	}

	private @Nullable End endOf(Instance instance, Instant start, @Nullable StatusReason fault) {
		Instant failedAt = (fault != null && fault.lacksAnswer()) ? fault.since() : null;
		if (failedAt == null || isStarting(instance)) {
			return null;
		}
		// An unreachable instance fails at once, before those that start with it have
		// joined.
		Instant earliest = this.timeline.wasUp(instance.path()) ? start : start.plus(Replacements.SAME_START);
		Instant lostAt = failedAt.isAfter(earliest) ? failedAt : earliest;
		return new End(lostAt, lostAt, true, null);
	}

	private List<Reason> findDown(List<Instance> registered, Function<Instance, @Nullable StatusReason> faults,
			Set<String> replacedPaths) {
		List<Reason> down = new ArrayList<>();
		for (Instance instance : registered) {
			StatusReason fault = faults.apply(instance);
			if (fault == null || isStarting(instance)) {
				continue;
			}
			if (replacedPaths.contains(instance.path())) {
				down.add(new Reason(Cause.REPLACED, 1, null, fault.since()));
			}
			else if (fault.cause() == StatusReason.Cause.CHECK_FAILED) {
				down.add(new Reason(Cause.CHECK_FAILED, 1, fault.detail(), fault.since()));
			}
			else if (!mayBeStopping(instance)) {
				down.add(new Reason(Cause.OWN_STATUS, 1, fault.detail(), this.timeline.notUpSince(instance.path())));
			}
		}
		return down;
	}

	private boolean isStarting(Instance instance) {
		return isWithin(START, instance.registeredAt()) && !this.timeline.wasUp(instance.path());
	}

	private boolean mayBeStopping(Instance instance) {
		return isWithin(STOP, this.timeline.notUpSince(instance.path()));
	}

	private boolean isWithin(Duration period, @Nullable Instant time) {
		return time != null && time.isAfter(this.now.minus(period));
	}

	private static Reason reasonOf(HistoryEvent departure, Cause cause) {
		return new Reason(cause, 1, departure.cause().name(), departure.at());
	}

	private static @Nullable Reason mostCommon(List<Reason> failures) {
		if (failures.isEmpty()) {
			return null;
		}
		List<Reason> sameCause = largestGroup(failures, Reason::cause);
		Reason typical = largestGroup(sameCause, (reason) -> String.valueOf(reason.detail())).getFirst();
		Instant latest = sameCause.stream()
			.map(Reason::since)
			.filter(Objects::nonNull)
			.max(Comparator.naturalOrder())
			.orElse(null);
		return new Reason(typical.cause(), sameCause.size(), typical.detail(), latest);
	}

	private static List<Reason> largestGroup(List<Reason> reasons, Function<Reason, Object> key) {
		return reasons.stream()
			.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
			.values()
			.stream()
			.max(Comparator.comparingInt(List::size))
			.orElseThrow();
	}

	/** A reason for each missing instance, and the departures of those that have left. */
	private record Missing(List<Reason> reasons, List<HistoryEvent> losses) {

		List<Loss> latestLosses() {
			return this.losses.stream()
				.sorted(Comparator.comparing(HistoryEvent::at).reversed())
				.limit(ServiceFinding.MAX_LOSSES)
				.map(Loss::of)
				.toList();
		}

	}

}
