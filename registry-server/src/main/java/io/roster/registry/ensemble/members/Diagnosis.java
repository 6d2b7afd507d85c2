package io.roster.registry.ensemble.members;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.MemberStatus.Role;
import org.jspecify.annotations.Nullable;

/**
 * Diagnoses the problems of the ensemble. The API, the commands and the console all show
 * the result of this diagnosis.
 *
 * @param status the members' responses to this server's status requests
 * @param listsAllVoters whether the status includes all voting members
 * @param reports the reports of embedded members, by id
 * @param server the state of this server
 * @param names a function that returns the display address of a member
 */
record Diagnosis(EnsembleStatus status, boolean listsAllVoters, Map<Integer, MemberReport> reports, ServerState server,
		Function<MemberStatus, String> names) {

	/**
	 * Returns the state of the quorum and of each member, together with all findings,
	 * most severe first. An unlisted address yields only a finding. An unreachable member
	 * with a current report of its own is shown as serving, with a notice.
	 */
	EnsembleView view() {
		Boolean quorum = quorum();
		List<MemberView> views = new ArrayList<>();
		List<EnsembleFinding> findings = new ArrayList<>(serverFindings(quorum));
		findings.addAll(portFindings());
		for (MemberStatus member : this.status.members()) {
			String name = this.names.apply(member);
			if (isUnlisted(member)) {
				findings.add(FindingType.ADDRESS_UNLISTED.toFinding(Map.of("member", name)));
				continue;
			}
			MemberStatus reported = statusFromReport(member);
			if (reported != null) {
				views.add(MemberView.of(reported, name, MemberState.SERVING));
				findings.add(FindingType.MEMBER_INDIRECT.toFinding(Map.of("member", name)));
			}
			else {
				views.add(MemberView.of(member, name, state(member)));
				findings.addAll(memberFindings(member, name, quorum));
			}
			findings.addAll(diskFindings(member, name));
		}
		if (this.status.voters() == 0) {
			findings.add(FindingType.VOTERS_UNKNOWN.toFinding(Map.of()));
		}
		findings.sort(Comparator.comparing(EnsembleFinding::level));
		return new EnsembleView(quorum, views, findings);
	}

	/** Returns {@code null} if the quorum is unknown. */
	private @Nullable Boolean quorum() {
		// A member serves sessions only within a quorum, unless the member runs alone.
		boolean sessionIsProof = this.server.sessionWorks() && countVoters(EnumSet.of(MemberState.ALONE)) == 0;
		if (this.status.quorum() || sessionIsProof) {
			return true;
		}
		long mayServe = countVoters(EnumSet.of(MemberState.SERVING, MemberState.UNKNOWN));
		if (this.listsAllVoters && mayServe < majority()) {
			return false;
		}
		return null;
	}

	private List<EnsembleFinding> serverFindings(@Nullable Boolean quorum) {
		if (Boolean.FALSE.equals(quorum)) {
			return List.of(FindingType.NO_QUORUM
				.toFinding(Map.of("needed", String.valueOf(majority()), "all", String.valueOf(this.status.voters()))));
		}
		String chroot = this.server.missingChroot();
		if (chroot != null) {
			return List.of(FindingType.CHROOT_MISSING.toFinding(Map.of("path", chroot)));
		}
		String refusal = this.server.refusal();
		if (refusal != null) {
			return List.of(FindingType.SERVER_REFUSED.toFinding(Map.of("reason", refusal.replaceFirst("\\.$", ""))));
		}
		if (quorum == null) {
			return List.of(FindingType.QUORUM_UNKNOWN.toFinding(Map.of()));
		}
		if (!this.server.isConnected()) {
			return List.of(FindingType.NOT_CONNECTED.toFinding(Map.of()));
		}
		return List.of();
	}

	private List<EnsembleFinding> portFindings() {
		List<EnsembleFinding> findings = new ArrayList<>();
		for (MemberStatus member : this.status.members()) {
			findBlockedPort(member).ifPresent((port) -> findings.add(FindingType.PORT_BLOCKED
				.toFinding(Map.of("member", this.names.apply(member), "port", String.valueOf(port)))));
		}
		return findings;
	}

	private Optional<Integer> findBlockedPort(MemberStatus member) {
		Integer id = member.id();
		if (id == null || !member.answers()) {
			return Optional.empty();
		}
		return this.reports.values().stream().flatMap((report) -> report.blockedPort(id).stream()).findFirst();
	}

	private List<EnsembleFinding> memberFindings(MemberStatus member, String name, @Nullable Boolean quorum) {
		Map<String, String> values = Map.of("member", name);
		return switch (state(member)) {
			case SERVING -> List.of();
			case ALONE -> List.of(FindingType.MEMBER_ALONE.toFinding(values));
			case DOWN -> List.of(FindingType.MEMBER_DOWN.toFinding(values));
			case LOOKING -> List.of(explainLooking(member, quorum).toFinding(values));
			case WAITING -> List.of(FindingType.MEMBER_WAITING
				.toFinding(Map.of("member", name, "reason", String.valueOf(member.reason()))));
			case UNKNOWN -> List.of(explainUnknown(name, String.valueOf(member.problem())));
		};
	}

	private FindingType explainLooking(MemberStatus member, @Nullable Boolean quorum) {
		if (MemberStatus.READ_ONLY.equals(member.problem())) {
			return FindingType.MEMBER_READ_ONLY;
		}
		long running = countVoters(EnumSet.of(MemberState.SERVING, MemberState.LOOKING));
		boolean majorityRuns = Boolean.TRUE.equals(quorum) || (this.listsAllVoters && running >= majority());
		if (!majorityRuns) {
			return FindingType.MEMBER_WITHOUT_MAJORITY;
		}
		if (!Boolean.TRUE.equals(quorum) && !portFindings().isEmpty()) {
			return FindingType.MEMBER_WITHOUT_LEADER;
		}
		return this.server.membersLogIn() ? FindingType.MEMBER_CANNOT_LOG_IN : FindingType.MEMBER_CANNOT_JOIN;
	}

	private static EnsembleFinding explainUnknown(String name, String problem) {
		return switch (problem) {
			case MemberStatus.CLOSING -> FindingType.MEMBER_CLOSING.toFinding(Map.of("member", name));
			case MemberStatus.UNTRUSTED -> FindingType.MEMBER_UNTRUSTED.toFinding(Map.of("member", name));
			case MemberStatus.COMMANDS_DISABLED -> FindingType.MEMBER_HIDING.toFinding(Map.of("member", name));
			default -> FindingType.MEMBER_UNREACHABLE.toFinding(Map.of("member", name, "reason", problem));
		};
	}

	private List<EnsembleFinding> diskFindings(MemberStatus member, String name) {
		MemberReport report = findReport(member);
		LowDisk disk = (report != null) ? report.lowDisk() : null;
		if (disk == null) {
			return List.of();
		}
		return List.of(FindingType.DISK_LOW.toFinding(
				Map.of("member", name, "path", String.valueOf(disk.path()), "freeMb", String.valueOf(disk.freeMb()))));
	}

	/**
	 * A report from an earlier epoch is ignored, because it may come from a leader that
	 * has just failed.
	 */
	private @Nullable MemberStatus statusFromReport(MemberStatus member) {
		MemberReport report = findReport(member);
		if (report == null || !isUnreachable(member)) {
			return null;
		}
		Role role = report.role();
		Long epoch = report.epoch();
		if (role == null || role == Role.UNREACHABLE || epoch == null || epoch < newestEpoch(this.status)) {
			return null;
		}
		return new MemberStatus(member.id(), member.address(), role, member.voter(), epoch, null, null, null, null,
				null);
	}

	private boolean isUnreachable(MemberStatus member) {
		return state(member) == MemberState.UNKNOWN
				&& !Set.of(MemberStatus.CLOSING, MemberStatus.UNTRUSTED, MemberStatus.COMMANDS_DISABLED)
					.contains(String.valueOf(member.problem()));
	}

	/**
	 * If all voters are known under other addresses, an address without an id must not be
	 * counted as an additional member.
	 */
	private boolean isUnlisted(MemberStatus member) {
		long identified = this.status.members().stream().filter((each) -> each.voter() && each.id() != null).count();
		boolean isUnidentifiedVoter = member.id() == null && member.voter();
		return isUnidentifiedVoter && !member.isServing() && identified >= this.status.voters();
	}

	private @Nullable MemberReport findReport(MemberStatus member) {
		return (member.id() != null) ? this.reports.get(member.id()) : null;
	}

	static long newestEpoch(EnsembleStatus status) {
		return status.members()
			.stream()
			.mapToLong((member) -> Objects.requireNonNullElse(member.epoch(), 0L))
			.max()
			.orElse(0);
	}

	private long countVoters(Set<MemberState> states) {
		return this.status.members()
			.stream()
			.filter((member) -> member.voter() && !isUnlisted(member) && states.contains(state(member)))
			.count();
	}

	private MemberState state(MemberStatus member) {
		return MemberState.of(member, this.status.members().size());
	}

	private int majority() {
		return this.status.voters() / 2 + 1;
	}

	/**
	 * The state of this server's own connection to ZooKeeper.
	 *
	 * @param isConnected whether the server has a connection to a member
	 * @param sessionWorks whether that member has recently answered a request
	 * @param refusal the reason why ZooKeeper refuses this server, such as a wrong
	 * password, or {@code null}
	 * @param membersLogIn whether the members log in to each other with Roster's password
	 * @param missingChroot the chroot that could not be created, or {@code null}
	 */
	record ServerState(boolean isConnected, boolean sessionWorks, @Nullable String refusal, boolean membersLogIn,
			@Nullable String missingChroot) {
	}

}
