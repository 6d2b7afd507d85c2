package io.roster.registry.console.locks;

import java.time.Instant;
import java.util.List;

import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.PartReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class TaskFindingsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					'lastRun':{'result':'SUCCEEDED'},'nextDue':'2020-01-01T04:59:30Z'     | ""
					'lastRun':{'result':'ENDED'}                                          | ""
					'lastRun':{'result':'SKIPPED','reason':'BUSY'}                        | ""
					'lastRun':{'result':'RUNNING'},'failure':{'result':'FAILED'}          | WARNING task-failed
					'failure':{'result':'LOST'}                                           | WARNING task-failed
					'overdue':true,'nextDue':'2020-01-01T04:00:00Z'                       | NOTICE task-overdue
					'runningSince':'2020-01-01T04:00:00Z'                                 | ""
					'runningSince':'2020-01-01T04:00:00Z','nextDue':'2020-01-02T04:00:00Z' | ""
					'runningSince':'2020-01-01T04:59:58Z','nextDue':'2020-01-01T04:59:59Z' | ""
					'runningSince':'2020-01-01T04:00:00Z','nextDue':'2020-01-01T04:30:00Z' | NOTICE task-long
					'runningSince':'2020-01-01T04:00:00Z','lastRun':{'reason':'BUSY'}     | NOTICE task-long
					'reported':true                                                       | ""
					'missed':{'cause':'NOT_STARTED'},'overdue':true                       | WARNING task-missed
					'missed':{'cause':'HANGING'},'runningSince':'2020-01-01T04:00:00Z','lastRun':{'reason':'BUSY'} | WARNING task-missed
					'pause':{'reason':'audit'},'failure':{'result':'FAILED'}              | NOTICE task-paused
					""")
	void theStateOfATaskGivesItsFinding(String state, String expected) {
		List<String> found = findingsOf(state).stream().map((each) -> each.level() + " " + each.kind().code()).toList();
		assertThat(String.join(", ", found)).isEqualTo(expected);
	}

	@Test
	void aFailureNamesTheTaskTheInstanceAndTheException() {
		Finding finding = findingsOf("""
				'application':'100%','failure':{'result':'FAILED','start':'2020-01-01T04:00:00Z','owner':'ann',
				'endpoint':'10.0.0.1:80','exception':'java.io.IOException'}""").getFirst();
		assertThat(finding.text())
			.isEqualTo("The task Shop.mail of 100% has failed in its run of 2020-01-01T04:00:00Z.");
		assertThat(finding.detail()).isEqualTo("java.io.IOException on ann (10.0.0.1:80).");
		assertThat(finding.arguments()).containsEntry("id", "mail-1").containsEntry("since", "2020-01-01T04:00:00Z");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			LOST   | MAX_HOLD    | has exceeded its maxHold        | so its work may continue without the lock.
			LOST   | REVOKED     | was stopped by an operator      | so its work may continue without the lock.
			FAILED | ROLLED_BACK | has rolled back its transaction | It ran on shop@one:12.
			""")
	void aFailureNamesItsReason(String result, String reason, String text, String detail) {
		String failure = "'failure':{'result':'%s','reason':'%s','owner':'shop@one:12/Task#3'}";
		Finding finding = findingsOf(failure.formatted(result, reason)).getFirst();
		assertThat(finding.text()).contains(text);
		assertThat(finding.detail()).endsWith(detail);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					HANGING     | 'result':'RUNNING','owner':'a@one:1/Task#3' | running since 2020-01-01T04 | It runs on a@one:1. If it hangs, free its lock: roster tasks stop mail-1
					HANGING     | 'owner':'a@two:2','holder':'a@one:1/Task#3' | running since 2020-01-01T04 | It runs on a@one:1.
					HANGING     | 'owner':'a@two:2','reason':'LATE'           | running since 2020-01-01T04 | If it hangs
					SKIPPED     | 'reason':'BUSY','holder':'b@one:1/main#1'   | run since 2020-01-01T03     | It was skipped: the lock was held by b@one:1.
					SKIPPED     | 'reason':'FAILED'                           | run since 2020-01-01T03     | It was skipped: the request for the lock failed.
					SKIPPED     | 'reason':'KEPT'                             | run since 2020-01-01T03     | It was skipped.
					NOT_STARTED | 'result':'SUCCEEDED'                        | run since 2020-01-01T03     | No instance has started it.
					""")
	void aMissNamesItsCause(String cause, String lastRun, String text, String detail) {
		Finding finding = findingsOf("""
				'missed':{'cause':'%s','since':'2020-01-01T03:00:00Z'},'runningSince':'2020-01-01T04:00:00Z',
				'lastRun':{%s}""".formatted(cause, lastRun)).getFirst();
		assertThat(finding.text()).contains(text);
		assertThat(finding.detail()).startsWith(detail);
		assertThat(finding.arguments()).containsEntry("cause", cause);
	}

	@Test
	void aPauseNamesItsAuthorAndReason() {
		Finding finding = findingsOf("'pause':{'by':'ann','reason':'100%s sure','at':'2020-01-01T04:00:00Z'}")
			.getFirst();
		assertThat(finding.text()).isEqualTo("The task Shop.mail has been paused since 2020-01-01T04:00:00Z.");
		assertThat(finding.detail()).isEqualTo("Paused by ann: 100%s sure");
	}

	private static List<Finding> findingsOf(String state) {
		String json = "[{'id':'mail-1','name':'Shop.mail',%s}]".formatted(state).replace('\'', '"');
		PartReport report = new PartReport();
		TaskFindings.add(report, JsonMapper.shared().readTree(json), Instant.parse("2020-01-01T05:00:00Z"));
		return report.findings();
	}

}
