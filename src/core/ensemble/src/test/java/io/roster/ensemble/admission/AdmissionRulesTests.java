package io.roster.ensemble.admission;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.ensemble.admission.Greeting.Activity;
import io.roster.ensemble.status.ServerEntry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class AdmissionRulesTests {

	/**
	 * Each word is a member, and the deciding member is in brackets. A and B have the
	 * data of two installations. A star marks the leader, "mute" a member that runs
	 * without greetings, and "-" a member that does not answer. A member in parentheses
	 * waits, and "?" has not been probed yet.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					[NONE] NONE NONE                | vote
					[NONE] NEW NONE                 | vote
					[NONE] NONE -                   | wait: Start member 3 (host3:2888)
					[NEW] - -                       | vote
					[NONE] A -                      | wait: the ensemble has data on member 2
					[NONE] A NONE                   | wait: Only one member has its data
					[NONE] A A                      | wait: when the other members have a leader
					[NONE] A* A                     | copy
					[NONE] mute -                   | refuse: ZooKeeper runs on member 2 (host2:2888), but no description
					[NONE] mute mute                | refuse: member 2 (host2:2888) and member 3 (host3:2888), but no description
					[NONE] A* mute                  | copy
					SINGLE [NONE] mute              | refuse: member 3 (host3:2888), but no description
					SINGLE [NONE] A                 | wait: the ensemble has data on member 3
					SINGLE [NONE] -                 | vote
					SINGLE NONE [NONE]              | wait: Start these members first
					SINGLE NEW [NONE] - -           | vote
					SINGLE NEW NEW [NONE] -         | wait: Start these members first
					[SINGLE] NONE NONE              | wait: Start member 2
					[SINGLE] NEW -                  | vote
					[SINGLE] NEW - - -              | wait: has no majority yet
					[SINGLE] NEW A                  | refuse: an ensemble already exists on member 3
					[SINGLE] NEW mute               | refuse: member 3 (host3:2888), but no description
					[A] - -                         | wait: Start member 2 (host2:2888) and member 3 (host3:2888)
					[A] A -                         | vote
					[A] A (B)                       | vote
					[A] A B                         | refuse: Stop Roster on member 3 (host3:2888)
					[A] NEW B                       | refuse: Stop Roster on member 3
					[A] A ?                         | wait: whether ZooKeeper runs on member 3
					[A] NEW -                       | vote
					[A] NONE -                      | wait: There is no data on member 2
					[A] NONE NONE                   | wait: Only one member has its data
					[A] B -                         | wait: data of another installation on member 2
					SINGLE [A] -                    | wait: data of another installation on member 1
					[A] B B                         | refuse: move /data/version-2 to a safe place
					[A] B* -                        | refuse: another installation than member 2
					[A] mute -                      | refuse: member 2 (host2:2888), but no description
					[A] mute mute                   | refuse: reach the quorum port of this member
					[A] A mute                      | refuse: member 3 (host3:2888), but no description
					[A] mute B                      | refuse: member 2 (host2:2888), but no description
					[A] A B - -                     | wait: Start member 4
					[A] A A (B) (B)                 | vote
					[A] A A (B) B                   | refuse: Stop Roster on member 5
					""")
	void admissionDependsOnTheDataAndActivityOfAllMembers(String members, String expected) {
		String[] words = members.split(" ");
		List<Greeting> greetings = new ArrayList<>();
		List<Integer> withoutGreeting = new ArrayList<>();
		List<Integer> undetermined = new ArrayList<>();
		int ownId = 0;
		for (int id = 1; id <= words.length; id++) {
			String word = words[id - 1];
			if (word.startsWith("[")) {
				ownId = id;
			}
			else if (word.equals("mute")) {
				withoutGreeting.add(id);
			}
			else if (word.equals("?")) {
				undetermined.add(id);
			}
			else if (word.startsWith("(")) {
				greetings.add(new Greeting(id, Activity.WAITS, data(word).content(), data(word).installation()));
			}
			else if (!word.equals("-")) {
				Activity activity = word.endsWith("*") ? Activity.LEADS : Activity.RUNS;
				greetings.add(new Greeting(id, activity, data(word).content(), data(word).installation()));
			}
		}
		Admission admission = rules(ownId, words.length, 0).decide(data(words[ownId - 1]),
				new Peers(greetings, withoutGreeting, undetermined), false);
		String[] kindAndText = expected.split(": ");
		assertThat(describe(admission)).startsWith(kindAndText[0]).contains(kindAndText);
	}

	@ParameterizedTest
	@CsvSource({ "1, 1", "2, 2", "3, 2", "4, 3", "5, 3", "6, 4", "7, 4" })
	void observersDoNotCountTowardsTheMajority(int voters, int majority) {
		int observerId = voters + 1;
		for (int running = 0; running <= voters; running++) {
			String expected = (running >= majority) ? "vote" : "wait";
			assertThat(decideWithTwoObservers(observerId, voters, running)).as("an observer, %d voters run", running)
				.startsWith(expected);
			for (int voterId = 1; voterId <= running; voterId++) {
				assertThat(decideWithTwoObservers(voterId, voters, running)).as("a voter, %d voters run", running)
					.startsWith(expected);
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "A, B B, true", "A, A B, false", "A, B NEW, false", "A, B B A, false", "A, B B B A, true",
			"NONE, B B, false", "NEW, B B, false", "SINGLE, B B, false" })
	void onlyAMajorityOfAnotherInstallationOutnumbersAMember(String own, String others, boolean outnumbered) {
		List<Greeting> greetings = new ArrayList<>();
		for (String word : others.split(" ")) {
			greetings.add(
					new Greeting(greetings.size() + 2, Activity.RUNS, data(word).content(), data(word).installation()));
		}
		Peers peers = new Peers(greetings, List.of(), List.of());
		assertThat(rules(1, greetings.size() + 1, 0).isOutnumbered(data(own), peers)).isEqualTo(outnumbered);
	}

	@ParameterizedTest
	@CsvSource({ "1, true", "2, false", "3, false", "4, false" })
	void neitherALaterVoterNorAnObserverIsTheFirstMember(int memberId, boolean first) {
		assertThat(rules(memberId, 3, 1).isFirstMember()).isEqualTo(first);
	}

	private static String decideWithTwoObservers(int memberId, int voters, int runningVoters) {
		MemberData data = data("A");
		List<Greeting> greetings = IntStream.rangeClosed(1, runningVoters)
			.filter((id) -> id != memberId)
			.mapToObj((id) -> new Greeting(id, Activity.RUNS, data.content(), data.installation()))
			.toList();
		Peers peers = new Peers(greetings, List.of(), List.of());
		return describe(rules(memberId, voters, 2).decide(data, peers, false));
	}

	private static MemberData data(String word) {
		String name = word.replaceAll("\\W", "");
		if (name.length() == 1) {
			return new MemberData(Content.ENSEMBLE, name.charAt(0), true);
		}
		return new MemberData(Content.valueOf(name), 0, false);
	}

	private static AdmissionRules rules(int memberId, int voters, int observers) {
		List<ServerEntry> servers = new ArrayList<>();
		for (int id = 1; id <= voters + observers; id++) {
			String role = (id <= voters) ? "participant" : "observer";
			servers.add(ServerEntry.parse(id, "host" + id + ":2888:3888:" + role + ";2181"));
		}
		InstallationMarks marks = new InstallationMarks("/root", (path, hasData) -> false);
		return new AdmissionRules(memberId, servers, new DataFolder(Path.of("/data/version-2"), servers, marks));
	}

	private static String describe(Admission admission) {
		if (admission instanceof Admission.Wait wait) {
			return (wait.needsOperator() ? "refuse: " : "wait: ") + wait.reason().replace('\\', '/');
		}
		assertThat(admission).isNotNull();
		return (admission instanceof Admission.WithVote) ? "vote" : "copy";
	}

}
