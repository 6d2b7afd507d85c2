package io.roster.acceptance.console;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

import com.microsoft.playwright.Locator;
import com.sun.net.httpserver.HttpServer;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/** The table of instances and the events say why an instance is, or was, not up. */
@Tag("console")
class StatusReasonsIT {

	@Test
	void aFailedCheckIsAFaultAndADrainedHostIsPlannedWork(@TempDir Path folder) throws Exception {
		int closedPort = FreePorts.next();
		int zooKeeperPort = FreePorts.next();
		try (RunningApplication server = RunningApplication.launch("src/server", FreePorts.next(), folder,
				"roster.embedded.data-dir=" + folder.resolve("data"), "roster.embedded.client-port=" + zooKeeperPort);
				Chromium chromium = new Chromium();
				ConsolePage console = ConsolePage.open(chromium.browser(), server.awaitReady().uri(""))) {
			register(server, "{'address':'127.0.0.1','port':%d,'check':{'tcp':true}}".formatted(closedPort));
			register(server, "{'address':'192.0.2.1','port':80,'ttl':'1h'}");
			console.go("services/maps");
			Locator failed = console.row("127.0.0.1:" + closedPort);
			assertThat(failed).containsText("health check failed: connection refused");
			assertThat(failed.locator(".pill")).containsClass("bad");

			Http.Answer drain = Http.post(server.uri("/api/v1/hosts/192.0.2.1/drain"),
					"{\"reason\":\"patch day\",\"force\":true}");
			Assertions.assertThat(drain.status()).as(drain.body()).isEqualTo(200);
			Locator drained = console.row("192.0.2.1:80");
			assertThat(drained).containsText("by anonymous · patch day (together with its host)");
			assertThat(drained.locator(".pill:not(.warn, .bad)")).hasText("draining");

			registerUnhealthy(zooKeeperPort);
			Locator reason = console.row("192.0.2.2:80").locator(".why");
			assertThat(reason).containsText("the health is DOWN: db, <b>redis</b>");
			assertThat(reason).containsText(Pattern.compile("\\d:\\d\\d:00"));
		}
	}

	private static void registerUnhealthy(int zooKeeperPort) throws Exception {
		String json = """
				{"name":"maps","id":"ill","address":"192.0.2.2","port":80,"payload":{"metadata":{
				"instance_status":"OUT_OF_SERVICE","instance_status_at":"2020-06-15T12:00:00Z",
				"instance_status_reason":"the health is DOWN: db, <b>redis</b>"}}}""";
		try (CuratorFramework client = CuratorFrameworkFactory.newClient("127.0.0.1:" + zooKeeperPort,
				new RetryOneTime(100))) {
			client.start();
			client.create()
				.creatingParentsIfNeeded()
				.forPath("/services/maps/ill", json.getBytes(StandardCharsets.UTF_8));
		}
	}

	@Test
	void aFailedCheckKeepsItsReasonAfterTheRecoveryAndAfterTheDeparture(@TempDir Path folder) throws Exception {
		AtomicInteger health = new AtomicInteger(200);
		HttpServer program = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		program.createContext("/health", (exchange) -> {
			exchange.sendResponseHeaders(health.get(), -1);
			exchange.close();
		});
		program.start();
		int port = program.getAddress().getPort();
		try (CallScene scene = new CallScene(folder);
				Chromium chromium = new Chromium();
				ConsolePage console = ConsolePage.open(chromium.browser(), scene.uri(""))) {
			scene.connect();
			Http.Answer registered = Http.post(scene.uri("/api/v1/services/maps/instances"),
					"{\"address\":\"127.0.0.1\",\"port\":%d,\"check\":{\"http\":\"/health\",\"interval\":\"1s\"}}"
						.formatted(port));
			Assertions.assertThat(registered.status()).as(registered.body()).isEqualTo(201);
			console.go("services/maps");
			Locator heading = console.main().locator("h1");
			assertThat(heading).containsText("all up");
			health.set(503);
			assertThat(heading).containsText("none up");
			health.set(200);
			assertThat(heading).containsText("all up");
			for (String view : new String[] { "services/maps?tab=events", "overview" }) {
				console.show(view);
				assertThat(console.main().locator("ol.events")).containsText("health check failed: status 503");
			}

			health.set(500);
			assertThat(console.main().locator("ol.events")).containsText("health check failed: status 500");
			Http.delete(scene.uri("/api/v1/services/maps/instances/" + registered.json().path("id").asString()));
			console.show("hosts/127.0.0.1");
			assertThat(console.row("stopped normally")).containsText("health check failed: status 500");
		}
		finally {
			program.stop(0);
		}
	}

	private static void register(RunningApplication server, String json) {
		Awaitility.await()
			.atMost(Chromium.BOUND)
			.until(() -> Http.post(server.uri("/api/v1/services/maps/instances"), json.replace('\'', '"')).is(201));
	}

}
