package io.roster.acceptance;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The demo as a user starts it, on free ports in a temporary folder: the steps of the
 * tutorial "First steps" work in their order, a member that is stopped and started is
 * elected over, and no process stays behind, whichever way it ends.
 */
@Tag("faults")
class DemoIT {

	private static final int PROCESSES = 8;

	private static final ConditionFactory SOON = Awaitility.await()
		.atMost(Duration.ofSeconds(90))
		.pollInterval(Duration.ofSeconds(1));

	@TempDir
	Path folder;

	@Test
	@Tag("core")
	void theDemoWorksAndLeavesNoProcessAfterItStops() throws Exception {
		try (RunningDemo demo = RunningDemo.startWithTask(this.folder)) {
			List<ProcessHandle> processes = demo.processes();
			assertThat(processes).as(demo.output()).hasSize(PROCESSES);
			for (ProcessHandle process : processes) {
				assertThat(demo.output()).contains(String.valueOf(process.pid()));
			}
			assertThat(Http.get(demo.uri("demo-consumer", 0, "/rides")).json().path("servedBy").asString())
				.startsWith("bikesvc");
			URI bikesvc = demo.uri("registry-server", 0, "/api/v1/services/bikesvc");
			Awaitility.await("two instances in the registry")
				.atMost(Duration.ofSeconds(60))
				.until(() -> Http.get(bikesvc).json().path("instances").size() == 2);
			refuseThePageOfAnotherSite(demo);
			spreadRequestsEvenly(demo);
			InstalledCommand roster = new InstalledCommand(this.folder, demo.uri("registry-server", 0, ""));
			int thirdPort = FreePorts.next();
			addAndKillAnInstance(demo, roster, thirdPort);
			CompletableFuture<Http.Answer> late;
			try (RunningApplication third = startBikesvc(demo, thirdPort)) {
				SOON.untilAsserted(() -> assertThat(roster.output("status")).contains("All is well."));
				findASickInstance(demo, roster);
				rentUnderALockThatIsGivenBack(demo);
				late = rentWithAPauseThatIsLongerThanTheLease(demo);
				Http.Answer rental = Http.post(demo.uri("demo-bikesvc", 1, "/bikes/2/rentals"),
						"{\"rider\":\"ben\",\"wait\":\"30s\"}");
				assertThat(rental.status()).as(rental.body()).isEqualTo(201);
				changeThePrice(demo, roster);
				tryALane(demo, roster);
				seeTheRunsOfTheTask(demo, roster);
				runTheNightlyTaskByHand(roster);
				stopUnderLoad(demo, third);
			}
			ProcessHandle member = stopAndStartTheLeadingMember(demo);
			Http.Answer refused = late.get(120, TimeUnit.SECONDS);
			assertThat(refused.status()).as(refused.body()).isEqualTo(409);
			assertThat(refused.json().path("type").asString()).isEqualTo("urn:roster:problem:stale-fencing-token");
			demo.stop();
			assertThat(processes).noneMatch(ProcessHandle::isAlive);
			assertThat(member.isAlive()).isFalse();
		}
	}

	@Test
	void killingTheDemoEndsAllItsProcesses() {
		try (RunningDemo demo = RunningDemo.launch(this.folder)) {
			Awaitility.await("the start of all processes")
				.atMost(Duration.ofSeconds(120))
				.untilAsserted(() -> assertThat(demo.processes()).as(demo.output()).hasSize(PROCESSES));
			List<ProcessHandle> processes = demo.processes();
			demo.kill();
			Awaitility.await("the end of all processes")
				.atMost(Duration.ofSeconds(60))
				.until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
		}
	}

