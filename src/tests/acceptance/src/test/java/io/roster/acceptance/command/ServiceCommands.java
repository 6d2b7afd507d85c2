package io.roster.acceptance.command;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.roster.command.Run;
import io.roster.ensemble.FreePorts;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Test;

import static io.roster.acceptance.command.SharedServer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests {@code services}, {@code lanes}, and the drain of a single instance. */
abstract class ServiceCommands extends AbstractCommands {

	ServiceCommands(SharedServer server) {
		super(server);
	}

	@Test
	void anInstanceIsListedDrainedAndPutBack() throws Exception {
		String north = this.server.register("单车",
				"{'address':'192.0.2.10','port':81,'ttl':'1h','metadata':{'zone':'north','version':'2.1'}}");
		String south = this.server.register("单车", "192.0.2.9", 82);
		String ipv6 = this.server.register("单车", "2001:db8::3", 83);
		this.roster.run("drain", "单车", "192.0.2.8")
			.assertFailed(1, "none of the instances", "192.0.2.10:81, 192.0.2.9:82, [2001:db8::3]:83");
		assertThat(this.roster.rows("drain", "单车", "[2001:db8::3]:83", "--why", "新磁盘"))
			.containsExactly("单车 [2001:db8::3]:83 is DRAINING.");
		eventually(() -> {
			assertThat(this.roster.rows("services")).contains("SERVICE|INSTANCES|UP", "单车|3|2");
			assertThat(this.roster.rows("services", "单车")).startsWith("ADDRESS|STATUS|SINCE|ID|ZONE|VERSION|WHY",
					"192.0.2.9:82|UP|TIME|" + south, "192.0.2.10:81|UP|TIME|" + north + "|north|2.1",
					"[2001:db8::3]:83|DRAINING by ann|TIME|" + ipv6 + "|新磁盘 (TIME)");
		});
		assertThat(this.roster.run("services", "单车", "--json").json().getArray("instances")).hasSize(3);

		assertThat(this.roster.rows("undrain", "单车", ipv6)).containsExactly("单车 [2001:db8::3]:83 is UP.");
		assertThat(this.roster.run("drain", "单车", south, "--out-of-service", "--json").json()).containsEntry("status",
				"OUT_OF_SERVICE");
	}

	@Test
	void anInstanceThatIsNotUpSaysWhy() throws Exception {
		int closedPort = FreePorts.next();
		String checked = this.server.register("kiosks",
				"{'address':'127.0.0.1','port':%d,'check':{'tcp':true,'interval':'1s'}}".formatted(closedPort));
		this.server.write("/services/kiosks/ill", """
				{'name':'kiosks','id':'ill','address':'192.0.2.11','port':80,'payload':{'metadata':{
				'instance_status':'OUT_OF_SERVICE','instance_status_at':'%s',
				'instance_status_reason':'the health is DOWN: db'}}}""".formatted(Instant.now()));
		eventually(() -> assertThat(this.roster.rows("services", "kiosks"))
			.contains("127.0.0.1:%d|OUT_OF_SERVICE|TIME|%s|%s (TIME)".formatted(closedPort, checked,
					SharedServer.FAILED_CHECK))
			.anyMatch((row) -> row.endsWith("|ill|the health is DOWN: db (TIME)")));
		this.roster.run("undrain", "kiosks", checked).assertFailed(1, "is OUT_OF_SERVICE", "health check");
		this.server.call("DELETE", "/api/v1/services/kiosks/instances/" + checked, "");
	}

	@Test
	void instancesThatVanishTogetherAreSuspects() throws Exception {
		try (CuratorFramework session = this.server.newZooKeeperClient()) {
			session.start();
			for (String address : List.of("192.0.2.12:80", "192.0.2.13:80")) {
				session.create()
					.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
					.forPath("/servers/buoys", address.getBytes(StandardCharsets.UTF_8));
			}
			eventually(() -> assertThat(this.roster.rows("services")).contains("buoys|2|2"));
		}
		eventually(() -> assertThat(this.roster.rows("services", "buoys"))
			.anyMatch((row) -> row.startsWith("192.0.2.12:80|SUSPECT|")));
		String registered = this.server.register("buoys", "192.0.2.14", 80);
		this.roster.run("drain", "buoys", registered).assertFailed(1, "buoys would have no usable instance", "--force");
		assertThat(this.roster.output("drain", "buoys", registered, "--force"))
			.contains("It was the last instance that was up.");
	}

	@Test
	void aLaneAndAnInstanceThatIsNotUpAreDrainedWithoutForce() {
		String normal = this.server.register("ferries", "192.0.2.41", 80);
		String laptop = this.server.register("ferries@ann", "192.0.2.42", 80);
		assertThat(this.roster.output("drain", "ferries@ann", laptop)).contains("is DRAINING");
		this.server.call("DELETE", "/api/v1/services/ferries@ann/instances/" + laptop, "");
		this.roster.run("drain", "ferries", normal, "--out-of-service").assertFailed(1, "--force");
		this.roster.output("drain", "ferries", normal, "--force");
		assertThat(this.roster.output("drain", "ferries", normal, "--out-of-service")).contains("is OUT_OF_SERVICE");
	}

