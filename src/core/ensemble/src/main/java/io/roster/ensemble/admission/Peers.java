package io.roster.ensemble.admission;

import java.util.List;

/**
 * The state of the other members with a vote, as a waiting member knows it.
 *
 * @param greetings the current greetings
 * @param withoutGreeting the ids of the members that run ZooKeeper, but whose greetings
 * do not arrive
 * @param undetermined the ids of the remaining members that may be running ZooKeeper
 */
public record Peers(List<Greeting> greetings, List<Integer> withoutGreeting, List<Integer> undetermined) {

	/** Returns the ids of the members that have reported the given kind of data. */
	List<Integer> idsWithContent(Content content) {
		return this.greetings.stream()
			.filter((greeting) -> greeting.content() == content)
			.map(Greeting::memberId)
			.toList();
	}

	/** Returns the ids of the members with ensemble data of another installation. */
	List<Integer> idsOfOtherInstallations(long installation) {
		return this.greetings.stream()
			.filter((greeting) -> greeting.content() == Content.ENSEMBLE && greeting.installation() != installation)
			.map(Greeting::memberId)
			.toList();
	}

	/** Returns whether the member has reported that it runs ZooKeeper. */
	boolean isRunning(int memberId) {
		return this.greetings.stream()
			.anyMatch((greeting) -> greeting.memberId() == memberId && greeting.activity() != Greeting.Activity.WAITS);
	}

	/** Returns whether a greeting reports a leader. */
	boolean haveLeader() {
		return this.greetings.stream().anyMatch((greeting) -> greeting.activity() == Greeting.Activity.LEADS);
	}

}
