package io.roster.ensemble.admission;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

import io.roster.ensemble.status.ServerEntry;

/**
 * The rules that decide when a member may join an ensemble of several members.
 * <ul>
 * <li>A member with data starts once a majority has data of the same installation and no
 * member of another installation runs, so that data of another installation never takes
 * part in an election.</li>
 * <li>An empty member votes only if it is new. Otherwise it may have acknowledged writes
 * that it has since lost, and its vote could elect a leader that lacks them.</li>
 * <li>An empty member is new if all other members are empty, or if the first member
 * contributes the data of a single-machine installation. In the second case, only as many
 * new members vote as the first member needs for a majority, so that they cannot form a
 * majority without it.</li>
 * <li>A member that runs ZooKeeper, but whose greetings do not arrive, may have any data.
 * The rules above cannot be checked then, so no waiting member gets a vote from
 * them.</li>
 * </ul>
 */
public final class AdmissionRules {

	private static final String MAJORITY_LOST = "If a majority has lost its data, follow "
			+ "\"Only one member has its data\" in the manual.";

	private final int memberId;

	private final List<ServerEntry> voters;

	private final int majority;

	private final DataFolder folder;

	/**
	 * Creates the rules for one member.
	 * @param memberId the id of the member
	 * @param servers all members, in the order of their ids
	 * @param folder the member's data, for the paths in the messages
	 */
	public AdmissionRules(int memberId, List<ServerEntry> servers, DataFolder folder) {
		this.memberId = memberId;
		this.voters = servers.stream().filter((server) -> !server.observer()).toList();
		this.majority = this.voters.size() / 2 + 1;
		this.folder = folder;
	}

	/**
	 * Returns whether this is the first voting member, which is the only member that may
	 * contribute the data of a single-machine installation.
	 * @return {@code true} for the first voting member
	 */
	public boolean isFirstMember() {
		return position() == 0;
	}

	/**
	 * Decides whether the member may start. A member with a new database starts with a
	 * vote, as does an empty member that the operator has confirmed. In all other cases,
	 * the rule for the member's kind of data decides, based on the peers.
	 * @param data a description of the member's data
	 * @param peers the state that the other members have reported
	 * @param isConfirmed whether the operator has allowed an empty member to vote
	 * @return the decision
	 */
	public Admission decide(MemberData data, Peers peers, boolean isConfirmed) {
		return switch (data.content()) {
			case NONE -> {
				if (isConfirmed) {
					yield new Admission.WithVote();
				}
				yield decideWithoutData(peers);
			}
			case NEW -> new Admission.WithVote();
			case SINGLE -> decideWithSingleMachineData(peers);
			case ENSEMBLE -> decideWithEnsembleData(data.installation(), peers);
		};
	}

	/**
	 * Returns whether a majority has data of another installation than this member.
	 * @param data a description of the member's data
	 * @param peers the state that the other members have reported
	 * @return {@code true} if the member's installation cannot have a quorum
	 */
	public boolean isOutnumbered(MemberData data, Peers peers) {
		return data.content() == Content.ENSEMBLE
				&& peers.idsOfOtherInstallations(data.installation()).size() >= this.majority;
	}

	private Admission decideWithoutData(Peers peers) {
		if (peers.haveLeader()) {
			return new Admission.WithoutVote();
		}
		if (!peers.withoutGreeting().isEmpty()) {
			return waitForGreetings(peers);
		}
		List<Integer> withData = peers.idsWithContent(Content.ENSEMBLE);
		if (!withData.isEmpty()) {
			return waitFor(("This member has no data, but the ensemble has data on %s. It joins when the other members "
					+ "have a leader. Start all other members. " + MAJORITY_LOST)
				.formatted(formatMembers(withData)));
		}
		if (!peers.idsWithContent(Content.SINGLE).isEmpty()) {
			return decideDuringExpansion();
		}
		List<Integer> silent = silentMembers(peers);
		if (silent.isEmpty()) {
			return new Admission.WithVote();
		}
		return waitFor("This member has no data, and cannot know whether the ensemble is new until all members "
				+ "have answered. " + adviseToStart(silent));
	}

	private Admission decideDuringExpansion() {
		if (position() < this.majority) {
			return new Admission.WithVote();
		}
		return waitFor("This member is new. It joins when %s have a leader. Start these members first."
			.formatted(formatMembers(firstMajority())));
	}

	private Admission decideWithSingleMachineData(Peers peers) {
		List<Integer> established = peers.idsWithContent(Content.ENSEMBLE);
		if (!established.isEmpty()) {
			return refuse("This member has the data of a single machine, but an ensemble already exists on %s."
				.formatted(formatMembers(established)));
		}
		if (!peers.withoutGreeting().isEmpty()) {
			return waitForGreetings(peers);
		}
		if (1 + peers.idsWithContent(Content.NEW).size() >= this.majority) {
			return new Admission.WithVote();
		}
		List<Integer> needed = firstMajority().subList(1, this.majority);
		return waitFor(
				"This member brings the data of a single machine, and has no majority yet. " + adviseToStart(needed));
	}

