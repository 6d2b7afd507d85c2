package io.roster.registry.console.locks;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.http.stream.EventReader;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The locks in the console, where a lock service has so many that the answers with all of
 * them are too long.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ConsoleLocksTests {

	private static final int TABS = 5;

	private static final String TOO_LONG = "{\"locks\":[],\"deadlocks\":[],\"text\":\"%s\"}"
		.formatted("x".repeat(100_000));

	private static final String SOME = """
			{"revision":"7","locks":[{"name":"one","kind":"MUTEX","holders":1,"waiters":2,"holder":"ann","heldMs":5}],\
			"all":{"locks":9000,"held":9000,"waiting":40}}""";

	/** What happens to locks. */
	private final Queue<String> places = new ConcurrentLinkedQueue<>();

	private final AtomicInteger opened = new AtomicInteger();

	private final AtomicInteger open = new AtomicInteger();

	/** The number of the stream that sends nothing more, and stays open. */
	private volatile int silentStream;

	private volatile Duration announcedHeartbeat = Duration.ofMinutes(1);

	private final CountDownLatch stopped = new CountDownLatch(1);

	private final ExecutorService threads = Executors.newCachedThreadPool();

	/** The answer to a request for the limits. */
	private volatile String usage = "{}";

	@SuppressWarnings("NullAway.Init")
	private HttpServer lockService;

	@SuppressWarnings("NullAway.Init")
	private LocalEnsemble ensemble;

	@SuppressWarnings("NullAway.Init")
	private ConfigurableApplicationContext app;

	@SuppressWarnings("NullAway.Init")
	private ApiClient api;

	@BeforeAll
	void start() throws IOException {
		this.lockService = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.lockService.setExecutor(this.threads);
		this.lockService.createContext("/api/v1/stream", this::stream);
		this.lockService.createContext("/api/v1/locks",
				(call) -> answer(call, locksFor(call.getRequestURI().getQuery())));
		this.lockService.createContext("/api/v1/audit", (call) -> answer(call, "{\"records\":[],\"more\":false}"));
		this.lockService.createContext("/api/v1/deadlocks", (call) -> answer(call, TOO_LONG));
		this.lockService.start();
		this.ensemble = LocalEnsemble.start(1);
		this.app = new SpringApplicationBuilder(RegistryServerApplication.class).run("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
				"--roster.console.lock-service=http://127.0.0.1:" + this.lockService.getAddress().getPort(),
				"--roster.console.lock-service-max-answer=64KB");
		this.api = new ApiClient(this.app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
	}

	@AfterAll
	void stop() {
		this.app.close();
		this.ensemble.close();
		this.stopped.countDown();
		this.lockService.stop(0);
		this.threads.shutdownNow();
	}

	private static void answer(HttpExchange call, String json) throws IOException {
		byte[] body = json.getBytes(StandardCharsets.UTF_8);
		call.getResponseHeaders().add("Content-Type", "application/json");
		call.sendResponseHeaders(200, body.length);
		call.getResponseBody().write(body);
		call.close();
	}

	/** Ends when its reader has gone. */
	private void stream(HttpExchange call) throws IOException {
		int number = this.opened.incrementAndGet();
		this.open.incrementAndGet();
		call.getResponseHeaders().add("Content-Type", "text/event-stream");
		call.getResponseHeaders().add("Roster-Heartbeat-Ms", Long.toString(this.announcedHeartbeat.toMillis()));
		call.sendResponseHeaders(200, 0);
		try (OutputStream events = call.getResponseBody()) {
			events.write(("event:snapshot\ndata:" + TOO_LONG + "\n\n").getBytes(StandardCharsets.UTF_8));
			do {
				if (number == this.silentStream) {
					continue;
				}
				for (String place = this.places.poll(); place != null; place = this.places.poll()) {
					events.write(("event:granted\ndata: " + place + "\n\n").getBytes(StandardCharsets.UTF_8));
				}
				events.write("event:heartbeat\ndata:{}\n\n".getBytes(StandardCharsets.UTF_8));
				events.flush();
			}
			while (!this.stopped.await(20, TimeUnit.MILLISECONDS));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			this.open.decrementAndGet();
		}
	}

	private String locksFor(String query) {
		if (query.startsWith("usage")) {
			return this.usage;
		}
		return query.contains("limit=") ? SOME : TOO_LONG;
	}

	@Test
	void theLimitsOfTheLockServiceAreListedOrUnknown() throws Exception {
		String limits = "/api/v1/ensemble/limits";
		assertThat(this.api.json(limits).get("unknown").toString()).contains("the limits of the lock service");
		this.usage = """
				{"usage":[{"limit":"locks","principal":"jobs","used":12,"max":15,"text":"12 of 15","newer":1}]}""";
		assertThat(this.api.json(limits).get("near").toString()).isEqualTo("[\"12 of 15\"]");
		assertThat(this.api.json(limits).at("/usage/0/principal").asString()).isEqualTo("jobs");
		assertThat(this.api.json(limits).get("unknown").toString()).doesNotContain("lock service");
	}

	@Test
	void anAnswerAboveTheLimitNamesTheSetting() throws Exception {
		assertThat(this.api.get("/api/v1/lock-service/deadlocks").body()).contains("more than 65536 bytes",
				"roster.console.lock-service-max-answer");
	}

	@Test
	void allTabsShareOneLockStreamThatClosesWithTheLastTab() {
		int before = this.opened.get();
		List<EventReader> tabs = new ArrayList<>();
		for (int i = 0; i < TABS; i++) {
			EventReader tab = this.api.stream("/api/v1/console/stream");
			tabs.add(tab);
			await().atMost(Duration.ofSeconds(30))
				.until(() -> tab.unread()
					.anyMatch((event) -> event.name().equals("locks") && event.data().path("available").asBoolean()
							&& event.data().path("locks").path(0).path("name").asString().equals("one")
							&& event.data().path("counts").path("locks").asInt() == 9000));
		}
		assertThat(this.opened).hasValue(before + 1);
		tabs.forEach(EventReader::close);
		await().atMost(Duration.ofSeconds(30)).until(() -> this.open.get() == 0);
		assertThat(this.opened).hasValue(before + 1);
	}

	@Test
	void aTabReceivesEventsOnlyForListedLocksEvenWithVeryLongOwners() {
		int before = this.opened.get();
		try (EventReader tab = this.api.stream("/api/v1/console/stream")) {
			await().atMost(Duration.ofSeconds(30))
				.until(() -> tab.unread().anyMatch((event) -> event.name().equals("locks")));
			for (int i = 1; i <= 2; i++) {
				int times = i;
				IntStream.range(0, 2_000).forEach((n) -> this.places.add("{\"lock\":\"hidden-%d\"}".formatted(n)));
				this.places.add("{\"lock\":\"one\",\"owner\":\"%s\"}".formatted("x".repeat(100_000)));
				await().atMost(Duration.ofSeconds(30)).until(() -> told(tab).size() >= times);
			}
			assertThat(told(tab)).containsOnly("one");
			assertThat(this.opened).hasValue(before + 1);
		}
		await().atMost(Duration.ofSeconds(30)).until(() -> this.open.get() == 0);
	}

	@Test
	@Tag("variant")
	void aSilentStreamIsClosedAndReplaced() {
		this.announcedHeartbeat = Duration.ofMillis(20);
		try (EventReader tab = this.api.stream("/api/v1/console/stream")) {
			await().atMost(Duration.ofSeconds(30)).until(() -> snapshots(tab) > 0 && this.open.get() == 1);
			this.silentStream = this.opened.get();
			await().atMost(Duration.ofSeconds(30)).until(() -> snapshots(tab) > 1 && this.open.get() > 1);
			this.places.add("{\"lock\":\"one\"}");
			await().atMost(Duration.ofSeconds(30)).until(() -> told(tab).contains("one"));
		}
		finally {
			this.silentStream = 0;
			this.announcedHeartbeat = Duration.ofMinutes(1);
		}
		await().atMost(Duration.ofSeconds(30)).until(() -> this.open.get() == 0);
	}

	private static long snapshots(EventReader tab) {
		return tab.unread().filter((event) -> event.name().equals("locks")).count();
	}

	private static List<String> told(EventReader tab) {
		return tab.unread()
			.filter((event) -> event.name().equals("lock"))
			.map((event) -> event.data().path("name").asString())
			.toList();
	}

}
