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
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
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
			""")
	void theStateOfATaskGivesItsFinding(String state, String expected) {
		List<String> found = findingsOf(state).stream().map((each) -> each.level() + " " + each.kind()).toList();
		assertThat(String.join(", ", found)).isEqualTo(expected);
	}

	@Test
	void aFailureNamesTheTaskTheInstanceAndTheException() {
		Finding finding = findingsOf("""
				'application':'100%','failure':{'result':'FAILED','start':'2020-01-01T04:00:00Z','owner':'ann',
				'endpoint':'10.0.0.1:80','exception':'java.io.IOException'}""").getFirst();
		assertThat(finding.text())
			.isEqualTo("The task Shop.mail of 100% has failed in its run of 2020-01-01T04:00:00Z.");
		assertThat(finding.detail()).isEqualTo("java.io.IOException on 10.0.0.1:80.");
		assertThat(finding.arguments()).containsEntry("id", "mail-1").containsEntry("since", "2020-01-01T04:00:00Z");
	}

	private static List<Finding> findingsOf(String state) {
		String json = "[{'id':'mail-1','name':'Shop.mail',%s}]".formatted(state).replace('\'', '"');
		PartReport report = new PartReport();
		TaskFindings.add(report, JsonMapper.shared().readTree(json), Instant.parse("2020-01-01T05:00:00Z"));
		return report.findings();
	}

}
