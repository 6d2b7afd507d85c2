package io.roster.acceptance.chart;

import java.time.Duration;

import io.roster.acceptance.chart.Situation.Phase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

/**
 * The alerts about faults that come and go. The values are invented: the other tests of
 * the alerts take the same series from real processes.
 */
@Tag("programs")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
class FlappingAlertsIT {

	private static final Duration END = ofMinutes(70);

	private static final Scrape UP = Scrape.ofPod("registry-server", 0, "up 1");

	private static final Scrape DEGRADED = UP
		.and(Scrape.ofPod("registry-server", 0, "roster_services_degraded{service=\"mail\"} 0.67"));

	private static final Scrape DOWN = UP
		.and(Scrape.ofPod("registry-server", 0, "roster_services_down{service=\"mail\"} 1"));

	@Test
	void theOnlyInstanceIsInACrashLoop() throws Exception {
		Situation.flapping(UP, seconds(60, DOWN), seconds(15, UP))
			.assertFiresThroughout("RosterServiceDown", ofMinutes(5), END);
	}

	@Test
	void twoOfThreeInstancesAreInACrashLoop() throws Exception {
		Situation.flapping(UP, seconds(60, DEGRADED), seconds(15, UP))
			.assertFiresThroughout("RosterServiceDegraded", ofMinutes(7), END);
	}

	@Test
	void theLastInstanceFailsForOneMinuteInThree() throws Exception {
		Situation.flapping(UP, seconds(120, DEGRADED), seconds(60, DOWN))
			.assertFiresThroughout("RosterServiceDegraded", ofMinutes(5), END);
	}

	@Test
	void theWarningLastsUntilTheNextAlertFiresAndBothEndAfterTheRecovery() throws Exception {
		Situation worse = Situation.passing(UP, seconds(360, DEGRADED), seconds(600, DOWN));
		worse.assertFiresThroughout("RosterServiceDegraded", ofMinutes(5), ofSeconds(510));
		worse.assertFiresThroughout("RosterServiceDown", ofMinutes(8), ofMinutes(16));
		worse.assertNoneFires("RosterService.+", ofSeconds(19 * 60 + 10));
	}

	@Test
	void theRecoveryFromAnOutageRaisesNoWarning() throws Exception {
		Situation.passing(UP, seconds(600, DOWN), seconds(90, DEGRADED)).assertNoneFires("RosterServiceDegraded", ZERO);
	}

	@Test
	void aCrashWithAQuickRestartRaisesNoAlert() throws Exception {
		Situation.passing(UP, seconds(105, DOWN)).assertNoneFires("RosterService.+", ZERO);
		Situation.passing(UP, seconds(285, DEGRADED)).assertNoneFires("RosterService.+", ZERO);
	}

	@Test
	void aDeploymentOfTheOnlyInstanceAndItsRollbackRaiseNoAlert() throws Exception {
		Situation.passing(UP, seconds(75, DOWN), seconds(120, UP), seconds(75, DOWN))
			.assertNoneFires("RosterService.+", ZERO);
	}

	@Test
	void twoSlowRestartsWithinTheWindowRaiseAnAlert() throws Exception {
		Situation.passing(UP, seconds(90, DOWN), seconds(300, UP), seconds(90, DOWN))
			.assertFiresThroughout("RosterServiceDown", ofSeconds(585), ofSeconds(600));
	}

	@Test
	void aSlowRollingRestartWithoutADrainRaisesAnAlert() throws Exception {
		Situation
			.passing(UP, seconds(120, DEGRADED), seconds(60, UP), seconds(120, DEGRADED), seconds(60, UP),
					seconds(120, DEGRADED))
			.assertFiresThroughout("RosterServiceDegraded", ofMinutes(8), ofMinutes(9));
	}

	@Test
	void aSlowRollingUpgradeOfTheMembersRaisesNoAlert() throws Exception {
		Scrape all = MemberAlertsIT.healthy();
		Situation
			.passing(all, seconds(240, without(all, 2)), seconds(15, all), seconds(240, without(all, 1)),
					seconds(15, all), seconds(240, without(all, 0)))
			.assertNoneFires("RosterMemberDown", ZERO);
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			RosterNoQuorum           | 30  | 10 | registry-server | roster_discovery_connected           | 1 | 0
			RosterMirrorStale        | 120 | 10 | registry-server | roster_discovery_snapshot_stale      | 0 | 1
			RosterRegistryServerDown | 60  | 10 | registry-server | up                                   | 1 | 0
			RosterLockServiceDown    | 60  | 10 | lock-service    | up                                   | 1 | 0
			RosterServiceFailing     | 120 | 10 | registry-server | roster_calls_failing{service="mail"} | 0 | 0.5
			RosterInstanceSick       | 120 | 10 | registry-server | roster_calls_sick{service="mail"}    | 0 | 1
			RosterLongWaits          | 30  | 10 | lock-service    | roster_locks_waiting_longest_seconds | 0 | 70
			RosterDeadlock           | 60  | 10 | lock-service    | roster_locks_deadlocks               | 0 | 1
			RosterTaskFailed         | 60  | 10 | lock-service    | roster_tasks_failed{task="mail"}     | 0 | 1
			RosterTaskMissed         | 60  | 10 | lock-service    | roster_tasks_missed{task="mail"}     | 0 | 1
			RosterLimitNear          | 120 | 10 | lock-service    | roster_limits_usage{limit="waiters"} | 0 | 0.9
			RosterServiceOnReserve   | 60  | 10 | registry-server | roster_reserve_used{service="mail"}  | 0 | 1
			RosterConfigRefused      | 300 | 20 | registry-server | roster_config_refused                | 0 | 1
			RosterMemberDown         | 300 | 20 | zookeeper       | up                                   | 1 | 0
			RosterSlowDisk           | 600 | 40 | zookeeper       | fsynctime{quantile="0.5"}            | 2 | 150
			""")
	void aShortFaultRaisesItsAlertOnlyIfItRecurs(String alert, int waitSeconds, int windowMinutes, String component,
			String series, String good, String bad) throws Exception {
		Scrape well = MemberAlertsIT.healthy().and(Scrape.ofPod(component, 0, series + " " + good));
		Scrape ill = well.and(Scrape.ofPod(component, 0, series + " " + bad));
		Situation.flapping(well, seconds(15, ill), seconds(30, well))
			.assertFiresThroughout(alert, ofMinutes(windowMinutes), END);
		Situation.passing(well, seconds(waitSeconds - 15, ill)).assertNoneFires(alert, ZERO);
		Situation.passing(well, seconds(900, ill)).assertNoneFires(alert, ofSeconds(18 * 60 + 10));
	}

	private static Scrape without(Scrape members, int ordinal) {
		return members.and(Scrape.ofPod("zookeeper", ordinal, "up 0"));
	}

	private static Phase seconds(int length, Scrape scrape) {
		return new Phase(ofSeconds(length), scrape);
	}

}