	private Admission decideWithEnsembleData(long installation, Peers peers) {
		if (!peers.withoutGreeting().isEmpty()) {
			return waitForGreetings(peers);
		}
		List<Integer> matching = new ArrayList<>(peers.idsWithContent(Content.NEW));
		List<Integer> foreign = peers.idsOfOtherInstallations(installation);
		if (hasVote()) {
			matching.add(this.memberId);
		}
		for (Greeting greeting : peers.greetings()) {
			if (greeting.content() == Content.ENSEMBLE && greeting.installation() == installation) {
				matching.add(greeting.memberId());
			}
		}
		if (matching.size() >= this.majority) {
			return decideWithMajority(foreign, peers);
		}
		boolean otherInstallationPrevails = foreign.size() >= this.majority
				|| (!foreign.isEmpty() && peers.haveLeader());
		if (otherInstallationPrevails) {
			return refuse("This member has data of another installation than %s. Its data was created at %s."
				.formatted(formatMembers(foreign), Instant.ofEpochMilli(installation).truncatedTo(ChronoUnit.SECONDS)));
		}
		return waitFor(explainMissingMajority(foreign, peers));
	}

	/**
	 * A majority is not enough: a running member of another installation could win the
	 * election, and replace the data of the majority.
	 */
	private Admission decideWithMajority(List<Integer> foreign, Peers peers) {
		List<Integer> running = foreign.stream().filter(peers::isRunning).toList();
		if (!running.isEmpty()) {
			return new Admission.Wait(("ZooKeeper runs with data of another installation, which could replace "
					+ "the data of this member. Stop Roster on %s. This member then starts by itself.")
				.formatted(formatMembers(running)), true);
		}
		if (!peers.undetermined().isEmpty()) {
			return waitFor("This member checks whether ZooKeeper runs on %s. This takes some seconds."
				.formatted(formatMembers(peers.undetermined())));
		}
		return new Admission.WithVote();
	}

	private String explainMissingMajority(List<Integer> foreign, Peers peers) {
		StringBuilder reason = new StringBuilder("This member waits for a majority with the data of its installation.");
		List<Integer> withOtherData = new ArrayList<>(foreign);
		withOtherData.addAll(peers.idsWithContent(Content.SINGLE));
		if (!withOtherData.isEmpty()) {
			reason.append(" There is data of another installation on ")
				.append(formatMembers(withOtherData))
				.append('.');
		}
		List<Integer> empty = peers.idsWithContent(Content.NONE);
		if (!empty.isEmpty()) {
			reason.append(" There is no data on ").append(formatMembers(empty)).append('.');
		}
		List<Integer> silent = silentMembers(peers);
		if (silent.isEmpty()) {
			reason.append(' ').append(MAJORITY_LOST);
		}
		else {
			reason.append(' ').append(adviseToStart(silent));
		}
		return reason.toString();
	}

	private Admission waitForGreetings(Peers peers) {
		return new Admission.Wait(("ZooKeeper runs on %s, but no description of the data arrives from there. "
				+ "It could be data of another installation. Check that all machines run with the same list of "
				+ "members, and that the firewalls let them reach the quorum port of this member (2888 by default). "
				+ "If Roster is stopped there, stop the proxy or the other ZooKeeper that listens on its election "
				+ "port (3888 by default). This member then starts by itself.")
			.formatted(formatMembers(peers.withoutGreeting())), true);
	}

	private static Admission waitFor(String reason) {
		return new Admission.Wait(reason, false);
	}

	private Admission refuse(String cause) {
		return new Admission.Wait(
				cause + " It does not join. If the other members have the right data, stop Roster "
						+ "on this machine, move " + this.folder.path() + " to a safe place, and start Roster again. "
						+ "If this member has the right data, stop the other members and move their folders instead.",
				true);
	}

	private String adviseToStart(List<Integer> missing) {
		return "Start " + formatMembers(missing) + ", or check the names, the list of members and the firewall.";
	}

	private List<Integer> silentMembers(Peers peers) {
		List<Integer> silent = new ArrayList<>(voterIds());
		silent.remove(Integer.valueOf(this.memberId));
		silent.removeAll(peers.greetings().stream().map(Greeting::memberId).toList());
		return silent;
	}

	private List<Integer> firstMajority() {
		return voterIds().subList(0, this.majority);
	}

	private List<Integer> voterIds() {
		return this.voters.stream().map(ServerEntry::id).toList();
	}

	private boolean hasVote() {
		return voterIds().contains(this.memberId);
	}

	private int position() {
		if (!hasVote()) {
			return this.voters.size();
		}
		return voterIds().indexOf(this.memberId);
	}

	private String formatMembers(Collection<Integer> ids) {
		return this.voters.stream()
			.filter((server) -> ids.contains(server.id()))
			.map((server) -> "member " + server.id() + " (" + server.quorum() + ")")
			.collect(Collectors.joining(" and "));
	}

}
