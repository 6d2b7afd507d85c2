package io.roster.registry.ensemble.members;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.roster.ensemble.status.BusiestAddress;
import io.roster.ensemble.status.EnsembleSettings;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberSettings;
import io.roster.ensemble.status.MemberStatus;
import io.roster.http.limit.LimitUsage;
import io.roster.http.limit.Limits;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that reports which limits of ZooKeeper, of this server and of the lock
 * service are almost reached. There is no other warning sign, because nothing slows down
 * before these limits are hit.
 */
@Tag(name = "Ensemble")
@RestController
@RequiredArgsConstructor
class LimitsController {

	static final String NOT_READ = " (not read)";

	private final EnsembleMonitor monitor;

	private final Limits ownLimits;

	private final ChildLists childLists;

	private final LockServiceLimits lockService;

	private volatile @Nullable SurveyedSettings lastSettings;

	/**
	 * Collects the limits of this process, asks the lock service for its limits, and
	 * queries the members for their use of {@code maxClientCnxns}. Returns the limits
	 * that are at least 80% used, and those that could not be checked.
	 */
	@Operation(summary = "List the limits that are near",
			description = "Checks the limits of ZooKeeper, of this server and of the lock service.")
	@GetMapping("/api/v1/ensemble/limits")
	LimitsView limits(HttpServletRequest request) {
		return read(request.getHeader(HttpHeaders.AUTHORIZATION));
	}

	LimitsView read(@Nullable String authorization) {
		List<LimitUsage> near = new ArrayList<>(this.ownLimits.near());
		Set<String> unknown = new TreeSet<>();
		this.childLists.unreadRoots().forEach((root) -> unknown.add("the names in " + root + NOT_READ));
		checkLockService(authorization, near, unknown);
		EnsembleStatus status = this.monitor.status();
		Iterator<MemberSettings> settings = settingsOf(status).members().iterator();
		for (MemberStatus member : status.members()) {
			checkConnections(member, settings.next().value("maxClientCnxns"), near, unknown);
		}
		near.sort(Comparator.comparingDouble(LimitUsage::fraction).reversed());
		Set<String> texts = near.stream().map(LimitUsage::text).collect(Collectors.toCollection(LinkedHashSet::new));
		return new LimitsView(texts, unknown, near);
	}

	/** Asks the members once for each survey, regardless of the number of callers. */
	@SuppressWarnings("ReferenceEquality") // a restarted member can have an equal status
	private EnsembleSettings settingsOf(EnsembleStatus status) {
		SurveyedSettings known = this.lastSettings;
		if (known == null || known.status() != status) {
			known = new SurveyedSettings(status, EnsembleSettings.of(status, MemberSurvey.TIMEOUT, this.monitor.tls()));
			this.lastSettings = known;
		}
		return known.settings();
	}

	private void checkLockService(@Nullable String authorization, List<LimitUsage> near, Set<String> unknown) {
		List<LimitUsage> reported = this.lockService.near(authorization).orElse(null);
		if (reported == null) {
			unknown.add("the limits of the lock service (it does not answer)");
			return;
		}
		for (LimitUsage usage : reported) {
			// If one process runs both services, the lock service reports the same
			// limits.
			if (near.stream().noneMatch(usage::measuresSameAs)) {
				near.add(usage);
			}
		}
	}

	private void checkConnections(MemberStatus member, @Nullable String setting, List<LimitUsage> near,
			Set<String> unknown) {
		String unanswered = "connections from one address (a member does not answer '%s')";
		Integer totalConnections = member.connections();
		if (totalConnections == null || setting == null || !setting.matches("\\d{1,10}")) {
			unknown.add(unanswered.formatted("conf"));
			return;
		}
		long limit = Long.parseLong(setting);
		boolean totalIsNearLimit = limit > 0 && LimitUsage.reachesWarning(totalConnections, limit);
		if (!totalIsNearLimit) {
			return;
		}
		BusiestAddress busiest = BusiestAddress.of(member.address(), MemberSurvey.TIMEOUT, this.monitor.tls())
			.orElse(null);
		if (busiest == null) {
			unknown.add(unanswered.formatted("stat"));
		}
		else if (LimitUsage.reachesWarning(busiest.connections(), limit)) {
			String text = "%s has %s of %s connections (maxClientCnxns) to ZooKeeper member %s."
				.formatted(busiest.address(), busiest.connections(), limit, member.address());
			near.add(new LimitUsage("zookeeper-connections", busiest.address() + " -> " + member.address(), null,
					busiest.connections(), limit, "maxClientCnxns", text));
		}
	}

	private record SurveyedSettings(EnsembleStatus status, EnsembleSettings settings) {
	}

	@Schema(name = "EnsembleLimits", description = "The limits that need attention.", example = """
			{"near":["The names in /servers fill 83% of jute.maxbuffer."],"unknown":[],\
			"usage":[{"limit":"znode-names","subject":"/servers","used":870400,"max":1048575,\
			"setting":"jute.maxbuffer","text":"The names in /servers fill 83% of jute.maxbuffer."}]}""")
	record LimitsView(
			@Schema(description = "The limits of which 80% or more are used, the fullest first") Set<String> near,
			@Schema(description = "The limits that could not be checked") Set<String> unknown,
			@Schema(description = "The limits of near, for programs") List<LimitUsage> usage) {
	}

}
