package io.roster.ensemble.admission;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

import io.roster.ensemble.status.ServerEntry;

/**
 * The rules by which a member of several is admitted to its ensemble.
 * <ul>
 * <li>A member with data starts when a majority has data of the same installation. So
 * foreign data never takes part in an election.</li>
 * <li>An empty member votes only if it is new. Otherwise it may have acknowledged writes
 * that it no longer has, and its vote could elect a leader that lacks them.</li>
 * <li>An empty member is new if all other members are empty, or if the first member
 * brings the data of a single machine. In the second case, only as many new members vote
 * as the first member needs, so that they are no majority without it.</li>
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
	 * Returns whether this member may bring the data of a single machine.
	 * @return whether it is the first member with a vote
	 */
	public boolean isFirstMember() {
		return position() == 0;
	}

	/**
	 * Decides whether the member may start.
	 * @param data what the member's directory holds
	 * @param peers what the other members have reported
	 * @param isConfirmed whether the operator has allowed an empty member to vote
	 * @return the decision
	 */
	public Admission decide(MemberData data, Peers peers, boolean isConfirmed) {
		return switch (data.content()) {
			case NONE -> isConfirmed ? new Admission.WithVote() : withoutData(peers);
			case NEW -> new Admission.WithVote();
			case SINGLE -> withDataOfSingleMachine(peers);
			case ENSEMBLE -> withDataOfEnsemble(data.installation(), peers);
		};
	}

	private Admission withoutData(Peers peers) {
		if (peers.haveLeader()) {
			return new Admission.WithoutVote();
		}
		List<Integer> withData = peers.established();
		if (!withData.isEmpty()) {
			return waitFor(("This member has no data, but the ensemble has data on %s. It joins when the other members "
					+ "have a leader. Start all other members. " + MAJORITY_LOST)
				.formatted(names(withData)));
		}
		if (!peers.with(Content.SINGLE).isEmpty()) {
			return whileGrowing();
		}
		List<Integer> silent = silentMembers(peers);
		if (silent.isEmpty()) {
			return new Admission.WithVote();
		}
		return waitFor("This member has no data, and cannot know whether the ensemble is new until all members "
				+ "have answered. " + advice(silent));
	}

	private Admission whileGrowing() {
		if (position() < this.majority) {
			return new Admission.WithVote();
		}
		return waitFor("This member is new. It joins when %s have a leader. Start these members first."
			.formatted(names(firstMajority())));
	}

	private Admission withDataOfSingleMachine(Peers peers) {
		List<Integer> established = peers.established();
		if (!established.isEmpty()) {
			return refuse("This member has the data of a single machine, but an ensemble already exists on %s."
				.formatted(names(established)));
		}
		if (1 + peers.with(Content.NEW).size() >= this.majority) {
			return new Admission.WithVote();
		}
		List<Integer> needed = firstMajority().subList(1, this.majority);
		return waitFor("This member brings the data of a single machine, and has no majority yet. " + advice(needed));
	}

	private Admission withDataOfEnsemble(long installation, Peers peers) {
		List<Integer> same = new ArrayList<>(peers.with(Content.NEW));
		List<Integer> foreign = new ArrayList<>();
		if (hasVote()) {
			same.add(this.memberId);
		}
		for (Greeting greeting : peers.greetings()) {
			if (greeting.content() == Content.ENSEMBLE && greeting.installation() == installation) {
				same.add(greeting.memberId());
			}
			else if (greeting.content() == Content.ENSEMBLE) {
				foreign.add(greeting.memberId());
			}
		}
		if (foreign.isEmpty()) {
			// Nothing is known about their data, and a rolling upgrade must go on.
			same.addAll(peers.earlierReleases());
		}
		if (same.size() >= this.majority) {
			return new Admission.WithVote();
		}
		if (foreign.size() >= this.majority || (!foreign.isEmpty() && peers.haveLeader())) {
			return refuse("This member has data of another installation than %s. Its data was created at %s."
				.formatted(names(foreign), Instant.ofEpochMilli(installation).truncatedTo(ChronoUnit.SECONDS)));
		}
		return waitFor(explainMissingMajority(foreign, peers));
	}

	private String explainMissingMajority(List<Integer> foreign, Peers peers) {
		StringBuilder reason = new StringBuilder("This member waits for a majority with the data of its installation.");
		List<Integer> withOtherData = new ArrayList<>(foreign);
		withOtherData.addAll(peers.with(Content.SINGLE));
		if (!withOtherData.isEmpty()) {
			reason.append(" There is data of another installation on ").append(names(withOtherData)).append('.');
		}
		List<Integer> empty = peers.with(Content.NONE);
		if (!empty.isEmpty()) {
			reason.append(" There is no data on ").append(names(empty)).append('.');
		}
		List<Integer> silent = silentMembers(peers);
		reason.append(' ').append(silent.isEmpty() ? MAJORITY_LOST : advice(silent));
		return reason.toString();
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

	private String advice(List<Integer> missing) {
		return "Start " + names(missing) + ", or check the names, the list of members and the firewall.";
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

	/** Returns the position among the voters, from 0. An observer comes last. */
	private int position() {
		return hasVote() ? voterIds().indexOf(this.memberId) : this.voters.size();
	}

	private String names(Collection<Integer> ids) {
		return this.voters.stream()
			.filter((server) -> ids.contains(server.id()))
			.map((server) -> "member " + server.id() + " (" + server.quorum() + ")")
			.collect(Collectors.joining(" and "));
	}

}
