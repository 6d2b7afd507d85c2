package io.roster.acceptance.machines;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.roster.acceptance.Hosts;
import io.roster.acceptance.Repository;
import io.roster.ensemble.Clients;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Faults that leave the processes of three machines running. The status must name what is
 * broken and nothing else, and must be quiet again after each repair.
 */
@Tag("faults")
class PartialFaultsIT {

	/** Longer than a blocked port or different data needs to show. */
	private static final Duration OBSERVATION = Duration.ofSeconds(22);

	private static final int LARGE_ZNODES = 150;

	private static final Path JAR = Repository.jar("src/server");

	private static Hosts hosts;

	private static Machines machines;

	@BeforeAll
	static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
		assumeTrue(Hosts.available() && Firewall.available(), "needs Linux, root, iproute2 and nftables");
		hosts = Hosts.make(3);
		machines = new Machines(3, hosts::host, folder, folder);
		machines.startAll(JAR);
		machines.all().forEach(Machine::awaitQuiet);
	}

	@AfterEach
	void repairAndAwaitAQuietStatus() throws IOException {
		for (Machine machine : machines.all()) {
			new Firewall(machine).open();
			if (!machine.isRunning()) {
				machines.start(machine, JAR);
			}
		}
		machines.awaitServing();
		machines.all().forEach(Machine::awaitQuiet);
	}

	@AfterAll
	static void stop() {
		if (machines != null) {
			machines.close();
			hosts.close();
		}
	}

	@Test
	void blockedQuorumPortsAreNamedBeforeAndDuringTheOutage() throws IOException {
		Machine leader = machines.leader();
		List<Machine> followers = machines.without(leader);
		blockQuorumPort(followers.get(0), "drop");
		blockQuorumPort(followers.get(1), "reject with icmp type admin-prohibited");
		machines.all().forEach((machine) -> awaitBlockedPorts(machine, followers));

		leader.kill();
		for (Machine machine : followers) {
			machine.await("reports a quorum", () -> codes(machine).contains("no-quorum"));
		}
		await().during(OBSERVATION).atMost(Machine.BOUND).pollInterval(Machine.POLL).untilAsserted(() -> {
			for (Machine machine : followers) {
				assertBlockedPorts(machine, followers);
				assertThat(machine.findings().toString()).doesNotContain("password");
			}
		});
	}

	private static void blockQuorumPort(Machine machine, String verdict) throws IOException {
		new Firewall(machine).add("tcp dport " + machine.quorumPort() + " " + verdict);
	}

	private static void awaitBlockedPorts(Machine asked, List<Machine> blocked) {
		await().atMost(Machine.BOUND)
			.pollInterval(Machine.POLL)
			.untilAsserted(() -> assertBlockedPorts(asked, blocked));
	}

	private static void assertBlockedPorts(Machine asked, List<Machine> blocked) {
		assertThat(asked.findings()).as("the findings of %s", asked)
			.filteredOn((finding) -> finding.path("code").asString().equals("port-blocked"))
			.extracting(
					(finding) -> finding.at("/values/member").asString() + " " + finding.at("/values/port").asString())
			.isEqualTo(
					blocked.stream().map((machine) -> machine.clientAddress() + " " + machine.quorumPort()).toList());
	}

	@Test
	void aMachineThatIsCutOffAndReturnsHasNoBlockedPort() throws IOException {
		Machine follower = machines.without(machines.leader()).get(0);
		Firewall firewall = new Firewall(follower);
		firewall.add("drop");
		assertNeverReported("port-blocked", machines.without(follower));
		firewall.open();
		assertNeverReported("port-blocked", machines.all());
	}

	@Test
	void writesDuringASlowSnapshotAreNoDifference() throws Exception {
		Machine leader = machines.leader();
		Machine follower = machines.without(leader).get(0);
		Firewall firewall = new Firewall(follower);
		try (ZooKeeper client = Clients.connect(leader.clientAddress().toString())) {
			client.addAuthInfo("digest", "roster:only-for-tests".getBytes(StandardCharsets.UTF_8));
			createInEach(client, "", new byte[100_000]);
			follower.kill();
			FileSystemUtils.deleteRecursively(follower.dataDir());
			firewall.add("tcp sport " + leader.quorumPort() + " quota over 500 kbytes counter drop");
			machines.start(follower, JAR);
			follower.await("gets no snapshot", firewall::hasCounted);
			createInEach(client, "/first", new byte[0]);
			createInEach(client, "/second", new byte[0]);
		}
		firewall.open();
		follower.awaitServing();
		assertNeverReported("data-differs", machines.all());
	}

	private static void createInEach(ZooKeeper client, String child, byte[] data) throws Exception {
		for (int i = 0; i < LARGE_ZNODES; i++) {
			client.create("/large-" + i + child, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
		}
	}

	private static void assertNeverReported(String code, List<Machine> asked) {
		await().during(OBSERVATION).atMost(Machine.BOUND).pollInterval(Machine.POLL).until(() -> {
			// Unlike untilAsserted, this fails at once.
			asked.forEach((machine) -> assertThat(codes(machine)).as("%s", machine).doesNotContain(code));
			return true;
		});
	}

	private static List<String> codes(Machine machine) {
		return machine.findings().stream().map((finding) -> finding.path("code").asString()).toList();
	}

}
