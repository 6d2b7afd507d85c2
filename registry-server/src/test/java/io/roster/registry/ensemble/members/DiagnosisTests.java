package io.roster.registry.ensemble.members;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.MemberStatus.Role;
import io.roster.registry.ensemble.members.Diagnosis.ServerState;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;

class DiagnosisTests {

	private static final long EPOCH = 5;

	private static final ServerState CONNECTED = new ServerState(true, true, null, true, null);

	private static final ServerState CUT_OFF = new ServerState(false, false, null, true, null);

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					leader follower follower | true  | true  | ''
					leader follower down     | true  | true  | member-down
					leader follower silent   | true  | true  | member-unreachable
					leader follower alone    | true  | true  | member-alone
					leader follower waiting  | true  | true  | member-waiting
					leader follower untrusted | true | true  | member-untrusted
					looking leader follower  | false | true  | not-connected member-cannot-log-in
					follower silent silent   | true  | true  | member-unreachable member-unreachable
					closing closing closing  | true  | true  | member-closing member-closing member-closing
					hiding hiding hiding     | true  | true  | member-hiding member-hiding member-hiding
					hiding hiding hiding     | false |       | quorum-unknown member-hiding member-hiding member-hiding
					looking silent silent    | false |       | quorum-unknown member-without-majority member-unreachable member-unreachable
					looking down silent      | false | false | no-quorum member-without-majority member-down member-unreachable
					looking looking down     | false | false | no-quorum member-cannot-log-in member-cannot-log-in member-down
					looking waiting waiting  | false | false | no-quorum member-without-majority member-waiting member-waiting
					read-only down down      | false | false | no-quorum member-read-only member-down member-down
					leader follower read-only | true | true  | member-read-only
					alone down down          | true  | false | no-quorum member-alone member-down member-down
					""")
	void theQuorumIsFalseOnlyIfThisIsCertain(String members, boolean sessionWorks, @Nullable Boolean quorum,
			String codes) {
		EnsembleView view = view(status(members), Map.of(), sessionWorks ? CONNECTED : CUT_OFF);
		assertThat(view.quorum()).isEqualTo(quorum);
		assertThat(codes(view)).isEqualTo(codes);
		assertThat(view.findings())
			.allSatisfy((finding) -> assertThat(finding.detail() + finding.action()).doesNotContain("{"));
	}

	@Test
	void onlyMembersThatLogInAreAskedForTheirPassword() {
		EnsembleStatus status = status("leader follower looking");
		assertThat(view(status, Map.of(), CONNECTED).findings().get(0).action()).contains("roster.zookeeper.password");
		assertThat(codes(view(status, Map.of(), new ServerState(true, true, null, false, null))))
			.isEqualTo("member-cannot-join");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					leader follower follower | true  | port-blocked
					leader follower down     | true  | member-down
					leader looking follower  | true  | port-blocked member-cannot-log-in
					looking down looking     | false | no-quorum port-blocked member-without-leader member-down member-without-leader
					""")
	void aBlockedPortIsNamedAndExplainsAnOutage(String members, boolean sessionWorks, String codes) {
		Map<Integer, MemberReport> reports = Map.of(1, new MemberReport(null, null, null, Map.of(3, 2883)));
		EnsembleView view = view(status(members), reports, sessionWorks ? CONNECTED : CUT_OFF);
		assertThat(codes(view)).isEqualTo(codes);
		assertThat(view.findings()).filteredOn(EnsembleFinding::code, "port-blocked")
			.allSatisfy((finding) -> assertThat(finding.detail()).contains("zk3:2181", "port 2883"));
	}

	@Test
	void anObserverAloneLeavesTheVotersUnknown() {
		MemberStatus observer = serving(new MemberAddress("zk4", 2181), Role.OBSERVER);
		EnsembleStatus status = EnsembleStatus.evaluate(List.of(observer), 0);
		EnsembleView view = new Diagnosis(status, false, Map.of(), CONNECTED, DiagnosisTests::name).view();
		assertThat(view.quorum()).isTrue();
		assertThat(codes(view)).isEqualTo("voters-unknown");
	}

	@Test
	void aRefusalOfThisServerIsNamed() {
		EnsembleView view = view(status("leader follower follower"), Map.of(),
				new ServerState(true, false, "The password is wrong", false, null));
		assertThat(view.quorum()).isTrue();
		assertThat(view.findings()).singleElement().asString().contains("The password is wrong");
	}

	@Test
	void oneAddressThatDoesNotServeMayBelongToALargerEnsemble() {
		assertThat(new Diagnosis(status("down"), false, Map.of(), CUT_OFF, DiagnosisTests::name).view().quorum())
			.isNull();
	}

	@Test
	void aMemberBehindAFirewallGetsItsRoleFromItsReport() {
		EnsembleView view = view(status("follower silent silent"),
				Map.of(2, new MemberReport(Role.LEADER, EPOCH, null, Map.of()), 3,
						new MemberReport(Role.FOLLOWER, EPOCH, null, Map.of())),
				CONNECTED);
		assertThat(view.members()).extracting(MemberView::role).containsExactly("follower", "leader", "follower");
		assertThat(view.findings()).extracting(EnsembleFinding::severity).containsExactly("notice", "notice");
	}

	@Test
	void theReportOfAnEarlierLeaderOrOfAStoppedMemberDoesNotCount() {
		EnsembleView view = view(status("follower silent down"),
				Map.of(2, new MemberReport(Role.LEADER, EPOCH - 1, null, Map.of()), 3,
						new MemberReport(Role.FOLLOWER, EPOCH, null, Map.of())),
				CONNECTED);
		assertThat(view.members()).extracting(MemberView::state).containsExactly("serving", "unknown", "down");
	}

	@Test
	void aDiskIsNamedBeforeItIsFull() {
		MemberReport report = new MemberReport(Role.FOLLOWER, EPOCH, new LowDisk("/var/$lib", 12), Map.of());
		assertThat(view(status("leader follower follower"), Map.of(3, report), CONNECTED).findings())
			.extracting(EnsembleFinding::detail)
			.containsExactly("ZooKeeper member zk3:2181 has only 12 MB free on the disk of /var/$lib.");
	}

	@ParameterizedTest
	@CsvSource({ "0, 200MB, true", "29MB, 200MB, true", "31MB, 200MB, false", "1GB, 1TB, true", "3GB, 1TB, false",
			"0, 0, false" })
	void aDiskIsLowIfBothItsShareAndItsRoomAreSmall(String free, String total, boolean isLow) {
		LowDisk disk = LowDisk.of(Path.of("data"), DataSize.parse(free).toBytes(), DataSize.parse(total).toBytes());
		assertThat(disk != null).isEqualTo(isLow);
	}

	@Test
	void aSecondAddressOfAMemberIsNoFourthMember() {
		List<MemberStatus> members = new ArrayList<>(status("leader follower down").members());
		members.add(member(new MemberAddress("alias", 2181), "down"));
		EnsembleView view = view(EnsembleStatus.evaluate(members, 3), Map.of(), CONNECTED);
		assertThat(view.members()).hasSize(3);
		assertThat(codes(view)).isEqualTo("member-down address-unlisted");
	}

	@Test
	void theConsoleTranslatesEveryFinding() throws IOException {
		String translations = Files.readString(Path.of("src/main/resources/static/assets/shared/ensemble-findings.js"));
		for (FindingType trouble : FindingType.values()) {
			assertThat(translations).contains("'finding." + trouble.code() + "':",
					"'finding." + trouble.code() + ".do':");
		}
	}

	private static String codes(EnsembleView view) {
		return String.join(" ", view.findings().stream().map(EnsembleFinding::code).toList());
	}

	private static EnsembleView view(EnsembleStatus status, Map<Integer, MemberReport> reports, ServerState server) {
		return new Diagnosis(status, true, reports, server, DiagnosisTests::name).view();
	}

	private static String name(MemberStatus member) {
		return member.address().toString();
	}

	private static EnsembleStatus status(String answers) {
		List<MemberStatus> members = new ArrayList<>();
		for (String answer : answers.split(" ", -1)) {
			int id = members.size() + 1;
			members.add(member(new MemberAddress("zk" + id, 2181), answer).withId(id));
		}
		return EnsembleStatus.evaluate(members, members.size());
	}

	private static MemberStatus member(MemberAddress address, String answer) {
		return switch (answer) {
			case "leader" -> serving(address, Role.LEADER);
			case "follower" -> serving(address, Role.FOLLOWER);
			case "alone" -> serving(address, Role.STANDALONE);
			case "looking" -> MemberStatus.notServing(address, null);
			case "waiting" -> MemberStatus.notServing(address, "The disk is full. Make room.");
			case "read-only" -> MemberStatus.unreachable(address, MemberStatus.READ_ONLY);
			case "down" -> MemberStatus.unreachable(address, MemberStatus.REFUSING);
			case "closing" -> MemberStatus.unreachable(address, MemberStatus.CLOSING);
			case "hiding" -> MemberStatus.unreachable(address, MemberStatus.COMMANDS_DISABLED);
			case "untrusted" -> MemberStatus.unreachable(address, MemberStatus.UNTRUSTED);
			case "silent" -> MemberStatus.unreachable(address, "does not answer in time");
			default -> throw new IllegalArgumentException(answer);
		};
	}

	private static MemberStatus serving(MemberAddress address, Role role) {
		return new MemberStatus(null, address, role, role != Role.OBSERVER, EPOCH, EPOCH << 32, "3.10.0", 0, 0.0, null);
	}

}
