package io.roster.acceptance.command;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.command.Run;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import static io.roster.acceptance.command.SharedServer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests {@code status} and {@code doctor}. Each finding is worse than the one before. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class StatusCommands extends AbstractCommands {

	StatusCommands(SharedServer server) {
		super(server);
	}

	@Test
	@Order(1)
	void aHealthyInstallationExitsWith0() throws Exception {
		this.server.register("signals", "192.0.2.1", 80);
		this.server.register("signals", "192.0.2.2", 80);
		this.server.queue("signal-box", "ann");
		eventually(() -> assertThat(this.roster.rows("status"))
			.startsWith("Name|staging", "ZooKeeper|1 of 1 members answer")
			.contains("Services|1 service, 2 instances, 2 up", "Locks|1 held, 0 waiting")
			.endsWith("All is well."));
		assertThat(this.roster.run("status", "--json").json()).containsEntry("installation", "staging")
			.containsEntry("quorum", true)
			.containsEntry("findings", List.of());
	}

	@Test
	@Order(2)
	void theDoctorNamesTheCallerAndWhatIsOpen() throws Exception {
		// The exit code also depends on whether this machine can resolve its name.
		assertThat(this.roster.run("doctor").out().lines()).containsSubsequence(
				"ok  The server knows you as ann, with the role operator.", "ok  ZooKeeper has a quorum.",
				"ok  The lock service answers.", "Access",
				"OPEN Everybody who reaches the server can use the public API key rk_demo.",
				"    Replace its hash in roster.access.api-keys.");
		assertThat(this.roster.run("doctor", "--json").out()).containsPattern("\"access\": ?\"demo-key\"");
		assertThat(this.server.commandOf("ben").run("doctor").out()).contains("as ben, with the role viewer",
				"note Access was not checked.", "Use the key of an operator.");
	}

	@Test
	@Order(3)
	void aNoticeExitsWith0() throws Exception {
		this.server.reportCalls("signals", "192.0.2.1:80", "{'service':'points','instances':0}");
		eventually(() -> assertThat(this.roster.rows("status")).endsWith("! \"points\" is called, but has no instance.",
				"Affected callers: signals."));
		assertThat(this.roster.run("status", "--json").json().getArray("notices")).hasSize(1);
	}

	@Test
	@Order(4)
	void aDrainExitsWith1() {
		this.roster.output("drain", "signals", "192.0.2.2", "--why", "new disk");
		awaitStatus(1, "! signals 192.0.2.2:80 is DRAINING since TIME, by ann (new disk).");
	}

	/** The server lists only 20 refused values. */
	@Test
	@Order(5)
	void theEndOfALongSeriesIsCounted() throws Exception {
		List<String> keys = IntStream.range(10, 35).mapToObj((i) -> "key" + i).toList();
		this.roster.answering(String.join(": 1\n", keys) + ": 1").output("config", "import", "picky", "-");
		String refused = keys.stream()
			.map("{'context':'/config/picky','property':'%s','reason':'too low'}"::formatted)
			.collect(Collectors.joining(","));
		this.server.report("picky", """
				{'application':'picky','instance':'a','revision':'%d','contexts':['/config/picky'],'publicReasons':true,
				'refused':[%s]}""".formatted(this.server.zooKeeper().checkExists().forPath("/config/picky").getPzxid(),
				refused));
		awaitStatus(1, "! picky: key14 is refused by 1 instance: too low",
				"! 20 more values are refused. See: roster config get APPLICATION");
		this.server.zooKeeper().delete().forPath("/roster/reports/0/picky");
	}

	@Test
	@Order(6)
	void aFailingServiceExitsWith2() throws Exception {
		this.server.reportCalls("trains", "192.0.2.3:80",
				"{'service':'signals','instances':1,'failed':{'percent':75,'reason':'500','forMs':1000}}");
		awaitStatus(2, "! About 75% of the requests to signals fail: status 500 since TIME.",
				"Affected callers: trains.");
	}

	private void awaitStatus(int exitCode, String... rows) {
		eventually(() -> {
			Run status = this.roster.run("status");
			assertThat(InProcessCommand.rowsOf(status)).as(status.err()).containsSequence(rows);
			assertThat(status.code()).as(status.out()).isEqualTo(exitCode);
		});
	}

}
