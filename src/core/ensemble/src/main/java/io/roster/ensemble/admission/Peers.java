package io.roster.ensemble.admission;

import java.util.List;

/**
 * What a waiting member knows about the other members with a vote.
 *
 * @param greetings the current greetings
 * @param earlierReleases the ids of the members that run ZooKeeper, but send no greetings
 */
public record Peers(List<Greeting> greetings, List<Integer> earlierReleases) {

	/** Returns the ids of the members that have reported the given kind of data. */
	List<Integer> with(Content content) {
		return this.greetings.stream()
			.filter((greeting) -> greeting.content() == content)
			.map(Greeting::memberId)
			.toList();
	}

	boolean haveLeader() {
		return this.greetings.stream().anyMatch((greeting) -> greeting.activity() == Greeting.Activity.LEADS);
	}

}