	@Test
	void aServiceWithoutInstancesMustBeKnown() throws Exception {
		String id = this.server.register("docks", "192.0.2.15", 80);
		this.roster.run("services", "DOCKS").assertFailed(1, "no service DOCKS. Did you mean docks?");
		this.server.call("DELETE", "/api/v1/services/docks/instances/" + id, "");
		eventually(() -> assertThat(this.roster.rows("services", "docks")).startsWith("ADDRESS|STATUS|SINCE|ID", ""));

		this.server.reportCalls("barges", "192.0.2.16:80", "{'service':'quays','instances':0}");
		eventually(() -> this.roster.run("services", "quays")
			.assertFailed(1, "no service quays. Called by: barges (1 instance)"));
		assertThat(this.roster.run("services", "quays", "--json").json().getArray("instances")).isEmpty();
	}

	@Test
	void aWatchShowsEachChange() throws Exception {
		this.server.register("masts", "192.0.2.17", 80);
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		Thread watch = Thread.ofVirtual()
			.start(() -> Run.of(out, this.roster.withOptions("services", "masts", "--watch")));
		try {
			eventually(() -> assertThat(out.toString(StandardCharsets.UTF_8)).contains("192.0.2.17:80"));
			this.server.register("masts", "192.0.2.18", 80);
			eventually(() -> assertThat(out.toString(StandardCharsets.UTF_8)).contains("192.0.2.18:80"));
		}
		finally {
			watch.interrupt();
		}
		assertThat(watch.join(Duration.ofMinutes(2))).isTrue();
	}

	@Test
	void aDrainDoesNotCountOnAnInstanceThatMostCallersHaveEjected() throws Exception {
		String sick = this.server.register("maps", "192.0.2.20", 80);
		String well = this.server.register("maps", "192.0.2.21", 80);
		String ejection = """
				{'service':'maps','instances':2,
				'ejected':[{'address':'192.0.2.20:80','cause':'FAILURES','reason':'503','forMs':1000}]}""";
		this.server.reportCalls("routes", "192.0.2.22:80", ejection);
		this.server.reportCalls("routes", "192.0.2.23:80", ejection);
		this.server.reportCalls("tours", "192.0.2.24:80", "{'service':'maps','instances':2}");
		this.server.reportCalls("maps", "192.0.2.21:80", "{'service':'tiles','instances':0}");
		eventually(() -> assertThat(this.roster.rows("services", "maps"))
			.startsWith("ADDRESS|STATUS|SINCE|ID|CALLERS",
					"192.0.2.20:80|UP|TIME|" + sick + "|status 503 since TIME, ejected by 2 of 3 callers",
					"192.0.2.21:80|UP|TIME|" + well + "|not ejected", "", "Called by:",
					"routes (2 instances, ejects an instance of this service)", "tours (1 instance)")
			.anyMatch((row) -> row.matches("Note: the calls of [1-9]\\d* instances? are unknown .*"))
			.endsWith("Calls: tiles (no instance)"));

		this.roster.run("drain", "maps", well).assertFailed(1, "maps would have no usable instance", "--force");
		assertThat(this.roster.rows("drain", "maps", well, "--force"))
			.containsExactly("maps 192.0.2.21:80 is DRAINING.");
		assertThat(this.roster.output("drain", "maps", sick, "--force"))
			.contains("It was the last instance that was up. Called by: routes (2 instances), tours (1 instance)");
	}

	@Test
	void aServiceShowsItsFailuresAndTheCallersThatAreCutOff() throws Exception {
		this.server.register("fares", "192.0.2.25", 80);
		String unreachable = """
				{'service':'%s','instances':1,
				'ejected':[{'address':'192.0.2.25:80','cause':'CONNECTION','reason':'refused','forMs':1000}]}""";
		this.server.reportCalls("gates", "192.0.2.26:80", unreachable.formatted("fares"),
				unreachable.formatted("cards"));
		this.server.report("tills", """
				{'application':'tills','instance':'192.0.2.27:80','truncated':true,
				'calls':[{'service':'fares','instances':1,'failed':{'percent':75,'reason':'500','forMs':1000}}]}""");
		eventually(() -> assertThat(this.roster.rows("services", "fares")).containsSubsequence(
				"! About 75% of the requests to fares fail: status 500 since TIME.", "Affected callers: tills.",
				"tills (1 instance, about 75% of calls fail)", "Note: the list is incomplete",
				"! gates 192.0.2.26:80 is cut off since TIME."));
		// An incomplete report would change the output for all other services.
		this.server.reportCalls("tills", "192.0.2.27:80");
		eventually(() -> assertThat(this.roster.output("services", "fares")).doesNotContain("incomplete"));
	}

	@Test
	void aLaneGetsAShareOfTheRequests() {
		this.server.register("rides", "192.0.2.28", 80);
		String id = this.server.register("rides@canary", "192.0.2.29", 80);
		assertThat(this.roster.rows("lanes", "share", "canary", "2,5%"))
			.containsExactly("2.5% of the requests enter the lane canary.");
		eventually(() -> {
			assertThat(this.roster.rows("lanes")).contains("LANE|SHARE|SERVICE|ADDRESS|STATUS",
					"canary|2.5%|rides@canary|192.0.2.29:80|UP");
			assertThat(this.roster.rows("services", "rides"))
				.endsWith("Lane canary, with a share of 2.5%: 192.0.2.29:80 UP");
		});
		this.roster.run("lanes", "share", "canary", "9%", "--from", "5%").assertFailed(1, "2.5%");

		this.server.call("DELETE", "/api/v1/services/rides@canary/instances/" + id, "");
		eventually(() -> assertThat(this.roster.rows("lanes")).contains("canary|2.5%|-|-|-"));
		assertThat(this.roster.output("lanes", "share", "canary", "1%", "--from", "2.5%"))
			.contains("No instance is up in it");
	}

}
