package io.roster.acceptance.chart;

import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static java.time.Duration.ofMinutes;

/**
 * The alert about scheduled backups. All values are invented, because the series come
 * from kube-state-metrics. Times count from the start of a {@link Situation}.
 */
@Tag("programs")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
class BackupAlertIT {

	private static final String CREATED = "kube_cronjob_created";

	private static final String SUCCEEDED = "kube_cronjob_status_last_successful_time";

	/** The age that reaches 26 hours when the situation begins. */
	private static final double ALMOST_TOO_OLD = 25.5;

	@Test
	void theLastSuccessIsTooOld() throws Exception {
		Scrape stopped = healthy().and(hoursAgo(SUCCEEDED, "roster-backup", ALMOST_TOO_OLD));
		Situation.once(stopped, stopped).assertFires("RosterBackupsStopped", ofMinutes(16));
		Situation.once(stopped, healthy()).assertSilent("RosterBackupsStopped");
	}

	@Test
	void noBackupHasEverSucceeded() throws Exception {
		Scrape never = hoursAgo(CREATED, "roster-backup", ALMOST_TOO_OLD).and(hoursAgo(SUCCEEDED, "other-backup", 0));
		Situation.once(never, never).assertFires("RosterBackupsStopped", ofMinutes(16));
	}

	@Test
	void theFirstBackupIsNotDueYet() throws Exception {
		Scrape recent = hoursAgo(CREATED, "roster-backup", 23);
		Situation.once(recent, recent).assertSilent("RosterBackupsStopped");
	}

	@Test
	void theCronJobIsDeleted() throws Exception {
		Situation.once(healthy(), new Scrape(Map.of())).assertFires("RosterBackupsStopped", ofMinutes(15));
	}

	static Scrape healthy() {
		return hoursAgo(CREATED, "roster-backup", 1000).and(hoursAgo(SUCCEEDED, "roster-backup", 23));
	}

	private static Scrape hoursAgo(String metric, String cronJob, double hours) {
		return new Scrape(Map.of("%s{namespace=\"team\",cronjob=\"%s\"}".formatted(metric, cronJob), -hours * 3600));
	}

}
