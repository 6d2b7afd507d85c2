package io.roster.acceptance.chart;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoublePredicate;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.console.DemoLocks;
import io.roster.acceptance.console.PlayedTask;
import io.roster.discovery.report.ReportOnConfig;
import io.roster.discovery.report.ReportOnConfig.Refused;
import io.roster.ensemble.DamagedData;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import io.roster.ensemble.TestCertificates;
import io.roster.locks.client.LockClient;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The alerts about Roster's services. Each test causes a situation in real processes, and
 * scrapes them. The tests share the processes, so the outages come last.
 */
@Tag("programs")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AlertsIT {

	private static final ConditionFactory AWAIT = Awaitility.await()
		.atMost(ofMinutes(2))
		.pollInterval(Duration.ofMillis(500));

	private final List<AutoCloseable> resources = new ArrayList<>();

	private final List<CompletableFuture<?>> waiters = new ArrayList<>();

	private Path folder;

	private TcpProxy network;

	private RunningApplication registry;

	private RunningApplication locks;

	private RunningApplication consumer;

	private URI workingInstance;

	private URI instanceWithReserve;

	private URI slowHolder;

	private Scrape idle;

	private Scrape healthy;

	@BeforeAll
	void start(@TempDir Path temporary) throws Exception {
		this.folder = temporary;
		this.network = closeLater(new TcpProxy(closeLater(LocalEnsemble.start(1)).connectString()));
		LocalEnsemble westEnsemble = closeLater(LocalEnsemble.start(1));
		RunningApplication west = closeLater(RunningApplication.launch("registry-server", FreePorts.next(), this.folder,
				"spring.cloud.zookeeper.connect-string=" + westEnsemble.connectString()));
		this.registry = launch("registry-server", "roster.imports[0].url=" + west.uri(""),
				"roster.imports[0].services=*", "roster.imports[0].reserve=west");
		this.locks = launch("lock-service", "roster.locks.max-waiters=20",
				"spring.ssl.bundle.pem.ensemble.reload-on-update=true",
				"spring.ssl.bundle.pem.ensemble.truststore.certificate=file:" + writeCertificate(90));
		this.consumer = launch("demo-consumer");
		List.of(west, this.registry, this.locks, this.consumer).forEach(RunningApplication::awaitReady);
		this.workingInstance = register(this.registry, "bikesvc", 200);
		this.instanceWithReserve = register(this.registry, "maps", 200);
		register(west, "maps", 200);
		register(west, "only-in-west", 200);
		this.idle = awaitMetric("roster_reserve_used", (services) -> services == 1);
		AWAIT.until(() -> Http.get(this.consumer.uri("/rides")).is(200));
		Http.delete(acquire("quick", "ann", "1h"));
		this.healthy = scrape();
		startLongWaits();
	}

	/** Starts ten waits, which grow long while the other tests run. */
	private void startLongWaits() {
		this.slowHolder = acquire("slow", "ann", "1h");
		for (int i = 0; i < 10; i++) {
			LockClient client = closeLater(LockClient.builder().url(this.locks.uri("")).build());
			this.waiters.add(client.tryAcquireAsync("slow", client.defaults().withMaxWait(Duration.ofHours(1)))
				.thenAcceptAsync((held) -> held.orElseThrow().close()));
		}
	}

	@AfterAll
	void stop() throws Exception {
		Collections.reverse(this.resources);
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void aHealthyRosterRaisesNoAlert() throws Exception {
		Scrape members = MemberAlertsIT.healthy().and(BackupAlertIT.healthy());
		Situation.every(ofMinutes(1), this.idle.and(members), this.healthy.and(members)).assertAllSilent();
	}

	@Test
	void oneInstanceFailsAndThenTheWholeService() throws Exception {
		register(this.registry, "bikesvc", 500);
		Situation.once(this.healthy, callUntil("roster_calls_sick")).assertFires("RosterInstanceSick", ofMinutes(2));
		Http.delete(this.workingInstance);
		Situation.once(this.healthy, callUntil("roster_calls_failing"))
			.assertFires("RosterServiceFailing", ofMinutes(2));
	}

	@Test
	void aServiceHasOnlyItsReserve() throws Exception {
		Http.delete(this.instanceWithReserve);
		Scrape during = awaitMetric("roster_reserve_used", (services) -> services == 2);
		Situation.once(this.healthy, during).assertFires("RosterServiceOnReserve", ofMinutes(1));
	}

	@Test
	void anInstanceRefusesAValue() throws Exception {
		ReportOnConfig report = new ReportOnConfig("shop", "shop-1", 1, List.of("/config/shop"),
				List.of(new Refused("/config/shop", "pause", "'5 sec' is not a duration")), List.of(), List.of(), true);
		try (CuratorFramework instance = CuratorFrameworkFactory.newClient(this.network.connectString(),
				new RetryOneTime(100))) {
			instance.start();
			instance.create()
				.creatingParentsIfNeeded()
				.withMode(CreateMode.EPHEMERAL)
				.forPath("/roster/reports/a/shop-1", report.toJson().getBytes(StandardCharsets.UTF_8));
			Scrape during = awaitMetric("roster_config_refused", (values) -> values == 1);
			Situation.once(this.healthy, during).assertFires("RosterConfigRefused", ofMinutes(5));
		}
	}

	@Test
	void twoOwnersWaitForEachOther() throws Exception {
		acquire("left", "ben", "1h");
		acquire("right", "eve", "1h");
		List<URI> waiting = List.of(acquire("right", "ben", "1h"), acquire("left", "eve", "1h"));
		Scrape during = awaitMetric("roster_locks_deadlocks", (deadlocks) -> deadlocks > 0);
		waiting.forEach(Http::delete);
		Situation.once(this.healthy, during).assertFires("RosterDeadlock", ofMinutes(1));
	}

	@Test
	void aRunOfATaskHasFailed() throws Exception {
		DemoLocks client = new DemoLocks(this.locks.uri(""));
		client.report("Shop.mail", "FAILED", Instant.now().minusSeconds(1), 40);
		Scrape during = awaitMetric("roster_tasks_failed", (tasks) -> tasks == 1);
		client.report("Shop.mail", "SUCCEEDED", Instant.now(), 40);
		awaitMetric("roster_tasks_failed", (tasks) -> tasks == 0);
		Situation.once(this.healthy, during).assertFires("RosterTaskFailed", ofMinutes(1));
	}

	@Test
	void aTaskHangs() throws Exception {
		PlayedTask task = new PlayedTask(this.locks.uri(""), "Billing.close");
		URI lease = task.hang();
		Scrape during = awaitMetric("roster_tasks_missed", (tasks) -> {
			// A task counts as reported only while its instance polls.
			task.poll();
			return tasks == 1;
		});
		Http.delete(lease);
		awaitMetric("roster_tasks_missed", (tasks) -> tasks == 0);
		Situation.once(this.healthy, during).assertFires("RosterTaskMissed", ofMinutes(1));
	}

	@Test
	void aLockHas80PercentOfItsWaiters() throws Exception {
		List<URI> leases = new ArrayList<>();
		for (int i = 0; i <= 15; i++) {
			leases.add(acquire("crowded", "owner-" + i, "1h"));
		}
		Scrape below = awaitFullestLimit(0.75);
		leases.add(acquire("crowded", "owner-16", "1h"));
		Scrape during = awaitFullestLimit(0.8);
		Collections.reverse(leases);
		leases.forEach(Http::delete);
		Situation.once(this.healthy, below).assertSilent("RosterLimitNear");
		Situation.once(this.healthy, during).assertFires("RosterLimitNear", ofMinutes(2));
	}

	private Scrape awaitFullestLimit(double fraction) {
		return AWAIT.until(this::scrape, (scrape) -> scrape.samples()
			.entrySet()
			.stream()
			.anyMatch((sample) -> sample.getKey().startsWith("roster_limits_usage") && sample.getValue() == fraction));
	}

	@Test
	void moreThanTenLeasesExpire() throws Exception {
		for (int i = 1; i <= 10; i++) {
			acquire("forgotten-" + i, "ann", "3s");
		}
		Scrape ten = awaitMetric("roster_locks_expiries_total", (leases) -> leases == 10);
		acquire("forgotten-11", "ann", "3s");
		Scrape eleven = awaitMetric("roster_locks_expiries_total", (leases) -> leases == 11);
		Situation.once(this.healthy, eleven).assertFires("RosterLeasesExpire", ofMinutes(5));
		Situation.once(this.healthy, ten).assertSilent("RosterLeasesExpire");
	}

	@Test
	void aMemberHasOtherDataAndTheLockServiceAnOldCertificate(@TempDir Path data) throws Exception {
		TestCertificates old = TestCertificates.create(data, "old", "-startdate", "-88d", "-validity", "90");
		HttpsServer https = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		https.setHttpsConfigurator(new HttpsConfigurator(old.context(old)));
		https.start();
		this.resources.add(() -> https.stop(0));
		try (LocalEnsemble ensemble = LocalEnsemble.start(3, data, LocalEnsemble.FAST)) {
			DamagedData.cause(ensemble, data);
			try (RunningApplication server = RunningApplication.launch("registry-server", FreePorts.next(), data,
					"spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
					"roster.console.lock-service=https://127.0.0.1:" + https.getAddress().getPort())) {
				server.awaitReady();
				Scrape during = AWAIT.until(() -> Scrape.of(server),
						(scrape) -> scrape.sum("roster_ensemble_diverged") == 1
								&& scrape.sum("roster_certificates_expiring") == 1);
				Situation.once(this.healthy, during).assertFires("RosterDataDiffers", ofMinutes(5));
				Situation.once(this.healthy, during).assertFires("RosterServerCertificateExpires", ofMinutes(5));
			}
		}
	}

	@Test
	void aCertificateExpiresInTenDays() throws Exception {
		assertThat(this.healthy.sum("ssl_chain_expiry_seconds")).isPositive();
		writeCertificate(10);
		Scrape during = awaitMetric("ssl_chain_expiry_seconds",
				(seconds) -> seconds > 0 && seconds <= Duration.ofDays(10).toSeconds());
		Situation.once(this.healthy, during).assertFires("RosterCertificateExpires", ofMinutes(60));
	}

	@Test
	@Order(Order.DEFAULT + 1)
	void tenClientsWaitForMoreThanAMinute() throws Exception {
		Scrape waiting = awaitMetric("roster_locks_waiting_longest_seconds", (seconds) -> seconds > 70);
		Situation.once(this.healthy, waiting).assertFires("RosterLongWaits", Duration.ofSeconds(30));
		Http.delete(this.slowHolder);
		assertThat(this.waiters).allSatisfy((waiter) -> assertThat(waiter).succeedsWithin(ofMinutes(2)));
		Scrape granted = awaitMetric("roster_locks_waiting_longest_seconds", (seconds) -> seconds == 0);
		Situation.once(this.healthy, granted).assertFires("RosterLongWaits", Duration.ofSeconds(30));
	}

	@Test
	@Order(Order.DEFAULT + 2)
	void theEnsembleIsUnreachable() throws Exception {
		this.network.cut();
		awaitMetric("roster_discovery_sessions_lost_total", (sessions) -> sessions > 0);
		Scrape during = awaitMetric("roster_discovery_snapshot_stale", (stale) -> stale > 0);
		Situation.once(this.healthy, during).assertFires("RosterNoQuorum", Duration.ofSeconds(30));
		Situation.once(this.healthy, during).assertFires("RosterMirrorStale", ofMinutes(2));
		assertThat(Http.put(newLease("quick"), "{}").status()).isEqualTo(503);
		Situation.every(ofMinutes(1), during, scrape()).assertFires("RosterErrors", ofMinutes(7));
		Situation.every(ofMinutes(5), this.healthy, during).assertFires("RosterSessionsLost", ofMinutes(11));
		Situation.every(ofMinutes(10), this.healthy, during).assertSilent("RosterSessionsLost");
	}

	@Test
	@Order(Order.DEFAULT + 3)
	void theServicesAreKilled() throws Exception {
		this.registry.kill();
		Situation.once(this.healthy, scrape()).assertFires("RosterRegistryServerDown", ofMinutes(1));
		this.locks.kill();
		Situation.once(this.healthy, scrape()).assertFires("RosterLockServiceDown", ofMinutes(1));
	}

	private Scrape scrape() {
		return Scrape.of(this.registry).and(Scrape.of(this.locks));
	}

	private Scrape awaitMetric(String metric, DoublePredicate condition) {
		return AWAIT.alias(metric).until(this::scrape, (scrape) -> condition.test(scrape.sum(metric)));
	}

	/** Lets the consumer call its service until a metric is positive. */
	private Scrape callUntil(String metric) {
		return AWAIT.alias(metric).until(() -> {
			for (int i = 0; i < 5; i++) {
				Http.get(this.consumer.uri("/rides"));
			}
			return scrape();
		}, (scrape) -> scrape.sum(metric) > 0);
	}

	/** Returns a new lease that holds the lock, or keeps a place in its queue. */
	private URI acquire(String lock, String owner, String ttl) {
		URI lease = newLease(lock);
		Http.Answer answer = Http.put(lease, "{\"owner\":\"%s\",\"ttl\":\"%s\",\"wait\":\"1s\"}".formatted(owner, ttl));
		assertThat(answer.status()).as(answer.body()).isIn(200, 202);
		return lease;
	}

	private URI newLease(String lock) {
		return this.locks.uri("/api/v1/locks/" + lock + "/leases/" + UUID.randomUUID());
	}

	/** Starts and registers an instance that answers all requests with one status. */
	private URI register(RunningApplication centre, String service, int status) throws IOException {
		HttpServer instance = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		instance.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(status, -1);
			exchange.close();
		});
		instance.start();
		this.resources.add(() -> instance.stop(0));
		String instances = "/api/v1/services/" + service + "/instances";
		Http.Answer answer = Http.post(centre.uri(instances),
				"{\"address\":\"127.0.0.1\",\"port\":%d,\"ttl\":\"1h\"}".formatted(instance.getAddress().getPort()));
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		return centre.uri(instances + "/" + answer.json().path("id").asString());
	}

	private Path writeCertificate(int days) throws IOException {
		TestCertificates authority = TestCertificates.create(this.folder, "authority", "-validity",
				String.valueOf(days));
		Path file = Files.createDirectories(this.folder.resolve("tls")).resolve("ca.crt");
		return Files.writeString(file, TestCertificates.certificatesPem(authority));
	}

	private RunningApplication launch(String module, String... more) {
		List<String> properties = new ArrayList<>(List.of(more));
		properties.add("spring.cloud.zookeeper.connect-string=" + this.network.connectString());
		return closeLater(
				RunningApplication.launch(module, FreePorts.next(), this.folder, properties.toArray(String[]::new)));
	}

	private <T extends AutoCloseable> T closeLater(T resource) {
		this.resources.add(resource);
		return resource;
	}

}
