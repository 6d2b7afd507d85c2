package io.roster.registry.console.locks;

import java.time.Duration;
import java.util.Set;

import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.PartReport;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;

class LockFindingSourceTests {

	@Test
	void theFindingOfAnEmptyAddressNamesTheRemedy() {
		ConsoleProperties properties = new ConsoleProperties("", null, Duration.ofSeconds(10), DataSize.ofMegabytes(1));
		LockServiceClient client = new LockServiceClient(properties, JsonMapper.shared(),
				new DefaultSslBundleRegistry(), new StandardEnvironment());
		PartReport report = new PartReport();
		new LockFindingSource(client).inspect(report, null);
		assertThat(report.findings()).map(Finding::text)
			.containsExactly("The lock service does not work: roster.console.lock-service is empty. "
					+ "Set it to the URL of the lock service.");
	}

	@Test
	void aTaskWithASharedAndAnOwnClaimCountsOnce() {
		JsonMapper json = JsonMapper.shared();
		JsonNode tasks = json.readTree("""
				[{"name":"Shop.mail","application":"shop"}]""");
		String locks = """
				{"locks":[{"task":{"name":"Shop.mail"}},{"task":{"name":"shop:Shop.mail"}}],"all":{"tasks":%d}}""";
		assertThat(LockFindingSource.countTasks(tasks, json.readTree(locks.formatted(2)))).isEqualTo(1);
		assertThat(LockFindingSource.countTasks(tasks, json.readTree(locks.formatted(900)))).isEqualTo(900);
	}

	@Test
	void longWaitsAreListedByHolderWithoutStandbysAndDeadlocks() {
		PartReport report = new PartReport();
		LockFindingSource.addLongWaits(report, JsonMapper.shared().readTree("""
				{"locks":[{"name":"short","holder":"carl","waitingMs":59000},
				{"name":"leader","holder":"dora","waitingMs":3600000,"onlyStandbys":true},
				{"name":"stuck","holder":"emil","waitingMs":3600000},
				{"name":"orders%2F7","holder":"anna","waitingMs":61000},
				{"name":"stock","holder":"ben","waitingMs":180000},
				{"name":"prices","holder":"ben","waitingMs":540000}]}"""), Set.of("stuck"));
		assertThat(report.findings()).map(Finding::text)
			.containsExactly("ben holds 2 locks that others wait for, the longest for 9m.",
					"anna holds the lock orders/7. Others have waited for it for 1m 1s.");
	}

}
