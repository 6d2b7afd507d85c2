package io.roster.acceptance.console;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

import com.microsoft.playwright.Locator;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.EmbeddedMember;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/** A member can answer without serving in the ensemble. */
@Tag("console")
class TroubledMembersIT {

	@TempDir
	Path folder;

	@Test
	void aMemberWithoutAQuorumAnswersUntilItStops() {
		withThreeMembers((ensemble, console) -> {
			ensemble.stop(1);
			ensemble.stop(2);
			assertThat(console.row(ensemble.connectString(3))).containsText("runs, but has not joined a leader");
			assertThat(console.row(ensemble.connectString(1))).containsText("refuses connections");
			assertThat(console.main()).containsText("1 of 3 members answers; 2 are needed.");
			assertThat(console.go("ensemble/configuration").main()).containsText("member 3 reports no role.");
			assertThat(console.go("overview").main())
				.containsText(ensemble.connectString(3) + " runs, and waits for a majority.");
			assertThat(console.main()).containsText("ZooKeeper has no quorum");
			ensemble.stop(3);
			assertThat(console.main())
				.containsText(ensemble.connectString(3) + " is down: it refuses connections. Read its log");
		});
	}

	@Test
	void eachOutageHasItsOwnLineAndTheSettingsFollowTheRecovery() {
		withThreeMembers((ensemble, console) -> {
			for (int outages = 1; outages <= 2; outages++) {
				List<Integer> followers = ensemble.followerIds();
				followers.forEach(ensemble::stop);
				assertThat(console.main().locator("ol.events > li").filter(containing("no quorum"))).hasCount(outages);
				assertThat(console.go("ensemble/configuration").main()).containsText("Unknown: no member has reported");
				followers.forEach((id) -> ensemble.start(id, false));
				assertThat(console.main().locator("ul.servers > li")).hasCount(3);
				Locator lines = console.go("ensemble").main().locator("ol.events > li");
				assertThat(lines.filter(containing("no quorum")).filter(containing("back after"))).hasCount(outages);
				assertThat(lines.filter(containing("leads"))).hasCount(outages);
			}
			assertThat(console.main().getByText(Pattern.compile("member (\\d) leads; member \\1"))).hasCount(0);
		});
	}

	@Test
	void anElectionAfterTheLossOfTwoLeadersNamesTheOutageOfTheSecond() {
		withThreeMembers((ensemble, console) -> {
			int first = ensemble.leaderId();
			ensemble.stop(first);
			assertThat(console.main()).containsText("Member " + first + ", the leader until then, stopped answering");
			int second = ensemble.leaderId();
			Locator lines = console.main().locator("ol.events > li");
			Locator openOutages = lines.filter(containing("no quorum")).filter(containing("not back yet"));
			assertThat(openOutages).hasCount(0);
			ensemble.stop(second);
			// The outage is recorded only once the server has lost its own connection.
			assertThat(openOutages).hasCount(1);
			ensemble.start(first, false);
			ensemble.start(second, false);
			assertThat(console.main()).containsText("Member " + second + ", the leader until then, stopped answering");
			assertThat(console.main()).not().containsText("It still does not answer");
		});
	}

	private static Locator.FilterOptions containing(String text) {
		return new Locator.FilterOptions().setHasText(text);
	}

	@Test
	void aMemberThatRunsAloneIsAProblem() {
		withThreeMembers((ensemble, console) -> {
			String address = ensemble.connectString(1);
			MemberConfig config = MemberConfig.standalone(this.folder.resolve("alone"),
					URI.create("//" + address).getPort());
			ensemble.stop(1);
			try (EmbeddedMember alone = new EmbeddedMember(config)) {
				alone.start();
				assertThat(console.row(address).locator(".pill.bad")).hasText("runs alone");
				assertThat(console.main().locator(".apart")).containsText(address);
				assertThat(console.main())
					.containsText("3 of 3 members answer; 2 are needed. No other member may fail.");
				assertThat(console.row(address)).not().containsText("behind");
				assertThat(console.go("overview").main())
					.containsText("member " + address + " runs alone, with data and locks of its own.");
			}
		});
	}

	private void withThreeMembers(BiConsumer<LocalEnsemble, ConsolePage> test) {
		try (LocalEnsemble ensemble = LocalEnsemble.start(3);
				RunningApplication server = RunningApplication.launch("registry-server", FreePorts.next(), this.folder,
						"spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
						"roster.console.lock-service=");
				Chromium chromium = new Chromium();
				ConsolePage console = ConsolePage.open(chromium.browser(), server.awaitReady().uri("/"))) {
			assertThat(console.go("ensemble").main()).containsText("One member may fail.");
			test.accept(ensemble, console);
		}
	}

}
