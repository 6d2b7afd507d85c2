package io.roster.acceptance.chart;

import java.io.IOException;
import java.net.URI;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.DoublePredicate;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.chart.FindingsPage.Row;
import io.roster.acceptance.console.CallScene;
import io.roster.acceptance.console.DemoLocks;
import io.roster.acceptance.console.PlayedTask;
import io.roster.discovery.report.ReportOnConfig.Note;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static io.roster.acceptance.chart.FindingsPage.DASH;
import static io.roster.acceptance.chart.StagedService.AWAIT;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds the manual's table of findings against the command, the overview and the chart's
 * alerts. {@link VerdictsIT} stages the findings about the instances of a service.
 */
@Tag("console")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class FindingsIT {

	/** Longer than the alerts of the staged incidents wait. */
	private static final Duration ALERT_DELAY = Duration.ofMinutes(5);

	private final Deque<AutoCloseable> resources = new ArrayDeque<>();

	private FindingsPage page;

	private CallScene scene;

	private RunningApplication locks;

	private Operator operator;

	private Scrape idle;

	@BeforeAll
	void start(@TempDir Path folder) throws IOException {
		this.page = FindingsPage.read();
		int lockPort = FreePorts.next();
		this.scene = new CallScene(folder, "roster.console.lock-service=http://127.0.0.1:" + lockPort);
		this.resources.push(this.scene);
		this.locks = RunningApplication.launch("lock-service", lockPort, folder,
				"spring.cloud.zookeeper.connect-string=" + this.scene.connectString());
		this.resources.push(this.locks);
		this.scene.connect();
		this.locks.awaitReady();
		this.operator = new Operator(folder, this.scene.uri(""));
		this.resources.push(this.operator);
		this.operator.assertOverview(List.of(Operator.CALM));
		this.idle = scrape();
	}

	@AfterAll
	void stop() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void thePageHasEachAlertWithItsSeverity() {
		Map<String, Object> rules = Manifests.rendered("roster", "1.33", ChartTests.ENCRYPTED)
			.object("PrometheusRule", "roster-alerts");
		assertThat(this.page.alerts()).containsExactlyInAnyOrderElementsOf(Manifests.list(rules, "spec", "groups")
			.stream()
			.flatMap((group) -> Manifests.list(group, "rules").stream())
			.filter((rule) -> rule.containsKey("alert"))
			.map((rule) -> rule.get("alert") + ", " + Manifests.text(rule, "labels", "severity"))
			.distinct()
			.toList());
	}

	@Test
	void theTableExplainsEachDifference() {
		assertThat(this.page.rows()).filteredOn((row) -> !row.isUniform())
			.isNotEmpty()
			.allSatisfy((row) -> assertThat(row.why()).as(row.finding()).isNotBlank());
	}

	@Test
	@Order(1)
	void mostCallersHaveEjectedAnInstance() throws Exception {
		List.of(8081, 8082).forEach((port) -> this.scene.register("bikes", port));
		try {
			for (int port : List.of(8010, 8011)) {
				this.scene.register("shop", port);
				this.scene.report("shop", port, CallScene.call("bikes", 2, "FAILURES", "500", 8082));
			}
			awaitMetric("roster_calls_sick", (count) -> count > 0);
			assertRow("sick", "bikes 127.0.0.1:8082 is …, but fails: status 500 …");
		}
		finally {
			this.scene.report("shop", 8010);
			this.scene.report("shop", 8011);
			awaitMetric("roster_calls_sick", (count) -> count == 0);
		}
	}

	@Test
	@Order(2)
	void aServiceIsCalledButHasNoInstance() throws Exception {
		this.scene.report("shop", 8010, CallScene.call("invoice", 0, "", ""));
		try {
			assertRow("missing", "…invoice… is called, but has no instance.…");
		}
		finally {
			this.scene.report("shop", 8010);
		}
	}

	@Test
	@Order(3)
	void aLaneHasAShareAndNoInstance() throws Exception {
		URI share = this.scene.uri("/api/v1/lanes/canary/share");
		this.scene.register("bikes", 8083);
		URI instances = this.scene.uri("/api/v1/services/bikes@canary/instances");
		String id = Http.post(instances, "{\"address\":\"127.0.0.1\",\"port\":8084,\"ttl\":\"1h\"}")
			.json()
			.path("id")
			.asString();
		AWAIT.until(() -> Http.put(share, "{\"percent\":5}").is(200));
		try {
			this.operator.assertOverview(List.of(Operator.CALM));
			Http.delete(URI.create(instances + "/" + id));
			assertRow("share", "The lane canary has a share of 5%, and no instance is up in it.");
		}
		finally {
			Http.put(share, "{\"percent\":0}");
		}
	}

	@Test
	@Order(4)
	void ownersAreInADeadlock() throws Exception {
		DemoLocks owners = new DemoLocks(this.locks.uri(""));
		List<URI> leases = List.of(owners.queue("left", "ann"), owners.queue("right", "ben"),
				owners.queue("right", "ann"), owners.queue("left", "ben"));
		try {
			awaitMetric("roster_locks_deadlocks", (count) -> count > 0);
			assertRow("deadlock", "Deadlock: … wait for each other.…");
		}
		finally {
			leases.forEach(Http::delete);
		}
	}

	@Test
	@Order(5)
	void anInstanceHasStartedWithoutAStoredValue() throws Exception {
		this.scene.writeReport(8020,
				"""
						{"application":"billing","instance":"127.0.0.1:8020","revision":"1","contexts":["/config/billing"],
						"publicReasons":true,"notes":[{"context":"/config/billing","property":"db.url","kind":"restart","reason":"%s"}]}"""
					.formatted(Note.MISSED_AT_START));
		try {
			assertRow("missed", "billing: 1 instance has started without stored values… Restart 127.0.0.1:8020.");
		}
		finally {
			this.scene.report("billing", 8020);
		}
	}

	@Test
	@Order(6)
	void aTaskHasFailedUntilItsNextSuccess() throws Exception {
		DemoLocks client = new DemoLocks(this.locks.uri(""));
		client.report("Shop.mail", "FAILED", Instant.now().minusSeconds(1), 40);
		try {
			awaitMetric("roster_tasks_failed", (count) -> count > 0);
			assertRow("task-failed", "The task Shop.mail of bikesvc has failed …in its run of …");
		}
		finally {
			client.report("Shop.mail", "SUCCEEDED", Instant.now(), 40);
		}
		awaitMetric("roster_tasks_failed", (count) -> count == 0);
		this.operator.assertOverview(List.of(Operator.CALM));
	}

	@Test
	@Order(7)
	void aTaskHangsUntilItsRunEnds() throws Exception {
		PlayedTask task = new PlayedTask(this.locks.uri(""), "Billing.close");
		URI lease = task.hang();
		// A task counts as reported only while its instance polls.
		try (ScheduledExecutorService instance = Executors.newSingleThreadScheduledExecutor()) {
			Future<?> polls = instance.scheduleWithFixedDelay(task::poll, 0, 5, TimeUnit.SECONDS);
			awaitMetric("roster_tasks_missed", (count) -> count > 0);
			assertRow("task-missed", "The task Billing.close of bikesvc has been running …since …");
			assertThat(polls).isNotDone();
		}
		finally {
			Http.delete(lease);
			new DemoLocks(this.locks.uri("")).report("Billing.close", "SUCCEEDED", Instant.now(), 40);
		}
		awaitMetric("roster_tasks_missed", (count) -> count == 0);
		this.operator.assertOverview(List.of(Operator.CALM));
	}

	/** Runs last, because the lock service stays away. */
	@Test
	@Order(Integer.MAX_VALUE)
	void noReplicaOfTheLockServiceAnswers() throws Exception {
		this.locks.kill();
		assertRow("locks-gone", "The lock service does not …: No answer from …");
	}

	/** Asserts that the only finding has the verdicts of its row in the table. */
	private void assertRow(String kind, String text) throws IOException, InterruptedException {
		Row row = this.page.row(kind);
		this.operator.assertOverview(List.of("%s [%s]".formatted(text, row.tone())));
		this.operator.assertStatus(Integer.parseInt(row.exitCode()), List.of(text));
		Situation situation = Situation.once(this.idle, scrape());
		if (row.alert().equals(DASH)) {
			situation.assertSilent("Roster(Service|Instance).+");
		}
		else {
			situation.assertFires(row.alert().split(",", -1)[0], ALERT_DELAY);
		}
	}

	private void awaitMetric(String metric, DoublePredicate condition) {
		AWAIT.alias(metric).until(() -> condition.test(scrape().sum(metric)));
	}

	private Scrape scrape() {
		String registry = Http.get(this.scene.uri("/actuator/prometheus")).body();
		return Scrape.ofPod("registry-server", 0, "up 1\n" + registry).and(Scrape.of(this.locks));
	}

}