	/**
	 * Its name resolves to this machine, so that its browser sends it what it answers.
	 */
	private static void refuseThePageOfAnotherSite(RunningDemo demo) throws IOException {
		for (String application : List.of("registry-server", "lock-service", "demo-bikesvc", "demo-consumer")) {
			try (Socket socket = new Socket(InetAddress.getLoopbackAddress(),
					demo.uri(application, 0, "/").getPort())) {
				socket.setSoTimeout(30_000);
				socket.getOutputStream()
					.write("GET /actuator/info HTTP/1.1\r\nHost: attacker.example\r\nConnection: close\r\n\r\n"
						.getBytes(StandardCharsets.US_ASCII));
				assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).as(application)
					.startsWith("HTTP/1.1 403");
			}
		}
	}

	private static void rentUnderALockThatIsGivenBack(RunningDemo demo) {
		Http.Answer rental = Http.post(demo.uri("demo-bikesvc", 0, "/bikes/1/rentals"), "{\"rider\":\"ann\"}");
		assertThat(rental.status()).as(rental.body()).isBetween(200, 201);
		JsonNode queue = Http.get(demo.uri("lock-service", 0, "/api/v1/locks/bike-1")).json();
		assertThat(queue.path("holders")).isEmpty();
		assertThat(queue.path("waiters")).isEmpty();
	}

	private static CompletableFuture<Http.Answer> rentWithAPauseThatIsLongerThanTheLease(RunningDemo demo) {
		CompletableFuture<Http.Answer> late = CompletableFuture.supplyAsync(() -> Http
			.post(demo.uri("demo-bikesvc", 0, "/bikes/2/rentals"), "{\"rider\":\"ann\",\"pause\":\"30s\"}"));
		URI queue = demo.uri("lock-service", 0, "/api/v1/locks/bike-2");
		Awaitility.await("the paused one to hold the lock")
			.atMost(Duration.ofSeconds(60))
			.until(() -> !Http.get(queue).json().path("holders").isEmpty());
		return late;
	}

	private static void spreadRequestsEvenly(RunningDemo demo) {
		Map<String, Integer> served = new TreeMap<>();
		for (int i = 0; i < 100; i++) {
			String by = Http.get(demo.uri("demo-consumer", 0, "/rides")).json().path("servedBy").asString();
			served.merge(by, 1, Integer::sum);
		}
		assertThat(served).hasSize(2);
		assertThat(served.values()).allSatisfy((count) -> assertThat(count).isBetween(45, 55));
	}

	private RunningApplication startBikesvc(RunningDemo demo, int port) {
		return RunningApplication.launch("demo-bikesvc", port, this.folder,
				"spring.cloud.zookeeper.connect-string=" + demo.connectString());
	}

	private void addAndKillAnInstance(RunningDemo demo, InstalledCommand roster, int port) {
		try (RunningApplication third = startBikesvc(demo, port)) {
			third.awaitReady();
			awaitInstances(demo, 3);
			third.kill();
		}
		for (int i = 0; i < 200; i++) {
			assertThat(Http.get(demo.uri("demo-consumer", 0, "/rides")).status()).isEqualTo(200);
		}
		SOON.untilAsserted(() -> {
			var status = roster.run("status");
			assertThat(status.output()).contains("! bikesvc: 1 of 3 instances has died (session ended).");
			assertThat(status.code()).as(status.output()).isOne();
		});
	}

	private static void stopUnderLoad(RunningDemo demo, RunningApplication third) {
		try (Load load = Load.on(demo.uri("demo-consumer", 0, "/rides"), 4)) {
			load.awaitAnswers(200);
			third.stop();
			awaitInstances(demo, 2);
			load.awaitAnswers(200);
			assertThat(load.failures()).isEmpty();
		}
	}

	private static void changeThePrice(RunningDemo demo, InstalledCommand roster)
			throws IOException, InterruptedException {
		roster.output("config", "set", "bikesvc", "ride.price", "2.75");
		SOON.untilAsserted(() -> {
			for (int i = 0; i < 10; i++) {
				JsonNode ride = Http.get(demo.uri("demo-consumer", 0, "/rides")).json();
				assertThat(ride.path("price").asString()).isEqualTo("2.75");
			}
		});
	}

	private static void findASickInstance(RunningDemo demo, InstalledCommand roster)
			throws IOException, InterruptedException {
		URI load = demo.uri("demo-consumer", 0, "/load");
		URI sickness = demo.uri("demo-bikesvc", 0, "/sickness");
		assertThat(Http.put(load, "{\"perSecond\":20}").status()).isEqualTo(200);
		assertThat(Http.put(sickness, "{\"sick\":true}").status()).isEqualTo(200);
		String sick = sickness.getPort() + " is UP, but fails: status 500 since";
		var status = SOON.until(() -> roster.run("status"), (run) -> run.output().contains(sick));
		assertThat(status.output()).contains("Ejected by 1 of 1 caller: demo-consumer.");
		assertThat(status.code()).as(status.output()).isOne();
		assertThat(roster.output("services", "bikesvc")).contains("status 500 since", "ejected by 1 of 1 caller",
				"Called by: demo-consumer (1 instance, ejects an instance of this service)");
		assertThat(Http.put(sickness, "{\"sick\":false}").status()).isEqualTo(200);
		SOON.untilAsserted(() -> assertThat(roster.output("status")).contains("All is well."));
		assertThat(Http.put(load, "{\"perSecond\":0}").status()).isEqualTo(200);
	}

	private void tryALane(RunningDemo demo, InstalledCommand roster) throws Exception {
		URI rides = demo.uri("demo-consumer", 0, "/rides");
		Supplier<String> inLane = () -> Http.send(HttpRequest.newBuilder(rides).header("baggage", "lane=anna"))
			.json()
			.path("servedBy")
			.asString();
		try (RunningApplication laptop = RunningApplication.launch("demo-bikesvc", FreePorts.next(), this.folder,
				"spring.cloud.zookeeper.connect-string=" + demo.connectString(), "roster.lane=anna")) {
			laptop.awaitReady();
			Awaitility.await("the lane")
				.atMost(Duration.ofSeconds(30))
				.until(() -> inLane.get().startsWith("bikesvc@anna"));
			for (int i = 0; i < 10; i++) {
				assertThat(Http.get(rides).json().path("servedBy").asString()).startsWith("bikesvc0");
			}
			URI servers = demo.uri("demo-consumer", 0, "/servers");
			SOON.until(() -> Http.get(servers).json().at("/inLanes/0/id").asString("").startsWith("bikesvc@anna"));
			assertThat(roster.output("lanes", "share", "anna", "50%")).contains("50% of the requests");
			SOON.until(() -> Http.get(rides).json().path("servedBy").asString().startsWith("bikesvc@anna"));
			roster.output("lanes", "share", "anna", "0%");
		}
		assertThat(inLane.get()).startsWith("bikesvc0");
	}

	private static void seeTheRunsOfTheTask(RunningDemo demo, InstalledCommand roster) {
		SOON.untilAsserted(() -> assertThat(roster.output("tasks"))
			.containsPattern("Stocktaking.countBikes +bikesvc .* succeeded"));
		List<String> instances = List.of(demo.uri("demo-bikesvc", 0, "").getAuthority(),
				demo.uri("demo-bikesvc", 1, "").getAuthority());
		SOON.untilAsserted(() -> assertThat(roster.output("tasks", "Stocktaking.countBikes"))
			.containsPattern("bikesvc@\\S+ \\((" + String.join("|", instances) + ")\\) +succeeded"));
	}

	private static void runTheNightlyTaskByHand(InstalledCommand roster) throws IOException, InterruptedException {
		SOON.untilAsserted(() -> assertThat(roster.output("tasks")).contains("Bookkeeping.countRentals"));
		assertThat(roster.output("tasks", "run", "Bookkeeping.countRentals"))
			.contains("Waiting for an instance to start Bookkeeping.countRentals of bikesvc.")
			.containsPattern("bikesvc@\\S+ has accepted the request.")
			.containsPattern("Result after .+: succeeded");
		SOON.untilAsserted(() -> assertThat(roster.output("tasks", "Bookkeeping.countRentals"))
			.containsPattern("requested by anonymous .* succeeded"));
	}

	private static void awaitInstances(RunningDemo demo, int expected) {
		Awaitility.await(expected + " instances")
			.atMost(Duration.ofSeconds(30))
			.until(() -> Http.get(demo.uri("demo-consumer", 0, "/servers"))
				.json()
				.path("instances")
				.size() == expected);
	}

	private ProcessHandle stopAndStartTheLeadingMember(RunningDemo demo) throws IOException {
		int leader = demo.awaitLeader();
		demo.member("stop", leader);
		Awaitility.await("another leader").atMost(Duration.ofSeconds(60)).until(() -> {
			int now = leader(demo);
			return now != 0 && now != leader;
		});
		assertThat(Http.get(demo.uri("demo-consumer", 0, "/rides")).status()).isEqualTo(200);
		demo.member("start", leader);
		Awaitility.await("three members").atMost(Duration.ofSeconds(60)).until(() -> serving(demo) == 3);
		return startedMember(leader);
	}

	/** It is no process of the demo's, and ends with it all the same. */
	private ProcessHandle startedMember(int id) throws IOException {
		Path file = this.folder.resolve("demo/run/member-" + id + ".pid");
		long pid = Long.parseLong(Files.readString(file).strip().split(" ", -1)[0]);
		return ProcessHandle.of(pid).orElseThrow();
	}

	private static int leader(RunningDemo demo) {
		for (JsonNode member : ensemble(demo)) {
			if (member.path("role").asString("").equals("leader")) {
				return member.path("id").asInt();
			}
		}
		return 0;
	}

	private static long serving(RunningDemo demo) {
		return ensemble(demo).valueStream()
			.filter((member) -> List.of("leader", "follower").contains(member.path("role").asString("")))
			.count();
	}

	private static JsonNode ensemble(RunningDemo demo) {
		Http.Answer answer = Http.get(demo.uri("registry-server", 0, "/api/v1/ensemble"));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return answer.json().path("members");
	}

}
