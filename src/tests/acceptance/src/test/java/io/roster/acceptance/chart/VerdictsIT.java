package io.roster.acceptance.chart;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.chart.StagedService.Session;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static io.roster.acceptance.chart.Operator.CALM;
import static io.roster.acceptance.chart.StagedService.AWAIT;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

/**
 * One table of ordinary incidents and harmless events. Each row says what
 * {@code roster status}, the console's overview and the chart's alerts must report.
 * {@link FindingsIT} has the findings that are not about the instances of a service.
 */
@Tag("console")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VerdictsIT {

	/**
	 * Longer than an instance may report itself as down without a finding, and than
	 * instances that start together may be apart.
	 */
	private static final Duration GRACE = ofSeconds(11);

	private static final Verdict WELL = new Verdict(0, List.of(), List.of(CALM), Alert.NONE);

	private final List<AutoCloseable> resources = new ArrayList<>();

	private Path folder;

	private String zooKeeper;

	private RunningApplication server;

	private Operator operator;

	private Scrape idle;

	private int markers;

	List<Row> incidents() {
		List<Row> rows = new ArrayList<>();
		rows.add(new Row("9 of 10 fail their health check", "search", (service) -> {
			service.start(1);
			service.startAndFailChecks(9);
		}, degraded("search: 9 of 10 instances fail their health check (status 503).")));
		rows.add(new Row("1 of 3 fails its health check", "maps", (service) -> {
			service.start(2);
			service.startAndFailChecks(1);
		}, degraded("maps: 1 of 3 instances fails its health check (status 503).")));
		rows.add(new Row("1 of 10 fails its health check", "prices", (service) -> {
			service.start(9);
			service.startAndFailChecks(1);
		}, named("prices: 1 of 10 instances fails its health check (status 503).")));
		rows.add(new Row("all fail their health check", "stock", (service) -> service.startAndFailChecks(3),
				down("stock: 0 of 3 instances … 3 fail their health check (status 503).")));
		rows.add(new Row("9 of 10 report DOWN to Eureka's API", "billing", (service) -> {
			service.start(1);
			service.startInEurekaAndReport(9, "DOWN");
		}, degraded("billing: 9 of 10 instances report themselves as down (DOWN).")));
		rows.add(new Row("a Spring Boot application loses its disk", "archive", (service) -> {
			Path disk = this.folder.resolve("lost-disk");
			service.startApplication(disk);
			service.start(1);
			Files.delete(disk);
		}, degraded("archive: 1 of 2 instances reports itself as down…")));
		rows.add(new Row("8 of 10 die", "basket", (service) -> {
			service.start(2);
			service.startInSession(8).die();
		}, degraded("basket: 8 of 10 instances have died (session ended). The latest, 127.1.…:80, left at ….")));
		rows.add(new Row("9 of 10 die", "orders", (service) -> {
			service.start(1);
			service.startInSession(9).die();
		}, degraded("orders: 9 of 10 instances have died (session ended). The latest, 127.1.…:80, left at ….")));
		rows.add(new Row("1 of 4 sends no more heartbeats", "mail", (service) -> {
			service.start(3);
			service.startWithoutHeartbeats(ofSeconds(1));
			service.awaitDeaths(1);
		}, named("mail: 1 of 4 instances has died (session ended). 127.1.…:80 left at ….")));
		rows.add(new Row("2 of 3 die, and only one is replaced", "reviews", (service) -> {
			service.start(1);
			service.startInSession(2).die();
			service.start(1);
		}, degraded("reviews: 1 of 3 instances has died (session ended). 127.1.…:80 left at ….")));
		rows.add(new Row("all die", "payment", (service) -> service.startInSession(3).die(),
				down("payment: 0 up since … (session ended). …left at ….")));
		rows.add(new Row("the last plain client of ZooKeeper leaves", "plain-last",
				(service) -> service.startPlainClient().take(), down("plain-last: 0 up since …")));
		rows.add(new Row("1 of 2 with a health check is killed", "killed", (service) -> {
			service.startWithCheck();
			service.startWithCheck().kill();
		}, degraded("killed: 1 of 2 instances fails its health check…")));
		rows.add(new Row("1 of 2 answers 503, and another one joins", "overloaded", (service) -> {
			service.startWithCheck();
			service.startAndFailChecks(1);
			service.startWithCheck();
		}, degraded("overloaded: 1 of 3 instances fails its health check (status 503).")));
		rows.add(new Row("1 of 3 dies, and a survivor is drained", "survivors", (service) -> {
			String host = StagedService.newHost();
			service.start(1);
			service.startOn(host);
			service.startInSession(1).die();
			service.drain(host);
		}, new Verdict(1,
				List.of("survivors: 1 of 3 instances has died (session ended). 127.1.…:80 left at ….",
						"survivors … is DRAINING since …"),
				List.of("survivors: 1 of 3 instances has died (session ended). 127.1.…:80 left at …. [warn]",
						"survivors … since … []"),
				Alert.DEGRADED)));
		rows.add(new Row("1 of 2 instances of a canary dies", "rides", (service) -> {
			startCanary(service, "rides").startInSession(1).die();
		}, degraded("rides@canary: 1 of 2 instances has died (session ended). 127.1.…:80 left at ….")));
		rows.add(new Row("the only instance of a canary dies", "trips", (service) -> {
			service.start(1);
			service.share("canary", 10);
			service.neighbour("trips@canary").startInSession(1).die();
		}, new Verdict(1, List.of("trips@canary: 1 of 1 instance has died …", "The lane canary has a share of 10%…"),
				List.of("trips@canary: 1 of 1 instance has died … [warn]",
						"The lane canary has a share of 10%… [warn]"),
				Alert.DEGRADED)));
		rows.add(new Row("a host is drained while a service fails", "tickets", (service) -> {
			String host = StagedService.newHost();
			for (String name : List.of("a", "b", "c", "d", "e", "f")) {
				StagedService neighbour = service.neighbour("on-host-" + name);
				neighbour.start(1);
				neighbour.startOn(host);
			}
			StagedService last = service.neighbour("on-host-g");
			last.start(1);
			last.startOn(host);
			last.drain(host);
			service.start(1);
			service.startAndFailChecks(2);
		}, new Verdict(1,
				List.of("tickets: 2 of 3 instances fail their health check (status 503).", "on-host-a … is DRAINING …",
						"on-host-b … is DRAINING …", "on-host-c … is DRAINING …", "on-host-d … is DRAINING …",
						"on-host-e … is DRAINING …", "2 more instances are taken out.…"),
				List.of("tickets: 2 of 3 instances fail their health check (status 503). [warn]",
						"Host … is drained: …patch day… []"),
				Alert.DEGRADED)));
		return rows;
	}

	List<Row> harmlessEvents() {
		List<Row> rows = new ArrayList<>();
		rows.add(new Row("2 of 3 are starting", "starting", (service) -> {
			service.start(1);
			service.startSlowly(2);
		}, WELL));
		rows.add(new Row("all stop normally", "stopped", (service) -> service.startInSession(3).stop(), WELL));
		rows.add(new Row("a Spring Boot application starts, and stops normally", "batch", (service) -> service
			.awaitEvents(1, "cause", "CLOSED", service.startApplication(this.folder.resolve("disk"))::stop), WELL));
		rows.add(new Row("2 of 3 clients of Eureka stop normally", "legacy", (service) -> {
			service.start(1);
			service.stop(service.startInEurekaAndReport(2, "DOWN"));
		}, WELL));
		rows.add(new Row("a service is scaled from three to one", "scaled", (service) -> {
			List<URI> instances = service.start(3);
			service.stop(instances.subList(1, 3));
		}, WELL));
		rows.add(new Row("the only instance is replaced in a rolling deploy", "rolled", (service) -> {
			Session old = service.startInSession(1);
			service.startInSession(1);
			old.stop();
		}, WELL));
		rows.add(new Row("a dead instance is replaced after its TTL has ended", "late", (service) -> {
			service.start(1);
			service.startWithoutHeartbeats(ofSeconds(1));
			service.awaitDeaths(1);
			service.start(1);
		}, WELL));
		rows.add(new Row("a dead instance is replaced before its TTL has ended", "early", (service) -> {
			service.start(1);
			service.startWithoutHeartbeats(GRACE.plusSeconds(3));
			letGracePass();
			service.start(1);
			service.awaitDeaths(1);
		}, WELL));
		rows.add(new Row("plain clients of ZooKeeper are scaled from three to two", "plain", (service) -> {
			service.startPlainClient();
			service.startPlainClient();
			service.startPlainClient().take();
		}, named("plain: 1 of 3 instances has stopped or died. 127.1.…:80 left at ….")));
		rows.add(new Row("1 of 2 with a health check is killed, and replaced", "replaced",
				VerdictsIT::killAndReplaceOne, named("replaced: 1 replaced instance is still registered.")));
		rows.add(new Row("the entry of a replaced instance is removed", "tidied",
				(service) -> service.stop(List.of(killAndReplaceOne(service))), WELL));
		rows.add(new Row("1 of 2 applications refuses traffic", "standby", (service) -> {
			service.start(1);
			service.startApplicationAndRefuseTraffic(this.folder);
			letGracePass();
		}, WELL));
		rows.add(new Row("all instances of a lane without a share fail their health check", "bikes", (service) -> {
			service.start(1);
			service.neighbour("bikes@anna").startAndFailChecks(2);
		}, WELL));
		rows.add(new Row("an instance of a canary stops normally", "tours", (service) -> {
			startCanary(service, "tours").startInSession(1).stop();
		}, WELL));
		rows.add(new Row("a canary dies, and its share goes back to 0", "routes", (service) -> {
			startCanary(service, "routes").startInSession(1).die();
			service.share("canary", 0);
		}, WELL));
		rows.add(new Row("1 of 2 is drained", "drained", (service) -> {
			String host = StagedService.newHost();
			service.start(1);
			service.startOn(host);
			service.drain(host);
		}, planned("drained … is DRAINING since … (patch day).", "drained …: draining since … (patch day).")));
		rows.add(new Row("1 of 2 is in Consul's maintenance mode", "maintained", (service) -> {
			service.start(1);
			service.startInConsulAndMaintain();
			letGracePass();
		}, planned("maintained … is OUT_OF_SERVICE since … (upgrade).",
				"maintained …: out of service since … (upgrade).")));
		return rows;
	}

	/** Starts a normal instance, and one in a lane with a share. Returns the lane. */
	private static StagedService startCanary(StagedService service, String name) {
		service.start(1);
		StagedService canary = service.neighbour(name + "@canary");
		canary.start(1);
		service.share("canary", 10);
		return canary;
	}

	/** Returns the entry of the killed instance. */
	private static URI killAndReplaceOne(StagedService service) throws Exception {
		service.startWithCheck();
		StagedService.Checked old = service.startWithCheck();
		old.kill();
		service.startWithCheck();
		return old.entry();
	}

	private static Verdict down(String text) {
		return new Verdict(2, List.of(text), List.of(text + " [bad]"), Alert.DOWN);
	}

	private static Verdict degraded(String text) {
		return new Verdict(1, List.of(text), List.of(text + " [warn]"), Alert.DEGRADED);
	}

	private static Verdict named(String text) {
		return new Verdict(0, List.of(text), List.of(text + " [notice]"), Alert.NONE);
	}

	private static Verdict planned(String status, String overview) {
		return new Verdict(1, List.of(status), List.of(CALM, overview + " []"), Alert.NONE);
	}

	/** The rule measures this time on the clock of another process. */
	private static void letGracePass() {
		AWAIT.pollDelay(GRACE).until(() -> true);
	}

	@BeforeAll
	void start(@TempDir Path temporary) throws IOException {
		this.folder = temporary;
		int clientPort = FreePorts.next();
		this.zooKeeper = "127.0.0.1:" + clientPort;
		this.server = RunningApplication.launch("src/server", FreePorts.next(), temporary,
				"roster.embedded.data-dir=" + temporary.resolve("data"), "roster.embedded.client-port=" + clientPort,
				"roster.discovery.suspect-grace=1s");
		this.resources.add(this.server);
		this.operator = new Operator(temporary, this.server.awaitReady().uri(""));
		this.resources.add(this.operator);
		AWAIT.until(() -> Http.get(this.server.uri("/api/v1/service-findings")).is(200));
		this.idle = scrape();
	}

	@AfterAll
	void stop() throws Exception {
		Collections.reverse(this.resources);
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource({ "incidents", "harmlessEvents" })
	void theStatusTheOverviewAndTheAlertsAgree(Row row) throws Exception {
		StagedService service = new StagedService(this.server, this.zooKeeper, row.service());
		try {
			row.story().play(service);
			awaitNextFindings(service);
			this.operator.assertOverview(row.verdict().overview());
			this.operator.assertStatus(row.verdict().exitCode(), row.verdict().status());
			assertAlerts(row.verdict(), awaitNextFindings(service));
		}
		finally {
			service.remove();
		}
	}

	/**
	 * Adds a healthy service, and waits for its gauge. All gauges of that scrape are
	 * newer than the story, so their silence counts.
	 */
	private Scrape awaitNextFindings(StagedService service) {
		String marker = "marker-" + this.markers++;
		service.neighbour(marker).start(1);
		AWAIT.until(() -> scrape().samples()
			.keySet()
			.stream()
			.anyMatch((series) -> series.startsWith("roster_services_down") && series.contains('"' + marker + '"')));
		return scrape();
	}

	private Scrape scrape() {
		return Scrape.ofPod("registry-server", 0, Http.get(this.server.uri("/actuator/prometheus")).body());
	}

	private void assertAlerts(Verdict verdict, Scrape during) throws IOException, InterruptedException {
		Situation situation = Situation.once(this.idle, during);
		switch (verdict.alert()) {
			case NONE -> situation.assertSilent("RosterService.+");
			case DEGRADED -> {
				situation.assertFires("RosterServiceDegraded", ofMinutes(5));
				situation.assertSilent("RosterServiceDown");
			}
			case DOWN -> {
				situation.assertFires("RosterServiceDown", ofMinutes(2));
				situation.assertSilent("RosterServiceDegraded");
			}
		}
	}

	record Row(String title, String service, Story story, Verdict verdict) {

		@Override
		public String toString() {
			return this.title;
		}

	}

	interface Story {

		void play(StagedService service) throws Exception;

	}

	/**
	 * What the three must report. In a line, an ellipsis stands for any text.
	 *
	 * @param exitCode the exit code of the status
	 * @param status all findings of the status, in their order
	 * @param overview all lines of the overview, each with its tone in brackets
	 * @param alert the alert that fires
	 */
	record Verdict(int exitCode, List<String> status, List<String> overview, Alert alert) {
	}

	enum Alert {

		NONE, DEGRADED, DOWN

	}

}
